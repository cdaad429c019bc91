package slurm

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim/capacity"
)

// availability says from when each node has room for one pod of a kind. It follows the nodeTable
// only when it is asked, so kinds without pending jobs cost nothing.
type availability struct {
	set       *podSet
	preemptor *preemptor // may be nil

	suitable nodeSet
	free     nodeSet // has room without the end or the preemption of any job
	from     []int64 // by suitable node; nil until it is needed
	position int     // in the log of the nodeTable

	order []int32 // the suitable nodes by from, but for those that have moved
	times []int64 // from, in that order
	moved nodeSet
	dirty bool // some node has moved

	// answers holds the results of readyBy for the present order, by their size. A cycle asks for few
	// distinct times, and each new answer is built from the next smaller one.
	answers []nodeSet
	sizes   []int
}

type availabilityKey struct {
	shape     capacity.Shape
	pinned    int32
	exclusive bool
	preemptor *preemptor
}

// availabilities holds one availability for each kind of pod.
type availabilities struct {
	byKey map[availabilityKey]*availability
	inUse []*availability // those that have from

	moved []int32
	spare setPool // of forgotten answers
}

// mostEntries bounds the nodes over all availabilities in use, for logs with very many kinds of pod.
const mostEntries = 1 << 23

func (a *admitter) availabilityOf(set *podSet, p *preemptor) *availability {
	key := availabilityKey{set.shape, set.pinned, set.exclusive, p}
	if a.kinds.byKey[key] == nil {
		a.kinds.byKey[key] = &availability{set: set, preemptor: p}
	}
	return a.kinds.byKey[key]
}

// trimAvailabilities must not be called while a caller uses one.
func (a *admitter) trimAvailabilities() {
	if len(a.kinds.inUse)*len(a.nodes.holds) <= mostEntries {
		return
	}
	for _, x := range a.kinds.inUse {
		*x = availability{set: x.set, preemptor: x.preemptor}
	}
	a.kinds.inUse = nil
}

// current brings an availability up to date, apart from its order.
func (a *admitter) current(x *availability) *availability {
	t := &a.nodes
	if x.from == nil {
		nodes := len(t.holds)
		x.from, x.position = make([]int64, nodes), -1
		x.suitable, x.free, x.moved = newNodeSet(nodes), newNodeSet(nodes), newNodeSet(nodes)
		a.kinds.inUse = append(a.kinds.inUse, x)
	}
	if x.position < t.forgotten {
		for node := range int32(len(t.holds)) {
			x.update(t, node)
		}
	} else {
		for _, node := range t.changed[x.position-t.forgotten:] {
			x.update(t, node)
		}
	}
	x.position = t.forgotten + len(t.changed)
	return x
}

func (x *availability) update(t *nodeTable, node int32) {
	suits, from := t.suits(node, x.set), int64(0)
	if suits {
		from = t.firstFit(node, x.set, x.preemptor)
	}
	if from == x.from[node] && suits == x.suitable.has(node) {
		return
	}
	x.from[node] = from
	x.suitable.put(node, suits)
	x.free.put(node, suits && from == 0)
	x.moved.add(node)
	x.dirty = true
}

// ordered brings an availability up to date with its order.
func (a *admitter) ordered(x *availability) *availability {
	if !a.current(x).dirty {
		return x
	}
	moved := a.kinds.moved[:0]
	for node := range x.moved.all() {
		if x.suitable.has(node) {
			moved = append(moved, node)
		}
	}
	a.kinds.moved = moved
	slices.SortStableFunc(moved, func(m, n int32) int { return cmp.Compare(x.from[m], x.from[n]) })

	kept := 0
	for i, node := range x.order {
		x.order[kept], x.times[kept] = node, x.times[i]
		if !x.moved.has(node) {
			kept++
		}
	}
	x.order = append(x.order[:kept], moved...)
	x.times = slices.Grow(x.times[:kept], len(moved))[:len(x.order)]
	for i, node := range slices.Backward(moved) { // i others go in before it
		at, _ := slices.BinarySearch(x.times[:kept], x.from[node])
		copy(x.order[at+i+1:], x.order[at:kept])
		copy(x.times[at+i+1:], x.times[at:kept])
		x.order[at+i], x.times[at+i], kept = node, x.from[node], at
	}
	clear(x.moved)
	x.dirty = false
	a.forgetAnswers(x)
	return x
}

func (a *admitter) forgetAnswers(x *availability) {
	a.kinds.spare = append(a.kinds.spare, x.answers...)
	x.answers, x.sizes = x.answers[:0], x.sizes[:0]
}

// mostAnswers bounds the memory of an availability.
const mostAnswers = 128

// readyBy returns the nodes that have room by a time. The result lasts until the next call.
func (a *admitter) readyBy(x *availability, time int64) nodeSet {
	if x.preemptor == nil && time <= a.view.Now() {
		return a.current(x).free
	}
	size, _ := slices.BinarySearch(a.ordered(x).times, min(time, slurmcore.Horizon)+1)
	at, known := slices.BinarySearch(x.sizes, size)
	if known {
		return x.answers[at]
	}
	if len(x.answers) == mostAnswers {
		a.forgetAnswers(x)
		at = 0
	}
	nodes, have := a.kinds.spare.take(len(x.from)), 0
	if at > 0 {
		have = x.sizes[at-1]
		copy(nodes, x.answers[at-1])
	}
	for _, node := range x.order[have:size] {
		nodes.add(node)
	}
	x.sizes, x.answers = slices.Insert(x.sizes, at, size), slices.Insert(x.answers, at, nodes)
	return nodes
}
