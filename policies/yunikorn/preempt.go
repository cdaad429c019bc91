package yunikorn

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// guarantor returns the nearest queue from q upwards that has a guarantee, or nil.
func (q *queue) guarantor() *queue {
	for q != nil && q.guaranteed == (clauses.Limits{}) {
		q = q.parent
	}
	return q
}

// fence returns the queue beyond which asks of q find no victims.
func (q *queue) fence() *queue {
	for q.parent != nil && q.preemptionPolicy != "fence" {
		q = q.parent
	}
	return q
}

func (q *queue) contains(other *queue) bool {
	for other != nil && other != q {
		other = other.parent
	}
	return other == q
}

func (q *queue) canPreempt() bool { return q.guarantor() != nil && q.fence() != q }

// guarantees reports whether a queue's guarantee names a requested resource and covers the request.
func (q *queue) guarantees(request *topology.Resources) (named bool) {
	for r, l := range q.guaranteed {
		named = named || l.Set && request[r] > 0
	}
	return named && !batch.Exceeds(&q.usage, request, &q.guaranteed)
}

// canSpare reports whether a queue is over its guarantee, and would not fall below without a pod.
func (q *queue) canSpare(request *topology.Resources) bool {
	over := q.guaranteed == clauses.Limits{}
	for r, l := range q.guaranteed {
		if l.Set && request[r] > 0 && q.usage[r] >= l.N {
			if over = true; q.usage[r]-request[r] < l.N {
				return false
			}
		}
	}
	return over
}

// mayPreempt applies the laws of preemption, up to the queue where the two paths meet.
func mayPreempt(ask, victim *group) bool {
	from, to := victim.app.queue, ask.app.queue
	if from.preemptionPolicy == "disabled" || to.guarantor().contains(from) ||
		!to.fence().contains(from) {
		return false
	}
	low, high := victim.app.priority, ask.app.priority
	for ; !from.contains(to); from = from.parent {
		if low = from.offset(low); !from.canSpare(victim.request) {
			return false
		}
	}
	for ; to != from; to = to.parent {
		high = to.offset(high)
	}
	return low <= high
}

// preempt evicts pods for one ask of a leaf that is below its guarantee.
func (b *binder) preempt(leaf *queue) bool {
	if !leaf.canPreempt() {
		return false
	}
	due := func(g *group) bool {
		return g.askedAt+leaf.preemptionDelay <= b.v.Now() && !b.v.Template(g.app.job).NoPreempt
	}
	asks := b.preemptors[:0]
	for _, c := range leaf.classes[reserving] {
		if !leaf.guarantor().guarantees(c.groups[reserving].First().request) {
			continue
		}
		for g := range c.groups[reserving].All() {
			if due(g) && b.firstOrdinary(g) >= 0 {
				asks = append(asks, g)
			}
		}
	}
	for _, c := range leaf.classes[asking] {
		for g := range c.groups[asking].All() {
			if due(g) {
				if asks = append(asks, g); !g.restricted {
					break
				}
			}
		}
	}
	asks = slices.DeleteFunc(asks, func(g *group) bool { return !leaf.guarantor().guarantees(g.request) })
	slices.SortStableFunc(asks, compareGroups)
	b.preemptors = asks
	return slices.ContainsFunc(asks, b.preemptFor)
}

// preemptFor evicts the victims of the node that needs the fewest, and reserves that node.
func (b *binder) preemptFor(g *group) bool {
	best := int32(-1)
	try := func(n int32) {
		if nd := &b.nodes[n]; !nd.preempting && b.findVictims(g, n) && (best < 0 || len(b.victims) < len(b.fewest) ||
			len(b.victims) == len(b.fewest) && nd.before(&b.nodes[best])) {
			best, b.fewest = n, append(b.fewest[:0], b.victims...)
		}
	}
	for _, n := range g.reserved {
		try(n)
	}
	for n, last := b.span(g); n < last && (g.restricted || g.class.noVictims != b.cycle); n++ {
		if b.nodes[n].reservedBy == nil {
			try(n)
		}
	}
	if best < 0 {
		g.class.noVictims = b.cycle
		return false
	}
	for _, pod := range b.fewest {
		b.tx.EvictPodFor(pod, g.app.job)
	}
	b.tx.Commit()
	if b.nodes[best].reservedBy == nil {
		if len(g.reserved) == int(g.asks) {
			b.unreserve(g.reserved[b.firstOrdinary(g)])
		}
		b.reserve(g, best)
	}
	b.nodes[best].preempting = true
	b.update(g.app)
	return true
}

// findVictims lists in b.victims the pods to evict so that an ask fits on a node and under every
// max. It changes nothing else.
func (b *binder) findVictims(g *group, node int32) (found bool) {
	if b.v.Unschedulable(node) || batch.Room(b.v, sim.Empty, g.set)[node] == 0 ||
		!b.terms.Filter(g.set).Allows(node) {
		return false
	}
	b.victims = b.victims[:0]
	for _, pod := range b.candidatesOn(g, b.nodes[node:node+1]) {
		if idle := b.v.FutureIdle(node); !b.v.FitsFutureIdle(g.set, node) &&
			(g.request.FitsIn(&idle) || relieves(b.groupOf(pod).request, g.request, idle)) {
			b.addVictim(g, pod)
		}
	}
	found = b.v.FitsFutureIdle(g.set, node) && b.freeHeadroom(g)
	for _, pod := range b.victims {
		victim := b.groupOf(pod)
		victim.app.queue.add(*victim.request, topology.Resources{})
	}
	b.tx.Rollback(0)
	return found
}

// freeHeadroom adds victims on any node while a max refuses the ask.
func (b *binder) freeHeadroom(g *group) bool {
	q := g.app.queue.limiting(g.request)
	if q == nil {
		return true
	}
	for _, pod := range b.candidatesOn(g, b.nodes) {
		victim, headroom := b.groupOf(pod), *g.request
		for r, l := range q.max {
			if l.Set {
				headroom[r] = l.N - q.usage[r]
			}
		}
		if q.contains(victim.app.queue) && relieves(victim.request, g.request, headroom) {
			b.addVictim(g, pod)
		}
		if q = g.app.queue.limiting(g.request); q == nil {
			return true
		}
	}
	return false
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

// candidatesOn lists the pods that an ask may preempt, lowest priority and newest first.
func (b *binder) candidatesOn(g *group, nodes []node) []int32 {
	b.candidates = b.candidates[:0]
	for i := range nodes {
		for _, pod := range nodes[i].pods {
			if mayPreempt(g, b.groupOf(pod)) && !slices.Contains(b.victims, pod) {
				b.candidates = append(b.candidates, pod)
			}
		}
	}
	slices.SortStableFunc(b.candidates, func(x, y int32) int {
		return cmp.Or(cmp.Compare(b.groupOf(x).app.priority, b.groupOf(y).app.priority), cmp.Compare(y, x))
	})
	return b.candidates
}

// addVictim checks the laws again, because earlier victims may have used up a queue's surplus.
func (b *binder) addVictim(g *group, pod int32) {
	if victim := b.groupOf(pod); mayPreempt(g, victim) {
		b.tx.EvictPod(pod)
		victim.app.queue.add(victim.request.Times(-1), topology.Resources{})
		b.victims = append(b.victims, pod)
	}
}
