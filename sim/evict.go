package sim

// evict ends an admission. Progress since the last checkpoint is lost and the pods terminate. The
// job is requeued once its quota is released and its backoff has passed.
func (e *Engine) evict(j int32, c Cause) {
	jb := &e.jobs[j]
	jb.evictions[c]++
	e.emitFor(c.why(), Evict, j, -1, -1, jb.pods)
	e.interruptFor(j, c)
	e.stopAdmission(j, Backoff)
	jb.queueTime = jb.created
	if c == CausePodsReady && !e.cfg.PodsReady.FromCreation {
		jb.queueTime = e.cfg.Timing.clock(e.now)
	}
	jb.requeueAt = e.now + e.requeueDelay()
	if c == CausePodsReady {
		jb.requeueAt = e.cfg.Timing.clock(e.now) + e.cfg.PodsReady.backoff(jb.backoffs)
	}
	e.joinWaiting(j, &e.queued)
	e.noteEviction(j, c)
	e.releaseOrRequeue(j)
}

// releaseOrRequeue returns an evicted job to its queue, after the release of any quota.
func (e *Engine) releaseOrRequeue(j int32) {
	e.recordBackoff(j)
	if e.jobs[j].charged {
		e.releaseLater(j, e.releaseDelay(j))
	} else {
		e.requeueLater(j)
	}
}

// stopAdmission terminates the pods of an admitted job gracefully.
func (e *Engine) stopAdmission(j int32, state JobState) {
	e.leaveAdmitted(j, state, e.grace(j))
	e.signalJob(JobEvicted, j)
}

// grace is how long the pods of an evicted job hold their nodes.
func (e *Engine) grace(j int32) int64 {
	return e.cfg.Timing.EvictStop + e.termination(j)
}

// termination is the time from SIGTERM to a pod's exit.
func (e *Engine) termination(j int32) int64 {
	return e.jobs[j].template.Termination.Or(e.cfg.Timing.Termination)
}

// releaseDelay is how long an evicted job keeps its quota: a batch Job until the control
// plane has seen that it is suspended, plain pods until they are gone.
func (e *Engine) releaseDelay(j int32) int64 {
	if !e.jobs[j].template.PlainPods {
		return e.cfg.Timing.EvictRelease
	}
	delay := e.cfg.Timing.EvictStop // a pod without containers is gone as soon as it is deleted
	for i := range e.terminating.all {
		if s := &e.terminating.all[i]; s.job == j && s.node >= 0 {
			delay = max(delay, s.goneAt-e.now)
		}
	}
	return min(delay, e.grace(j))
}

func (e *Engine) releaseLater(j int32, delay int64) {
	switch {
	case !e.jobs[j].charged:
	case delay == 0:
		e.releaseQuota(j)
	default:
		e.events.push(e.now+delay, evQuotaRelease, j, 0)
	}
}

// releaseQuota releases a job's quota and its topology assignment.
func (e *Engine) releaseQuota(j int32) {
	jb := &e.jobs[j]
	e.slots.ended = append(e.slots.ended, j)
	e.uncharge(j)
	e.releaseAssignedSpares(j)
	e.unassign(j)
	e.keepExitingPods(j)
	e.grantAll(j)
	e.observePod(ObservedQuotaReleased, jb.podBase, -1)
	e.signal(QuotaFreed, j, -1, 0, jb.queue)
	if jb.state == Backoff {
		e.requeueLater(j)
	}
}

// requeueLater schedules the requeue of an evicted job that has released its quota.
func (e *Engine) requeueLater(j int32) {
	if e.isSuspended(j) {
		return
	}
	jb := &e.jobs[j]
	at := jb.requeueAt
	if at > e.now {
		at += e.cfg.Timing.Requeue
	}
	e.events.push(max(at, e.now), evBackoffEnd, j, jb.gen)
}

func (e *Engine) requeue(j int32) {
	jb := &e.jobs[j]
	jb.state = Queued
	jb.requeues++
	e.emit(Requeue, j, -1, jb.queue, jb.pods)
	e.enqueue(j)
}

// readyTimeout evicts a gang that is not ready, or deactivates it at backoffLimitCount.
func (e *Engine) readyTimeout(j int32) {
	jb := &e.jobs[j]
	if from := e.rented.provisionedAt(e, j); from > 0 && from+e.cfg.PodsReady.Timeout > e.now {
		e.startDeadline(j, from+e.cfg.PodsReady.Timeout)
		return
	}
	limit := e.cfg.PodsReady.BackoffLimit
	if limit >= 0 && jb.backoffs+1 > limit {
		e.deactivate(j, CauseDeactivated)
		e.noteEviction(j, CausePodsReady)
		return
	}
	jb.backoffs++
	e.evict(j, CausePodsReady)
}

func (e *Engine) deactivate(j int32, c Cause) {
	jb := &e.jobs[j]
	jb.evictions[c]++
	e.emitFor(c.why(), Deactivate, j, -1, -1, jb.pods)
	e.interrupt(j)
	e.stopAdmission(j, Deactivated)
	e.activity.ended++
	e.releaseLater(j, e.releaseDelay(j))
}

// noticed applies the operator's action to a hung job.
func (e *Engine) noticed(j int32) {
	switch e.cfg.Notice.Action {
	case Kill:
		e.fail(j, CauseNotice)
	case Suspend:
		e.operators.callFor(e.jobs[j].queue)
	default:
		e.evict(j, CauseNotice)
	}
}
