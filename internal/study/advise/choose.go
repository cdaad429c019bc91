package advise

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// In one replay, a setup has the score
//
//	((work delay + job delay) / 2 + slackSeconds) × pointFactor ^ points
//
// and the lowest is the best. study.Purpose gives the number of replays.
const (
	slackSeconds = 15 * 60 // keeps a gain of a few minutes from paying for a change
	pointFactor  = 1.1     // so each lever must remove about a tenth of what is left
	heavyPoints  = 3       // of a heavy lever, and of gangs that block each other; any other lever has one
	margin       = 2       // the standard errors of a safe gain, and the factor by which the worst group may lose
)

// Topology is hard to undo and reclaim evicts jobs. Kueue's topology also packs, and at one point it would take the
// credit of packing.
var heavyLevers = []string{topologyLever, "reclaim"}

// choose returns the setup to recommend, which may be today's.
func (s *search) choose() (*option, error) {
	// 1. Begin at today's setup, with all replays.
	current := s.today
	if err := s.replay(current); err != nil || !current.replayed.isRankable() {
		return current, err
	}

	for {
		current.wasCurrent = true

		// 2. Move to a better setup that has one lever more or less.
		next, err := s.firstBetter(current, s.oneLeverFrom(current))

		// 3. If there is none, switch two. One lever can hide the gain of another, or do its work at a lower cost.
		if next == nil && err == nil {
			next, err = s.firstBetter(current, s.twoLeversFrom(current))
		}

		// 4. If there is still none, the current setup is the recommendation.
		if next == nil {
			return current, err
		}
		current = next
	}
}

// firstBetter returns the first of some setups that is better than the current one and safe, or nil.
func (s *search) firstBetter(current *option, near []*option) (*option, error) {
	scores := s.scores(current, current.replayed)
	mean := stats.Mean(scores)
	worst := slices.Max(scores)

	// Run each setup once, unless it would lose even without any delay.
	near = lists.Filter(near, func(o *option) bool {
		canWin := slackSeconds*o.price() < mean || current.replayed.leavesWorkUndone()
		return canWin && !o.wasCurrent
	})
	near, err := s.runOnce(current, near)
	if err != nil {
		return nil, err
	}

	// Best first, replay those that beat the worst replay of the current setup.
	slices.SortStableFunc(near, func(a, b *option) int { return cmp.Compare(s.meanScore(a, a.once), s.meanScore(b, b.once)) })
	for _, o := range near {
		isPromising := o.once.isBetter(current.replayed, s.meanScore(o, o.once) < worst)
		if !isPromising || !s.canReplay(o) {
			continue
		}
		if err := s.replay(o); err != nil {
			return nil, err
		}

		o.objection = s.objectionTo(o)
		if o.objection == "" && o.replayed.isBetter(current.replayed, s.meanScore(o, o.replayed) < mean) {
			return o, nil
		}
	}
	return nil, nil
}

// isBetter lets the score decide between two trials, unless one finishes clearly more work. Delays leave out the jobs
// that never finish, so a deadlock can have a perfect score.
func (t *trial) isBetter(other *trial, hasLowerScore bool) bool {
	return t.finishesMoreThan(other) || hasLowerScore && !other.finishesMoreThan(t)
}

// objectionTo says why a replayed setup is not safe against today's. It returns "" for a safe one.
func (s *search) objectionTo(o *option) metrics.DeclineReason {
	today := s.today.replayed
	if result := o.replayed.against(today); result == LeavesUndone || result == Unknown {
		return metrics.LeavesUndone
	}
	if o.replayed.finishesMoreThan(today) { // their delays are those of different jobs
		return ""
	}

	// The replays of both setups have the same submissions, so they are compared in pairs.
	gains := s.scores(s.today, today)
	for i, score := range s.scores(o, o.replayed) {
		gains[i] -= score / o.price()
	}
	standardError := 0.0 // one replay has none, and its answer says that it may be chance
	if len(gains) > 1 {
		_, standardError = stats.MeanError(gains)
	}
	if stats.Mean(gains) <= margin*standardError {
		return metrics.MayBeChance
	}

	if o.replayed.worstGroupSeconds()+slackSeconds > margin*(today.worstGroupSeconds()+slackSeconds) {
		return metrics.StarvesGroup
	}
	return ""
}

// scores returns the score of a setup in each replay of one of its trials, in seconds.
func (s *search) scores(o *option, t *trial) (scores []float64) {
	for _, replay := range t.replays() {
		score := (metrics.DelaysOf(replay).MeanSeconds() + slackSeconds) * o.price()

		// The delays of blocked gangs rest on an operator who separates them in time. Gang admission needs none.
		interventions, _ := replay.Get(metrics.Interventions)
		if interventions > 0 && s.canAdd(o, gangLever) {
			score *= priceOf(heavyPoints)
		}
		scores = append(scores, score)
	}
	return scores
}

func (s *search) meanScore(o *option, t *trial) float64 { return stats.Mean(s.scores(o, t)) }

// price returns the factor that a setup's levers add to its score.
func (o *option) price() float64 {
	points := 0
	for _, lever := range o.levers {
		if slices.Contains(heavyLevers, lever) {
			points += heavyPoints
		} else {
			points++
		}
	}
	return priceOf(points)
}

// priceOf multiplies step by step, which gives the same bits on every processor.
func priceOf(points int) float64 {
	price := 1.0
	for range points {
		price *= pointFactor
	}
	return price
}
