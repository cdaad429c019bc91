package yunikorn

import (
	"slices"

	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
)

// hasHeadroom reports whether an ask fits under every max on its path, and the cluster's total.
func (b *binder) hasHeadroom(g *group) bool {
	return g.request.FitsIn(&b.free) && g.app.queue.limiting(g.request) == nil
}

// place gives a node to one ask of a group.
func (b *binder) place(g *group, node int32) {
	if g.app.collecting {
		b.tx.AddPlaceholder(g.set, node)
	} else {
		g.unplaced = max(0, g.unplaced-1)
		b.bind(g, node)
	}
	b.update(g.app)
}

// placeReserving places one ask that has a reservation. An application tries its reserved nodes
// before it moves an ask to another.
func (b *binder) placeReserving(leaf *queue) bool {
	var first *group
	for _, n := range leaf.vacated {
		if g := b.nodes[n].reservedBy; g.precedes(first) && b.fitsOnReserved(g, n) {
			first = g
		}
	}
	for _, c := range leaf.classes[reserving] {
		if g, _ := b.firstToFit(&c.groups[reserving], first); g != nil {
			first = g
		}
	}
	if first != nil && !b.placeOnReserved(first.app) {
		n := b.firstFit(first)
		b.unreserve(first.reserved[max(0, b.firstOrdinary(first))])
		b.place(first, n)
	}
	return first != nil
}

// precedes reports whether a group comes before another, which may be nil.
func (g *group) precedes(other *group) bool { return other == nil || compareGroups(g, other) < 0 }

// firstToFit returns the first group of a class's list that precedes limit and fits on an
// unreserved node, and that node.
func (b *binder) firstToFit(list *batch.Sorted[*group], limit *group) (*group, int32) {
	if g := list.First(); !g.precedes(limit) || !b.hasHeadroom(g) || !b.mayFit(g) {
		return nil, -1
	}
	for g := range list.All() {
		if b.stillFails(g, sim.Physical) {
			continue
		}
		if !g.precedes(limit) {
			break
		}
		if n := b.firstFit(g); n >= 0 {
			return g, n
		} else if !g.restricted {
			break
		}
	}
	return nil, -1
}

func (b *binder) fitsOnReserved(g *group, n int32) bool {
	return b.nodes[n].vacatedIn != nil && (b.nodes[n].preempting || b.hasHeadroom(g)) &&
		b.v.Fitting(sim.Physical, g.set, n) > 0 && b.terms.Filter(g.set).Allows(n)
}

func (b *binder) placeOnReserved(a *application) bool {
	for i := range a.groups {
		for _, n := range a.groups[i].reserved {
			if g := &a.groups[i]; b.fitsOnReserved(g, n) {
				b.unreserve(n)
				b.place(g, n)
				return true
			}
		}
	}
	return false
}

// firstOrdinary returns the position of a reservation whose ask has not preempted, or -1.
func (b *binder) firstOrdinary(g *group) int {
	return slices.IndexFunc(g.reserved, func(n int32) bool { return !b.nodes[n].triggered })
}

// placeOrReserve serves a leaf's first ask that fits on a node or can reserve one.
func (b *binder) placeOrReserve(leaf *queue) bool {
	var first *group
	var node int32
	var fits bool
	for _, c := range leaf.classes[asking] {
		if g, n := b.firstToFit(&c.groups[asking], first); g != nil {
			first, node, fits = g, n, true
		}
		if g, n := b.firstToReserve(&c.groups[asking], first); g != nil {
			first, node, fits = g, n, false
		}
	}
	if fits {
		b.place(first, node)
	} else if first != nil {
		b.reserve(first, node)
		b.update(first.app)
	}
	return first != nil
}

// firstToReserve is firstToFit for a node to reserve, which a group must be old enough to do.
func (b *binder) firstToReserve(list *batch.Sorted[*group], limit *group) (*group, int32) {
	if !b.reservations || len(b.unreserved.Live()) == 0 || !b.hasHeadroom(list.First()) {
		return nil, -1
	}
	for g := range list.All() {
		if !g.precedes(limit) {
			break
		}
		if b.stillFails(g, sim.Empty) || g.app.submitted+b.reservationDelay > b.v.Now() {
			continue
		}
		if n := b.nodeToReserve(g); n >= 0 {
			return g, n
		} else if !g.restricted {
			break
		}
	}
	return nil, -1
}
