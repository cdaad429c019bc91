package sim

import (
	"iter"
	"math/bits"
)

// eventQueue orders events by time and seq. Most events are due within seconds, but most pending
// ones are hours away, and a heap of those would not fit the processor's cache. So only the events
// up to the current tick are in a heap. Later ones wait, unordered, in a hierarchical timing wheel.
//
// source: Varghese and Lauck, Hashed and Hierarchical Timing Wheels, 1987.
type eventQueue struct {
	due  eventHeap
	tick uint64 // time >> tickBits
	// An event is at the level of the highest digit in which its tick differs from the current one,
	// in the bucket of its own digit.
	buckets  [wheelLevels][1 << digitBits]*eventChunk
	occupied [wheelLevels]uint64 // bit sets of buckets
	spare    *eventChunk

	size   int
	seq    uint64
	beyond bool // an event was dropped because its time overflowed
}

// A tick lasts 2.1 s, and six digits cover all times.
const tickBits, digitBits, wheelLevels = 31, 6, 6

type eventChunk struct {
	next   *eventChunk
	n      int
	events [15]event
}

func newEventQueue(jobs int) (q eventQueue) {
	q.due = make(eventHeap, 0, min(jobs, 4096))
	q.addSpare(min(jobs, 512))
	return q
}

func (q *eventQueue) addSpare(n int) {
	chunks := make([]eventChunk, n)
	for i := range chunks {
		chunks[i].next, q.spare = q.spare, &chunks[i]
	}
}

// push schedules an event. A time that int64 cannot hold has wrapped below zero.
func (q *eventQueue) push(t int64, kind eventKind, id int32, gen uint32) {
	if t < 0 || t == Never {
		q.beyond = q.beyond || !kind.passive()
		return
	}
	q.seq++
	q.size++
	ev := q.place(t, uint64(rankOf[kind])<<56|q.seq)
	ev.id, ev.gen, ev.kind = id, gen, kind
}

// place inserts an event, whose other fields the caller sets.
func (q *eventQueue) place(t int64, seq uint64) (ev *event) {
	if tick := uint64(t) >> tickBits; tick <= q.tick {
		ev = q.due.open(t, seq)
	} else {
		level := uint(bits.Len64(tick^q.tick)-1) / digitBits
		digit := tick >> (level * digitBits) % (1 << digitBits)
		c := q.buckets[level][digit]
		if c == nil || c.n == len(c.events) {
			if q.spare == nil {
				q.addSpare(8 + q.size/64)
			}
			c, q.spare = q.spare, q.spare.next
			c.n, c.next, q.buckets[level][digit] = 0, q.buckets[level][digit], c
			q.occupied[level] |= 1 << digit
		}
		ev = &c.events[c.n]
		c.n++
	}
	ev.time, ev.seq = t, seq
	return ev
}

// turn empties the earliest buckets into lower levels until an event is due, and returns peek.
func (q *eventQueue) turn() int64 {
	if q.size == 0 {
		return Never
	}
	for len(q.due) == 0 {
		level := uint(0)
		for q.occupied[level] == 0 {
			level++
		}
		digit, shift := uint64(bits.TrailingZeros64(q.occupied[level])), level*digitBits
		q.tick = (q.tick>>shift&^(1<<digitBits-1) | digit) << shift
		q.occupied[level] &^= 1 << digit
		for bucket := &q.buckets[level][digit]; *bucket != nil; {
			c := *bucket
			for i := range c.events[:c.n] {
				*q.place(c.events[i].time, c.events[i].seq) = c.events[i]
			}
			*bucket, c.next, q.spare = c.next, q.spare, c
		}
	}
	return q.due[0].time
}

func (q *eventQueue) len() int { return q.size }

// peek returns the time of the first event, or Never. That event is then due[0].
func (q *eventQueue) peek() int64 {
	if len(q.due) == 0 {
		return q.turn()
	}
	return q.due[0].time
}

// dueAt reports whether an event is left at a time that peek has returned.
func (q *eventQueue) dueAt(t int64) bool { return len(q.due) > 0 && q.due[0].time == t }

// firstAt yields the events at a time that peek has returned, in no particular order.
func (q *eventQueue) firstAt(t int64) iter.Seq[*event] {
	return func(yield func(*event) bool) {
		last := 0 // the last position in the heap that has a parent at t
		for i := 0; i <= last && i < len(q.due); i++ {
			if q.due[i].time != t {
				continue
			}
			if !yield(&q.due[i]) {
				return
			}
			last = 4*i + 4
		}
	}
}

// drop removes due[0].
func (q *eventQueue) drop() {
	q.due.pop()
	q.size--
}

// all yields the events, in no particular order.
func (q *eventQueue) all() iter.Seq[*event] {
	return func(yield func(*event) bool) {
		each := func(events []event) bool {
			for i := range events {
				if !yield(&events[i]) {
					return false
				}
			}
			return true
		}
		more := each(q.due)
		for level, digits := range q.occupied {
			for ; more && digits != 0; digits &= digits - 1 {
				for c := q.buckets[level][bits.TrailingZeros64(digits)]; more && c != nil; c = c.next {
					more = each(c.events[:c.n])
				}
			}
		}
	}
}

// eventHeap is a 4-ary heap of event values. container/heap would box every event.
type eventHeap []event

// open returns the place for a new event.
func (p *eventHeap) open(t int64, seq uint64) *event {
	*p = append(*p, event{})
	h := *p
	i := uint(len(h) - 1)
	for ; i > 0 && !h[(i-1)/4].before(t, seq); i = (i - 1) / 4 {
		h[i] = h[(i-1)/4]
	}
	return &h[i]
}

func (p *eventHeap) pop() {
	last := &(*p)[len(*p)-1]
	h := (*p)[:len(*p)-1]

	// The hole at the root sinks until the last event fits into it.
	hole := &(*p)[0]
	for child := 1; child < len(h); {
		siblings := h[child:min(child+4, len(h))]
		first, at := &siblings[0], 0
		for i := 1; i < len(siblings); i++ {
			if siblings[i].before(first.time, first.seq) {
				first, at = &siblings[i], i
			}
		}
		if !first.before(last.time, last.seq) {
			break
		}
		*hole = *first
		hole = first
		child = 4*(child+at) + 1
	}
	*hole = *last
	*p = h
}
