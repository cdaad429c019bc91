package size

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file tells how a size is found that holds on most seeds, without running every seed at every size.

// climbPercent is the step from one size to the next.
const climbPercent = 3

// DefaultSeeds returns the seeds of a question that names none, or nil for the scenario's own. A size from one draw of the
// jobs holds on little more than half of the others. Of these ten, nine must meet the targets.
func DefaultSeeds(f *file.File) []uint64 {
	if !drawsJobs(f) || f.Seed != nil {
		return nil
	}
	return []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}
}

// drawsJobs is false for an import, whose made-up jobs only stand in for its missing log.
func drawsJobs(f *file.File) bool { return f.Workload.IsDrawn() && !f.Cluster.Imported }

// climbs reports whether the search is that of climb. Offers, pools and kinds of node are compared by their bills, which
// takes the same seeds at every point.
func (q *Question) climbs() bool {
	return len(q.Seeds) > 1 && q.seeksFewest() && drawsJobs(q.given.Parsed()) && buysOneKind(q.given)
}

// climb finds a size that enough seeds meet. A smaller one that it has skipped may do too.
func (s *search) climb() error {
	s.bisected = true
	last := len(s.points) - 1

	// 1. Begin at the fewest nodes of one seed. If today's nodes miss, fewer could only suffice by luck.
	at, err := s.startOfClimb()
	if err != nil {
		return err
	}
	today := s.q.todaysPosition()
	if err := s.visit(today); err != nil {
		return err
	}
	if today >= 0 && !s.points[today].suffices() {
		at = min(last, max(at, today+1))
	}

	// 2. Go up until a size suffices. The seeds that missed one size are the likeliest to miss the next, so they run first.
	order := slices.Clone(s.q.Seeds)
	_, err = s.climbFrom(at, func(at int) (suffices bool, err error) {
		if s.points[at] == nil {
			s.points[at], err = s.trySeeds(at, order)
			if err != nil {
				return false, err
			}
			s.markEligible()
		}
		order = lists.Distinct(slices.Concat(s.points[at].missedSeeds(), order))
		s.sufficient = s.firstSufficient()
		return s.sufficient >= 0 && s.sufficient <= at, nil
	})
	return err
}

// climbFrom goes up from a position until a test holds, and returns that position or -1.
func (s *search) climbFrom(at int, holds func(at int) (bool, error)) (int, error) {
	for {
		ok, err := holds(at)
		switch {
		case err != nil:
			return -1, err
		case ok:
			return at, nil
		case at == len(s.points)-1:
			return -1, nil
		}
		at = s.stepFrom(at)
	}
}

// stepFrom returns the next position of a climb. It skips none that seems to meet the targets and is not confirmed.
func (s *search) stepFrom(at int) int {
	next := min(len(s.points)-1, at+max(1, at*climbPercent/100))
	if countsNodes := s.q.buysNodes() && s.q.Values[at] != nil; countsNodes {
		enough := s.q.nodesAt(at) + s.q.nodesAt(at)*climbPercent/100
		for next = at + 1; next < len(s.points)-1 && s.q.nodesAt(next) < enough; {
			next++
		}
	}

	isOpen := func(p *Point) bool { return p != nil && p.lacksReplays() && (p.Met || p.suffices()) }
	if skipped := slices.IndexFunc(s.points[at+1:next], isOpen); skipped >= 0 {
		return at + 1 + skipped
	}
	return next
}

// startOfClimb bisects with the first seed that the largest size meets. It returns that size if too many seeds miss it.
func (s *search) startOfClimb() (int, error) {
	for _, seed := range s.q.Seeds[:s.mostMisses()+1] {
		alone := s.withSeeds(seed)
		alone.q.OnlyPurchase = true
		found, err := alone.bisectRange()
		alone.ahead.Close()
		if err != nil || found {
			return alone.first(), err
		}
	}
	return len(s.points) - 1, nil
}

func (s *search) mostMisses() int { return len(s.q.Seeds) - s.need }

// withSeeds returns a search over the same values that needs all of some seeds. The caller closes its ahead.
func (s *search) withSeeds(seeds ...uint64) *search {
	other := s.over(s.q.Values, s.q.Build)
	other.q.Seeds, other.need, other.bestFit = seeds, len(seeds), s.bestFit
	return other
}

// trySeeds evaluates a position with the seeds in an order, until too many have missed. Each round has the fewest seeds that
// can decide that, so the point does not depend on the machine.
func (s *search) trySeeds(at int, order []uint64) (*Point, error) {
	p := &Point{Values: s.q.Values[at]}
	for misses := 0; len(order) > 0 && misses <= s.mostMisses(); misses = len(p.missedSeeds()) {
		round := order[:min(len(order), s.mostMisses()+1-misses)]
		order = order[len(round):]
		if err := s.runs.plan(int64(len(round))); err != nil {
			return nil, err
		}
		tried, err := s.withSeeds(round...).simulate(s.ctx, []int{at}, false)
		if err != nil {
			return nil, err
		}
		p.Seeds = append(p.Seeds, tried[0].Seeds...)
	}

	slices.SortFunc(p.Seeds, func(a, b Seed) int { return slices.Index(s.q.Seeds, a.Seed) - slices.Index(s.q.Seeds, b.Seed) })
	p.sum(s.need)
	return p, nil
}

func (p *Point) missedSeeds() (seeds []uint64) {
	for k := range p.Seeds {
		if !p.Seeds[k].metCorrected {
			seeds = append(seeds, p.Seeds[k].Seed)
		}
	}
	return seeds
}

// counterpart returns the run of a point that is comparable with a run of another point, or nil if a climb has left it out.
func (p *Point) counterpart(other *Point, k int) *Seed {
	if len(p.Seeds) == 1 && len(other.Seeds) == 1 { // the seed may be the varied field
		return &p.Seeds[0]
	}
	return lists.Find(p.Seeds, func(s *Seed) bool { return s.Seed == other.Seeds[k].Seed })
}

// pointOfHeadroom is pointAt for a size above the one that suffices. No decision rests on it, so after a climb one seed that
// meets the targets is enough. That is the median seed, whose figures compare with those of the other rows.
func (s *search) pointOfHeadroom(nodes int) (*Point, error) {
	at := s.q.positionOf(nodes)
	isKnown := at >= 0 && s.points[at] != nil
	if isKnown || !s.q.climbs() {
		return s.pointAt(nodes)
	}

	metric := s.q.Targets[0].Metric
	seeds := slices.SortedStableFunc(slices.Values(s.points[s.sufficient].Seeds), func(a, b Seed) int {
		return cmp.Compare(number(a.Metrics, metric), number(b.Metrics, metric))
	})
	p, err := s.withSeeds(seeds[len(seeds)/2].Seed).aside(s.q, nodes)
	if err != nil || p.suffices() {
		return p, err
	}
	return s.pointAt(nodes)
}
