package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// A loop of evictions repeats the same round until something else happens, which this file calls news. After a round without
// news the controller that evicts takes a rest, and the members of the loop stand still. A rest lasts restFactor times as long as there has been
// no news, so the simulated rounds grow with the logarithm of the time between two pieces of news.
//
// News is a transition or a signal of a job that has never looped, the end of any job, a change of quota, a change of an
// owned node, or the boot of a rented one. That a rented node opens or closes is no news, since a loop causes that itself.

const (
	restFactor   = 3
	shortestRest = int64(1e9)        // without any latency in the control plane, a round takes no time
	longestRest  = 3600 * int64(1e9) // so that the controller still sees what only the passing of time changes, such as usage

	// A loop may evict a member only in every few rounds. Once that has cost it so many runs, it stands still in each rest too.
	lostRunsOfVictim = 2
)

// rest is the state of the skipping.
type rest struct {
	newsAt     int64
	period     int // grows with each piece of news and each end of a rest
	newsPeriod int // the period that began at newsAt

	isDue     bool
	roundFrom int64   // start of the round that has made a rest due
	looping   *driver // whose cycle has ended that round; nil if a timer has

	isResting, isStopping bool
	restFrom, restUntil   int64
	roundNanos            int64 // length of the round before the rest
	resting               []*driver
	stopped               []*streak   // see stopMembers
	booked                []bookedGPU // see bookRest
	skipped               int64       // ns of all rests that have ended
	restedAt              int64       // end of the last rest
}

// considerRest makes a rest due after two evictions of a member in one period. previous is the time of the first.
func (e *Engine) considerRest(previous int64, key evictionKey) {
	// Kueue deactivates a job after so many timeouts, so each of them has to happen.
	if endsByCount := key.cause == CausePodsReady && e.cfg.PodsReady.BackoffLimit >= 0; !endsByCount {
		e.loops.isDue, e.loops.roundFrom = true, previous
	}
}

// noteLooping follows a cycle that has made a rest due, and begins that rest at once.
//
// Without latency, rounds repeat within an instant up to the burstLimit. After the first rest since the news they may, because the
// controller needs those cycles to try all waiting jobs, which Kueue requeues a second after a release. Step then begins
// the rest at the end of the instant.
func (e *Engine) noteLooping(d *driver) {
	l := &e.loops
	l.looping = d
	if l.period != l.newsPeriod+1 {
		e.beginRest()
	}
}

// beginRest lets a controller rest if that is due, and reports whether it has. The other controller goes on, so that it still
// serves the jobs outside the loop.
func (e *Engine) beginRest() bool {
	l := &e.loops
	if !l.isDue {
		return false
	}
	d := cmp.Or(l.looping, &e.admit) // a job that a timer evicts comes back through the Admitter
	if !l.isResting {
		l.isResting, l.restFrom = true, e.now
		l.restUntil = e.now + max(shortestRest, restFactor*min(e.now-l.newsAt, longestRest/restFactor))
		l.roundNanos = max(1, e.now-l.roundFrom)
		e.stopMembers()
	}
	d.busyUntil, d.again = max(d.busyUntil, l.restUntil), true
	l.resting = append(l.resting, d)
	l.isDue, l.looping = false, nil
	e.livelock.paused = false
	return true
}

// stopMembers evicts the members of the last round once more, and those that keep losing their runs in other rounds. One that has
// got its place back would otherwise make the progress that the loop denies it.
func (e *Engine) stopMembers() {
	l := &e.loops
	e.dropFormerMembers()
	l.stopped, l.isStopping = l.stopped[:0], true
	for _, s := range l.members {
		if e.jobs[s.job].roundAt >= l.roundFrom || s.lostRuns >= lostRunsOfVictim {
			l.stopped = append(l.stopped, s)
			s.settleUsualGPUs(e.now)
			e.repeatEviction(s)
		}
	}
	l.isStopping = false
}

// repeatEviction repeats the last eviction of a member, unless the member still lacks what that took.
func (e *Engine) repeatEviction(s *streak) {
	jb := &e.jobs[s.job]
	if jb.state != Admitted {
		return
	}
	if s.key.rank == wholeJob {
		e.evict(s.job, s.key.cause)
		return
	}
	pod := jb.podBase + s.key.rank
	if state := e.pods.At(pod).state; state == PodStarting || state == PodReady {
		e.preemptPod(pod, s.key.preemptor)
	}
}

// noteTransitionNews and noteSignalNews find the news among the transitions and the signals, once a run may skip rounds.
func (e *Engine) noteTransitionNews(k TransitionKind, j int32) {
	endsJob := k == Finish || k == Fail || k == Cancel || k == Deactivate
	if endsJob || !e.jobs[j].hasLooped {
		e.noteNews()
	}
}

