package yunikorn

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
)

type timer struct {
	at   int64
	app  *application
	kind timerKind
}

type timerKind uint8

const (
	askDelay timerKind = iota // an ask may now reserve or preempt
	placeholderTimeout
	resumption // the shim sends the real pods
)

func (t timer) armed() bool {
	switch t.kind {
	case placeholderTimeout:
		return t.app.deadline == t.at
	case resumption:
		return t.app.resumesAt == t.at
	}
	return t.app.hasAsks()
}

func (b *binder) addTimer(t timer) {
	i := sort.Search(len(b.timers), func(i int) bool { return b.timers[i].at > t.at })
	b.timers = slices.Insert(b.timers, i, t)
}

func (b *binder) setDeadline(a *application, at int64) {
	a.deadline = at
	b.addTimer(timer{at, a, placeholderTimeout})
}

func (b *binder) startDelays(g *group) {
	a := g.app
	if at := a.submitted + b.reservationDelay; b.reservations && at > b.v.Now() {
		b.addTimer(timer{at: at, app: a})
	}
	g.firstAttempt = max(b.v.Now(), b.createdAt(g)+b.preemptionDelayOf(a))
	if b.preemption && a.queue.canPreempt() && g.firstAttempt > b.v.Now() {
		b.addTimer(timer{at: g.firstAttempt, app: a})
	}
}

// CountEarlierWaits tells how long each job of a restored moment had waited before the run, in ns.
func (b *binder) CountEarlierWaits(waited func(job int32) int64) { b.waited = waited }

// preemptionDelayOf shortens a delay that has passed before a restored moment, so that it also passes within its run.
func (b *binder) preemptionDelayOf(a *application) int64 {
	delay := a.queue.preemptionDelay
	if b.waited != nil && b.waited(a.job) >= delay {
		return min(delay, int64(usualDelay))
	}
	return delay
}

// fireTimers handles the timers that are due, and drops disarmed ones so that they wake nothing.
func (b *binder) fireTimers() {
	for len(b.timers) > 0 && (b.timers[0].at <= b.v.Now() || !b.timers[0].armed()) {
		t := b.timers[0]
		if b.timers = batch.Remove(b.timers, t); !t.armed() {
			continue
		}
		b.settled = false
		switch t.kind {
		case placeholderTimeout:
			b.expire(t.app)
		case resumption:
			b.progress = true
			t.app.resumesAt = 0
			b.update(t.app)
		}
	}
}

// expire handles a placeholder timeout. An incomplete gang loses its asks and reservations at
// once, its placeholders when the shim has deleted them, and under Soft gets its real pods in the
// shim's next round. Other applications reserve the nodes that it gives up in between.
func (b *binder) expire(a *application) {
	b.progress = true
	if !a.collecting || b.schedulingInterval == 0 {
		b.release(a, a.collecting)
		return
	}
	a.collecting = false
	a.resumesAt = b.v.Now() + b.schedulingInterval
	b.addTimer(timer{a.resumesAt, a, resumption})
	b.expired = append(b.expired, a)
	b.update(a)
}

// releaseExpired deletes the placeholders that have timed out. That takes no simulated time, but
// comes after all that the core can decide without their room.
func (b *binder) releaseExpired() {
	for _, a := range b.expired {
		if *b.apps.At(a.job) == a {
			b.progress, b.settled = true, false
			b.release(a, true)
		}
	}
	b.expired = b.expired[:0]
}

// release ends an application's placeholders. An incomplete gang fails, or goes on as ordinary pods.
func (b *binder) release(a *application, incomplete bool) {
	hard := b.isHard(b.v.Template(a.job)) || b.shim != nil && b.shim.Hard(a.job)
	if incomplete && hard {
		b.tx.Fail(a.job, sim.CausePodsReady)
		b.remove(a)
		return
	}
	for i := range a.groups {
		g := &a.groups[i]
		for b.v.Placeholders(g.set) > 0 {
			b.tx.RemovePlaceholder(g.set)
		}
		for incomplete && len(g.reserved) > 0 {
			b.unreserve(g.reserved[0])
		}
	}
	a.collecting = false
	b.update(a)
}
