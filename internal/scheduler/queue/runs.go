package queue

import "github.com/gangplan/gangplan/internal/engine/order"

// runSize is the most pods in a run. Longer runs are replayed in fewer steps but cost more to split.
const runSize = 64

// position is an index into Queue.entries, or order.None. Run r owns those from r*runSize on.
type position int32

func (p position) run() int32 { return int32(uint32(p) / runSize) }

type entry struct{ pod, class int32 }

// run is a part of a lane whose pods were created together or failed in consecutive attempts. Their
// stamps follow from that of the first, so that all can fail again in one step.
type run struct {
	stamp               // of first
	step       int64    // between the times of two pods
	classes    classSet // at least those of its pods
	first, end position
	next, prev int32
	lane       int32
}

// stamp orders the pods of one priority.
type stamp struct {
	since int64 // the last failure, or the creation
	seq   int64 // grows with since and breaks ties
}

// classSet is a bit set in which classes that are equal modulo 64 share a bit.
type classSet uint64

func setOf(class int32) classSet { return 1 << (class & 63) }

func (r *run) stampAt(p position) stamp {
	return stamp{r.since + int64(p-r.first)*r.step, r.seq + int64(p-r.first)}
}

// until returns the end of the run, or bound if that lies in it.
func (r *run) until(bound position) position {
	if r.first <= bound && bound < r.end {
		return bound
	}
	return r.end
}

func (q *Queue) runOf(p position) *run    { return &q.runs[p.run()] }
func (q *Queue) stampAt(p position) stamp { return q.runOf(p).stampAt(p) }

// after returns the position that follows p in its lane.
func (q *Queue) after(p position) position {
	switch r := q.runOf(p); {
	case p+1 < r.end:
		return p + 1
	case r.next != order.None:
		return q.runs[r.next].first
	}
	return order.None
}

// before returns the position that precedes p in a lane, or the last if p is order.None.
func (q *Queue) before(l *lane, p position) position {
	switch {
	case p == order.None:
		return q.runs[l.last].end - 1
	case p == q.runOf(p).first:
		return q.runs[q.runOf(p).prev].end - 1
	}
	return p - 1
}

// seek returns the first position in a lane's [p, end) whose time is at least since, or end.
func (q *Queue) seek(l *lane, p, end position, since int64) position {
	if p == end || q.stampAt(q.before(l, end)).since < since {
		return end
	}
	for p != end {
		q.steps++
		r := q.runOf(p)
		early, last := since-r.stampAt(p).since, r.until(end)-1
		if early <= 0 {
			break
		}
		if early <= int64(last-p)*r.step {
			return p + position((early-1)/r.step+1)
		}
		p = q.after(last)
	}
	return p
}

// newRun returns an empty run that is in no lane.
func (q *Queue) newRun() int32 {
	id := int32(len(q.runs))
	if n := len(q.spareRuns); n > 0 {
		id, q.spareRuns = q.spareRuns[n-1], q.spareRuns[:n-1]
	} else {
		q.runs, q.entries = append(q.runs, run{}), append(q.entries, make([]entry, runSize)...)
	}
	r := &q.runs[id]
	r.first, r.end, r.classes = position(id*runSize), position(id*runSize), 0
	return id
}

// link puts a run into a lane behind prev, which is order.None if the lane is empty.
func (q *Queue) link(id, at, prev int32, s stamp) {
	r, l := &q.runs[id], &q.lanes.all[at]
	r.stamp, r.step, r.lane, r.prev, r.next = s, q.timing.Attempt, at, prev, order.None
	if l.tries == 0 {
		r.step = 0
	}
	if prev == order.None {
		l.first = r.first
	} else {
		r.next, q.runs[prev].next = q.runs[prev].next, id
	}
	if r.next == order.None {
		l.last = id
	} else {
		q.runs[r.next].prev = id
	}
}

// unlink takes a run out of its lane, whose bounds must have passed it.
func (q *Queue) unlink(r *run) {
	if r.prev != order.None {
		q.runs[r.prev].next = r.next
	}
	if r.next != order.None {
		q.runs[r.next].prev = r.prev
	} else if q.lanes.all[r.lane].last = r.prev; r.prev == order.None {
		q.retire(r.lane)
	}
}

// fill adds pods to the end of a run and returns the position of the first.
func (q *Queue) fill(id int32, pods []entry) position {
	q.steps += len(pods)
	r := &q.runs[id]
	first, classes, to, where := r.end, r.classes, q.entries[r.end:][:len(pods)], q.where
	for i, e := range pods {
		to[i], where[e.pod] = e, first+position(i)
		classes |= setOf(e.class)
	}
	r.end, r.classes = first+position(len(pods)), classes
	return first
}

// continues reports whether n pods with stamps from s on can join a run (order.None: no).
func (q *Queue) continues(id int32, n position, s stamp) bool {
	if id == order.None {
		return false
	}
	r := &q.runs[id]
	return (r.end+n-1).run() == id && r.stampAt(r.end) == s
}

// append adds at most runSize pods to a lane and returns the position of the first.
func (q *Queue) append(at int32, s stamp, pods ...entry) position {
	l := &q.lanes.all[at]
	if !q.continues(l.last, position(len(pods)), s) {
		q.link(q.newRun(), at, l.last, s)
	}
	return q.fill(l.last, pods)
}

// cut removes n pods of one run and one state, from p on.
func (q *Queue) cut(p, n position) {
	r := q.runOf(p)
	l := &q.lanes.all[r.lane]
	l.pass(p, q.after(p+n-1))
	switch rest := p + n; {
	case p == r.first && rest == r.end:
		q.unlink(r)
		q.spareRuns = append(q.spareRuns, p.run())
	case p == r.first:
		r.stamp, r.first = r.stampAt(rest), rest
	case rest == r.end:
		r.end = p
	default: // the rest needs a run of its own to keep its stamps
		old := *r
		r.end = p
		id := q.newRun()
		q.link(id, old.lane, p.run(), old.stampAt(rest))
		moved := q.fill(id, q.entries[rest:old.end])
		for _, bound := range [...]*position{&l.backoff, &l.unschedulable} {
			if rest <= *bound && *bound < old.end {
				*bound += moved - rest
			}
		}
	}
}

// transfer moves n pods of one run and one state to the end of a lane, with stamps from s on, and
// returns their new position. It copies a whole run only if that merges runs or makes room to.
func (q *Queue) transfer(p, n position, to int32, s stamp) position {
	r, l := q.runOf(p), &q.lanes.all[to]
	if n < r.end-r.first || p%runSize > n || q.continues(l.last, n, s) {
		pod := q.entries[p].pod
		q.append(to, s, q.entries[p:p+n]...)
		q.cut(p, n)
		return q.where[pod]
	}
	if l.last == p.run() {
		r.stamp = s
		return p
	}
	q.lanes.all[r.lane].pass(p, q.after(p+n-1))
	q.unlink(r)
	q.link(p.run(), to, l.last, s)
	return p
}
