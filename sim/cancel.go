package sim

import "github.com/gangplan/gangplan/sim/ledger"

// final reports whether nothing can change the state any more. A Deactivated job may be activated.
func (s JobState) final() bool { return s == Finished || s == Failed || s == Cancelled }

// cancel withdraws a job for its user. Nobody wants the rest of its work, so it has not failed, and
// what it has done so far stays useful.
func (e *Engine) cancel(j int32) {
	jb := &e.jobs[j]
	switch jb.state {
	case Held:
		e.endHeld(j, Cancelled)
	case Queued, Backoff:
		e.emit(Cancel, j, -1, -1, jb.pods)
		e.withdraw(j, Cancelled)
		e.slots.ended = append(e.slots.ended, j)
	case Deactivated:
		e.emit(Cancel, j, -1, -1, jb.pods)
		jb.state, jb.finishedAt, jb.paused = Cancelled, e.now, false
	case Admitted:
		e.keepProgress(j)
		e.emit(Cancel, j, -1, -1, jb.pods)
		e.end(j, Cancelled, e.grace(j))
		e.signalJob(JobEvicted, j)
		e.releaseLater(j, 0)
	}
}

// keepProgress stops the pods of an admitted job, and settles their running time as kept.
func (e *Engine) keepProgress(j int32) {
	jb := &e.jobs[j]
	if jb.running {
		jb.advance(e.now)
		e.settle(j)
		e.stopRunning(j, ledger.Held)
	}
	for p := jb.podBase; jb.roles != nil && p < jb.podBase+jb.slots; p++ {
		e.stopSolo(p, (*Engine).settlePart)
	}
}

// endHeld ends a job that no policy has heard of, as Failed or Cancelled.
func (e *Engine) endHeld(j int32, state JobState) {
	jb := &e.jobs[j]
	kind := Fail
	if state == Cancelled {
		kind = Cancel
	}
	e.emit(kind, j, -1, -1, jb.pods)
	jb.state, jb.finishedAt = state, e.now
	e.activity.ended++
	e.slots.ended = append(e.slots.ended, j)
}

// Eligible returns when the job's Conditions let it join its queue, in ns. Waits, delays and completion
// times count from then, because no scheduler can shorten a hold.
func (r *JobRow) Eligible() int64 { return r.Submit + r.Held }

// Wait returns the ns from Eligible to the first start, or -1 if the job did not start. A job that was
// cancelled before it started has waited until then: leaving it out would reward a policy for making
// users give up.
func (r *JobRow) Wait() int64 { return r.waitUntil(r.FirstStart) }

// AdmissionWait is Wait for the first admission.
func (r *JobRow) AdmissionWait() int64 { return r.waitUntil(r.FirstAdmit) }

func (r *JobRow) waitUntil(at int64) int64 {
	switch {
	case at >= 0:
		return at - r.Eligible()
	case r.State == Cancelled:
		return r.CancelledAt - r.Eligible()
	}
	return -1
}
