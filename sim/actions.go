package sim

import "github.com/gangplan/gangplan/workloads"

// Action is an external change to a node, to pods or to a job.
type Action struct {
	Time int64
	Do   ActionKind
	Node int32 // -1: the node of the pod that Job and Rank name
	Job  int32 // -1 for none
	Rank int32 // workloads.AllPods: every pod of Job on Node
}

// ActionKind is what an Action does.
type ActionKind uint8

// The action kinds. The node failures differ in detection: DoDown changes the node
// condition after a delay, DoUnreachable changes it at once, and DoDelete is seen at once while the
// pods wait for garbage collection. A cordoned node keeps its pods.
const (
	DoDown ActionKind = iota
	DoUp
	DoUnreachable
	DoDelete
	DoCordon
	DoUncordon
	DoDeletePod // graceful deletion
	DoFailPod   // the containers fail permanently
	DoDeleteJob
	DoDeactivate
	DoActivate
	DoAdd      // DoUp, also for a node that is retired
	DoRetire   // DoDelete, after which the node is no part of the capacity
	DoMaintain // the node goes down, and the controllers know at once
	DoReserve  // only in a CalendarEntry
	DoSetQuota // only in a CalendarEntry
)

// kind returns the event kind, which orders the action within its instant.
func (a *Action) kind() eventKind {
	switch a.Do {
	case DoUp, DoAdd, DoUncordon:
		return evBringUp
	case DoDeleteJob, DoDeactivate, DoActivate:
		return evConfigure
	}
	return evTakeDown
}

// actionList is the capacitySource of Config.Actions. It counts those that are not due yet.
type actionList struct{ pending, activations int }

func (l *actionList) start(e *Engine, self uint32) {
	for i := range e.cfg.Actions {
		a := &e.cfg.Actions[i]
		e.events.push(a.Time, a.kind(), int32(i), self)
		l.pending++
		if a.Do == DoActivate {
			l.activations++
		}
	}
}

// mayAdd counts every action, since one that removes pods or a job also makes room.
func (l *actionList) mayAdd(*Engine) bool { return l.pending > 0 }

// apply does nothing if the action's target no longer exists.
func (l *actionList) apply(e *Engine, ev event) {
	a := &e.cfg.Actions[ev.id]
	l.pending--
	node := a.Node
	if node < 0 && a.Job >= 0 && a.Rank >= 0 {
		node = e.pods.At(e.jobs[a.Job].podBase + a.Rank).node
	}
	switch a.Do {
	case DoDeletePod, DoFailPod:
		e.endPods(a)
	case DoDeleteJob:
		e.deleteJob(a.Job)
	case DoDeactivate:
		e.deactivateByUser(a.Job)
	case DoActivate:
		l.activations--
		e.activate(a.Job)
	default:
		if node >= 0 {
			e.changeNode(a.Do, node)
		}
	}
}

// endPods removes bound pods, which the job then replaces. Only deleted pods get a grace period.
func (e *Engine) endPods(a *Action) {
	jb := &e.jobs[a.Job]
	if jb.state != Admitted {
		return
	}
	lost := e.buf.lost[:0]
	for p := jb.podBase; p < jb.podBase+jb.slots; p++ {
		bound := e.pods.At(p).state == PodStarting || e.pods.At(p).state == PodReady
		if bound && (p == jb.podBase+a.Rank || a.Rank == workloads.AllPods && e.pods.At(p).node == a.Node) {
			lost = append(lost, p)
		}
	}
	if e.buf.lost = lost; len(lost) == 0 {
		return
	}
	grace, event := int64(0), workloads.PodFailed
	if a.Do == DoDeletePod {
		grace, event = e.termination(a.Job), workloads.PodEvicted
	}
	e.losePods(a.Job, CauseFailure, grace, e.deletion(grace, event))
}

// endOf returns the finish time that the Job controller sees for a deleted pod: its exit if it
// exits within the controller's batch period, and else its deletion.
func (e *Engine) endOf(grace int64) int64 {
	if grace <= e.cfg.Timing.ReadyLag {
		return e.now + grace
	}
	return e.now
}

// deleteJob releases the quota at once and terminates the pods. The job cannot be activated again.
func (e *Engine) deleteJob(j int32) {
	switch jb := &e.jobs[j]; jb.state {
	case Admitted:
		e.interrupt(j)
		e.emit(Fail, j, -1, -1, jb.pods)
		e.end(j, Failed, e.grace(j))
		e.signalJob(JobEvicted, j)
		e.releaseLater(j, 0)
	case Queued, Backoff:
		e.emit(Fail, j, -1, -1, jb.pods)
		e.withdraw(j, Failed)
	case Held:
		e.endHeld(j, Failed)
	case Deactivated:
		jb.paused = false
	}
}

// withdraw removes a pending job from its queue.
func (e *Engine) withdraw(j int32, state JobState) {
	jb := &e.jobs[j]
	known := jb.state == Queued && jb.visible
	e.leaveWaiting(j, &e.queued)
	e.countPending(j, -1)
	jb.state, jb.finishedAt, jb.visible = state, e.now, false
	jb.gen++
	e.activity.ended++
	if known {
		e.signalJob(JobWithdrawn, j)
	}
}

// deactivateByUser sets the Workload's spec.active to false.
func (e *Engine) deactivateByUser(j int32) {
	switch jb := &e.jobs[j]; jb.state {
	case Admitted:
		e.deactivate(j, CauseDeactivated)
		jb.paused = true
	case Queued, Backoff:
		e.emitFor(CauseDeactivated.why(), Deactivate, j, -1, -1, jb.pods)
		e.withdraw(j, Deactivated)
		for _, o := range e.operators.of(jb.queue) {
			o.watch(j)
		}
		jb.paused = true
	}
}

// activate reverses deactivateByUser. A Workload that exceeded backoffLimitCount stays inactive, as
// in every Kueue up to 0.19.2.
func (e *Engine) activate(j int32) {
	jb := &e.jobs[j]
	if jb.state != Deactivated || !jb.paused {
		return
	}
	jb.paused, jb.finishedAt, jb.backoffs = false, -1, 0
	e.activity.ended--
	e.countPending(j, 1)
	jb.queueTime = jb.created
	jb.state, jb.requeueAt = Backoff, e.now
	e.joinWaiting(j, &e.queued)
	if !jb.charged {
		e.requeueLater(j)
	}
}
