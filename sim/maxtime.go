package sim

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
)

// This file applies a hardware.RunCap. A run begins with the first barrier of an admission.

// leastRecheck is the shortest time in ns after which the cap looks again at a job that it has let run on.
const leastRecheck = 60e9

// cappedRuns is the state of a job to which the cap applies. Times are in ns.
type cappedRuns struct {
	*hardware.RunCap
	stopAt      int64 // of the present run
	worksFrom   int64 // when the present run has restarted
	earlier     int64 // the time of the stopped runs without their restarts, which counts towards the job's own limit
	owesRestart bool
}

// beginRun starts the timers of a job that has begun to run for the first time in an admission.
func (e *Engine) beginRun(j int32) {
	jb := &e.jobs[j]
	spec := hardware.Of(&e.cfg.configHardware)
	if spec.Cap != nil && jb.capped == nil && spec.IsCapped(e.tx.View.Job(j)) {
		jb.capped = &cappedRuns{RunCap: spec.Cap}
	}

	var used int64 // of the job's own limit, less the restart that it is about to pay
	if runs := jb.capped; runs != nil {
		runs.stopAt, runs.worksFrom = e.now+runs.Limit, e.now
		if runs.owesRestart {
			runs.worksFrom += runs.Restart
		}
		used = runs.earlier - (runs.worksFrom - e.now)
		e.events.push(runs.stopAt, evTimeLimit, j, jb.gen)
	}

	if limit := jb.template.TimeLimit; limit > 0 {
		jb.limitAt = e.now + max(0, e.pace.On(jb.template, jb.paceModel(), limit)-used)
		e.events.push(jb.limitAt, evTimeLimit, j, jb.gen)
	}
}

// payRestart books the beginning of a later run as a checkpoint.
func (e *Engine) payRestart(j int32) {
	runs := e.jobs[j].capped
	if runs == nil || !runs.owesRestart {
		return
	}
	runs.owesRestart = false
	if runs.Restart > 0 {
		e.beginCheckpoint(j, runs.Restart)
	}
}

// reachLimit ends a job at its own time limit, or its run at the cap.
func (e *Engine) reachLimit(j int32) {
	jb := &e.jobs[j]
	if e.now >= jb.limitAt {
		e.fail(j, CauseDeadline)
		return
	}

	// 1. A job whose work ends within the time of a restart runs on. A lost pod could still set it back.
	runs := jb.capped
	if e.endsWithin(j, runs.Restart) {
		runs.stopAt = e.now + max(runs.Restart, leastRecheck)
		e.events.push(runs.stopAt, evTimeLimit, j, jb.gen)
		return
	}

	// 2. Any other job keeps its progress, so the stop is no sign of a livelock.
	e.keepProgress(j)
	jb.safe = jb.remaining
	e.noteSafeProgress(j)
	runs.earlier += e.now - runs.worksFrom
	runs.owesRestart = true

	// 3. It queues again as the youngest. Kueue's count of requeues stays, as it is only that of readiness timeouts.
	jb.evictions[CauseDeadline]++
	jb.created = e.cfg.Timing.clock(e.now)
	e.restartJob(j, CauseDeadline)
}

// endsWithin reports whether the work of an admitted job is done after some ns at its present speed.
func (e *Engine) endsWithin(j int32, ns int64) bool {
	jb := &e.jobs[j]
	if jb.roles != nil && jb.roles.workDone {
		return true
	}
	hasFurtherWave := jb.completed+jb.ready < jb.template.Completions
	if !jb.running || hasFurtherWave {
		return false
	}

	jb.advance(e.now)
	left, isFinite := jb.remaining.CeilDiv(jb.workRate())
	return isFinite && left <= ns
}

// cappedEnd returns when a run ends whose work would end at some time.
func (jb *job) cappedEnd(ofWork int64) int64 {
	if runs := jb.capped; runs != nil && ofWork-runs.Restart > runs.stopAt {
		return runs.stopAt
	}
	return ofWork
}
