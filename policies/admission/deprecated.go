package admission

import (
	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// Queue holds the active and the inadmissible workloads of a ClusterQueue.
//
// Deprecated: no policy uses it. Use queue.Classes.
type Queue struct {
	Strategy quota.Strategy
	heap     order.List
	aside    order.List
	sticky   int32 // the last preemptor: first of its list until it is admitted
	parked   bool  // the sticky workload is inadmissible
}

// NewQueue makes an empty queue over an arena of workloads.
func NewQueue(a *order.Arena, s quota.Strategy) Queue {
	return Queue{Strategy: s, heap: order.NewList(a), aside: order.NewList(a), sticky: order.None}
}

// queueKey orders a workload in its queue.
func (k *Scheduler) queueKey(w int32) order.Key {
	wl := &k.Work[w]
	return order.Key{Priority: wl.Priority, Time: wl.Time, Seq: wl.Rank}
}

// Push adds an active workload.
//
// Deprecated: see [Queue].
func (k *Scheduler) Push(q *Queue, w int32) { q.heap.Insert(w, k.queueKey(w)) }

// Head returns the sticky preemptor, the first active workload, or order.None.
func (q *Queue) Head() int32 {
	if q.sticky != order.None && !q.parked {
		return q.sticky
	}
	return q.heap.First()
}

// Return requeues a refused head, as active or inadmissible.
//
// Deprecated: see [Queue].
func (k *Scheduler) Return(q *Queue, e *Entry) {
	if k.Rules.Sticky && e.Requeue == PendingPreemption && q.Strategy == quota.BestEffortFIFO {
		q.sticky, q.parked = e.Workload, false
	}
	if q.Strategy == quota.StrictFIFO || e.Requeue != Generic || k.Pending(e.Workload) {
		return
	}
	q.heap.Remove(e.Workload)
	q.aside.Insert(e.Workload, k.queueKey(e.Workload))
	q.parked = q.parked || q.sticky == e.Workload
}

// Remove takes an admitted head out.
func (q *Queue) Remove(w int32) {
	q.heap.Remove(w)
	if q.sticky == w {
		q.sticky = order.None
	}
}

// Wake activates all inadmissible workloads.
//
// Deprecated: see [Queue].
func (k *Scheduler) Wake(q *Queue) {
	for w := q.aside.First(); w != order.None; w = q.aside.First() {
		q.aside.Remove(w)
		k.Push(q, w)
	}
	q.parked = false
}

// Active and Aside return the active and the inadmissible workloads, in order.
func (q *Queue) Active() []int32 { return q.walk(&q.heap) }
func (q *Queue) Aside() []int32  { return q.walk(&q.aside) }

func (q *Queue) walk(l *order.List) []int32 {
	out := make([]int32, 0, l.Len())
	for w := l.First(); w != order.None; w = l.Next(w) {
		out = append(out, w)
		if w == q.sticky {
			copy(out[1:], out)
			out[0] = w
		}
	}
	return out
}

// Deprecated: use [Scheduler].
type Kernel = Scheduler

// Deprecated: use [Topology].
type Room = Topology

// Deprecated: use [LocalQueues].
type Locals = LocalQueues
