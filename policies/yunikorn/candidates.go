package yunikorn

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// blockSize is the number of consecutive nodes that share an entry of nodeCache.changedIn.
const blockSize = 32

// fewNodes is the longest range that candidateNodes scans node by node.
const fewNodes = 128

// failure is a search that found none of the nodes [first, last). Cycle 0 means none.
type failure struct {
	cycle       int64
	first, last int32
}

func (g *group) failureIn(p sim.Plane) *failure {
	if p == sim.Physical {
		return &g.failed[0]
	}
	return &g.failed[1]
}

// mayFit reports whether an unreserved node has the resources for the asks of a group's class.
func (b *binder) mayFit(g *group) bool {
	return b.v.Total(sim.Physical, b.v.Shape(g.set)) > 0 && slices.ContainsFunc(b.unreserved.Live(),
		func(class int32) bool { return g.request.FitsIn(&b.unreserved.Key(class).free) })
}

// candidateNodes returns unreserved nodes that have room in a plane and that an ask may use: at
// least the first by name among equal ones. The list is valid until the next call.
func (b *binder) candidateNodes(g *group, p sim.Plane) []int32 {
	first, last := b.span(g)
	first, last = b.terms.Span(g.set, first, last)
	terms, end := b.terms.Filter(g.set), int32(len(b.nodes))
	hasRoom := func(n int32) bool { return p != sim.Physical || g.request.FitsIn(&b.freeOf[n]) }
	add := func(n int32) bool {
		ok := first <= n && n < last && !b.v.Unschedulable(n) && b.v.Fitting(p, g.set, n) > 0 && terms.Allows(n)
		if ok {
			b.found = append(b.found, n)
		}
		return ok
	}
	b.found = b.found[:0]
	if last-first <= min(fewNodes, end-1) {
		for n := first; n < last; n++ {
			if hasRoom(n) && b.nodes[n].reservedBy == nil {
				add(n)
			}
		}
	} else {
		for _, class := range b.unreserved.Live() {
			rank := b.unreserved.First(class)
			for rank >= 0 && hasRoom(b.byName[rank]) && !add(b.byName[rank]) {
				rank = b.unreserved.Next(class, rank+1, end)
			}
		}
	}
	if b.searches++; len(b.found) == 0 && g.ownTerms && first < last {
		*g.failureIn(p) = failure{b.cycle, first, last}
	}
	return b.found
}

// stillFails reports whether candidateNodes found nothing, and none of its inputs has changed.
func (b *binder) stillFails(g *group, p sim.Plane) bool {
	f := g.failureIn(p)
	return f.cycle > 0 && slices.Max(b.changedIn[f.first/blockSize:(f.last-1)/blockSize+1]) < f.cycle
}

// termsChanged drops what was concluded from the places of an application's pods and placeholders.
func (b *binder) termsChanged(a *application) {
	for i := range a.groups {
		if g := &a.groups[i]; g.ownTerms {
			clear(g.failed[:])
			for _, n := range g.reserved {
				b.classify(n)
			}
		}
	}
}
