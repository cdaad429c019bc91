package yunikorn

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// This file selects the victims of one ask, after markVictimQueues. Its functions change the usage
// of queues while they work, and restore it.

// victim is a real pod or a placeholder.
type victim struct {
	group     *group
	pod, node int32 // pod is noPod for a placeholder
	created   int64
	cost      int64
}

const noPod = -1

// The costs of a victim. Either outweighs any number of victims without it.
const (
	costOriginator int64 = 1 << (33 + iota) // the first pod of an application
	costOptedOut                            // allow-preemption is false
)

// compareVictims orders by cost, then the newest first. Priority does not count.
func compareVictims(a, b victim) int {
	return cmp.Or(cmp.Compare(a.cost, b.cost), cmp.Compare(b.created, a.created),
		cmp.Compare(b.group.app.serial, a.group.app.serial), cmp.Compare(b.pod, a.pod))
}

// appendCandidates appends the potential victims on a node.
func (b *binder) appendCandidates(list []victim, node int32) []victim {
	add := func(v victim) {
		a := v.group.app
		if a.priority > a.queue.victimPriority {
			return
		}
		if v.pod != noPod && v.pod == a.originator {
			v.cost |= costOriginator
		}
		if v.group.optedOut {
			v.cost |= costOptedOut
		}
		list = append(list, v)
	}
	for _, pod := range b.nodes[node].pods {
		g := b.groupOf(pod)
		add(victim{group: g, pod: pod, node: node, created: g.app.created[pod-g.app.firstPod]})
	}
	for _, g := range b.nodes[node].placeholders {
		if g.app.resumesAt == 0 { // otherwise it has timed out
			add(victim{group: g, pod: noPod, node: node, created: g.app.submitted})
		}
	}
	return list
}

// allCandidates returns the potential victims on all nodes. The next call overwrites the result.
func (b *binder) allCandidates() []victim {
	b.everywhere = b.everywhere[:0]
	for n := range int32(len(b.nodes)) {
		b.everywhere = b.appendCandidates(b.everywhere, n)
	}
	return b.everywhere
}

// charge adds the requests of victims to a queue, or to their own if it is nil, sign times.
func charge(q *queue, sign int64, victims ...victim) {
	for _, v := range victims {
		cmp.Or(q, v.group.app.queue).add(v.group.request.Times(sign), topology.Resources{})
	}
}

// withinGuarantee reports whether an ask's queue can take it without exceeding its guarantee. Only
// the guarantee of an ancestor can gain room from victims.
func (b *binder) withinGuarantee(ask *group) bool {
	leaf := ask.app.queue
	fits := leaf.remaining(leaf).covers(ask.request)
	if fits || leaf.hasGuarantee() {
		return fits
	}
	all := b.allCandidates()
	charge(nil, -1, all...)
	fits = leaf.remaining(leaf).covers(ask.request)
	charge(nil, 1, all...)
	return fits
}

// transfer goes through candidates, and moves the usage of those that are useful to the ask's
// queue. It stops at the first that does not itself fit into the unused guarantee of that queue.
// It returns the useful candidates and the others that it passed.
func transfer(ask *group, candidates []victim, useful func(victim) bool) (taken, passed []victim) {
	leaf := ask.app.queue
	for _, v := range candidates {
		if !v.group.app.queue.canYield(ask) {
			continue
		}
		charge(nil, -1, v)
		if !leaf.remaining(leaf).covers(v.group.request) {
			charge(nil, 1, v)
			break
		}
		if useful(v) {
			charge(leaf, 1, v)
			taken = append(taken, v)
		} else {
			charge(nil, 1, v)
			passed = append(passed, v)
		}
	}
	charge(leaf, -1, taken...)
	charge(nil, 1, taken...)
	return taken, passed
}

// victimsOn returns the candidates that must go for an ask to fit on their node, or nil if they do
// not suffice. Those that reduce the shortfall go first.
func (b *binder) victimsOn(ask *group, node int32, candidates []victim) []victim {
	available := b.freeOf[node]
	head, tail := transfer(ask, candidates, func(v victim) bool {
		if !relieves(v.group.request, ask.request, available) {
			return false
		}
		available = available.Plus(*v.group.request)
		return true
	})
	var victims []victim
	fits := false
	for _, v := range append(head, tail...) {
		if !fits && v.group.app.queue.canYield(ask) {
			charge(nil, -1, v)
			victims = append(victims, v)
			fits = b.fitsWithout(ask, node, victims)
		}
	}
	charge(nil, 1, victims...)
	if !fits {
		return nil
	}
	return victims
}

// relieves reports whether a victim has a resource of which a request needs more than is available.
func relieves(victim, request *topology.Resources, available topology.Resources) bool {
	for r := range available {
		if victim[r] > 0 && request[r] > available[r] {
			return true
		}
	}
	return false
}

// fitsWithout reports whether an ask fits on a node once some victims are gone.
func (b *binder) fitsWithout(ask *group, node int32, victims []victim) bool {
	available := b.freeOf[node]
	for _, v := range victims {
		if v.node == node {
			available = available.Plus(*v.group.request)
		}
	}
	if !ask.request.FitsIn(&available) {
		return false
	}
	// The engine also knows extended resources and shares of GPUs, but plans only with real pods.
	if slices.ContainsFunc(victims, func(v victim) bool { return v.pod == noPod }) {
		return true
	}
	for _, v := range victims {
		b.tx.EvictPod(v.pod)
	}
	fits := b.v.FitsFutureIdle(ask.set, node)
	b.tx.Rollback(0)
	return fits
}

// additionalVictims returns further victims on any node, as many as the unused guarantee of the
// ask's queue can take.
func (b *binder) additionalVictims(ask *group, chosen []victim) []victim {
	candidates := b.allCandidates()
	for _, v := range chosen { // one by one, because the placeholders of a group on a node are equal
		i := slices.Index(candidates, v)
		candidates = slices.Delete(candidates, i, i+1)
	}
	slices.SortStableFunc(candidates, compareVictims)
	leaf := ask.app.queue
	guarantee := leaf.remaining(leaf)
	charge(nil, -1, chosen...)
	taken, _ := transfer(ask, candidates, func(v victim) bool {
		for r, l := range guarantee {
			if l.Set && v.group.request[r] > 0 {
				return true
			}
		}
		return false
	})
	charge(nil, 1, chosen...)
	return taken
}

// finalVictims takes victims until their sum is no longer below the ask, and returns nil if it
// stays below. The node's free resources do not count. The sum includes the number of pods, so
// YuniKorn never evicts more than two, even if the node needs more to go.
func (b *binder) finalVictims(ask *group, node int32, victims []victim) []victim {
	anyNode := b.v.Fitting(sim.Physical, ask.set, node) > 0 // the ask lacks only headroom
	var final []victim
	var sum topology.Resources
	for _, v := range victims {
		if !anyNode && v.node != node {
			continue
		}
		final = append(final, v)
		sum = sum.Plus(*v.group.request)
		if !isBelow(&sum, ask.request) {
			return final
		}
	}
	return nil
}

// isBelow compares the resources that both have: the sum is larger in none, and smaller in one.
func isBelow(sum, request *topology.Resources) (below bool) {
	for r := range sum {
		if sum[r] == 0 || request[r] == 0 {
			continue
		}
		if sum[r] > request[r] {
			return false
		}
		below = below || sum[r] < request[r]
	}
	return below
}
