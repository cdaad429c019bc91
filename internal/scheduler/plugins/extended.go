package plugins

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/internal/scheduler/classkey"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// extendedFilter is NodeResourcesFit's filter for extended resources. It numbers the distinct
// vectors of free amounts, so that they can be part of a NodeState.
type extendedFilter struct {
	view     sim.View
	requests []topology.Vector // by shape
	free     []topology.Vector // by number
	numbers  map[string]int32
	key      classkey.Key
}

// newExtendedFilter returns nil if no pod requests an extended resource.
func newExtendedFilter(v sim.View) *extendedFilter {
	if len(v.ExtendedResources()) == 0 {
		return nil
	}
	x := &extendedFilter{view: v, requests: make([]topology.Vector, v.Shapes()), numbers: map[string]int32{}}
	for set := range int32(v.PodSets()) {
		v.EachShape(set, func(s capacity.Shape, _ int32) { x.requests[s] = v.Extended(set) })
	}
	return x
}

func (x *extendedFilter) number(free topology.Vector) int32 {
	x.key = x.key[:0]
	x.key.Add(free...)
	n, ok := x.numbers[string(x.key)]
	if !ok {
		n = int32(len(x.free))
		x.numbers[string(x.key)], x.free = n, append(x.free, slices.Clone(free))
	}
	return n
}

func (x *extendedFilter) fits(w *PodRequest, free int32) bool {
	return x == nil || x.requests[w.Shape].CountIn(x.free[free]) > 0
}

func (x *extendedFilter) fitsEmpty(w *PodRequest, node int32) bool {
	return x == nil || x.requests[w.Shape].CountIn(x.view.FreeExtended(sim.Empty, x.view.Cluster().HostDomain(node))) > 0
}
