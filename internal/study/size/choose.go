package size

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// A chooser searches for the cheapest cluster that meets the targets. A candidate has a number of nodes of each of
// today's kinds and of each offer, and a set of pools. It buys nodes or gives some up, but never both: today's price of a
// node does not say what replacing it would save.
type chooser struct {
	*search
	today    *Point
	supplies []supply
	todays   []int // the position of today's number in the counts of each supply
	levelled bool  // see levelPrices
	isStrict bool  // see Question.supplies

	tried     []*candidate
	isPartial bool // combinations were left out that could cost less
}

const (
	// costTolerance is the share of the least cost by which a mix that is not simulated may still undercut it.
	costTolerance = 0.002
	costRounding  = 1e-9

	// The combinations get as many runs as simulate this many jobs, within two bounds, for each set of pools.
	jobsOfCombinations   = 100_000
	fewestRuns, mostRuns = 24, 400
)

// choose searches the supplies and pools whose speed and price are known, and the others only if those fail.
func (s *search) choose(today *Point) (*chooser, error) {
	// Work that today's cluster leaves undone may be the fault of its pools. finishesLess needs the largest size to tell.
	leavesWork := slices.ContainsFunc(today.Seeds, func(s Seed) bool { return s.lost > 0 || s.putOff > 0 })
	if s.q.rents && leavesWork {
		if err := s.visit(len(s.points) - 1); err != nil {
			return nil, err
		}
	}

	strict, err := s.chooseAmong(today, true)
	if err != nil || strict.cheapest(anyCandidate) != nil {
		return strict, err
	}
	c := s.q.catalogue
	hasLeftOut := len(s.q.kinds) > 1 && c.offers != nil || s.q.rents && strict.unknownSpeeds() != nil
	if !hasLeftOut {
		return strict, nil
	}
	return s.chooseAmong(today, false)
}

func (s *search) chooseAmong(today *Point, isStrict bool) (h *chooser, err error) {
	c := s.q.catalogue
	h = &chooser{search: s, today: today, isStrict: isStrict}
	h.supplies, err = s.q.supplies(isStrict)
	if err != nil {
		return nil, err
	}
	h.todays = lists.Map(h.supplies, func(s supply) int { return slices.Index(s.counts, s.Today) })
	lacksPrice := slices.ContainsFunc(h.supplies, func(s supply) bool { return len(s.counts) > 1 && s.nodeHour == 0 })
	h.levelled = !s.q.rents && (lacksPrice || c.guessesSpeeds())
	if h.levelled {
		levelPrices(h.supplies)
	}
	pools := lists.Filter(c.pools, func(p pool) bool { return c.knowsSpeed(p.model) || !isStrict })

	// A search that is repeated keeps its runs, and goes on beyond the candidates that their replays have ruled out.
	for {
		for _, set := range poolSets(namesOf(pools)) {
			if err := h.searchWith(set); err != nil {
				return nil, err
			}
		}
		isConfirmed, err := h.confirmCheapest()
		if err != nil || isConfirmed {
			return h, err
		}
	}
}

// searchWith finds the cheapest nodes to own beside a set of pools.
func (h *chooser) searchWith(pools []string) error {
	fewer := box{low: make([]int, len(h.supplies)), high: h.todays}
	more := box{low: h.todays, high: lists.Map(h.supplies, func(s supply) int { return len(s.counts) - 1 })}
	isRival := renting(pools != nil) // an answer gives the best mix beside the best cluster without renting

	// 1. Change one supply of today's cluster. Each offer gets its own purchase, even if another costs less.
	if err := h.try(pools, h.known(pools)...); err != nil {
		return err
	}
	for i, s := range h.supplies {
		line, rivals := box{low: with(h.todays, i, 0), high: with(h.todays, i, more.high[i])}, isRival
		if s.IsOffer {
			rivals = line.holds(pools)
		}
		if err := h.narrow(pools, rivals, math.MaxInt, h.gapsOf(line, i, pools)...); err != nil {
			return err
		}
	}

	// 2. Jobs may lack several kinds at once. Begin with plenty of each, and lower one supply after the other.
	for _, region := range []box{more, fewer} {
		if err := h.descend(pools, h.affordable(region, h.limit(isRival))); err != nil {
			return err
		}
	}

	// 3. Try the combinations that could still cost less. Waits do not fall steadily with the nodes, so all are
	// simulated if they are few.
	runs := min(mostRuns, max(fewestRuns, jobsOfCombinations/max(1, h.q.catalogue.today.NumJobs())/h.runs.perValue))
	open := slices.Concat(h.positions(fewer, h.limit(isRival), runs+1), h.positions(more, h.limit(isRival), runs+1))
	switch {
	case len(open) <= runs:
		return h.try(pools, open...)
	case box{low: fewer.low, high: more.high}.sides() > 1:
		if err := h.narrow(pools, isRival, runs, fewer, more); err != nil {
			return err
		}
	}

	// 4. If those runs did not suffice, the purchase may still be as lopsided as step 2 has left it.
	if !h.isPartial {
		return nil
	}
	return h.balance(pools, more)
}

