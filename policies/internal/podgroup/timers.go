package podgroup

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim"
)

// From Kubernetes 1.37, no event wakes a group that has failed. It is retried after 1, 2, 4 … seconds, up to 10 s times the
// square root of its waiting pods, and only when the scheduler next flushes its backoff queue, which it does every second.
//
// While a class is parked, all those retries fail, so the times of a group's retries follow from its last real attempt. They are
// computed only once the class is woken. Then the group whose retry comes first is tried, whatever its age.

const flushPeriod = int64(1e9)

type timers struct {
	initial, longest int64 // the backoff of one pod, in ns
	offset           int64 // of time 0 within the scheduler's second

	groups, classes *order.Arena
	woken           order.List // the classes that may succeed, by the time of their next retry
}

// retry is the timer of a group.
type retry struct {
	failures uint8
	isSteady bool
	at       int64 // one of its retries, which may have passed; 0 if the group is due, or is not queued
}

// retries has the groups of a class that wait for their timers.
type retries struct {
	pods      int32 // that wait in each group
	period    int64 // see timers.period
	lacksRoom bool  // it is woken only because it may preempt
	since     int64 // the retries before this time have failed

	// A group in rising is listed by its time. Once its backoff no longer doubles, it has the same period as all others in steady,
	// and is listed there by its time within that period.
	rising, steady order.List
}

// newTimers returns nil if backoffs take no time.
func newTimers(v sim.View) *timers {
	timing := v.Timing()
	if timing.PodBackoff == 0 || timing.PodBackoffMax == 0 {
		return nil
	}
	t := &timers{initial: timing.PodBackoff, longest: timing.PodBackoffMax, offset: timing.SecondOffset,
		groups: order.NewArena(v.Jobs()), classes: order.NewArena(0)}
	t.woken = order.NewList(t.classes)

	// Jobs that are submitted at whole seconds would otherwise all just miss a flush.
	if t.offset == 0 {
		t.offset = int64(rng.Below(rng.Hash(v.Seed(), rng.Latency, 0, 0), uint64(flushPeriod)))
	}
	return t
}

func (t *timers) addClass() retries {
	t.classes.Grow()
	return retries{rising: order.NewList(t.groups), steady: order.NewList(t.groups)}
}

// backoff is calculateBackoffDuration. It also reports whether further failures leave the result as it is.
func (t *timers) backoff(failures uint8, pods int32) (ns int64, isLongest bool) {
	longest := int64(float64(t.longest) * math.Sqrt(float64(pods)))
	if shift := failures - 1; t.initial <= longest>>shift {
		return t.initial << shift, false
	}
	return longest, true
}

// period returns the time between two retries of a group whose backoff no longer doubles.
func (t *timers) period(pods int32) int64 {
	longest, _ := t.backoff(math.MaxUint8, pods)
	return longest - longest%flushPeriod + flushPeriod
}

// fail sets the timer of a group after an attempt at a time.
func (t *timers) fail(r *retry, pods int32, at int64) {
	r.failures = min(r.failures+1, 64)
	backoff, _ := t.backoff(r.failures, pods)
	end := at + backoff
	r.at = end - (end+t.offset)%flushPeriod + flushPeriod
}

// advance lets all retries before a time fail, and reports whether the backoff no longer doubles.
func (t *timers) advance(r *retry, pods int32, to int64) (isSteady bool) {
	for r.at < to {
		if _, isLongest := t.backoff(r.failures, pods); isLongest {
			period := t.period(pods)
			r.at += (to - r.at + period - 1) / period * period
			return true
		}
		t.fail(r, pods, r.at)
	}
	return false
}

// failAndWait follows an attempt that has failed now, or that is known to. The group must be in no list.
func (b *binder) failAndWait(v sim.View, j int32) {
	g := &b.groups[j]
	b.timers.fail(&g.retry, b.classes[g.class].pods, v.Now())
	b.startTimer(v, j)
}

// startTimer lists a group whose next retry is known.
func (b *binder) startTimer(v sim.View, j int32) {
	g := &b.groups[j]
	g.isSteady = false
	b.classes[g.class].rising.Insert(j, order.Key{Time: g.at, Seq: v.Serial(j)})
	b.schedule(g.class)
}

// stopTimer takes a group out of its list. Its retries before a time have failed.
func (b *binder) stopTimer(j int32, at int64) (isSteady bool) {
	g := &b.groups[j]
	c := &b.classes[g.class]
	if g.isSteady {
		c.steady.Remove(j)
	} else {
		c.rising.Remove(j)
	}
	return b.timers.advance(&g.retry, c.pods, at)
}