func (e *Engine) noteSignalNews(k SignalKind, j, place int32) {
	changesOwnedNode := (k == NodeUp || k == NodeDown) && !e.rented.isRented(place)
	if changesOwnedNode || k == QuotaChanged || j >= 0 && !e.jobs[j].hasLooped {
		e.noteNews()
	}
}

// noteNews ends any rest. The controller goes on in the next nanosecond, since this instant may have passed it already.
func (e *Engine) noteNews() {
	l := &e.loops
	for _, d := range l.resting {
		d.busyUntil = e.now + 1
	}
	if l.isResting {
		e.endRest()

		// The news may end the loop, so the run must not end as a livelock before the members have had two more rounds.
		e.livelock.futile = min(e.livelock.futile, e.futileLimit()-2*len(l.stopped))
	}
	for _, s := range l.members {
		s.lostRuns = 0
	}
	l.newsAt, l.isDue, l.looping = e.now, false, nil
	l.period++
	l.newsPeriod = l.period
}

// completeRest ends a rest that has lasted its full time. Its rounds count as futile evictions, so that a run in which nothing
// else can happen ends as a livelock about as early as it would without rests.
func (e *Engine) completeRest() {
	l := &e.loops
	e.endRest()
	rounds := (e.now - l.restFrom) / l.roundNanos
	e.countFutileEvictions(int(min(rounds*int64(len(l.stopped)), int64(e.futileLimit()))))
}

func (e *Engine) endRest() {
	l := &e.loops
	length := e.now - l.restFrom
	l.isResting, l.resting = false, l.resting[:0]
	l.period++
	l.skipped, l.restedAt = l.skipped+length, e.now
	for _, s := range l.members {
		if !e.jobs[s.job].running || s.keepsOn {
			s.skipped += length
		}
	}
	for _, s := range l.stopped {
		s.to = e.now
	}
}

// standsStillInRest reports whether a job waits because the engine skips the rounds of its loop.
func (e *Engine) standsStillInRest(j int32) bool {
	return e.loops.isResting && slices.Contains(e.loops.stopped, e.jobs[j].streak)
}

// A gpuMeter integrates the milli-GPU of one model that the pods of a job have, also while they start or exit.
type gpuMeter struct {
	milli       int64
	from, since int64
	sum         ledger.Uint128
}

func (m *gpuMeter) add(now, milli int64) {
	m.sum.AddProduct(uint64(m.milli), uint64(now-m.since))
	m.milli, m.since = m.milli+milli, now
}

// meterGPUs returns a meter for each GPU model, which begins with the pods that a job has now.
func (e *Engine) meterGPUs(j int32) []gpuMeter {
	meters := slices.Repeat([]gpuMeter{{from: e.now, since: e.now}}, len(e.unalloc))
	add := func(node int32, milli int64) {
		if model := e.nodes.model[node]; model >= 0 {
			meters[model].milli += milli
		}
	}
	for _, a := range e.appendPods(nil, j) {
		if a.Account != ledger.BlockedReserved {
			add(a.Node, a.GPUs)
		}
	}
	for i := range e.terminating.all {
		if s := &e.terminating.all[i]; s.job == j && s.node >= 0 {
			add(s.node, s.request[topology.GPU])
		}
	}
	return meters
}

// settleUsualGPUs takes the means of the meters at a member's first rest. The rounds between two rests are too few for a mean.
func (s *streak) settleUsualGPUs(now int64) {
	if s.usualGPUs != nil {
		return
	}
	s.usualGPUs = make([]int64, len(s.gpus))
	for model := range s.gpus {
		m := &s.gpus[model]
		m.add(now, 0)
		s.usualGPUs[model], _ = m.sum.CeilDiv(uint64(max(1, now-m.from)))
	}
}

// bookedGPU is milli-GPU that are free only because a job rests.
type bookedGPU struct {
	job, model int32
	milli      int64
}

// bookRest books the time of a rest as the simulated rounds spent it. In those, the pods of the members had some GPUs while they
// started and exited. During a rest these GPUs are free, and the waiting jobs would claim them as idle. So as many GPUs as each
// member had on average go into the account Starting, until the next instant.
func (e *Engine) bookRest() {
	l := &e.loops
	for _, b := range l.booked {
		e.ledger.Move(b.model, ledger.Starting, ledger.NoDemand, b.milli)
		e.idle.allocate(b.job, b.model, ledger.Starting, -b.milli)
	}
	l.booked = l.booked[:0]
	if !l.isResting {
		return
	}

	for _, s := range l.stopped {
		for m, usual := range s.usualGPUs {
			model := int32(m)
			if milli := min(usual-s.gpus[m].milli, e.ledger.Clear(model)); milli > 0 {
				e.ledger.Move(model, ledger.NoDemand, ledger.Starting, milli)
				e.idle.allocate(s.job, model, ledger.Starting, milli)
				l.booked = append(l.booked, bookedGPU{s.job, model, milli})
			}
		}
	}
}
