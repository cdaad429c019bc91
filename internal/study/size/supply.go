package size

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A supply is one of today's kinds of node or an offer, with the numbers of its nodes that the search may choose.
type supply struct {
	Lot
	gpus     int   // of one node
	counts   []int // ascending, with today's
	nodeHour float64
	isNew    bool // its nodes are of none of today's kinds
}

// supplies returns today's kinds and then the offers. A strict search keeps those of unknown speed or price as they are.
func (q *Question) supplies(isStrict bool) (all []supply, err error) {
	c := q.catalogue
	isPriced := c.file.Prices != nil
	priced := c.today
	if isPriced && slices.ContainsFunc(q.kinds, func(k clusters.Kind) bool { return k.Nodes == 0 }) { // only an owned node shows its price
		one, err := q.with(q.owning(lists.Map(q.kinds, func(k clusters.Kind) Lot { return Lot{Name: k.Name, Nodes: max(1, k.Nodes)} })))
		if err != nil {
			return nil, err
		}
		priced = one.Config
	}
	for _, k := range q.kinds {
		s := supply{Lot: Lot{Name: k.Name, GPUModel: k.Model, HasSlices: k.HasSlices, Today: k.Nodes}, gpus: k.GPUs}
		model := slices.Index(priced.Cluster.Models, k.Model)
		if isPriced && model >= 0 {
			s.nodeHour = float64(k.GPUs) * priced.Prices.GPUHour[model]
		}
		// An offer says what one more such node costs, whatever today's have cost.
		isOffered := k.Nodes > 0 && slices.ContainsFunc(c.offers, func(o file.Offer) bool { return modelOf(&o) == k.Model && o.GPUs == k.GPUs })
		isComparable := c.knowsSpeed(k.Model) && (isPriced || c.offers == nil)
		canGrow := isComparable && !isOffered || !isStrict && (isPriced || c.pools == nil)
		canShrink := isComparable && isStrict && isPriced && c.pools != nil
		if k.GPUs > 0 {
			s.counts = lists.Filter(q.countsOf(k), func(n int) bool { return n > k.Nodes && canGrow || n < k.Nodes && canShrink })
		}
		s.counts = slices.Sorted(slices.Values(append(s.counts, k.Nodes)))
		all = append(all, s)
	}
	for i := range c.offers {
		o := &c.offers[i]
		s := supply{Lot: Lot{Name: o.Name, IsOffer: true, GPUModel: modelOf(o)}, gpus: o.GPUs, nodeHour: o.NodeHour, counts: []int{0}, isNew: o.Kind == ""}
		if c.knowsSpeed(s.GPUModel) && (isStrict || isPriced) {
			s.counts = q.ampleCounts(0, o.Unit(), o.GPUs, s.GPUModel)
		}
		all = append(all, s)
	}
	return all, nil
}

// countsOf returns the numbers of a kind's nodes to try. Those of the only kind are the range of the question.
func (q *Question) countsOf(k clusters.Kind) (counts []int) {
	if len(q.kinds) > 1 {
		return q.ampleCounts(k.Nodes, 1, k.GPUs, k.Model)
	}
	if q.nodesAt(0) == 1 {
		counts = []int{0}
	}
	for i := range q.Values {
		counts = append(counts, q.nodesAt(i))
	}
	return counts
}

// ampleCounts returns the multiples of a unit from 0 to so many nodes beyond today's that more would shorten no wait.
func (q *Question) ampleCounts(today, unit, gpus int, model string) (counts []int) {
	c := q.catalogue
	ample := math.Ceil(c.topGPUs / (float64(gpus*unit) * min(1, c.speedOf(model))))
	room := (limits.Nodes.Int() - len(c.today.Cluster.Nodes)) / (len(q.kinds) + len(c.offers)) / unit
	for units := range today + int(max(1, min(ample, float64(room)))) + 1 {
		counts = append(counts, units*unit)
	}
	return counts
}

// levelPrices makes the cheapest GPU of each model cost 1, so that prices decide only within a model.
func levelPrices(supplies []supply) {
	cheapest := map[string]float64{}
	for _, s := range supplies {
		if len(s.counts) > 1 && s.nodeHour > 0 {
			cheapest[s.GPUModel] = min(cmp.Or(cheapest[s.GPUModel], math.Inf(1)), s.nodeHour/float64(s.gpus))
		}
	}
	for i := range supplies {
		s := &supplies[i]
		s.nodeHour = cmp.Or(s.nodeHour/cmp.Or(cheapest[s.GPUModel], 1), float64(s.gpus))
	}
}