// balance buys a quarter more of one supply and lowers the others, for as long as that costs less. After a descent, the first
// supply has nearly all the late jobs that a percentile allows, and the last one needs many nodes to make up for it.
func (h *chooser) balance(pools []string, more box) error {
	best := h.cheapest(more.holds(pools))
	if best == nil || len(best.Owned.Bought()) < 2 {
		return nil
	}

	for i, at := range slices.Backward(best.at) {
		quarter := (at - h.todays[i] + 3) / 4 // rounded up
		raised := min(more.high[i], at+quarter)
		if raised == at {
			continue
		}
		if err := h.lowerEach(pools, box{low: with(h.todays, i, raised), high: with(best.at, i, raised)}); err != nil {
			return err
		}
		if h.cheapest(more.holds(pools)) != best {
			return h.balance(pools, more)
		}
	}
	return nil
}

// narrow divides boxes while they could hold a candidate that costs less than its rivals, for at most some runs. It
// takes it that no candidate of a box meets the targets unless the largest does, and that none pays less rent.
func (h *chooser) narrow(pools []string, isRival func(*candidate) bool, runs int, boxes ...box) error {
	bound := func(b box) float64 { return h.leastCost(b.low) + b.rent }
	for before := len(h.tried); ; {
		limit, atOnce := h.limit(isRival), 1
		if pools != nil { // the cost is flat near its least, so several boxes stay open
			limit, atOnce = limit*(1-costTolerance), 2
		}
		boxes = slices.DeleteFunc(boxes, func(b box) bool { return bound(b) >= limit })
		if len(boxes) == 0 || len(h.tried)-before >= runs {
			h.isPartial = h.isPartial || len(boxes) > 0
			return nil
		}
		slices.SortStableFunc(boxes, func(a, b box) int { return cmp.Compare(bound(a), bound(b)) })
		round := boxes[:min(atOnce, len(boxes))]
		boxes = boxes[len(round):]
		for i, b := range round {
			if h.find(pools, b.high) == nil {
				round[i] = h.affordable(b, limit)
			}
		}
		if err := h.try(pools, lists.Map(round, func(b box) []int { return b.high })...); err != nil {
			return err
		}
		for _, b := range round {
			if largest := h.find(pools, b.high); largest.accepted && b.sides() > 0 {
				b.rent = largest.rent()
				boxes = append(boxes, h.halves(b)...)
			}
		}
	}
}

// descend leaves out a box with one side, which step 1 has searched.
func (h *chooser) descend(pools []string, b box) error {
	if b.sides() < 2 {
		return nil
	}
	return h.lowerEach(pools, b)
}

// lowerEach lowers each supply of a box's largest candidate to its cheapest number, the rarest kinds first.
func (h *chooser) lowerEach(pools []string, b box) error {
	at := b.high
	for i := range slices.Backward(h.supplies) {
		line := box{low: with(at, i, b.low[i]), high: at}
		if err := h.try(pools, line.low, line.high); err != nil {
			return err
		}
		if err := h.narrow(pools, line.holds(pools), math.MaxInt, line); err != nil {
			return err
		}
		best := h.cheapest(line.holds(pools))
		if best == nil {
			break
		}
		at = best.at
	}
	return nil
}

// known returns the positions of today's cluster and, with one kind of node and all pools, of the curve's points.
// Each offer of that kind gets the curve's answer.
func (h *chooser) known(pools []string) [][]int {
	positions := [][]int{h.todays}
	if len(h.q.kinds) > 1 || len(pools) < len(h.q.catalogue.pools) {
		return positions
	}
	for _, p := range lists.Filter(h.points, func(p *Point) bool { return p != nil }) {
		if at := slices.Index(h.supplies[0].counts, p.Nodes()); at >= 0 {
			positions = append(positions, with(h.todays, 0, at))
		}
	}
	if !h.curveDecides() {
		return positions
	}
	for i, s := range h.supplies {
		at := slices.Index(s.counts, h.q.nodesAt(h.sufficient)-h.q.todaysNodes)
		if s.IsOffer && !s.isNew && at >= 0 {
			positions = append(positions, with(h.todays, i, at))
		}
	}
	return positions
}

// gapsOf divides a line along the i-th supply after each candidate that is simulated.
func (h *chooser) gapsOf(line box, i int, pools []string) (gaps []box) {
	ends := lists.Map(lists.Filter(h.tried, line.holds(pools)), func(c *candidate) int { return c.at[i] })
	for _, end := range slices.Compact(slices.Sorted(slices.Values(append(ends, line.high[i])))) {
		gaps = append(gaps, box{low: line.low, high: with(line.high, i, end)})
		line.low = with(line.low, i, end+1)
	}
	return gaps
}

func anyCandidate(*candidate) bool { return true }

func renting(rents bool) func(*candidate) bool {
	return func(c *candidate) bool { return (c.Pools != nil) == rents }
}

// cheapest returns the accepted candidate with the least cost among some, or nil. At equal costs it prefers not to
// rent, then the fewest kinds to buy, and then the first that was tried.
func (h *chooser) cheapest(among func(*candidate) bool) (best *candidate) {
	for _, c := range h.tried {
		switch {
		case !c.accepted || !among(c):
		case best == nil || c.cost < best.cost*(1-costRounding):
			best = c
		case c.cost <= best.cost*(1+costRounding):
			if cmp.Or(min(1, len(c.Pools))-min(1, len(best.Pools)), len(c.Owned.Bought())-len(best.Owned.Bought())) < 0 {
				best = c
			}
		}
	}
	return best
}

// limit returns the cost that a candidate must stay below to beat some rivals.
func (h *chooser) limit(isRival func(*candidate) bool) float64 {
	if best := h.cheapest(isRival); best != nil {
		return best.cost * (1 - costRounding)
	}
	return math.Inf(1)
}
