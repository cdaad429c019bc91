package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A what-if is a scheduler that the site is known not to run. It never leads, and so has one replay at first. But an
// answer must not pass over one that is far faster.

const longestWait = "wait.max_seconds"

// whatIfs returns the last of Rows.
func (s *Steps) whatIfs() []*Candidate {
	if !s.BeginsAtToday() {
		return nil
	}
	return s.others
}

// FasterWhatIfs returns those that win against the recommended row, and are far ahead of it in one delay. Nobody moves to another
// scheduler for a few minutes, or to one under which gangs block each other more often or a job starves.
func (s *Steps) FasterWhatIfs() []*Candidate {
	return lists.Filter(s.leadingWhatIfs(), func(c *Candidate) bool { return s.objectionTo(c) == noObjection })
}

// leadingWhatIfs is FasterWhatIfs by the delays alone.
func (s *Steps) leadingWhatIfs() []*Candidate {
	if s.LittleIsAtStake() {
		return nil
	}
	return lists.Filter(s.whatIfs(), func(c *Candidate) bool {
		return clearlyLowerDelay(c, s.Recommended, farJobShare) != "" && beats(c, s.Recommended)
	})
}

// temptingWhatIfs returns those that a reader of the table would take for faster than the recommended row.
func (s *Steps) temptingWhatIfs() []*Candidate {
	if s.LittleIsAtStake() {
		return nil
	}
	return lists.Filter(s.whatIfs(), func(c *Candidate) bool {
		return clearlyLowerDelay(c, s.Recommended, clearShare) != "" || compared(c, s.Recommended).WorkDelay == A
	})
}

// An objection is the reason why a what-if with a lower delay is not advised.
type objection int

const (
	noObjection objection = iota
	ignoresTopology
	hasLoop
	starvesJob
	blocksGangs
	fairShareMayMatch
	leavesMoreUndone
	delaysWork
	delaysJobs
	gainsLittle
)

func (s *Steps) objectionTo(c *Candidate) objection {
	sides, gain := compared(c, s.Recommended), clearlyLowerDelay(c, s.Recommended, farJobShare)
	switch wins := beats(c, s.Recommended); {
	case c.ignoresTopology():
		return ignoresTopology
	case c.hasLastingLoop():
		return hasLoop
	case starvesAJob(c, s.Recommended):
		return starvesJob
	case c.Interventions() > s.Recommended.Interventions():
		return blocksGangs
	case gain == metrics.JobDelay && s.Facts().HasFairShare: // which today's row lacks
		return fairShareMayMatch
	case wins && gain != "":
		return noObjection
	case sides.Undone == B:
		return leavesMoreUndone
	case sides.WorkDelay == B:
		return delaysWork
	case sides.JobDelay == B:
		return delaysJobs
	}
	return gainsLittle
}

// declineFastest says why the fastest of some what-ifs is not advised, or is "" without any.
func (s *Steps) declineFastest(whatIfs []*Candidate) string {
	if len(whatIfs) == 0 {
		return ""
	}
	fastest := slices.MinFunc(whatIfs, byAmount(metrics.WorkDelay))
	worse := func(title, metric string) string {
		return fmt.Sprintf("its %s is %s instead of %s", title, rounded(fastest, metric), rounded(s.Recommended, metric))
	}

	reasons := map[objection]string{
		ignoresTopology:   "it ignores " + topologyOfJobs,
		hasLoop:           "jobs then stand still in a loop of evictions",
		starvesJob:        worse("longest wait", longestWait),
		blocksGangs:       "gangs block each other more often",
		fairShareMayMatch: "your fair share may already shorten the job delay as much",
		leavesMoreUndone:  "more work never finishes",
		delaysWork:        worse("work delay", metrics.WorkDelay),
		delaysJobs:        worse("job delay", metrics.JobDelay),
		gainsLittle:       "it neither takes a quarter off the work delay nor halves the job delay",
	}
	return fmt.Sprintf("A move to %s is not recommended, because %s.", fastest.Name, reasons[s.objectionTo(fastest)])
}

// WhatIfsToReplay returns those that seem faster than the recommended row, which one replay can show by chance.
func (s *Steps) WhatIfsToReplay() []*Candidate {
	return lists.Filter(s.FasterWhatIfs(), func(c *Candidate) bool { return c.Runs[0].RanOnce() })
}

