package sim

import "slices"

// livelockDetector finds evictions that repeat without progress. Times are -1 before the first.
type livelockDetector struct {
	finishedAt int64  // last finish of any job
	safeAt     int64  // last completed checkpoint of any job
	futile     int    // evictions since any job made progress
	since      int64  // start of the current batch of futileLimit evictions
	checkAt    int    // value of futile at which that batch ends
	paused     bool   // after a livelock within an instant, controllers wait for the next event
	reported   []bool // by job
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

// noteEviction detects burstLimit evictions in one instant, or three without any job's progress.
func (e *Engine) noteEviction(j int32) {
	jb := &e.jobs[j]
	if jb.burstAt != e.now {
		jb.burst, jb.burstAt = 0, e.now
	}
	jb.burst++
	e.countFutileEviction()
	jb.evictedAt = [3]int64{jb.evictedAt[1], jb.evictedAt[2], e.now}
	switch {
	case jb.burst >= burstLimit:
		e.livelock.paused = true
		e.reportLivelock(j, "evicted sixteen times within one instant")
	case jb.evictedAt[0] >= 0 && e.stuckSince(jb.evictedAt[0]):
		e.reportLivelock(j, "evicted three times while no job finished, completed a checkpoint or ran throughout")
	}
}

// countFutileEviction counts an eviction. A job that runs throughout a batch counts as progress.
func (e *Engine) countFutileEviction() {
	if e.livelock.futile == 0 {
		e.livelock.since, e.livelock.checkAt = e.now, e.futileLimit()
	}
	if e.livelock.futile++; e.livelock.futile < e.livelock.checkAt {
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
