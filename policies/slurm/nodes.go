package slurm

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// part is some pods of one PodSet, by its position in demand.sets, on one node.
type part struct{ node, pods, set int32 }

// run is a job that has nodes.
type run struct {
	job    int32
	option *option
	parts  []part
	nodes  sparseSet

	start, requested int64
	end              int64 // as planned, always after the present
	secondsLeft      int64 // that count against limits on run minutes

	removed bool // while a preemptor tries what would fit without it
	victim  bool // a preemptor has chosen it
	ended   bool
}

func byEnd(a, b *run) int { return cmp.Or(cmp.Compare(a.end, b.end), cmp.Compare(a.job, b.job)) }

// hold is a part as its node lists it.
type hold struct {
	run  *run
	set  *podSet
	pods int32
}

// nodeTable knows what runs on each node, and until when.
type nodeTable struct {
	view    sim.View
	holds   [][]hold // by node, in the order of their ends
	running []*run   // in the order of their ends
	up      nodeSet  // neither down nor drained

	// The nodes that have changed, oldest first. forgotten counts those dropped from the front.
	changed   []int32
	forgotten int

	enginePosition int  // in the engine's log of schedulable nodes
	filterPosition int  // in its log of the empty cluster
	filtersChanged bool // since the last call of followEngine
	leaving        []hold
}

func newNodeTable(v sim.View) nodeTable {
	nodes := len(v.Cluster().Nodes)
	t := nodeTable{view: v, holds: make([][]hold, nodes), up: newNodeSet(nodes), enginePosition: -1}
	t.followEngine()
	return t
}

// followEngine reports whether a node has come up or gone. The engine signals no cordon.
func (t *nodeTable) followEngine() (changed bool) {
	batch.EachChanged(t.view, sim.Vacant, &t.enginePosition, func(node int32) {
		if up := !t.view.Unschedulable(node); up != t.up.has(node) {
			t.up.put(node, up)
			t.touch(node)
			changed = true
		}
	})
	t.followFilters()
	changed = changed || t.filtersChanged
	t.filtersChanged = false
	return changed
}

// followFilters notes the nodes that suit other pods than before, because an event has reserved them.
func (t *nodeTable) followFilters() {
	batch.EachChanged(t.view, sim.Empty, &t.filterPosition, func(node int32) {
		t.touch(node)
		t.filtersChanged = true
	})
}

func (t *nodeTable) touch(node int32) {
	if len(t.changed) >= 4*len(t.holds) {
		half := len(t.changed) / 2
		t.forgotten += half
		t.changed = append(t.changed[:0], t.changed[half:]...)
	}
	t.changed = append(t.changed, node)
}

func (t *nodeTable) add(r *run) {
	t.running = batch.SetMember(t.running, r, true, byEnd)
	for _, pt := range r.parts {
		holds := t.holds[pt.node]
		at := len(holds)
		for at > 0 && holds[at-1].run.end > r.end {
			at--
		}
		t.holds[pt.node] = slices.Insert(holds, at, hold{r, &r.option.sets[pt.set], pt.pods})
		t.touch(pt.node)
	}
}

func (t *nodeTable) remove(r *run) {
	t.running = batch.SetMember(t.running, r, false, byEnd)
	for _, pt := range r.parts {
		t.holds[pt.node] = slices.DeleteFunc(t.holds[pt.node], func(h hold) bool { return h.run == r })
		t.touch(pt.node)
	}
}

// supply is what a node has left.
type supply struct {
	resources       topology.Resources
	extended        topology.Vector // nil unless the pods in question need some
	holds           int
	exclusiveHolder bool
}

func (t *nodeTable) emptySupply(node int32, set *podSet) supply {
	s := supply{resources: t.view.Free(sim.Empty)[node]}
	if set.Extended != nil {
		s.extended = slices.Clone(t.view.FreeExtended(sim.Empty, t.view.Cluster().HostDomain(node)))
	}
	return s
}

func (s *supply) take(set *podSet, pods int32) {
	for r := range s.resources {
		s.resources[r] -= int64(pods) * set.Request[r]
	}
	if s.extended != nil {
		s.extended.Add(set.Extended, -int64(pods))
	}
}

func (s *supply) takeHold(h hold) {
	s.take(h.set, h.pods)
	s.holds++
	s.exclusiveHolder = s.exclusiveHolder || h.set.exclusive
}

func (s *supply) excludes(set *podSet) bool { return s.exclusiveHolder || set.exclusive && s.holds > 0 }

func (s *supply) fitsOne(set *podSet) bool {
	return !s.excludes(set) && set.Request.FitsIn(&s.resources) && (set.Extended == nil || set.Extended.CountIn(s.extended) > 0)
}

func (s *supply) room(set *podSet) int32 {
	if !s.fitsOne(set) {
		return 0
	}
	most := set.Count
	if set.single {
		most = 1
	}
	return int32(min(int64(most), set.Request.CountIn(&s.resources), set.Extended.CountIn(s.extended)))
}

// suits reports whether a pod could run on a node if that were empty.
func (t *nodeTable) suits(node int32, set *podSet) bool {
	return (set.Pinned < 0 || set.Pinned == node) && t.view.Index(sim.Empty).On(set.Shape, node) > 0
}

// firstFit returns the time from which a suitable node has room for a pod, and 0 if it has now.
func (t *nodeTable) firstFit(node int32, set *podSet, p *preemptor) int64 {
	holds := t.holds[node]
	if p != nil {
		t.leaving = append(t.leaving[:0], holds...)
		holds = t.leaving
		slices.SortStableFunc(holds, func(a, b hold) int { return cmp.Compare(p.leaves(a.run), p.leaves(b.run)) })
	}
	s := t.emptySupply(node, set)
	for i := len(holds) - 1; i >= 0; i-- {
		s.takeHold(holds[i])
		if !s.fitsOne(set) {
			return p.leaves(holds[i].run)
		}
	}
	return 0
}

// moment is a state of the nodes: that at a time, without the jobs that a preemptor may remove.
type moment struct {
	time      int64
	preemptor *preemptor // may be nil
	trial     bool       // some runs are marked as removed
	actual    bool       // pods are about to start, so the engine must have room for them too
}

func (t *nodeTable) supplyAt(node int32, set *podSet, m moment) supply {
	s := t.emptySupply(node, set)
	for _, h := range t.holds[node] {
		if !h.run.removed && m.preemptor.leaves(h.run) > m.time {
			s.takeHold(h)
		}
	}
	return s
}

// actualRoom returns how many pods the engine has room for on a node.
func (t *nodeTable) actualRoom(node int32, set *podSet) int32 {
	pods := t.view.Index(sim.Assigned).On(set.Shape, node)
	if set.sharesGPU() {
		pods = min(pods, t.view.Index(sim.Physical).On(set.Shape, node)) // only this plane knows devices
	}
	return pods
}
