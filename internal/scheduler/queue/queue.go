package queue

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
)

// Timing holds the delays of kube-scheduler's queue, in nanoseconds.
type Timing struct {
	Attempt             int64 // one attempt to place a pod
	Backoff, MaxBackoff int64 // initial backoff, and the limit of its doubling
	// Early (Kubernetes 1.33 and later) pops from the backoff queue when no pod is active, and
	// orders it by whole seconds, then priority. Otherwise backoffs round up to a whole second.
	Early bool
}

// The backoff queue is flushed every second, and long-unschedulable pods every flushEvery.
const (
	never      = int64(1<<63 - 1)
	second     = int64(1e9)
	flushEvery = 30 * second
	flushAfter = 300 * second
)

// Queue is kube-scheduler's queue for timed attempts. A pod is active, backing off or
// unschedulable. Attempts are sequential: by priority, then by time of last failure or creation.
//
// Pods with equal priority, failure count and queueing hint share a lane in time order, so the
// three states are consecutive ranges of each lane. An event or an attempt costs a step per lane.
//
// Attempts for a parked class are known to fail but still take time. The Queue replays them lazily,
// without the caller and a run of pods at a time, and the result equals that of trying every pod.
type Queue struct {
	parking
	timing Timing
	delays []int64 // backoff by failure count; the last repeats

	where      []position // per pod; its last class, negated, while it is not queued
	entries    []entry
	runs       []run // run 0 is unused, so that positions are positive
	spareRuns  []int32
	lanes      lanes
	live       []int32 // lanes with pods
	spareLanes []int32

	kinds        []podClass // per class
	unparked     classSet   // classes that have pods and are not parked
	unparkedPods [64]int32  // per bit of unparked
	skipping     classSet   // classes that have ever skipped deletions

	now         int64 // attempts up to this time are done
	free        int64 // when the attempt under way is over
	seq, events int64

	dueAt    int64    // cached NextAttempt, if dueKnown
	dueLane  laneKind // of that attempt
	dueKnown bool
	ahead    lanes   // scratch
	listed   []int32 // scratch
	trace    func(pod int32, at int64)
	steps    int // runs and pods visited, for tests of growth
}

type podClass struct {
	size          int32
	skipDeletions bool // the queueing hint skips pod deletions
}

// NewQueue returns an empty queue for the pods 0 to pods-1. One that is not queued takes four bytes.
func NewQueue(pods int, timing Timing) *Queue {
	q := &Queue{timing: timing, where: make([]position, pods), delays: []int64{0, timing.Backoff}}
	q.newRun()
	for d := timing.Backoff; d > 0 && d < timing.MaxBackoff; {
		d = min(2*d, timing.MaxBackoff)
		q.delays = append(q.delays, d)
	}
	return q
}

// Trace calls f with the start of every attempt, replayed ones included.
func (q *Queue) Trace(f func(pod int32, at int64)) { q.trace = f }

func (q *Queue) grow(class int32) {
	for int32(len(q.kinds)) <= class {
		q.kinds = append(q.kinds, podClass{})
		q.parking.grow()
	}
}

// Push adds a pod that was created at a time.
func (q *Queue) Push(pod, class int32, k order.Key) {
	q.grow(class)
	q.seq++
	q.append(q.laneOf(laneKind{priority: k.Priority}), stamp{k.Time, q.seq}, entry{pod, class})
	known := q.dueKnown && q.dueStays()
	q.resize(class, 1)
	q.dueKnown = known
}

// dueStays reports whether the caller's next attempt is for a new pod of the highest priority.
// Later pods cannot overtake that one, so they need no look through the backlog before it.
func (q *Queue) dueStays() bool {
	if q.dueAt == never || q.dueAt < q.start() || q.dueLane.tries > 0 {
		return false
	}
	return !slices.ContainsFunc(q.live, func(i int32) bool { return q.lanes.all[i].priority > q.dueLane.priority })
}

// Contains reports whether a pod is queued, in any state.
func (q *Queue) Contains(pod int32) bool { return q.where[pod] > 0 }

// Class returns the class a pod was last pushed to.
func (q *Queue) Class(pod int32) int32 {
	if !q.Contains(pod) {
		return int32(-q.where[pod])
	}
	return q.entries[q.where[pod]].class
}

// Remove takes a pod out.
func (q *Queue) Remove(pod int32) {
	class := q.Class(pod)
	q.cut(q.where[pod], 1)
	q.where[pod] = position(-class)
	q.resize(class, -1)
}

func (q *Queue) resize(class, by int32) {
	q.kinds[class].size += by
	q.countUnparked(class, by)
}

// countUnparked adds to the pods that the caller must try, unless their class is parked.
func (q *Queue) countUnparked(class, by int32) {
	if q.dueKnown = false; q.parked[class] {
		return
	}
	q.unparked &^= setOf(class)
	if q.unparkedPods[class&63] += by; q.unparkedPods[class&63] > 0 {
		q.unparked |= setOf(class)
	}
}

