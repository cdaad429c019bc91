package queue

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/engine/order"
)

// naiveQueue has kube-scheduler's three queues and tries every pod individually.
type naiveQueue struct {
	timing                      Timing
	active, backoff, unschedule []*naivePod
	avail                       []int // per class: how many pods fit
	skipDeletions               []bool
	now, free                   int64
	seq                         int
	tried                       []string
}

type naivePod struct {
	pod, class, priority int32
	tries, seq           int
	since                int64
}

func (n *naiveQueue) end(p *naivePod) int64 {
	d := n.timing.Backoff
	for i := 1; i < p.tries; i++ {
		d = min(2*d, n.timing.MaxBackoff)
	}
	if p.tries == 0 {
		return p.since
	}
	return p.since + d
}

// backsOff is kube-scheduler's isPodBackingoff: with windows of a second a pod backs off
// until the window of its end is over.
func (n *naiveQueue) backsOff(p *naivePod) bool {
	if n.timing.Early {
		return n.end(p)/second >= n.now/second
	}
	return n.end(p) > n.now
}

func (n *naiveQueue) before(a, b *naivePod) int {
	switch {
	case a.priority != b.priority:
		return int(b.priority - a.priority)
	case a.since != b.since:
		return int(max(-1, min(1, a.since-b.since)))
	}
	return a.seq - b.seq
}

func (n *naiveQueue) beforeInBackoff(a, b *naivePod) int {
	x, y := n.end(a), n.end(b)
	if n.timing.Early {
		x, y = x/second, y/second
	}
	if x != y {
		return int(max(-1, min(1, x-y)))
	}
	return n.before(a, b)
}

// wake moves unschedulable pods on.
func (n *naiveQueue) wake(which func(*naivePod) bool) {
	n.unschedule = slices.DeleteFunc(n.unschedule, func(p *naivePod) bool {
		if !which(p) {
			return false
		}
		if n.backsOff(p) {
			n.backoff = append(n.backoff, p)
		} else {
			n.active = append(n.active, p)
		}
		return true
	})
}

// tick fires the timers of a whole second.
func (n *naiveQueue) tick() {
	if n.now%30e9 == 0 {
		n.wake(func(p *naivePod) bool { return n.now-p.since > 300e9 })
	}
	n.backoff = slices.DeleteFunc(n.backoff, func(p *naivePod) bool {
		if n.backsOff(p) {
			return false
		}
		n.active = append(n.active, p)
		return true
	})
}

// pop takes the next pod out.
func (n *naiveQueue) pop() *naivePod {
	from, less := &n.active, n.before
	if len(n.active) == 0 && n.timing.Early {
		from, less = &n.backoff, n.beforeInBackoff
	}
	if len(*from) == 0 {
		return nil
	}
	p := slices.MinFunc(*from, less)
	*from = slices.DeleteFunc(*from, func(o *naivePod) bool { return o == p })
	return p
}

// run advances the clock to just before the events at a time.
func (n *naiveQueue) run(to int64) {
	for n.now < to {
		if n.attempt() {
			continue
		}
		next := min(to, (n.now/second+1)*second)
		if n.free > n.now {
			next = min(next, n.free)
		}
		if n.now = next; next%second == 0 {
			n.tick()
		}
	}
}

// attempt tries the next pod, if there is one and the scheduler is free.
func (n *naiveQueue) attempt() bool {
	if n.free > n.now {
		return false
	}
	p := n.pop()
	if p == nil {
		return false
	}
	n.tried = append(n.tried, fmt.Sprint(n.now, " ", p.pod))
	n.free = n.now + n.timing.Attempt
	if n.avail[p.class] > 0 {
		n.avail[p.class]--
		return true
	}
	n.seq++
	p.tries, p.since, p.seq = p.tries+1, n.free, n.seq
	n.unschedule = append(n.unschedule, p)
	return true
}

func (n *naiveQueue) remove(pod int32) (found bool) {
	for _, from := range []*[]*naivePod{&n.active, &n.backoff, &n.unschedule} {
		*from = slices.DeleteFunc(*from, func(p *naivePod) bool {
			found = found || p.pod == pod
			return p.pod == pod
		})
	}
	return found
}

// queuePair drives a Queue and a naive one through the same events.
type queuePair struct {
	t     *testing.T
	r     *rand.Rand
	q     *Queue
	n     *naiveQueue
	avail []int
	tried []string
	asked int // attempts that the Queue passed to its caller
	at    int64
}

const queuePods, queueClasses = 120, 5

func newQueuePair(t *testing.T, seed uint64, timing Timing) *queuePair {
	p := &queuePair{t: t, r: rand.New(rand.NewPCG(seed, 8)), q: NewQueue(queuePods, timing),
		n: &naiveQueue{timing: timing, skipDeletions: make([]bool, queueClasses)}, avail: make([]int, queueClasses)}
	for class := range int32(queueClasses) {
		p.q.grow(class)
		p.n.skipDeletions[class] = p.r.IntN(3) == 0
	}
	p.n.avail = make([]int, queueClasses)
	p.q.Trace(func(pod int32, at int64) { p.tried = append(p.tried, fmt.Sprint(at, " ", pod)) })
	return p
}

// attempts makes the attempts of the Queue that are due before a time.
func (p *queuePair) attempts(before int64) {
	for at := p.q.NextAttempt(); at < before; at = p.q.NextAttempt() {
		pod := p.q.Head(at)
		if pod == order.None {
			continue // NextAttempt underestimated
		}
		class := p.q.Class(pod)
		p.asked++
		if p.avail[class] > 0 {
			p.avail[class]--
			p.q.Bound(pod, at)
			continue
		}
		p.q.Park(class)
		p.q.Failed(pod, at, p.n.skipDeletions[class])
	}
}

