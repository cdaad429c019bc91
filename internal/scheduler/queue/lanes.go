package queue

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
)

type laneKind struct {
	event         int64 // nonzero for the pods that this event requeued out of turn
	priority      int32
	tries         uint8 // failures, up to the last of Queue.delays
	skipDeletions bool
}

// lanes holds all lanes. No timer fires before nextTimer.
type lanes struct {
	all       []lane
	nextTimer int64
}

// lane is a list of pods: the active ones, then those that back off, then the unschedulable.
type lane struct {
	laneKind
	delay         int64 // from a failure to the last instant of its backoff
	first         position
	backoff       position // the first that is not active
	unschedulable position // the first that is unschedulable
	last          int32    // its last run
	at            int32    // index in live
}

// end returns the end of the active pods, or of those that back off.
func (l *lane) end(backoff bool) position {
	if backoff {
		return l.unschedulable
	}
	return l.backoff
}

// ready returns the whole second at which a pod that failed at a time leaves the backoff queue.
func (l *lane) ready(since int64) int64 { return (since + l.delay + second) / second * second }

// pass advances the bounds that are at p, whose pod leaves the lane.
func (l *lane) pass(p, next position) {
	if l.first == p {
		l.first = next
	}
	if l.backoff == p {
		l.backoff = next
	}
	if l.unschedulable == p {
		l.unschedulable = next
	}
}

// Ended handles a pod deletion: it requeues the unschedulable pods up to a priority.
func (q *Queue) Ended(highest int32, now int64) {
	for i := 0; i < len(q.live); i++ { // lanes added by the loop have no unschedulable pods
		if l := &q.lanes.all[q.live[i]]; !l.skipDeletions && l.unschedulable != order.None && l.priority <= highest {
			q.activateLane(l, now)
			q.lanes.nextTimer = 0
		}
	}
	q.dueKnown = false
}

// activateLane requeues a lane's unschedulable pods. With Early they become active on whole
// seconds. Otherwise those past their backoff do so at once, overtaking pods that await the flush.
func (q *Queue) activateLane(l *lane, now int64) {
	p := l.unschedulable
	l.unschedulable = order.None
	if q.timing.Early {
		return
	}
	if end := q.seek(l, p, order.None, now-l.delay); l.backoff == p {
		l.backoff = end
	} else {
		q.requeue(q.list(p, end, nil), now)
	}
}

// Activate moves the given unschedulable pods to the active or backoff queue.
func (q *Queue) Activate(pods []int32, now int64) {
	q.listed = q.listed[:0]
	for _, pod := range pods {
		if !q.Waits(pod) {
			q.listed = append(q.listed, pod)
		}
	}
	slices.SortStableFunc(q.listed, func(a, b int32) int {
		return cmp.Compare(q.stampAt(q.where[a]).seq, q.stampAt(q.where[b]).seq)
	})
	q.requeue(slices.Compact(q.listed), now)
}

// ActivateIf is Activate for the classes that helps accepts.
func (q *Queue) ActivateIf(helps func(class int32) bool, now int64) {
	for i := len(q.live) - 1; i >= 0; i-- { // backwards: a lane that empties is replaced by the last
		q.requeue(q.list(q.lanes.all[q.live[i]].unschedulable, order.None, helps), now)
	}
}

// list returns the pods in [p, end) whose class helps accepts (nil: all), until the next call.
func (q *Queue) list(p, end position, helps func(class int32) bool) []int32 {
	for q.listed = q.listed[:0]; p != end; p = q.after(p) {
		if e := q.entries[p]; helps == nil || helps(e.class) {
			q.listed = append(q.listed, e.pod)
		}
	}
	return q.listed
}

// requeue moves pods, which must be in order of seq, into the lanes of a new event.
func (q *Queue) requeue(pods []int32, now int64) {
	q.events++
	for _, pod := range pods {
		p := q.where[pod]
		from, s := &q.lanes.all[q.runOf(p).lane], q.stampAt(p)
		at := q.laneOf(laneKind{event: q.events, tries: from.tries, priority: from.priority})
		p = q.transfer(p, 1, at, s)
		l := &q.lanes.all[at]
		active := s.since+l.delay < now && !q.timing.Early || l.ready(s.since) <= now
		if l.backoff == order.None && !active {
			l.backoff = p
		}
		q.dueKnown, q.lanes.nextTimer = false, 0
	}
}

// laneOf returns the lane of a kind. The caller must add a pod to it.
func (q *Queue) laneOf(k laneKind) int32 {
	for _, i := range q.live {
		if q.lanes.all[i].laneKind == k {
			return i
		}
	}
	at := int32(len(q.lanes.all))
	if n := len(q.spareLanes); n > 0 {
		at, q.spareLanes = q.spareLanes[n-1], q.spareLanes[:n-1]
	} else {
		q.lanes.all = append(q.lanes.all, lane{first: order.None, backoff: order.None,
			unschedulable: order.None, last: order.None})
	}
	l := &q.lanes.all[at]
	l.laneKind, l.delay, l.at = k, q.delays[k.tries], int32(len(q.live))
	if !q.timing.Early {
		l.delay-- // a backoff that ends on a whole second is over at that second's flush
	}
	q.live = append(q.live, at)
	return at
}

// retire removes an empty lane from live.
func (q *Queue) retire(at int32) {
	l := &q.lanes.all[at]
	last := q.live[len(q.live)-1]
	q.live[l.at] = last
	q.lanes.all[last].at = l.at
	q.live, q.spareLanes = q.live[:len(q.live)-1], append(q.spareLanes, at)
}
