package yunikorn

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
)

const (
	// attemptInterval is the time between two attempts of an ask to preempt.
	attemptInterval = int64(15 * time.Second)
	// reservationLife is the age from which an ask loses its reserved node to a preemptor of a
	// higher priority.
	reservationLife = int64(2 * time.Hour)
)

// preempt evicts pods for one ask of a leaf that is below its guarantee.
func (b *binder) preempt(leaf *queue) bool {
	if !leaf.canPreempt() {
		return false
	}
	due := func(g *group) bool {
		return g.firstAttempt <= b.v.Now() && !b.v.Template(g.app.job).NoPreempt
	}
	// This test spares the search for most asks; withinGuarantee has the whole rule.
	hopeless := func(g *group) bool { return leaf.hasGuarantee() && !leaf.remaining(leaf).covers(g.request) }
	asks := b.preemptors[:0]
	for _, c := range leaf.classes[reserving] {
		if hopeless(c.groups[reserving].First()) {
			continue
		}
		for g := range c.groups[reserving].All() {
			if due(g) && b.firstOrdinary(g) >= 0 {
				asks = append(asks, g)
			}
		}
	}
	for _, c := range leaf.classes[asking] {
		if hopeless(c.groups[asking].First()) {
			continue
		}
		for g := range c.groups[asking].All() {
			if !due(g) {
				continue
			}
			asks = append(asks, g)
			if !g.restricted {
				break
			}
		}
	}
	slices.SortStableFunc(asks, compareGroups)
	b.preemptors = asks
	return slices.ContainsFunc(asks, b.preemptFor)
}

// preemptFor evicts the victims for one ask of a group, and reserves their node.
func (b *binder) preemptFor(g *group) bool {
	if !b.markVictimQueues(g) || !b.withinGuarantee(g) || b.canBePlaced(g) {
		return false
	}
	node, victims := b.nodeToPreempt(g)
	if node < 0 {
		return false
	}
	victims = b.finalVictims(g, node, append(victims, b.additionalVictims(g, victims)...))
	if victims == nil || !b.attemptsNow(g) {
		return false
	}
	suffice := b.fitsWithout(g, node, victims)
	b.reserveForPreemptor(g, node)
	b.nodes[node].triggered = true
	b.nodes[node].preempting = suffice
	b.evict(victims, g.app.job)
	b.update(g.app)
	return true
}

// canBePlaced reports whether an ask that has not preempted yet needs no victims.
func (b *binder) canBePlaced(g *group) bool {
	if !b.hasHeadroom(g) {
		return false
	}
	fits := func(n int32) bool { return !b.nodes[n].triggered && b.fitsOnReserved(g, n) }
	return slices.ContainsFunc(g.reserved, fits) || b.mayFit(g) && b.firstFit(g) >= 0
}

// attemptsNow reports whether one of a group's periodic attempts is due, and else sets a timer for
// the next. Attempts that would fail are never simulated.
func (b *binder) attemptsNow(g *group) bool {
	sinceLast := (b.v.Now() - g.firstAttempt) % attemptInterval
	next := b.v.Now() - sinceLast + attemptInterval
	if sinceLast > 0 && g.nextAttempt != next {
		g.nextAttempt = next
		b.addTimer(timer{at: next, app: g.app})
	}
	return sinceLast == 0
}

// nodeToPreempt returns the node whose victims cost least, then the first by name, or -1. A node
// needs no victims if the ask lacks only headroom in its queues.
func (b *binder) nodeToPreempt(g *group) (best int32, victims []victim) {
	best = -1
	var least int64
	try := func(n int32) {
		list, cost, ok := b.costOf(g, n)
		if ok && (best < 0 || cost < least || cost == least && b.nodes[n].rank < b.nodes[best].rank) {
			best, victims, least = n, list, cost
		}
	}
	// Asks come by descending priority, so what failed for one of a class fails for the next.
	if g.restricted || g.class.noVictims != b.searchRound {
		for n, last := b.span(g); n < last; n++ {
			if b.nodes[n].reservedBy == nil || b.losesReservation(n, g) {
				try(n)
			}
		}
	}
	if best < 0 {
		g.class.noVictims = b.searchRound
	}
	for _, n := range g.reserved {
		if !b.nodes[n].triggered {
			try(n)
		}
	}
	return best, victims
}

// losesReservation reports whether a preemptor may take a reserved node.
func (b *binder) losesReservation(n int32, preemptor *group) bool {
	holder := b.nodes[n].reservedBy
	return !b.nodes[n].triggered && holder.app.priority < preemptor.app.priority &&
		b.v.Now() > b.createdAt(holder)+b.reservationDelay+reservationLife
}

// costOf returns the victims that an ask needs on a node, and their cost.
func (b *binder) costOf(g *group, n int32) (victims []victim, cost int64, ok bool) {
	if b.v.Unschedulable(n) || batch.Room(b.v, sim.Empty, g.set)[n] == 0 {
		return nil, 0, false
	}
	b.candidates = b.appendCandidates(b.candidates[:0], n)
	fits := b.v.Fitting(sim.Physical, g.set, n) > 0
	if !fits && len(b.candidates) == 0 || !b.terms.Filter(g.set).Allows(n) {
		return nil, 0, false
	}
	if fits {
		return nil, 0, !b.hasHeadroom(g)
	}
	slices.SortStableFunc(b.candidates, compareVictims)
	victims = b.victimsOn(g, n, b.candidates)
	// YuniKorn charges for as many of the first candidates, whichever of them are the victims.
	for _, v := range b.candidates[:len(victims)] {
		cost |= v.cost
	}
	return victims, cost + int64(len(victims)), victims != nil
}

// reserveForPreemptor reserves a node for an ask, which gives up any other.
func (b *binder) reserveForPreemptor(g *group, node int32) {
	holder := b.nodes[node].reservedBy
	if holder == g {
		return
	}
	if holder != nil {
		b.unreserve(node)
		b.update(holder.app)
	}
	if len(g.reserved) == int(g.asks) {
		b.unreserve(g.reserved[b.firstOrdinary(g)])
	}
	b.reserve(g, node)
}

// evict deletes victims. When a gang loses a placeholder, the shim sends its real pods without
// waiting for the other placeholders, so it is no gang from then on.
func (b *binder) evict(victims []victim, preemptor int32) {
	for _, v := range victims {
		if v.pod == noPod {
			b.stopCollecting(v.group.app)
			b.tx.RemovePlaceholderOn(v.group.set, v.node)
		}
	}
	for _, v := range victims {
		if v.pod == noPod {
			b.update(v.group.app)
		}
	}
	for _, v := range victims {
		if v.pod != noPod {
			b.tx.EvictPodFor(v.pod, preemptor)
		}
	}
	b.tx.Commit()
}

// stopCollecting sends an application's real pods while some placeholders still lack a node.
func (b *binder) stopCollecting(a *application) {
	if !a.collecting {
		return
	}
	for i := range a.groups {
		a.groups[i].unplaced = b.asksOf(&a.groups[i])
	}
	a.collecting = false
}
