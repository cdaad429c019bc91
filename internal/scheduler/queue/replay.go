package queue

import (
	"sort"

	"github.com/gangplan/gangplan/internal/engine/order"
)

// turn is a series of consecutive attempts for the first pods of one lane.
type turn struct {
	lane    int32 // order.None if there is no attempt
	rival   int32 // the lane whose pod comes next otherwise, or order.None
	backoff bool  // the pods are popped from the backoff queue
	start   int64 // of the next attempt
}

// rank is the place of a pod in the active queue or in the backoff queue.
type rank struct {
	ready    int64 // the end of its backoff; 0 in the active queue
	priority int32
	stamp
}

func (q *Queue) rankAt(l *lane, p position, backoff bool) rank {
	r := rank{priority: l.priority, stamp: q.stampAt(p)}
	if backoff {
		r.ready = l.ready(r.since)
	}
	return r
}

func (a rank) precedes(b rank) bool {
	switch {
	case a.ready != b.ready:
		return a.ready < b.ready
	case a.priority != b.priority:
		return a.priority > b.priority
	case a.since != b.since:
		return a.since < b.since
	}
	return a.seq < b.seq
}

// due returns the turn of the next attempt in [from, to].
func (q *Queue) due(ls *lanes, from, to int64) turn {
	for {
		if from >= ls.nextTimer {
			q.fireTimers(ls, from)
		}
		t := turn{start: from}
		if t.lane, t.rival = q.best(ls.all, false); t.lane == order.None && q.timing.Early {
			t.lane, t.rival = q.best(ls.all, true)
			t.backoff = true
		}
		if from = ls.nextTimer; t.lane != order.None || from > to || from == never {
			return t
		}
	}
}

// best returns the two lanes whose first pods lead the active queue or the backoff queue.
func (q *Queue) best(lanes []lane, backoff bool) (best, rival int32) {
	best, rival = order.None, order.None
	var first, next rank // of best and rival
	for _, i := range q.live {
		l := &lanes[i]
		outranked := !backoff && rival != order.None && l.priority < next.priority // known without its stamp
		if l.first == l.end(backoff) || outranked {
			continue
		}
		switch own := q.rankAt(l, l.first, backoff); {
		case best == order.None || own.precedes(first):
			best, rival = i, best
			first, next = own, first
		case rival == order.None || own.precedes(next):
			rival, next = i, own
		}
	}
	return best, rival
}

// failing returns how many of a turn's next attempts start before a time and are known to fail with
// one queueing hint. It counts within one run.
func (q *Queue) failing(ls *lanes, t turn, to int64) position {
	q.steps++
	l := &ls.all[t.lane]
	// A timer changes the order, and the first failure may set one.
	p, end, left := l.first, l.end(t.backoff), min(min(to, ls.nextTimer)-t.start, flushAfter)
	if p == end || left <= 0 {
		return 0
	}
	r := q.runOf(p)
	n := r.until(end) - p
	if int64(n-1)*q.timing.Attempt >= left {
		n = position((left-1)/q.timing.Attempt + 1)
	}
	overtaken := func(i int) bool {
		rival := &ls.all[t.rival]
		return !q.rankAt(l, p+position(i), t.backoff).precedes(q.rankAt(rival, rival.first, t.backoff))
	}
	if t.rival != order.None && overtaken(int(n-1)) {
		n = position(sort.Search(int(n-1), overtaken))
	}
	if r.classes&(q.unparked|q.skipping) == 0 {
		return n
	}
	classes, skips := classSet(0), q.kinds[q.entries[p].class].skipDeletions
	for i, e := range q.entries[p : p+n] {
		if q.steps++; !q.parked[e.class] || q.kinds[e.class].skipDeletions != skips {
			return position(i)
		}
		classes |= setOf(e.class)
	}
	if n == r.end-r.first {
		r.classes = classes
	}
	return n
}

// replay makes a turn's attempts before a time, while they are known to fail.
func (q *Queue) replay(t turn, to int64) {
	for n := q.failing(&q.lanes, t, to); n > 0; n = q.failing(&q.lanes, t, to) {
		q.fail(q.lanes.all[t.lane].first, n, t.start)
		t.start = q.free
	}
}

// lookAhead returns a lower bound of the caller's next attempt: it does not requeue parked pods.
func (q *Queue) lookAhead() int64 {
	if q.unparked == 0 {
		return never
	}
	ls := &q.ahead
	ls.all, ls.nextTimer = append(ls.all[:0], q.lanes.all...), q.lanes.nextTimer
	for t := q.due(ls, q.start(), never); t.lane != order.None; t = q.due(ls, t.start, never) {
		l := &ls.all[t.lane]
		if !q.parked[q.entries[l.first].class] {
			q.dueLane = l.laneKind
			return t.start
		}
		for n := q.failing(ls, t, never); n > 0; n = q.failing(ls, t, never) {
			l.pass(l.first, q.after(l.first+n-1))
			t.start += int64(n) * q.timing.Attempt
		}
	}
	return never
}

// flushed is when an unschedulable pod is woken for having waited too long.
func flushed(since int64) int64 { return (since+flushAfter)/flushEvery*flushEvery + flushEvery }

// fireTimers applies the backoff expiries and flushes up to now.
func (q *Queue) fireTimers(ls *lanes, now int64) {
	ls.nextTimer = never
	for _, i := range q.live {
		l := &ls.all[i]
		if l.unschedulable != order.None {
			l.unschedulable = q.seek(l, l.unschedulable, order.None, now-now%flushEvery-flushAfter)
		}
		if l.backoff != l.unschedulable {
			l.backoff = q.seek(l, l.backoff, l.unschedulable, now-now%second-l.delay)
		}
		if l.unschedulable != order.None {
			ls.nextTimer = min(ls.nextTimer, flushed(q.stampAt(l.unschedulable).since))
		}
		if l.backoff != l.unschedulable {
			ls.nextTimer = min(ls.nextTimer, l.ready(q.stampAt(l.backoff).since))
		}
	}
}
