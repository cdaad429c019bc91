package slurm

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/sim"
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

	// answers holds the results of readyBy for the present order, by the times that were asked for. A
	// cycle asks for few distinct times, and each new answer is built from the one before it.
	answers []answer
	asked   []int64
}

// answer is the first nodes of an order.
type answer struct {
	nodes nodeSet
	size  int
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
	key := availabilityKey{set.Shape, set.Pinned, set.exclusive, p}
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
	if x.from == nil || x.position != a.nodes.forgotten+len(a.nodes.changed) {
		a.catchUp(x)
	}
	return x
}

func (a *admitter) catchUp(x *availability) {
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
	for _, old := range x.answers {
		a.kinds.spare = append(a.kinds.spare, old.nodes)
	}
	x.answers, x.asked = x.answers[:0], x.asked[:0]
}

// mostAnswers bounds the memory of an availability.
const mostAnswers = 128

// readyBy returns the nodes that have room by a time. The result lasts until the next call.
func (a *admitter) readyBy(x *availability, time int64) nodeSet {
	if x.preemptor == nil && time <= a.view.Now() {
		return a.current(x).free
	}
	at, known := slices.BinarySearch(a.ordered(x).asked, time)
	if known {
		return x.answers[at].nodes
	}
	if len(x.answers) == mostAnswers {
		a.forgetAnswers(x)
		at = 0
	}
	added := answer{nodes: a.kinds.spare.take(len(x.from))}
	if at > 0 {
		copy(added.nodes, x.answers[at-1].nodes)
		added.size = x.answers[at-1].size
	}
	for ; added.size < len(x.order) && x.times[added.size] <= time; added.size++ {
		added.nodes.add(x.order[added.size])
	}
	x.asked, x.answers = slices.Insert(x.asked, at, time), slices.Insert(x.answers, at, added)
	return added.nodes
}

// earliestFor returns the time from which some number of nodes have room, or sim.Never.
func (a *admitter) earliestFor(x *availability, nodes int) int64 {
	if nodes > len(a.ordered(x).times) {
		return sim.Never
	}
	return x.times[nodes-1]
}
