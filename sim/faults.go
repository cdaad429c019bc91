package sim

import (
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// nodeDown removes a node that is up, and its pods.
func (e *Engine) nodeDown(node int32, do ActionKind) {
	concernsJobs := !e.endless.on || !e.isEmpty(node)
	e.control.nodeFailing = true
	for _, j := range e.jobsOn(node) {
		e.podsOn(j, node)
		l := e.lossOf(j, do)
		e.losePods(j, CauseNode, 0, l)
		if do != DoDelete {
			e.noticeLater(node, j, l.known)
		}
	}
	e.dropTerminating(node)
	e.dropPlaceholders(node, e.active...)
	e.control.nodeFailing = false
	e.nodes.down[node] = true
	if at := e.now + e.noticeDelay(do); concernsJobs || at == e.now {
		e.noticeLater(node, -1, at)
	} else {
		e.events.push(at, evIdleNodeNoticed, node, 0)
	}
}

// noticeDelay returns the time until the control plane gives a node up.
func (e *Engine) noticeDelay(do ActionKind) int64 {
	t := &e.cfg.Timing
	switch do {
	case DoDelete:
		return t.NodeGone
	case DoMaintain:
		return 0
	}
	return e.condition(do) + t.NodeTaint + t.Tolerate
}

// loss describes pods that a job loses. Its times may be Never.
type loss struct {
	shown int64                    // when they show as not ready
	known int64                    // when the Job controller sees them end
	gone  int64                    // when they no longer exist
	event workloads.LifecycleEvent // for the job's policies; empty triggers none
}

// deletion is the loss of pods that end now, after a grace period.
func (e *Engine) deletion(grace int64, event workloads.LifecycleEvent) loss {
	return loss{shown: e.now, known: e.endOf(grace), gone: e.now + grace, event: event}
}

func nodeLoss(shown, gone int64) loss {
	return loss{shown: shown, known: gone, gone: gone, event: workloads.PodEvicted}
}

func (e *Engine) lossOf(j int32, do ActionKind) loss {
	t := &e.cfg.Timing
	switch do {
	case DoDelete:
		return nodeLoss(e.now+t.PodGC, e.now+t.PodGC)
	case DoMaintain:
		return nodeLoss(e.now, e.now)
	}
	gone := int64(Never)
	if d := e.toleration(j); d < workloads.MaxTime {
		gone = e.now + e.condition(do) + t.NodeTaint + d
	}
	if do == DoUnreachable {
		return nodeLoss(gone, gone)
	}
	return nodeLoss(e.now+e.condition(do), gone)
}

// condition returns the delay until the node is NotReady. DoUnreachable sets the condition
// directly, which does not mark the pods as not ready.
func (e *Engine) condition(do ActionKind) int64 {
	if do == DoUnreachable {
		return 0
	}
	return e.cfg.Timing.NodeDetect
}

// toleration returns the pods' tolerationSeconds in ns; workloads.MaxTime and above is unlimited.
func (e *Engine) toleration(j int32) int64 {
	return e.template(j).Tolerate.Or(e.cfg.Timing.Tolerate)
}

// noticeLater schedules noticeDown.
func (e *Engine) noticeLater(node, j int32, at int64) {
	switch at {
	case e.now:
		e.noticeDown(node, j)
	case Never:
	default:
		e.events.push(at, evNodeNoticed, node, uint32(j+1))
	}
}

// jobsOn lists the admitted jobs with a pod on a node, in the order of the trace.
func (e *Engine) jobsOn(node int32) []int32 {
	var jobs []int32
	left := int(e.nodes.planes[Physical].used[node][topology.Pods]) // with terminating pods and placeholders
	for i := 0; left > 0 && i < len(e.active); i++ {
		if pods := len(e.podsOn(e.active[i], node)); pods > 0 {
			jobs = append(jobs, e.active[i])
			left -= pods
		}
	}
	slices.Sort(jobs)
	return jobs
}

// dropTerminating ends the pods that terminate on a node that goes down.
func (e *Engine) dropTerminating(node int32) {
	for id := range e.terminating.all {
		if e.terminating.all[id].node == node {
			e.endTerminating(int32(id))
		}
	}
}

// losePods removes the pods in e.buf.lost, which stops the job if its barrier breaks.
func (e *Engine) losePods(j int32, c Cause, grace int64, l loss) {
	jb := &e.jobs[j]
	jb.disrupted = true
	e.breakBarrier(j, e.buf.lost, c)
	for _, p := range e.buf.lost {
		e.emitFor(c.why(), Evict, j, p-jb.podBase, e.pods.At(p).node, 1)
		e.removePod(p, grace)
	}
	e.countFailedPods(j, len(e.buf.lost), c, l)
	e.recoverGang(j, e.buf.lost, c, l)
}

// recoverGang schedules replacements for lost pods. The times in the loss may be in the future.
func (e *Engine) recoverGang(j int32, lost []int32, c Cause, l loss) {
	e.noteHolding(j)
	for _, p := range lost {
		e.triggerPolicy(p, l.event, l.gone, c)
	}
	at := e.replaceLost(j, lost, l)
	switch {
	case e.cfg.Timing.FrozenStatus:
		e.startRecovery(j, at)
	case l.shown != Never:
		e.startRecovery(j, l.shown+e.cfg.Timing.ReadyLag)
	}
}

// podsOn lists the job's pods that hold resources of a node. The slice is reused.
func (e *Engine) podsOn(j, node int32) []int32 {
	e.buf.lost = e.buf.lost[:0]
	jb := &e.jobs[j]
	for p := jb.podBase; p < jb.podBase+jb.slots; p++ {
		if e.pods.At(p).node == node {
			e.buf.lost = append(e.buf.lost, p)
		}
	}
	return e.buf.lost
}

// breakBarrier stops a running job that needs the lost pods, and resizes one that does not.
func (e *Engine) breakBarrier(j int32, lost []int32, c Cause) {
	jb := &e.jobs[j]
	if !jb.running {
		return
	}
	for _, p := range lost {
		if e.pods.At(p).state == PodReady {
			e.sets[e.pods.At(p).set].ready--
		}
	}
	holds := true
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		holds = holds && e.sets[s].ready >= e.sets[s].min
	}
	for _, p := range lost {
		if e.pods.At(p).state == PodReady {
			e.sets[e.pods.At(p).set].ready++
		}
	}
	if !holds {
		e.interruptFor(j, c)
		return
	}
	e.resize(j)
	for _, p := range lost {
		if e.pods.At(p).inGang() {
			e.account(p, jb.runAccount(), ledger.Held)
		}
	}
}

