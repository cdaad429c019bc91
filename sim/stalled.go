package sim

import (
	"slices"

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

// findStalled gives a verdict, at the end, on the jobs that wait for good and have none. It emits
// no transition, because stored digests of such runs must stay valid.
func (e *Engine) findStalled(since int64) {
	if e.activity.ended == len(e.jobs) || !e.stalled() {
		return
	}
	if e.deadlock.holding > 0 { // which also explains why the others wait
		if !slices.Contains(e.deadlock.reported, e.deadlock.holdingSet) {
			e.findings = append(e.findings, e.deadlockAt(since))
		}
		return
	}
	named, byDetail := make([]bool, len(e.jobs)), map[string]int{}
	for _, f := range e.findings {
		for _, j := range f.Jobs {
			named[j] = true
		}
	}
	for j := range int32(len(e.jobs)) {
		if jb := &e.jobs[j]; named[j] || jb.running || jb.state != Queued && jb.state != Admitted {
			continue
		}
		why := e.whyStalled(j)
		if why == "" {
			continue
		}
		if _, ok := byDetail[why]; !ok {
			byDetail[why] = len(e.findings)
			e.findings = append(e.findings, Finding{Kind: Starvation, Time: since,
				Detail: "cannot start although no GPU is in use: " + why})
		}
		f := &e.findings[byDetail[why]]
		f.Jobs = append(f.Jobs, j)
	}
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
		!e.livelock.paused && !e.admit.unfinished() && !e.bind.unfinished() && !e.policy.Binder.Undecided() &&
		(e.cfg.Until == 0 || e.policy.Admitter.NextWake() == Never) && !e.changePendingUntil(workloads.MaxTime-1)
}

// whyStalled returns "" for a job that the scheduler has not tried yet.
func (e *Engine) whyStalled(j int32) string {
	var reason Reason
	if e.jobs[j].state == Admitted {
		reason = e.whyUnbound(j)
	} else {
		reason = e.whyQueued(j)
	}
	switch reason, rule := e.refineReason(j, reason), e.diagnose(j); {
	case reason == ReasonNone, reason == ReasonLatency, reason == ReasonBackoff:
		return ""
	case reason == ReasonInsufficient:
		return "the nodes that are up have too little room"
	case rule != "":
		return rule
	case reason == ReasonQuota:
		return "its queue has too little quota left"
	case reason == ReasonOrder:
		return "it waits behind a job that cannot start"
	case reason == ReasonTopology && !e.template(j).HasTerms():
		return "no domain of its required level has room for all its pods"
	case reason != ReasonShape && reason != ReasonTopology:
		return "it is blocked by " + reason.String()
	case e.template(j).HasTerms():
		return "too few nodes satisfy its requests, pod affinity, anti-affinity and spread constraints"
	case e.jobs[j].sets > 1:
		return "the scheduler finds no nodes for all its PodSets together"
	}
	return "the scheduler finds no nodes for all its pods"
}
