package backfill

import (
	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// spareIndex counts what is free now and stays free when one reservation begins. A job that runs
// past that time can use nothing else, so its search skips the reserved nodes, which can be most
// of the free ones. The counts are upper bounds: they know no node filters.
type spareIndex struct {
	*capacity.Index
	beside   *allocation
	reserved []bool // the nodes of beside
	free     []topology.Resources
	shapes   []capacity.Shape // by the engine's shape, plus one; 0 until registered
	seen     int              // position in the engine's log of changes
}

func newSpareIndex(v sim.View) spareIndex {
	free := make([]topology.Resources, len(v.Cluster().Nodes))
	return spareIndex{Index: capacity.New(v.Cluster(), free), free: free, reserved: make([]bool, len(free)),
		shapes: make([]capacity.Shape, v.Shapes()), seen: -1}
}

// sync brings the index up to date for a reservation, and returns its shape for a PodSet.
func (x *spareIndex) sync(v sim.View, p *plan, beside *allocation, set *podSet) capacity.Shape {
	if before := x.beside; before != beside {
		x.beside = beside
		for _, r := range [...]*allocation{before, beside} {
			for i := 0; r != nil && i < len(r.parts); i++ {
				x.reserved[r.parts[i].node] = r == beside
				x.update(v, p, r.parts[i].node)
			}
		}
	}
	batch.EachChanged(v, sim.Assigned, &x.seen, func(node int32) { x.update(v, p, node) })
	if x.shapes[set.Shape] == 0 {
		x.shapes[set.Shape] = x.Register(set.Request, 0) + 1
	}
	return x.shapes[set.Shape] - 1
}

// noteEnd follows the end of a job that has left the plan. The engine's log lacks the nodes on which
// its pods had completed before.
func (x *spareIndex) noteEnd(v sim.View, p *plan, ended *allocation) {
	for _, pt := range ended.parts {
		if x.reserved[pt.node] {
			x.update(v, p, pt.node)
		}
	}
}

func (x *spareIndex) update(v sim.View, p *plan, node int32) {
	free := &v.Free(sim.Assigned)[node]
	if x.reserved[node] {
		then := v.Free(sim.Empty)[node]
		for i := range p.slots[node] {
			s := &p.slots[node][i]
			if s.job == x.beside.job || s.to > x.beside.from && v.Charged(s.job) {
				for r := range then {
					then[r] -= int64(s.pods) * s.set.Request[r]
				}
			}
		}
		for r := range then {
			then[r] = min(then[r], free[r])
		}
		free = &then
	}
	changed := false
	for r, amount := range free {
		changed = changed || x.free[node][r] != amount
		x.free[node][r] = amount
	}
	if changed {
		x.Touch(node)
	}
}
