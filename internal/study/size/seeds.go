package size

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/decide"
)

// This file tells how a size is found that holds on most seeds, without running every seed at every size.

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

// screensWithOneSeed is false for offers, pools and kinds of node. They are compared by their bills, which takes the same seeds at
// every point.
func (q *Question) screensWithOneSeed() bool {
	return len(q.Seeds) > 1 && q.seeksFewest() && drawsJobs(q.given.Parsed()) && buysOneKind(q.given)
}

// screenWithOneSeed takes the first seed that some size meets. It returns the largest size if too many seeds have none.
func (s *search) screenWithOneSeed() (int, error) {
	least, most := 0, len(s.points)-1
	if today := s.q.todaysPosition(); today >= 0 && s.points[today].Met {
		most = today
	} else if today >= 0 {
		least = min(today+1, most)
	}

	for _, seed := range s.q.Seeds[:s.mostMisses()+1] {
		at, err := s.withSeeds(seed).screen()
		if err != nil || at != decide.None {
			return min(max(at, least), most), err
		}
	}
	return most, nil
}

func (s *search) mostMisses() int { return len(s.q.Seeds) - s.need }

// withSeeds returns a search over the same values that needs all of some seeds.
func (s *search) withSeeds(seeds ...uint64) *search {
	other := s.over(s.q.Values, s.q.Build)
	other.q.Seeds, other.need = seeds, len(seeds)
	return other
}

// trySeeds evaluates a position until too many seeds have missed. Those that missed one size are the likeliest to miss the next, so
// they run first. Each round has the fewest seeds that can decide, so the point does not depend on the machine.
func (s *search) trySeeds(at int) error {
	p := &Point{Values: s.q.Values[at], origin: s, position: at}
	order := lists.Distinct(slices.Concat(s.seedOrder, s.q.Seeds))
	for misses := 0; len(order) > 0 && misses <= s.mostMisses(); misses = len(p.missedSeeds()) {
		round := order[:min(len(order), s.mostMisses()+1-misses)]
		order = order[len(round):]
		tried, err := s.withSeeds(round...).simulate([]int{at})
		if err != nil {
			return err
		}
		p.Seeds = append(p.Seeds, tried[0].Seeds...)
	}

	slices.SortFunc(p.Seeds, func(a, b Seed) int { return slices.Index(s.q.Seeds, a.Seed) - slices.Index(s.q.Seeds, b.Seed) })
	p.sum(s.need)
	s.points[at] = p
	s.seedOrder = append(p.missedSeeds(), s.seedOrder...)
	return nil
}

func (p *Point) missedSeeds() (seeds []uint64) {
	for k := range p.Seeds {
		if !p.Seeds[k].Met {
			seeds = append(seeds, p.Seeds[k].Seed)
		}
	}
	return seeds
}

// counterpart returns the run of a point that is comparable with a run of another point, or nil if trySeeds has left it out.
func (p *Point) counterpart(other *Point, k int) *Seed {
	if len(p.Seeds) == 1 && len(other.Seeds) == 1 { // the seed may be the varied field
		return &p.Seeds[0]
	}
	return lists.Find(p.Seeds, func(s *Seed) bool { return s.Seed == other.Seeds[k].Seed })
}

// pointOfHeadroom is pointAt for a size above the one that suffices. No decision rests on it, so for made-up jobs one seed that
// meets the targets is enough. That is the median seed, whose figures compare with those of the other rows.
func (s *search) pointOfHeadroom(nodes int) (*Point, error) {
	at := s.q.positionOf(nodes)
	isKnown := at >= 0 && s.points[at] != nil
	if isKnown || !s.q.screensWithOneSeed() {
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
