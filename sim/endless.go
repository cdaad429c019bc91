package sim

import (
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// Failures and the calendar can go on for ever, and on a large cluster some repair is always due.
// Their events are therefore passive: they neither keep a run alive nor postpone a verdict. This
// file decides instead whether a waiting job has a reason to wait for them.

// endlessWatch follows the failures and the calendar of a run.
type endlessWatch struct {
	on      bool  // the run has either, or a rented pool
	lastEnd int64 // of all outages so far

	ran        bool  // a job ran after the last instant
	arrived    int   // jobs, after the last instant
	workedAt   int64 // when a job last ran or arrived
	awaitUntil int64 // lastEnd at that time
	idle       int   // outages since then

	interruptions int   // in the current batch
	since         int64 // start of that batch
	hopeless      bool  // a whole batch brought no progress
	firstOpen     int32 // all earlier jobs have ended for good
}

func (e *Engine) noteOutage(end int64) {
	e.endless.lastEnd = max(e.endless.lastEnd, end)
	e.endless.idle++
}

// watchEndless ends an instant.
func (e *Engine) watchEndless() {
	w := &e.endless
	running := e.activity.running > 0
	if running || w.ran || w.arrived != e.activity.arrived {
		w.workedAt, w.awaitUntil, w.idle = e.now, w.lastEnd, 0
	}
	w.ran, w.arrived = running, e.activity.arrived
}

// countInterruption finds the runs in which failures strike sooner than any job can save its work.
func (e *Engine) countInterruption() {
	w := &e.endless
	if w.interruptions == 0 {
		w.since = e.now
	}
	w.interruptions++
	if w.interruptions < e.futileLimit() {
		return
	}
	mayEnd := w.on && e.cfg.Until <= 0 && !e.arrivalIsDue() && e.actions.pending == 0
	w.hopeless = w.hopeless || mayEnd && e.stuckSince(w.since)
	w.interruptions = 0
}

// returning returns the nodes that are out of service until a known time, and the milli-GPU that they
// will add. One that a spare replaces adds none, but a job may need it for its place.
func (e *Engine) returning() (nodes int, gpus int64) {
	counted := make([]int32, len(e.pools))
	for node := range e.nodes.status {
		s := &e.nodes.status[node]
		reserved := e.owners.nodes != nil && e.owners.nodes[node].ending > 0
		switch {
		case s.absent || s.failed || s.cordoned || s.standby:
			continue
		case s.outages > 0 && counted[s.pool] < e.pools[s.pool].owed:
			counted[s.pool]++
		case s.outages > 0:
			nodes++
			continue
		case s.cordons == 0 && !reserved:
			continue
		}
		nodes++
		gpus += e.cfg.Cluster.Nodes[node].Allocatable[topology.GPU]
	}
	return nodes, gpus
}

// lacks returns the fewest further pods with which a job can run, and their milli-GPU.
func (e *Engine) lacks(j int32) (pods int32, gpus int64) {
	for s, end := e.tx.SetsOf(j); s < end; s++ {
		st := &e.sets[s]
		fewest := st.min
		if partial := e.tx.MinCount(s); partial > 0 {
			fewest = min(fewest, partial)
		}
		n := max(0, fewest-st.bound-st.done-e.tx.Placeholders(s))
		pods += n
		gpus += int64(n) * st.request[topology.GPU]
	}
	return pods, gpus
}

// holderAwaitsCapacity reports whether returning nodes may complete a gang that holds GPUs.
func (e *Engine) holderAwaitsCapacity() bool {
	if !e.endless.on {
		return false
	}
	if e.capacityMayCome() {
		return true
	}
	nodes, returning := e.returning()
	return nodes > 0 && slices.ContainsFunc(e.active, func(j int32) bool {
		jb := &e.jobs[j]
		pods, want := e.lacks(j)
		free := e.freeGPUs(0) - e.reservedForOthers(j, 0)
		if !jb.holding || jb.neverFits || pods == 0 || want > free+returning {
			return false
		}
		// A gang that has never started although enough GPUs are free has another obstacle. It gets
		// the benefit of the outages that were open at the time, but not of each later one.
		return want > free || jb.started || e.now < e.endless.awaitUntil
	})
}

// waiterAwaitsCapacity reports whether returning nodes or the calendar may let some job start.
func (e *Engine) waiterAwaitsCapacity() bool {
	w := &e.endless
	if !w.on {
		return false
	}
	planned := e.capacityMayCome()
	nodes, returning := e.returning()
	deadlocked := e.deadlock.holding > 0 && slices.Contains(e.deadlock.reported, e.deadlock.holdingSet)
	if !planned && (nodes == 0 || deadlocked && e.now >= w.awaitUntil) {
		return false
	}
	for j := w.firstOpen; int(j) < e.arrivedBelow(); j++ {
		jb := &e.jobs[j]
		if j == w.firstOpen && jb.state.final() {
			w.firstOpen++
		}
		if jb.state != Future && !jb.gone() && jb.state != Held && !jb.neverFits && (planned || e.mayUse(j, returning)) {
			return true
		}
	}
	return false
}

// mayUse reports whether a job that does not run may start with some more milli-GPU.
func (e *Engine) mayUse(j int32, more int64) bool {
	pods, want := e.lacks(j)
	free := e.freeGPUs(0) - e.reservedForOthers(j, 0)
	if pods == 0 || want > free+more {
		return false
	}
	if jb := &e.jobs[j]; jb.state != Queued || !jb.visible {
		return true
	}
	why := e.policy.Admitter.Why(e.tx.View, j)
	return why != ReasonOrder && (why != ReasonQuota || want > free)
}

// timedOutForOutage reports whether a job that was just evicted lacks only nodes that will return.
// Such timeouts repeat until the repair, and are no livelock.
func (e *Engine) timedOutForOutage(j int32) bool {
	if !e.endless.on {
		return false
	}
	_, want := e.lacks(j)
	free := e.freeGPUs(0) - e.reservedForOthers(j, 0)
	for _, slot := range e.terminating.all {
		if slot.job == j && slot.node >= 0 {
			free += slot.request[topology.GPU]
		}
	}
	_, returning := e.returning()
	return free < want && want <= free+returning
}