// replaceLost creates lost pods again, at once or after the Job controller's backoff, and
// returns when. The backoff doubles with every pod that was lost since one succeeded, and
// outlives an eviction.
func (e *Engine) replaceLost(j int32, lost []int32, l loss) (at int64) {
	jb, known := &e.jobs[j], l.known
	e.joinWaiting(j, &e.unbound)
	if known == Never {
		return Never
	}
	t := &e.cfg.Timing
	at = known
	if isVolcanoJob := e.policy.PodsAtOnce != nil && !e.policy.PodsAtOnce(jb.template); isVolcanoJob {
		at = l.gone
	} else if t.Replace > 0 {
		jb.lostPods += int32(len(lost))
		d := t.Replace
		for n := jb.lostPods; n > 1 && d < t.ReplaceMax; n-- {
			d *= 2
		}
		at = max(at, t.clock(known)+min(d, t.ReplaceMax))
		jb.lossKnown, jb.noPodsUntil = known, at
	}
	for _, p := range lost {
		e.events.push(at, evReplace, p, jb.gen)
	}
	return at
}

// replace recreates a lost pod, unless a later loss extended the backoff that all pods share.
func (e *Engine) replace(p int32) {
	if e.pods.At(p).state != PodAbsent {
		return
	}
	if jb := &e.jobs[e.pods.At(p).job]; jb.noPodsUntil > e.now && jb.lossKnown <= e.now {
		e.events.push(jb.noPodsUntil, evReplace, p, jb.gen)
		return
	}
	e.createPod(p)
}

// noticeDown signals that a node is lost to one job, or to all if j is -1.
func (e *Engine) noticeDown(node, j int32) {
	if e.nodes.down[node] {
		e.signal(NodeDown, j, -1, 0, node)
	}
}
