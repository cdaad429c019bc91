package yunikorn

import (
	"slices"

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
		b.bind(g, node)
	}
	b.update(g.app)
}

// placeReserving places one ask that has a reservation. An application tries its reserved nodes
// before it moves an ask to another.
func (b *binder) placeReserving(leaf *queue) bool {
	var first *group
	earlier := func(g *group) bool { return first == nil || compareGroups(g, first) < 0 }
	for _, n := range leaf.vacated {
		if g := b.nodes[n].reservedBy; earlier(g) && b.fitsOnReserved(g, n) {
			first = g
		}
	}
	for _, c := range leaf.classes[reserving] {
		if g := c.groups[reserving].First(); earlier(g) && b.hasHeadroom(g) && b.firstFit(g) >= 0 {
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

// firstOrdinary returns the position of a reservation that waits for no victims, or -1.
func (b *binder) firstOrdinary(g *group) int {
	return slices.IndexFunc(g.reserved, func(n int32) bool { return !b.nodes[n].preempting })
}

// placeOrReserve serves a leaf's first ask that fits on a node or can reserve one.
func (b *binder) placeOrReserve(leaf *queue) bool {
	var first *group
	var node int32
	var fits bool
	earlier := func(g *group) bool { return first == nil || compareGroups(g, first) < 0 }
	for _, c := range leaf.classes[asking] {
		head := c.groups[asking].First()
		if !earlier(head) || !b.hasHeadroom(head) {
			continue
		}
		if n := b.firstFit(head); n >= 0 {
			first, node, fits = head, n, true
		} else if g := b.firstToReserve(c); g != nil && earlier(g) {
			if n := b.nodeToReserve(g); n >= 0 {
				first, node, fits = g, n, false
			}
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

// firstToReserve returns the first group of a class that is old enough to reserve, or nil.
func (b *binder) firstToReserve(c *class) *group {
	if !b.reservations {
		return nil
	}
	for g := range c.groups[asking].All() {
		if g.app.submitted+b.reservationDelay <= b.v.Now() {
			return g
		}
	}
	return nil
}
