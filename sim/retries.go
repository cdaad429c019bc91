package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/topology"
)

// The Job controller retries the pods that a ResourceQuota has refused. Nothing tells it of freed quota, so the job whose timer
// comes first gets that quota, whatever its age or priority. Each PodSet retries by itself, as the Jobs of a JobSet do.
//
// An attempt that creates no pod changes only the timer, so the engine computes such attempts and has no events for them.
// A namespace has one event, for the first retry that can succeed.

const (
	// The delay after a refused attempt doubles from the shortest to the longest, in ns.
	shortestRetryDelay int64 = 1e9
	longestRetryDelay  int64 = 60e9

	// quickRetries is the number of shortest delays after an attempt that creates only some pods, whose changes make
	// the controller look at the job again. It is fitted to the recordings of the suite resource-quota.
	quickRetries = 2
)

// A retryTimer has the times of a PodSet's attempts.
type retryTimer struct {
	next    int64 // the time of an attempt; it is in the past until somebody asks for a later one
	backoff int64 // the delay after that attempt, unless it is a quick one
	quick   int   // the quick retries that are left
}

// fail moves the timer past a refused attempt.
func (t *retryTimer) fail() {
	if t.quick > 0 {
		t.quick--
		t.next += shortestRetryDelay
	} else {
		t.next += t.backoff
	}
	t.backoff = min(2*t.backoff, longestRetryDelay)
}

func (t *retryTimer) isPeriodic() bool { return t.quick == 0 && t.backoff == longestRetryDelay }

// skipTo moves the timer to its first attempt that is not before a time.
func (t *retryTimer) skipTo(time int64) {
	for t.next < time && !t.isPeriodic() {
		t.fail()
	}
	if t.next < time {
		periods := (time - t.next + longestRetryDelay - 1) / longestRetryDelay
		t.next += periods * longestRetryDelay
	}
}

// refusedPods are the pods of one PodSet that wait for a retry.
type refusedPods struct {
	pods  []int32
	timer retryTimer
	list  *order.List // of its backlog
}

// A backlog has the PodSets of a namespace whose refused pods have one size, so that quota suffices for each or for none.
type backlog struct {
	charge   topology.Resources
	recent   order.List // by the time of the next attempt
	periodic order.List // those with the longest delay, by their offset within it, which no longer changes
}

func (b *backlog) isEmpty() bool { return b.recent.Len()+b.periodic.Len() == 0 }

// refusePod leaves a pod to the retries of its PodSet.
func (e *Engine) refusePod(p int32) {
	set := e.pods.At(p).set
	st := &e.sets[set]
	if st.refused != nil {
		st.refused.pods = append(st.refused.pods, p)
		return
	}

	timer := retryTimer{next: e.now, backoff: shortestRetryDelay}
	hasCreatedSome := e.now < st.attemptEnd
	if hasCreatedSome {
		timer.quick = quickRetries
	}
	timer.fail()

	st.refused = &refusedPods{pods: []int32{p}, timer: timer}
	st.refused.enter(&e.backlogOf(set).recent, set, timer.next)
	e.jobs[st.job].refusedSets++
	e.noteHeldQuota(st.job)
}

// backlogOf adds the backlog of a PodSet if there is none.
func (e *Engine) backlogOf(set int32) *backlog {
	ns := e.namespaceOf(e.sets[set].job)
	charge := e.podCharge(ns, set)
	for _, b := range ns.backlogs {
		if b.charge == charge {
			return b
		}
	}

	arena := e.resourceQuotas.arena
	b := &backlog{charge: charge, recent: order.NewList(arena), periodic: order.NewList(arena)}
	ns.backlogs = append(ns.backlogs, b)
	return b
}

// enter moves a PodSet to its place in a list.
func (r *refusedPods) enter(list *order.List, set int32, time int64) {
	if r.list != nil {
		r.list.Remove(set)
	}
	r.list = list
	list.Insert(set, order.Key{Time: time, Seq: int64(set)})
}

// endRetries forgets the refused pods of a PodSet, if it has any.
func (e *Engine) endRetries(set int32) {
	st := &e.sets[set]
	if st.refused == nil {
		return
	}
	st.refused.list.Remove(set)
	st.refused = nil
	e.jobs[st.job].refusedSets--
	e.noteHeldQuota(st.job)
	e.claimChanged(st.job)
	e.resourceQuotas.markChanged(e.namespaceOf(st.job))
}

// retryRefusedPods makes the successful retries of this instant, and reports whether there were any. It is short enough
// to be inlined, because every instant asks, also in a run without ResourceQuotas.
func (e *Engine) retryRefusedPods() bool {
	return len(e.resourceQuotas.changed) > 0 && e.retryInChangedNamespaces()
}

// retryInChangedNamespaces also schedules the next retry of each.
func (e *Engine) retryInChangedNamespaces() (hasRetried bool) {
	r := &e.resourceQuotas
	for _, ns := range r.changed {
		set, at := e.firstRetry(ns)
		for at == e.now {
			e.retry(set)
			hasRetried = true
			set, at = e.firstRetry(ns)
		}

		ns.isChanged = false
		if at == ns.retryAt {
			continue
		}
		ns.retryAt = at
		ns.gen++
		if at != Never {
			e.events.push(at, evRetry, ns.queue, ns.gen)
		}
	}
	r.changed = r.changed[:0]
	return hasRetried
}

// firstRetry returns the first PodSet to retry among those for whose pods there is quota. The time is Never if there is none.
func (e *Engine) firstRetry(ns *namespace) (first int32, at int64) {
	ns.backlogs = slices.DeleteFunc(ns.backlogs, (*backlog).isEmpty)

	first, at = order.None, Never
	for _, b := range ns.backlogs {
		if !b.charge.FitsIn(&ns.free) {
			continue
		}
		e.skipPastAttempts(b)

		for _, set := range [...]int32{b.recent.First(), b.nextPeriodic(e.now)} {
			if set == order.None {
				continue
			}
			timer := &e.sets[set].refused.timer
			timer.skipTo(e.now)
			if timer.next < at || timer.next == at && set < first {
				first, at = set, timer.next
			}
		}
	}
	return first, at
}

// skipPastAttempts brings the recent PodSets of a backlog up to date. All their attempts before this instant were refused.
func (e *Engine) skipPastAttempts(b *backlog) {
	for b.recent.Len() > 0 {
		set := b.recent.First()
		refused := e.sets[set].refused
		if refused.timer.next >= e.now {
			return
		}

		refused.timer.skipTo(e.now)
		if refused.timer.isPeriodic() {
			refused.enter(&b.periodic, set, refused.timer.next%longestRetryDelay)
		} else {
			refused.enter(&b.recent, set, refused.timer.next)
		}
	}
}

// nextPeriodic returns the PodSet whose offset comes next from a time on, or order.None.
func (b *backlog) nextPeriodic(time int64) int32 {
	set := b.periodic.FirstFrom(order.Key{Time: time % longestRetryDelay})
	if set == order.None {
		return b.periodic.First()
	}
	return set
}

// retry creates as many refused pods of a PodSet as there is quota for, which is at least one.
func (e *Engine) retry(set int32) {
	refused := e.sets[set].refused
	for len(refused.pods) > 0 && e.hasQuotaFor(set) {
		e.completeCall(evPodCreate, refused.pods[0])
		refused.pods = refused.pods[1:]
	}
	if len(refused.pods) == 0 {
		e.endRetries(set)
		return
	}

	refused.timer.quick = quickRetries
	refused.timer.fail()
	refused.enter(&e.backlogOf(set).recent, set, refused.timer.next)
}