// Park notes that the class's next attempt fails as its last did, until it is woken.
func (q *Queue) Park(class int32) {
	q.countUnparked(class, -q.kinds[class].size)
	q.park(class)
}

// Wake returns a class's attempts to the caller.
func (q *Queue) Wake(class int32) {
	if q.Parked(class) {
		q.parked[class] = false
		q.countUnparked(class, q.kinds[class].size)
	}
}

// WakeIf wakes the parked classes that helps accepts, or all if helps is nil.
func (q *Queue) WakeIf(helps func(class int32) bool) {
	for _, class := range q.take(helps) {
		q.Wake(class)
	}
}

// Move puts a pod into another class.
func (q *Queue) Move(pod, class int32) {
	q.grow(class)
	p := q.where[pod]
	q.resize(q.entries[p].class, -1)
	q.resize(class, 1)
	q.entries[p].class = class
	q.runOf(p).classes |= setOf(class)
}

// Size returns how many pods of a class wait.
func (q *Queue) Size(class int32) int { return int(q.kinds[class].size) }

// Waits reports whether a pod waits for its attempt: it is active or backs off.
func (q *Queue) Waits(pod int32) bool { return !q.Contains(pod) || !q.isUnschedulable(q.where[pod]) }

func (q *Queue) isUnschedulable(p position) bool {
	first := q.lanes.all[q.runOf(p).lane].unschedulable
	return first != order.None && q.stampAt(p).seq >= q.stampAt(first).seq
}

// Head returns the pod that the caller must try now, or order.None.
func (q *Queue) Head(now int64) int32 {
	if q.NextAttempt() > now {
		return order.None
	}
	for {
		t := q.due(&q.lanes, q.start(), now)
		if t.lane == order.None || t.start > now {
			q.dueKnown = false // lookAhead underestimated
			return order.None
		}
		if e := q.entries[q.lanes.all[t.lane].first]; !q.parked[e.class] {
			return e.pod
		}
		q.replay(t, max(now, t.start+1))
	}
}

// Bound takes out the pod whose attempt begins now and succeeds.
func (q *Queue) Bound(pod int32, now int64) {
	q.spend(q.where[pod], 1, now)
	q.Remove(pod)
}

// Failed marks the pod tried now as unschedulable. With skipDeletions, Ended does not requeue it.
func (q *Queue) Failed(pod int32, now int64, skipDeletions bool) {
	class := q.Class(pod)
	if q.kinds[class].skipDeletions = skipDeletions; skipDeletions {
		q.skipping |= setOf(class)
	}
	q.dueKnown = false
	q.fail(q.where[pod], 1, now)
}

// fail puts back n pods of one run, state and queueing hint, whose attempts began at a time.
func (q *Queue) fail(p, n position, start int64) {
	q.spend(p, n, start)
	r := q.runOf(p)
	at, l := r.lane, &q.lanes.all[r.lane]
	k := laneKind{priority: l.priority, tries: min(l.tries+1, uint8(len(q.delays)-1)),
		skipDeletions: r.classes&q.skipping != 0 && q.kinds[q.entries[p].class].skipDeletions}
	if k != l.laneKind {
		at = q.laneOf(k)
	}
	s := stamp{start + q.timing.Attempt, q.seq + 1}
	q.seq += int64(n)
	p = q.transfer(p, n, at, s)
	if l = &q.lanes.all[at]; l.unschedulable == order.None {
		l.unschedulable = p
		if l.backoff == order.None {
			l.backoff = p
		}
		q.lanes.nextTimer = min(q.lanes.nextTimer, flushed(s.since))
	}
}

// spend accounts for the attempts of n pods from p on.
func (q *Queue) spend(p, n position, start int64) {
	q.free = start + int64(n)*q.timing.Attempt
	q.now = max(q.now, q.free-q.timing.Attempt)
	for i := position(0); q.trace != nil && i < n; i++ {
		q.trace(q.entries[p+i].pod, start+int64(i)*q.timing.Attempt)
	}
}

// start returns the earliest start of the next attempt.
func (q *Queue) start() int64 { return max(q.now, q.free) }

// Advance replays the attempts of parked classes before a time. Call it before that time's events.
func (q *Queue) Advance(to int64) {
	for len(q.live) > 0 && (q.start() < to || q.start() >= q.lanes.nextTimer) {
		t := q.due(&q.lanes, q.start(), to)
		if t.lane == order.None || t.start >= to || !q.parked[q.entries[q.lanes.all[t.lane].first].class] {
			break
		}
		q.replay(t, to)
	}
	q.now = max(q.now, to)
}

// NextAttempt returns the start of the caller's next attempt, or sim.Never.
func (q *Queue) NextAttempt() int64 {
	if !q.dueKnown {
		q.dueAt, q.dueKnown = q.lookAhead(), true
	}
	return q.dueAt
}