// randomEvent advances the clock and applies a random event.
func (p *queuePair) randomEvent() {
	p.at += []int64{0, p.r.Int64N(second / 500), p.r.Int64N(3 * second), p.r.Int64N(40 * second), p.r.Int64N(500) * second}[p.r.IntN(5)]
	p.attempts(p.at)
	p.q.Advance(p.at)
	p.n.run(p.at)
	switch pod, class := p.r.Int32N(queuePods), p.r.Int32N(queueClasses); p.r.IntN(10) {
	case 0, 1, 2:
		priority, size := p.r.Int32N(3), []int32{1, 1, 4, 2 * runSize}[p.r.IntN(4)]
		for last := min(queuePods, pod+size); pod < last; pod++ {
			if !p.q.Contains(pod) {
				p.create(pod, class, priority)
			}
		}
	case 3:
		if got := p.n.remove(pod); got != p.q.Contains(pod) {
			p.t.Fatalf("%d: pod %d waits: %v, want %v", p.at, pod, !got, got)
		} else if got {
			p.q.Remove(pod)
		}
	case 4, 5: // a pod deletion
		p.change()
		p.q.Ended(2, p.at)
		p.n.wake(func(w *naivePod) bool { return !p.n.skipDeletions[w.class] })
	case 6: // an event for one class
		p.change()
		p.q.ActivateIf(func(c int32) bool { return c == class }, p.at)
		p.n.wake(func(w *naivePod) bool { return w.class == class })
	case 7: // an event for some pods
		p.change()
		some := []int32{pod, (pod + 1) % queuePods, (pod + 2) % queuePods}
		p.q.Activate(slices.Clone(some), p.at)
		p.n.wake(func(w *naivePod) bool { return slices.Contains(some, w.pod) })
	case 9:
		for _, w := range slices.Concat(p.n.active, p.n.backoff, p.n.unschedule) {
			if w.pod == pod && p.n.skipDeletions[class] == p.n.skipDeletions[w.class] {
				w.class = class
				p.q.Move(pod, class)
			}
		}
	case 8: // an event that requeues no pod
		p.change()
	}
}

func (p *queuePair) create(pod, class, priority int32) {
	p.q.Push(pod, class, order.Key{Priority: priority, Time: p.at})
	if got, want := p.q.NextAttempt(), p.q.lookAhead(); got != want {
		p.t.Fatalf("%d: the cached next attempt is at %d, want %d", p.at, got, want)
	}
	p.n.seq++
	p.n.active = append(p.n.active, &naivePod{pod: pod, class: class, priority: priority, since: p.at, seq: p.n.seq})
}

// change redraws the capacity of classes.
func (p *queuePair) change() {
	for c := range p.avail {
		if p.r.IntN(3) == 0 {
			p.avail[c] = max(0, p.r.IntN(7)-4)
		}
		p.n.avail[c] = p.avail[c]
	}
	p.q.WakeIf(nil)
}

func TestQueueAgainstNaiveQueue(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for name, timing := range map[string]Timing{
		"early":            {Attempt: second / 3000, Backoff: second, MaxBackoff: 10 * second, Early: true},
		"late":             {Attempt: second / 3000, Backoff: second, MaxBackoff: 10 * second},
		"slow":             {Attempt: second / 3, Backoff: second, MaxBackoff: 10 * second, Early: true},
		"slow, late":       {Attempt: second / 3, Backoff: second / 2, MaxBackoff: 7 * second},
		"without backoff":  {Attempt: second / 100, Early: true},
		"attempts at once": {Backoff: second, MaxBackoff: 10 * second, Early: true},
	} {
		t.Run(name, func(t *testing.T) {
			asked, tried := 0, 0
			for seed := range uint64(12) {
				p := newQueuePair(t, seed, timing)
				for range 400 {
					p.randomEvent()
					if len(p.tried) > len(p.n.tried) || !slices.Equal(p.tried, p.n.tried[:len(p.tried)]) || len(p.tried) < len(p.n.tried) {
						i := 0
						for i < min(len(p.tried), len(p.n.tried)) && p.tried[i] == p.n.tried[i] {
							i++
						}
						t.Fatalf("seed %d, time %d: after %d attempts the next are\n%v, want\n%v", seed, p.at, i,
							p.tried[i:min(len(p.tried), i+5)], p.n.tried[i:min(len(p.n.tried), i+5)])
					}
					tried += len(p.tried)
					p.tried, p.n.tried = p.tried[:0], p.n.tried[:0]
				}
				asked += p.asked
			}
			if asked*2 > tried {
				t.Errorf("%d of %d attempts had to be made: classes save too little", asked, tried)
			}
			t.Logf("%d attempts, %d of them made", tried, asked)
		})
	}
}

func TestBacklogIsReplayedInRuns(t *testing.T) {
	const pods = 10000
	q := NewQueue(pods, Timing{Attempt: second / 3000, Backoff: second, MaxBackoff: 10 * second, Early: true})
	for pod := range int32(pods) {
		q.Push(pod, pod%3, order.Key{Time: int64(pod)})
		q.Park(pod % 3)
	}
	attempts := 0
	q.Trace(func(int32, int64) { attempts++ })
	for i := range int32(2000) { // deletions interrupt the attempts and split runs
		now := int64(i+1) * second / 3
		q.Advance(now)
		q.Remove(i * 37 % pods)
		q.Ended(0, now)
	}
	if attempts < 100*pods || q.steps*5 > attempts {
		t.Errorf("%d attempts took %d steps, want at most a fifth", attempts, q.steps)
	}
}
