package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// diagnoser is an Admitter that names the rule by which a job cannot start, or returns "".
type diagnoser interface {
	Diagnose(v View, job int32) string
}

func (e *Engine) diagnose(j int32) string {
	if d, ok := e.policy.Admitter.(diagnoser); ok {
		return d.Diagnose(e.tx.View, j)
	}
	return ""
}

// findStalled gives a verdict, at the end, on the jobs that can never finish and have none. It emits
// no transition, since a verdict is no part of the schedule or its digest.
func (e *Engine) findStalled(since int64) {
	if e.activity.ended == len(e.jobs) {
		return
	}
	livelocked := e.endsInLivelock()
	if !e.activity.over && !e.stalled() {
		return
	}
	if e.endsInDeadlock() && !slices.Contains(e.deadlock.reported, e.deadlock.holdingSet) {
		e.findings = append(e.findings, e.deadlockAt(since))
	}
	situation := e.describeStall()
	byDetail := map[string]int{}
	effects := podsets.NewTermEffects(e.cfg.Cluster, len(e.jobs), e.template)
	for _, j := range e.unnamedJobs() {
		detail := "is unfinished when a livelock ends the run"
		if e.jobs[j].state == Held {
			if !e.activity.over {
				continue
			}
			detail = "is on hold for a job that never ends"
		} else if e.endless.hopeless {
			detail = "is unfinished when the run ends, because failures keep interrupting the jobs before any can save its progress"
		} else if !livelocked {
			why := e.whyStalled(j, effects)
			if e.jobs[j].running || why == "" && !e.activity.over && e.attemptDue(j) {
				continue
			}
			detail = situation + ": " + cmp.Or(why, e.whyUntried(j))
		}
		if _, ok := byDetail[detail]; !ok {
			byDetail[detail] = len(e.findings)
			e.findings = append(e.findings, Finding{Kind: Starvation, Time: since, Detail: detail})
		}
		f := &e.findings[byDetail[detail]]
		f.Jobs = append(f.Jobs, j)
	}
}

func (e *Engine) endsInLivelock() bool {
	return e.activity.over && (e.livelock.paused || e.livelock.futile >= e.futileLimit())
}

// endsInDeadlock reports whether jobs hold GPUs for good. The caller knows that nothing more is due.
func (e *Engine) endsInDeadlock() bool {
	return e.deadlock.holding > 0 && !e.endsInLivelock() && !e.endless.hopeless && !e.holderAwaitsCapacity()
}

// whyUntried explains a stalled job that no scheduler refuses.
func (e *Engine) whyUntried(j int32) string {
	if members := e.template(j).MinMember; e.jobs[j].state == Admitted && members > e.jobs[j].pods {
		return "its gang needs " + text.Count(int(members), "pod") + " at once, and the job now has only " + text.Count(int(e.jobs[j].pods), "pod")
	}
	if e.jobs[j].state == Admitted && e.jobs[j].disrupted {
		return "its lost pods are never replaced"
	}
	return "the scheduler does not try it again"
}

// attemptDue reports whether the first attempt for a job, or a retry, is still scheduled.
func (e *Engine) attemptDue(j int32) bool {
	jb := &e.jobs[j]
	return jb.state != Admitted && (!jb.visible || jb.state == Backoff)
}

// unnamedJobs lists the jobs that were submitted, have not ended and are in no verdict.
func (e *Engine) unnamedJobs() (jobs []int32) {
	named := make([]bool, len(e.jobs))
	for _, f := range e.findings {
		for _, j := range f.Jobs {
			named[j] = true
		}
	}
	for j := range int32(len(e.jobs)) {
		if jb := &e.jobs[j]; !named[j] && jb.state != Future && !jb.gone() {
			jobs = append(jobs, j)
		}
	}
	return jobs
}

// describeStall begins the detail of a stalled job. It names the first job that keeps GPUs idle.
func (e *Engine) describeStall() string {
	var holders []int32
	for _, a := range e.tx.AppendAllocations(nil) {
		if a.Job >= 0 && a.GPUs > 0 {
			holders = append(holders, a.Job)
		}
	}
	slices.Sort(holders)
	holders = slices.Compact(holders)
	if len(holders) == 0 {
		return "cannot start although no GPU is in use"
	}
	who := e.cfg.Job(int(holders[0])).ID + " holds"
	if len(holders) > 1 {
		who = e.cfg.Job(int(holders[0])).ID + " and " + text.Count(len(holders)-1, "other job") + " hold"
	}
	return "cannot start while " + who + " GPUs without running"
}

// stalled reports whether nothing is due, and only endless jobs without GPUs run.
func (e *Engine) stalled() bool {
	services := 0
	for _, j := range e.active {
		if jb := &e.jobs[j]; jb.running && jb.request[topology.GPU] == 0 && jb.duration >= workloads.MaxTime {
			services++
		}
	}
	return e.activity.running == services && e.activity.startingPods == 0 && e.terminating.live == 0 &&
		!e.livelock.paused && !e.cycleDue(&e.admit) && !e.cycleDue(&e.bind) && !e.policy.Binder.Undecided() &&
		(e.cfg.Until == 0 || e.policy.Admitter.NextWake() == Never) && !e.changePendingUntil(workloads.MaxTime-1) &&
		!e.waiterAwaitsCapacity()
}

// cycleDue reports whether a controller goes on after its busy period. An idle controller may have
// signals left too, such as the creation of pods, but those cause no cycle.
func (e *Engine) cycleDue(d *driver) bool { return d.unfinished() && e.now < d.busyUntil }

// whyStalled returns "" for a job that the scheduler has not tried yet.
func (e *Engine) whyStalled(j int32, effects *podsets.TermEffects) string {
	hasTerms := effects.Prune(e.template(j)).HasTerms()
	var reason Reason
	if e.jobs[j].state == Admitted {
		reason = e.whyUnbound(j)
	} else {
		reason = e.whyQueued(j)
	}
	switch reason, rule := e.refineReason(j, reason), e.diagnose(j); {
	case reason == ReasonNone, reason == ReasonLatency, reason == ReasonBackoff:
		return ""
	case e.tx.View.IsAtUserLimit(j):
		return "its user's other jobs leave too little of the limit"
	case reason == ReasonInsufficient:
		return "the nodes that are up have too little room"
	case rule != "":
		return rule
	case reason == ReasonQuota:
		return "its queue has too little quota left"
	case reason == ReasonOrder:
		return "it waits behind a job that cannot start"
	case reason == ReasonTopology && !hasTerms:
		return "no domain of its required level has room for all its pods"
	case reason != ReasonShape && reason != ReasonTopology:
		return "it is blocked by " + reason.String()
	case hasTerms:
		return "too few nodes satisfy its requests, pod affinity, anti-affinity and spread constraints"
	case e.jobs[j].sets > 1:
		return "the scheduler finds no nodes for all its PodSets together"
	}
	return "the scheduler finds no nodes for all its pods"
}
