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
	actions        int  // actions that are not due yet
	activations    int  // those of the actions that activate a job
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

// done reports whether a run without `until` has ended although timers remain: all jobs have ended
// permanently, or the rest can only wait or is in a livelock.
func (e *Engine) done() bool {
	if e.cfg.Until > 0 || e.activity.arrived < len(e.jobs) {
		return false
	}
	if e.activity.idleWakes >= wakeLimit {
		e.activity.idleWakes = 0
		if e.starvation.timers == 0 && !e.changePending() && !e.waiterAwaitsCapacity() {
			return true
		}
	}
	allEnded := e.activity.ended == len(e.jobs) && e.activity.activations == 0
	onlyStarvationTimers := e.events.len() == e.starvation.timers
	return allEnded || onlyStarvationTimers || e.livelocked() || e.onlyEndlessLeft()
}

// livelocked reports whether evictions have been futile for so long that the run may end.
func (e *Engine) livelocked() bool {
	futile, limit := e.livelock.futile, e.futileLimit()
	exhausted := futile >= limit && e.activity.running == 0 || futile >= 2*limit
	return exhausted && e.activity.actions == 0 && !e.calendarMayHelp()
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
