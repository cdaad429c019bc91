package size

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// A box is the candidates from one position of each supply to another.
type box struct {
	low, high []int
	rent      float64 // for one hour; none of them pays less
}

// leastCost bounds the cost of a candidate's owned nodes from below, without a run.
func (h *chooser) leastCost(at []int) (cost float64) {
	if h.levelled {
		return h.levelledCost(at)
	}
	var today float64
	for i, s := range h.supplies {
		cost += float64(s.nodeHour * float64(s.counts[at[i]]))
		today += float64(s.nodeHour * float64(s.Today))
	}
	rest := h.today.Seeds[0].bill.OwnedPerHour - today // spares, less the time before deliveries
	if maySaveSpares := cost < today && rest > 0; maySaveSpares {
		return cost
	}
	return cost + rest
}

// levelledCost weighs a purchase whose models have no prices to compare. Some mix of models always needs a few GPUs
// less by chance, so each further model adds a quarter.
func (h *chooser) levelledCost(at []int) (cost float64) {
	var models []string
	for i, l := range h.lotsAt(at) {
		if l.added() > 0 {
			cost, models = cost+float64(h.supplies[i].nodeHour*float64(l.added())), lists.AppendNew(models, l.GPUModel)
		}
	}
	return cost * (1 + float64(len(models)-1)/4)
}

// affordable cuts from a box the numbers of each supply that reach a limit by themselves.
func (h *chooser) affordable(b box, limit float64) box {
	b.high = slices.Clone(b.high)
	for i, low := range b.low {
		b.high[i] = low + sort.Search(b.high[i]-low, func(k int) bool { return h.leastCost(with(b.low, i, low+k+1))+b.rent >= limit })
	}
	return b
}

// positions returns those of a box's candidates that could cost less than a limit, up to a number of them.
func (h *chooser) positions(b box, limit float64, most int) [][]int {
	switch {
	case most == 0 || h.leastCost(b.low) >= limit:
		return nil
	case b.sides() == 0:
		return [][]int{b.low}
	}
	halves := h.halves(b)
	lower := h.positions(halves[0], limit, most)
	return append(lower, h.positions(halves[1], limit, most-len(lower))...)
}

// halves divides a box along the supply whose numbers differ most in cost.
func (h *chooser) halves(b box) []box {
	widest, most := 0, -1.0
	for i, s := range h.supplies {
		if nodes := s.counts[b.high[i]] - s.counts[b.low[i]]; nodes > 0 && s.nodeHour*float64(nodes) > most {
			widest, most = i, s.nodeHour*float64(nodes)
		}
	}
	middle := (b.low[widest] + b.high[widest]) / 2
	return []box{{b.low, with(b.high, widest, middle), b.rent}, {with(b.low, widest, middle+1), b.high, b.rent}}
}

// sides counts the supplies whose number varies.
func (b box) sides() (n int) {
	for i := range b.low {
		if b.low[i] < b.high[i] {
			n++
		}
	}
	return n
}

// holds returns whether a candidate lies in the box, and has some pools.
func (b box) holds(pools []string) func(*candidate) bool {
	return func(c *candidate) bool {
		for i, position := range c.at {
			if position < b.low[i] || position > b.high[i] {
				return false
			}
		}
		return slices.Equal(c.Pools, pools)
	}
}

// with returns a copy of some positions with another one for the i-th supply.
func with(at []int, i, position int) []int {
	at = slices.Clone(at)
	at[i] = position
	return at
}
