package sim

import (
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// activity counts the work that keeps a run going.
type activity struct {
	arrived, ended int  // jobs
	running        int  // jobs whose barrier holds, and pods that run solo
	startingPods   int  // pods that will become ready
	idleWakes      int  // Admitter wake-ups since the last transition
	over           bool // a run without `until` has reached its end
}

// endSnapshot is the state at the last transition. The engine learns only later that no other
// follows, and then rewinds to it.
type endSnapshot struct {
	ledger   ledger.Ledger
	reserved ledger.Uint128
	sample   Sample
	counts   [][NumQueueLanes]ledger.Uint128 // by queue
	rewound  bool
}

// wakeLimit is the number of idle Admitter wake-ups after which the engine checks whether anything
// can still change. Usage sampling would otherwise keep a deadlocked run alive.
const wakeLimit = 10_000

// longestPolling is the time, in ns, for which a HoldUntil hook may renew its holds while no job runs or arrives. It
// covers a rule by the day of the week. The number of wake-ups alone says little: a hold of a second makes wakeLimit in three hours.
const longestPolling = 7 * 24 * 3600 * int64(1e9)

// A run in which nothing runs ends after minIdleOutages outages, and idleOutagesPerNode more for each
// node. A job that has not found enough nodes up together by then hardly ever will.
const minIdleOutages, idleOutagesPerNode = 1000, 4

// endsBefore reports whether the run is over, given the time of its next event. It holds every reason
// for which a run ends. findStalled then gives the jobs that are left their verdicts.
func (e *Engine) endsBefore(next int64) bool {
	a, w := &e.activity, &e.endless

	// 1. No event is left, or the next one lies beyond `until`.
	if next == Never || e.cfg.Until > 0 && next > e.cfg.Until {
		return true
	}
	// The other reasons end a run although timers remain. They need no `until`, and no arrival
	// that is due. With feedback, Step then submits the followers of the jobs that are left.
	if e.cfg.Until > 0 || e.arrivalIsDue() {
		return false
	}

	// A rented node that boots or stands idle is paid for until it is removed. Only reasons 4 to 6,
	// under which that may never happen, do not wait for it.
	futile, limit := e.livelock.futile, e.futileLimit()
	if e.rented.nodesDue && futile < 2*limit && !w.hopeless && !e.waitedInVain() {
		return false
	}

	// 2. Only the Admitter wakes up, as it does for ever to sample usage or to renew holds, and nothing else can change.
	if a.idleWakes >= wakeLimit {
		a.idleWakes = 0
		holdMayEnd := e.tx.log.HasHeld && e.now-w.workedAt <= longestPolling
		if !holdMayEnd && e.starvation.timers == 0 && !e.changePending() && !e.waiterAwaitsCapacity() {
			return true
		}
	}

	// 3. Every job has ended for good, or the others have nothing due but their verdict of starvation.
	allEnded := a.ended == len(e.jobs) && e.actions.activations == 0
	if allEnded || e.events.len() == e.starvation.timers {
		return true
	}

	// 4. A livelock: jobs have been evicted for long, and none has made progress.
	livelocked := futile >= limit && a.running == 0 || futile >= 2*limit
	if livelocked && !e.capacityMayCome() {
		return true
	}

	// 5. Failures strike sooner than any job can save its work.
	if w.hopeless {
		return true
	}
	// The last two reasons are for a run in which failures or the calendar go on while no job works.
	working := a.running > 0 || a.startingPods > 0 && e.lastTransition < e.now
	if !w.on || working {
		return false
	}

	// 6. So many outages have passed that the waiting jobs will hardly find their nodes up together.
	if e.waitedInVain() && !e.capacityMayCome() {
		return true
	}

	// 7. Jobs, controllers and actions have nothing left to do, and no job can use the capacity to come.
	for ev := range e.events.all() {
		if !ev.kind.endless() && ev.kind != evStarvation && e.alive(ev) {
			return false
		}
	}
	return !e.waiterAwaitsCapacity()
}

func (e *Engine) waitedInVain() bool {
	return e.endless.idle > minIdleOutages+idleOutagesPerNode*len(e.nodes.down) && e.now >= e.endless.awaitUntil
}

// reservedAfterEnd is the quota, in milli-GPU, that admitted jobs hold for unbound pods. It leaves
// out finished and evicted jobs, whose quota the control plane is about to release.
func (e *Engine) reservedAfterEnd() (milli int64) {
	for _, j := range e.active {
		if jb := &e.jobs[j]; jb.charged {
			for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
				milli += int64(e.sets[s].count-e.sets[s].bound-e.sets[s].done) * e.sets[s].request[topology.GPU]
			}
		}
	}
	return milli
}

// snapshotEnd snapshots fragmentation and queue totals if this instant can be the run's own end.
func (e *Engine) snapshotEnd() {
	if e.activity.arrived == len(e.jobs) && e.activity.running == 0 && (e.activity.startingPods == 0 || e.livelock.futile >= e.futileLimit()) {
		e.atEnd.sample = e.sample(e.now)
		e.snapshotCounts()
	}
}

func (e *Engine) lastSample() Sample {
	if e.atEnd.rewound {
		return e.atEnd.sample
	}
	return e.sample(e.now)
}

// moveToEnd moves the clock and the ledger to `until`, or back to the last transition.
func (e *Engine) moveToEnd() {
	switch {
	case e.cfg.Until > 0:
		e.advanceTo(e.cfg.Until)
	case e.now > e.lastTransition:
		e.atEnd.rewound = true
		e.keepFinalReasons()
		e.ledger.CopyFrom(&e.atEnd.ledger)
		e.unusedQuota.sum = e.atEnd.reserved
		e.now = e.lastTransition
	}
}

// keepFinalReasons splits the GPUs that are free at the run's own end by the reasons that hold once
// the control plane has caught up. A run is extended with these, not with a passing latency.
func (e *Engine) keepFinalReasons() {
	for m := range e.ledger.Models() {
		final, free := e.ledger.Rates(m), e.atEnd.ledger.Clear(int32(m))
		for a := ledger.BlockedReserved; a < ledger.NoDemand; a++ {
			milli := min(free, final[a])
			e.atEnd.ledger.Move(int32(m), ledger.NoDemand, a, milli)
			free -= milli
		}
	}
}