// nextRetry returns the group of a class whose timer comes first, or order.None.
func (b *binder) nextRetry(class int32) (j int32, at int64) {
	c := &b.classes[class]
	period := c.period

	// 1. Bring the rising groups up to date. Each has only a few retries before it is steady.
	for j = c.rising.First(); j != order.None && b.groups[j].at < c.since; j = c.rising.First() {
		g, serial := &b.groups[j], b.timers.groups.Key(j).Seq
		if g.isSteady = b.stopTimer(j, c.since); g.isSteady {
			c.steady.Insert(j, order.Key{Time: g.at % period, Seq: serial})
		} else {
			c.rising.Insert(j, order.Key{Time: g.at, Seq: serial})
		}
	}
	at = sim.Never
	if j != order.None {
		at = b.groups[j].at
	}

	// 2. Find the first steady group from that time on. At the same time it goes first, as it has waited longer.
	steady := c.steady.FirstFrom(order.Key{Time: c.since % period, Seq: math.MinInt64})
	if steady == order.None {
		steady = c.steady.First()
	}
	if steady != order.None {
		if due := c.since + (b.groups[steady].at%period-c.since%period+period)%period; due <= at {
			return steady, due
		}
	}
	return j, at
}

// schedule keeps a class among the woken ones while it is not parked, and has no group that is due already.
func (b *binder) schedule(c int32) {
	t := b.timers
	if t == nil {
		return
	}
	if t.classes.Contains(c) {
		t.woken.Remove(c)
	}
	if b.queue.Parked(c) || b.queue.Size(c) > 0 || b.anyOf(c) == order.None {
		return
	}
	_, at := b.nextRetry(c)
	t.woken.Insert(c, order.Key{Time: at, Seq: int64(c)})
}

// releaseDue moves one group of each class whose retry has come to the queue. The queue goes by priority, and then by the time
// of the last attempt.
func (b *binder) releaseDue(v sim.View) {
	for b.nextDue() <= v.Now() {
		c := b.timers.woken.First()
		b.timers.woken.Remove(c)
		j, at := b.nextRetry(c)
		b.stopTimer(j, at)

		g := &b.groups[j]
		g.at = 0
		backoff, _ := b.timers.backoff(g.failures, b.classes[c].pods)
		b.queue.Push(j, c, order.Key{Priority: priority(v, j), Time: at - backoff, Seq: v.Serial(j)})
	}
}

// nextDue returns the time of the next retry that may succeed, or sim.Never.
func (b *binder) nextDue() int64 {
	if b.timers == nil || b.timers.woken.Len() == 0 {
		return sim.Never
	}
	return b.timers.classes.Key(b.timers.woken.First()).Time
}

// anyOf returns some group of a class, or order.None.
func (b *binder) anyOf(class int32) int32 {
	switch c := &b.classes[class]; {
	case c.rising.Len() > 0:
		return c.rising.First()
	case c.steady.Len() > 0:
		return c.steady.First()
	}
	return b.queue.First(class)
}

// maySucceed is false if a retry of a group would neither bind nor preempt. It also updates the reason of the group's class, so
// that a wait for room is not booked as a wait for the timer.
func (b *binder) maySucceed(v sim.View, j int32) bool {
	c := &b.classes[b.groups[j].class]
	if c.own && nominated(v, j) {
		c.lacksRoom = false
		return true
	}

	// The groups of a shared class have no bound pod, so their pods need not be counted.
	somePodFits, isShort := false, c.own && b.shortfall(v, j) > 0
	for set, end := v.SetsOf(j); set < end; set++ {
		room := v.Total(sim.Physical, v.Shape(set))
		somePodFits = somePodFits || room > 0
		isShort = isShort || !c.own && room < int64(v.MinMember(set))
	}
	switch {
	case !somePodFits || isShort:
		c.reason, c.lacksRoom = sim.ReasonShape, true
	case !c.own && b.lacksDomain(v, j):
		c.reason, c.lacksRoom = sim.ReasonTopology, true
	default:
		c.lacksRoom = false
		return true
	}
	return b.preempts && !v.Template(j).NoPreempt && b.runsBelow(v, j)
}

// couldHaveEvicted reports whether a group has failed although it could evict all pods up to a priority. That such a pod
// ends then gives it no further room.
func (b *binder) couldHaveEvicted(v sim.View, j, upTo int32) bool {
	return b.preempts && upTo < priority(v, j) && !v.Template(j).NoPreempt && !b.classes[b.groups[j].class].own
}

// lacksDomain reports whether a group without bound pods requires a level, and finds too little room in each of its domains.
func (b *binder) lacksDomain(v sim.View, j int32) bool {
	level := b.requiredLevel(v, j)
	if level < 0 {
		return false
	}
	for d, end := v.Cluster().DomainsAt(level); d < end; d++ {
		if mayHold(v, j, d) {
			return false
		}
	}
	return true
}

// parkHopeless parks the woken classes whose room other pods have taken before their retry.
func (b *binder) parkHopeless(v sim.View) {
	for c := b.timers.woken.First(); c != order.None; {
		next, j := b.timers.woken.Next(c), b.anyOf(c)
		if !b.maySucceed(v, j) {
			b.parkClass(c)
		}
		if b.classes[c].own {
			b.tx.Reclassify(j)
		}
		c = next
	}
}
