package slurm

import (
	"cmp"
	"slices"
	"sort"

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
	moved nodeSet
	dirty bool // some node has moved

	// prefixes holds, at i, the first i*stride nodes of the order. Only the first validPrefixes do.
	prefixes      []nodeSet
	validPrefixes int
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

	moved, merged []int32
	ready         nodeSet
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

	merged := a.kinds.merged[:0]
	for _, node := range x.order {
		if x.moved.has(node) {
			continue
		}
		for len(moved) > 0 && x.from[moved[0]] < x.from[node] {
			merged, moved = append(merged, moved[0]), moved[1:]
		}
		merged = append(merged, node)
	}
	x.order, a.kinds.merged = append(merged, moved...), x.order
	clear(x.moved)
	x.dirty, x.validPrefixes = false, 0
	return x
}

// prefixesPerOrder balances the memory of prefixes against the nodes that readyBy adds one by one.
const prefixesPerOrder = 64

// readyBy returns the nodes that have room by a time. The next call overwrites the result.
func (a *admitter) readyBy(x *availability, time int64) nodeSet {
	if x.preemptor == nil && time <= a.view.Now() {
		return a.current(x).free
	}
	order := a.ordered(x).order
	size := sort.Search(len(order), func(i int) bool { return x.from[order[i]] > time })
	stride := len(order)/prefixesPerOrder + 1
	for ; x.validPrefixes <= size/stride; x.validPrefixes++ {
		i := x.validPrefixes
		if i == len(x.prefixes) {
			x.prefixes = append(x.prefixes, newNodeSet(len(x.from)))
		}
		if i > 0 {
			x.prefixes[i].setTo(x.prefixes[i-1], order[(i-1)*stride:i*stride])
		}
	}
	a.kinds.ready.setTo(x.prefixes[size/stride], order[size/stride*stride:size])
	return a.kinds.ready
}
