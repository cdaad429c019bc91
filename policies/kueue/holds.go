package kueue

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
)

// A job that HoldUntil holds is in no waiting list, so it blocks no other job, not even under StrictFIFO. When its hold
// ends it is enqueued again, and the hook is asked once it is the head.

// asideJobs lists the jobs that are held.
type asideJobs struct {
	jobs    []asideJob
	next    int64 // no hold ends earlier
	freed   bool  // quota or a node was freed since the last cycle
	askedIn int64 // the epoch in which the hook was asked about the heads
}

type asideJob struct {
	w     int32
	until int64
}

// notice reports whether a signal ends the holds.
func (a *asideJobs) notice(batch []sim.Signal) bool {
	for _, s := range batch {
		switch s.Kind {
		case sim.QuotaFreed, sim.QuotaReclaimed, sim.QuotaChanged, sim.NodeFreed, sim.NodeUp:
			a.freed = true
		}
	}
	return a.freed
}

func (k *admitter) isAside(w int32) bool { return w != order.None && k.work[w].aside }

// setAside asks the hook about a waiting workload, and reports whether it is held. The jobs that a warm start
// restores are running already.
func (k *admitter) setAside(v sim.View, w int32) bool {
	if v.Restoring() {
		return false
	}
	j := k.work[w].job
	until := k.hooks.holdUntil(v, j)
	if until <= v.Now() {
		return false
	}

	k.hooks.log.HasHeld = true
	k.dequeue(w)
	k.work[w].aside = true
	k.reasons.moved = append(k.reasons.moved, j)
	k.aside.jobs = append(k.aside.jobs, asideJob{w, until})
	k.aside.next = min(k.aside.next, until)
	return true
}

// freeHead sets heads aside, beginning with w, and returns the first that is not held, or order.None.
func (k *admitter) freeHead(v sim.View, q *clusterQueue, w int32) int32 {
	k.aside.askedIn = k.epoch
	for w != order.None && k.setAside(v, w) {
		w = k.head(v, q)
	}
	return w
}

// holdsNow asks the hook again before an entry takes effect, if the cycle has changed something since it was asked.
// Two queues would otherwise each take the room that the hook leaves for one.
func (k *admitter) holdsNow(v sim.View, e *admission.Entry) bool {
	takesEffect := e.Status == admission.Assumed || e.Requeue == admission.PendingPreemption
	return takesEffect && k.aside.askedIn != k.epoch && k.setAside(v, e.Workload)
}

// endHolds enqueues the jobs whose time has come. After a release they return together with the inadmissible jobs of
// their cohort, which they would otherwise overtake.
func (k *admitter) endHolds(v sim.View) {
	a := &k.aside
	if !a.freed && v.Now() < a.next {
		return
	}

	kept := a.jobs[:0]
	a.next = sim.Never
	for _, held := range a.jobs {
		if a.freed {
			held.until = min(held.until, k.queueOf(held.w).retriesAt(v.Now()))
		}
		if held.until > v.Now() {
			kept = append(kept, held)
			a.next = min(a.next, held.until)
			continue
		}
		j := k.work[held.w].job
		k.work[held.w].aside = false
		k.reasons.moved = append(k.reasons.moved, j)
		k.epoch++
		k.enqueue(v, j)
	}
	a.jobs = kept
	a.freed = false
}

// retriesAt returns the time from which a job that enters the queue overtakes no inadmissible one.
func (q *clusterQueue) retriesAt(now int64) int64 {
	if q.strict || q.tree.flushAt == sim.Never {
		return now
	}
	return q.tree.flushAt
}

// forgetHold is for a held job that is withdrawn.
func (k *admitter) forgetHold(w int32) {
	k.work[w].aside = false
	k.aside.jobs = slices.DeleteFunc(k.aside.jobs, func(held asideJob) bool { return held.w == w })
	if len(k.aside.jobs) == 0 {
		k.aside = asideJobs{next: sim.Never}
	}
}

// ReasonName lets an explanation tell a hold from blockAdmission, which has the same reason.
func (k *admitter) ReasonName(_ sim.View, j int32) string {
	if k.isAside(k.workloadOf(j)) {
		return "HoldUntil"
	}
	return ""
}
