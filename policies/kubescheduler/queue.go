package kubescheduler

import (
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/scheduler/queue"
	"github.com/gangplan/gangplan/sim"
)

// podList is implemented by queue.Classes and queue.Queue.
type podList interface {
	Push(pod, class int32, k order.Key)
	Move(pod, class int32)
	Remove(pod int32)
	Contains(pod int32) bool
	Class(pod int32) int32
	Size(class int32) int
	Park(class int32)
	Parked(class int32) bool
	Wake(class int32)
	WakeIf(helps func(class int32) bool)
}

// resetWaiting prepares the queue for a run.
func (k *binder) resetWaiting(v sim.View) {
	t := v.Timing()
	timing := queue.Timing{Attempt: v.BinderCycle(), Backoff: t.PodBackoff, MaxBackoff: t.PodBackoffMax, Early: !k.LateBackoff}
	k.queue = nil
	if timing.Attempt == 0 && timing.Backoff == 0 {
		k.waiting = queue.NewClasses(v.Pods())
	} else {
		k.queue = queue.NewQueue(v.Pods(), timing)
		k.waiting = k.queue
		if v.Observed() {
			k.queue.Trace(v.ReportAttempt)
		}
	}
	k.signals, k.seq, k.pending = k.signals[:0], 0, 0
	k.waits = make([]uint64, v.Pods()/64+1)
	k.classes, k.spare, k.buckets = k.classes[:0], k.spare[:0], []int32{-1}
	k.helped = func(class int32) bool {
		c := &k.classes[class]
		helped := !c.skipDeletions && c.covers(v, k.freedNode)
		if helped || c.requeued {
			k.reasonChanged(class)
		}
		c.requeued = helped && !c.mixedHints && c.priority <= k.freedUpTo
		return helped
	}
}

// Settle implements sim.Settler.
func (k *binder) Settle(to int64) {
	if k.queue != nil {
		k.queue.Advance(to)
	}
}

// domainOf returns the only domain that a pod may go to, or -1.
func domainOf(v sim.View, p int32) int32 {
	if node := v.Pin(p); node >= 0 {
		return v.Cluster().HostDomain(node)
	}
	return v.Within(p)
}

// handleSignals applies the events since the last cycle.
func (k *binder) handleSignals(v sim.View) {
	for _, s := range k.signals {
		if k.queue != nil {
			k.queue.Advance(s.At)
		}
		switch s.Kind {
		case sim.PodCreated, sim.HoldEnded:
			if !k.isGroup(s.Job) {
				k.push(v, s)
			}
		case sim.PodDeleted:
			k.drop(v, s.Pod, s.At)
		case sim.PodBound:
			if k.preempts && k.isGroup(s.Job) {
				k.noteScheduled(v, s.Pod)
			}
			if k.counters != nil && len(k.counters.of(s.Job).own) > 0 && !k.counters.countsOwnPods(s.Job) {
				k.separate(v, s.Job)
			}
			k.podAdded(v, s)
		case sim.PodTerminating:
			k.podRemoved(v, s)
		case sim.NodeFreed:
			k.ended(v, s)
		case sim.NodeUp:
			k.nodeAdded(v, s)
		}
	}
	k.signals = k.signals[:0]
}

// push puts a newly created pod into the queue.
func (k *binder) push(v sim.View, s sim.Signal) {
	k.seq++
	k.pending++
	k.waits[s.Pod/64] |= 1 << (s.Pod % 64)
	key := order.Key{Priority: v.Template(s.Job).PriorityOfPods(), Time: s.At, Seq: k.seq}
	k.waiting.Push(s.Pod, k.class(v, s.Pod, s.Set, key.Priority), key)
}

// drop removes a pending pod and releases its nomination.
func (k *binder) drop(v sim.View, p int32, at int64) {
	if !k.waiting.Contains(p) {
		return
	}
	class := k.waiting.Class(p)
	k.waiting.Remove(p)
	nominated := k.classes[class].pod >= 0
	k.pending--
	k.waits[p/64] &^= 1 << (p % 64)
	k.release(class)
	if nominated {
		k.freedOn(k.classes[class].nominated, v.Template(v.JobOf(p)).PriorityOfPods(), at)
	}
}

// ended notes that a pod is gone from a node.
func (k *binder) ended(v sim.View, s sim.Signal) {
	if k.preempts && s.Job >= 0 && k.onNodes.Has(s.Job) {
		k.noteGone(s.Job)
	}
	k.freedOn(s.Place, order.Highest, s.At)
	k.podRemoved(v, s)
}

// freedOn requeues the pods, up to a priority, that can use capacity freed on a node.
func (k *binder) freedOn(node, highest int32, at int64) {
	k.freedNode, k.freedUpTo = node, highest
	k.waiting.WakeIf(k.helped)
	if k.queue != nil {
		k.queue.Ended(highest, at)
	}
}

// nodeAdded requeues the pods that would fit on a node that is back up.
func (k *binder) nodeAdded(v sim.View, s sim.Signal) {
	helps := func(class int32) bool {
		k.reasonChanged(class)
		return k.mayGo(v, class, s.Place)
	}
	k.waiting.WakeIf(helps)
	if k.queue != nil {
		k.queue.ActivateIf(helps, s.At)
	}
}

// mayGo reports whether pods of a class would fit on a node if it were empty.
func (k *binder) mayGo(v sim.View, class, node int32) bool {
	c := &k.classes[class]
	return c.covers(v, node) && k.fleet.Resolvable(&k.requests[c.shape], node)
}

// head returns the pod that is to be tried now, or order.None.
func (k *binder) head(now int64) int32 {
	if k.queue != nil {
		return k.queue.Head(now)
	}
	return k.waiting.(*queue.Classes).Head()
}

// bound removes a scheduled pod from the queue.
func (k *binder) bound(v sim.View, pod int32) {
	class := k.waiting.Class(pod)
	if k.queue != nil && !v.Restoring() { // restoring a pod takes no time
		k.queue.Bound(pod, v.Now())
	} else {
		k.waiting.Remove(pod)
	}
	k.pending--
	k.waits[pod/64] &^= 1 << (pod % 64)
	k.release(class)
}

// failed parks the equivalence class of an unschedulable pod.
func (k *binder) failed(pod int32, now int64, why sim.Reason, skipDeletions bool, kept rejection) {
	class := k.waiting.Class(pod)
	c := &k.classes[class]
	c.reason, c.skipDeletions, c.rejectedBy = why, skipDeletions, kept
	c.failed, c.requeued, c.mixedHints = true, false, c.mixedHints || skipDeletions
	k.waiting.Park(class)
	k.reasonChanged(class)
	if k.queue != nil {
		k.queue.Failed(pod, now, skipDeletions)
	}
}

func (k *binder) NextWake() int64 {
	at := int64(sim.Never)
	if k.queue != nil && k.pending > 0 {
		at = k.queue.NextAttempt()
	}
	if k.groups != nil {
		at = min(at, k.groups.NextWake())
	}
	return at
}

// Undecided implements sim.Binder.
func (k *binder) Undecided() bool { return k.NextWake() != sim.Never }