// LacksTimeLimits reports whether the candidate's scheduler plans with time limits, and has to assume those of most jobs.
func (c *Candidate) LacksTimeLimits() bool { return c.setup().Estimates.LackMostLimits() }

// FasterScheduler is a sentence on the best of the FasterWhatIfs, or else on one that is declined, or on whether native gangs
// need Kueue. It may be "".
func (s *Steps) FasterScheduler() string {
	faster := s.FasterWhatIfs()
	if len(faster) == 0 {
		return cmp.Or(s.declineFastest(s.leadingWhatIfs()), s.onNeedOfKueue(), s.declineFastest(s.temptingWhatIfs()))
	}

	// The what-ifs are in the order of their complexity, so the first that the fastest does not beat is enough.
	fastest := slices.MinFunc(faster, byAmount(metrics.WorkDelay))
	best := faster[slices.IndexFunc(faster, func(c *Candidate) bool { return !beats(fastest, c) })]
	return s.onMoveTo(best)
}

func (s *Steps) onMoveTo(best *Candidate) string {
	delays := delaysClause(metrics.DelaysOf(metrics.RankedValues(best.Runs[0])))
	switch {
	case s.exactTimes != nil && clearlyLowerDelay(best, s.exactTimes, farJobShare) == "":
		return fmt.Sprintf("Add the jobs' time limits to the log, as %s may lead only for lack of them.", best.Name)
	case best.LeadsByGuess(s.Recommended):
		return fmt.Sprintf("If you move to %s and your jobs use the network as guessed, %s.", best.Name, delays)
	}
	return fmt.Sprintf("If you move to %s, %s.", best.Name, delays)
}

// A kueueNeed answers the question of a site with Kubernetes' own gangs.
type kueueNeed int

const (
	kueueIsNoQuestion kueueNeed = iota // the site has another scheduler, or Kueue has not run
	kueueKeepsQuotas                   // and the native gangs do not, so their delays do not compare
	kueueIsAhead
	kueueIsUnclear // it has a lower delay, but not clearly
	kueueIsNotNeeded
)

// needOfKueue sets the recommended row against Kueue with topology, which it also returns.
func (s *Steps) needOfKueue() (kueueNeed, *Candidate) {
	at := slices.IndexFunc(s.whatIfs(), func(c *Candidate) bool { return c.Label() == "gang-topology" })
	if s.All[0].Label() != "native-gang" || at < 0 || s.Recommended.isKueue() {
		return kueueIsNoQuestion, nil
	}

	kueue := s.whatIfs()[at]
	switch {
	case s.Recommended.setup().IgnoresQuotas():
		return kueueKeepsQuotas, kueue
	case kueue.ignoresTopology():
		return kueueIsNoQuestion, nil
	case kueue.isAheadInSomeMeasure(s.Recommended):
		return kueueIsAhead, kueue
	case kueue.Amount(metrics.WorkDelay) < s.Recommended.Amount(metrics.WorkDelay), kueue.Amount(metrics.JobDelay) < s.Recommended.Amount(metrics.JobDelay):
		return kueueIsUnclear, kueue
	}
	return kueueIsNotNeeded, kueue
}

func (s *Steps) onNeedOfKueue() string {
	need, kueue := s.needOfKueue()
	switch need {
	case kueueIsNoQuestion:
		return ""
	case kueueKeepsQuotas:
		return "These rows cannot tell whether Kueue is needed, because native gangs have no queues, and so run without the quotas of your queues."
	case kueueIsAhead:
		return s.onMoveTo(kueue)
	}
	delays := delaysClause(metrics.DelaysOf(metrics.RankedValues(kueue.Runs[0])))
	if need == kueueIsUnclear {
		return fmt.Sprintf("Kueue is not clearly better, as the difference is small or may be chance: under %s, %s.", kueue.Name, delays)
	}
	return fmt.Sprintf("Kueue is not needed for these delays: under %s, %s.", kueue.Name, delays)
}

// starvesAJob reports whether the longest wait doubles and rises by over a day. A scheduler without reservations gains on average by
// passing over the largest jobs.
func starvesAJob(whatIf, today *Candidate) bool {
	const day = 24 * 3600
	before := today.Amount(longestWait)
	return today.has(longestWait) && whatIf.Amount(longestWait) > max(2*before, before+day)
}
