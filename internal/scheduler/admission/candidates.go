package admission

import (
	"math"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// preemptor holds a workload's usage and the flavor-resources that need preemption (contested).
type preemptor struct {
	w, queue  int32
	usage     []quota.Item
	contested []quota.FR
}

// allowed reports whether a policy lets the preemptor evict a workload.
func (k *Scheduler) allowed(a *preemptor, p quota.Policy, victim int32) bool {
	me, other := &k.Work[a.w], &k.Work[victim]
	switch p {
	case quota.Any:
		return true
	case quota.LowerPriority:
		return other.Priority < me.Priority
	case quota.LowerOrNewerEqual:
		return other.Priority < me.Priority || other.Priority == me.Priority && me.Time < other.Time
	}
	return false
}

// uses reports whether a workload holds any of the flavor-resources.
func (k *Scheduler) uses(w int32, frs []quota.FR) bool {
	for _, it := range k.Work[w].holds {
		for _, fr := range frs {
			if it.FR == fr {
				return true
			}
		}
	}
	return false
}

// policyFor returns the policy that governs victims of a queue.
func (k *Scheduler) policyFor(a *preemptor, queue int32) quota.Policy {
	p := &k.Tree.Queue(a.queue).Preemption
	if queue == a.queue {
		return p.Within
	}
	return p.Reclaim
}

// cursor iterates lazily over a list's candidates in victim order, up to the priority limit. Under
// admission fair sharing, LocalQueues with higher usage come first.
type cursor struct {
	list    *order.List
	policy  quota.Policy
	byUsage bool
	used    float64 // usage of the current LocalQueues
	item    int32   // order.None at the end
}

// start returns a cursor at the first candidate of a queue's list.
func (k *Scheduler) start(a *preemptor, queue int32, list *order.List) cursor {
	return k.startUnder(a, k.policyFor(a, queue), queue, list)
}

func (k *Scheduler) startUnder(a *preemptor, policy quota.Policy, queue int32, list *order.List) cursor {
	c := cursor{list: list, policy: policy, item: order.None}
	if c.policy == quota.Never || list.First() == order.None {
		return c
	}
	if k.Locals != nil && k.Locals.Turns(queue) {
		c.byUsage, c.used = true, math.Inf(1)
		k.nextLocalQueue(a, &c, true)
		return c
	}
	c.item = k.eligible(a, &c, list.First())
	return c
}

// step moves a cursor to the next candidate.
func (k *Scheduler) step(a *preemptor, c *cursor) {
	c.item = k.eligible(a, c, c.list.Next(c.item))
	if c.byUsage && c.item == order.None {
		k.nextLocalQueue(a, c, false)
	}
}

// eligible returns the first candidate of a cursor's list at or behind an item.
func (k *Scheduler) eligible(a *preemptor, c *cursor, item int32) int32 {
	limit := k.ceilingOf(a, c.policy)
	for ; item != order.None; item = c.list.Next(item) {
		if int64(k.Work[item].Priority) > limit {
			return order.None
		}
		if (!c.byUsage || k.usedBy(item) == c.used) && k.allowed(a, c.policy, item) && k.uses(item, a.contested) {
			return item
		}
	}
	return order.None
}

// ceilingOf returns the highest priority that a policy allows a victim.
func (k *Scheduler) ceilingOf(a *preemptor, p quota.Policy) int64 {
	switch p {
	case quota.Any:
		return math.MaxInt64
	case quota.LowerPriority:
		return int64(k.Work[a.w].Priority) - 1
	}
	return int64(k.Work[a.w].Priority)
}

// usedBy returns the usage of a workload's LocalQueue.
func (k *Scheduler) usedBy(w int32) float64 { return k.Locals.Used(k.Locals.Of(w)) }

// nextLocalQueue moves a cursor to the LocalQueues with the highest, or next highest, usage.
func (k *Scheduler) nextLocalQueue(a *preemptor, c *cursor, first bool) {
	for c.item = order.None; c.item == order.None; first = false {
		next, any := 0.0, false
		for w := c.list.First(); w != order.None; w = c.list.Next(w) {
			if used := k.usedBy(w); (first || used < c.used) && (!any || used > next) {
				next, any = used, true
			}
		}
		if !any {
			return
		}
		c.used = next
		c.item = k.eligible(a, c, c.list.First())
	}
}

// source yields a queue's candidates to a stream.
type source struct {
	queue   int32
	ceiling int32 // the node up to which the victim's cohorts must borrow; None in the own queue
	hier    bool  // the preemptor has the hierarchical advantage over it
	cursor
	key order.Key // of the next candidate
}

// stream merges the candidates of several queues. It opens each queue lazily, in ranking order.
type stream struct {
	kind    rank
	class   relation
	ranked  []int32 // unopened queues
	sources []source
	heap    indexHeap // of sources that are not exhausted
}

// rewind starts a stream over.
func (s *search) rewind(st *stream) {
	st.sources = st.sources[:0]
	st.heap.reset()
	if st.class == own {
		s.k.addSource(st, &s.preemptor, source{queue: s.queue, ceiling: quota.None})
		return
	}
	st.ranked = nil
	if s.hasClass[st.class] {
		st.ranked = s.k.ranks.queues(st.kind, s.root)
	}
}

// top returns the source of the next candidate of a stream, or nil.
func (s *search) top(st *stream) *source {
	for len(st.ranked) > 0 {
		q := st.ranked[0]
		key := &s.k.ranks.of[st.kind][q].key
		if !st.heap.isEmpty() && !key.Less(st.sources[st.heap.first()].key) {
			break
		}
		if s.tooHigh(key) {
			st.ranked = nil
			break
		}
		st.ranked = st.ranked[1:]
		if q == s.queue {
			continue
		}
		if ceiling := s.ceiling(q); s.class[ceiling] == st.class && s.k.Tree.Exceeds(q, s.contested) {
			s.k.addSource(st, &s.preemptor, source{queue: q, ceiling: ceiling, hier: st.class == hierarchical})
		}
	}
	if st.heap.isEmpty() {
		return nil
	}
	return &st.sources[st.heap.first()]
}

// tooHigh reports whether a key, and so every later one, exceeds reclaimWithinCohort's priority.
func (s *search) tooHigh(first *order.Key) bool {
	return int64(^first.Priority) > s.k.ceilingOf(&s.preemptor, s.k.Tree.Queue(s.queue).Preemption.Reclaim)
}

// addSource adds a queue, unless it has no candidate.
func (k *Scheduler) addSource(st *stream, a *preemptor, src source) {
	src.cursor = k.start(a, src.queue, k.listOf(st.kind, src.queue))
	if src.item == order.None {
		return
	}
	src.key = k.arena.Key(src.item)
	st.sources = append(st.sources, src)
	st.heap.push(int32(len(st.sources) - 1))
}

// advance moves the top source on to its next candidate.
func (k *Scheduler) advance(st *stream, a *preemptor) {
	src := &st.sources[st.heap.first()]
	k.step(a, &src.cursor)
	if src.item == order.None {
		st.heap.drop()
		return
	}
	src.key = k.arena.Key(src.item)
	st.heap.sink()
}

func (st *stream) before(a, b int32) bool { return st.sources[a].key.Less(st.sources[b].key) }
