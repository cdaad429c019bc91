package sim

import "slices"

// livelockDetector finds evictions that repeat without progress. Times are -1 before the first.
type livelockDetector struct {
	finishedAt int64     // last finish of any job
	safeAt     int64     // last completed checkpoint of any job
	futile     int       // evictions since any job made progress
	since      int64     // start of the current batch of futileLimit evictions
	checkAt    int       // value of futile at which that batch ends
	paused     bool      // after a livelock within an instant, controllers wait for the next event
	reported   []bool    // by job
	storms     []Finding // see countRepeat
}

// evictionHistory is what the detectors keep of one job.
type evictionHistory struct {
	evictedAt  [3]int64 // the last three evictions that count, oldest first
	burstAt    int64
	burst      int32 // evictions within the instant burstAt
	preemptor  int32 // of the last preemption
	safePoints int32 // checkpoints, waves and pods that it has completed
	disrupted  bool  // a node or a pod has failed in this admission
	inStorm    bool

	// These are for loop.go.
	hasLooped   bool    // it has been a member of a loop, or has had a streak since the run skips rounds
	isBack      bool    // it has been admitted, or has got a pod bound, since its last eviction
	roundAt     int64   // of the last eviction after which it had got anything back, or -1
	roundPeriod int     // rest.period at that time
	roundRested int64   // rest.skipped at that time
	streak      *streak // nil unless that eviction closely followed the one before

	preemptions    map[evictionKey]repeatCount
	otherEvictions repeatCount // outside the map, so that timeouts allocate nothing
}

// burstLimit is how often a job may be evicted within one instant.
const burstLimit = 16

// A run without `until` ends after futileLimit evictions with no first start, finish or checkpoint,
// or twice as many while jobs run. The limit grows with the unfinished jobs, because a thousand
// jobs that are each preempted once are no livelock.
const minFutileEvictions, futileEvictionsPerJob = 1000, 10

func (e *Engine) futileLimit() int {
	return max(minFutileEvictions, futileEvictionsPerJob*(len(e.jobs)-e.activity.ended))
}

// noteSafeProgress records that a job has completed work that no eviction can discard.
func (e *Engine) noteSafeProgress(j int32) {
	e.jobs[j].safePoints++
	e.jobs[j].roundAt, e.jobs[j].streak = -1, nil
	e.livelock.safeAt = e.now
	e.livelock.futile = 0
}

// noteEviction examines the eviction of a whole job. An eviction that follows a failure is no sign of
// a livelock, whether the scheduler, recoveryTimeout or an operator reacts.
func (e *Engine) noteEviction(j int32, c Cause) {
	jb := &e.jobs[j]
	switch {
	case c == CausePreempted:
		e.countEviction(j, e.countRepeat(j, evictionKey{c, jb.preemptor, wholeJob}))
	case jb.disrupted:
	case c == CauseNotice && e.suspendsGangs(): // the oldest gang keeps its nodes, so this cannot repeat for ever
	case c == CauseNode:
		e.countBurst(j) // no pod was lost, so the scheduler may choose the same node again
	case e.rented.awaitedBy(e, j):
		// A boot ends, but a job that gives its nodes back at each timeout can launch others for ever.
		if e.rented.onlyBoot {
			e.countFutileEvictions(1)
		}
		if e.livelock.futile >= e.futileLimit() {
			e.reportLivelock(j, "times out again and again before its rented nodes have booted")
		}
	case e.timedOutForOutage(j):
	default:
		e.countRepeat(j, evictionKey{c, noPreemptor, wholeJob})
		e.countEviction(j, true)
	}
}

// countEviction detects three evictions without any job's progress. The last must repeat an earlier
// one, because three different preemptors are no cycle.
func (e *Engine) countEviction(j int32, repeated bool) {
	jb := &e.jobs[j]
	e.countBurst(j)
	jb.evictedAt = [3]int64{jb.evictedAt[1], jb.evictedAt[2], e.now}
	if repeated && jb.evictedAt[0] >= 0 && e.stuckSince(jb.evictedAt[0]) {
		e.reportLivelock(j, "evicted three times while no job finished, completed a checkpoint or ran throughout")
	}
}

// countBurst counts an eviction towards the limits that keep a livelocked run finite.
func (e *Engine) countBurst(j int32) {
	jb := &e.jobs[j]
	if jb.burstAt != e.now {
		jb.burst, jb.burstAt = 0, e.now
	}
	jb.burst++
	e.countFutileEvictions(1)
	if jb.burst >= burstLimit {
		e.livelock.paused = true
		e.reportLivelock(j, "evicted sixteen times within one instant")
	}
}

// countFutileEvictions counts some evictions, up to the end of their batch. A job that runs throughout a batch counts as progress.
func (e *Engine) countFutileEvictions(n int) {
	if e.livelock.futile == 0 {
		e.livelock.since, e.livelock.checkAt = e.now, e.futileLimit()
	}
	e.livelock.futile = min(e.livelock.futile+n, e.livelock.checkAt)
	if e.livelock.futile < e.livelock.checkAt {
		return
	}
	if !e.stuckSince(e.livelock.since) {
		e.livelock.futile = 0
	}
	e.livelock.since, e.livelock.checkAt = e.now, e.livelock.futile+e.futileLimit()
}

func (e *Engine) reportLivelock(j int32, detail string) {
	if !e.livelock.reported[j] {
		e.livelock.reported[j] = true
		e.addVerdict(Finding{Kind: Livelock, Time: e.now, Jobs: []int32{j}, Detail: detail})
	}
}

// stuckSince reports whether, since t, no job finished, checkpointed or ran throughout.
func (e *Engine) stuckSince(t int64) bool {
	if e.livelock.finishedAt > t || e.livelock.safeAt > t {
		return false
	}
	if e.activity.running == 0 {
		return true
	}
	return !slices.ContainsFunc(e.active, func(j int32) bool {
		jb := &e.jobs[j]
		for rank := int32(0); jb.roles != nil && rank < jb.slots; rank++ {
			if e.pods.At(jb.podBase+rank).solo && jb.roles.soloSince[rank] <= t {
				return true
			}
		}
		return jb.running && jb.runningSince <= t
	})
}
