package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
)

// podsReadyTimeout is the reason of an eviction under waitForPodsReady.
const podsReadyTimeout = "PodsReadyTimeout"

// evictionsOf reads what Kueue's evictions have left of an unfinished Workload. It returns zero for one without accelerators.
func evictionsOf(w *Item[Workload]) (e stuck.Evictions) {
	if condition(w.T.Status.Conditions, "Evicted").Status == "" {
		return e
	}
	accelerators, resource := milliAcceleratorsOf(w)
	hasClaims := slices.ContainsFunc(w.T.trace.pods, func(spec PodSpec) bool { return len(spec.Claims) > 0 })
	if accelerators == 0 && !hasClaims {
		return e
	}

	e.Deactivation = w.T.deactivationByKueue()
	isInLoop := w.T.isInRequeueLoop()
	if isInLoop {
		e.Unready = parseTime(condition(w.T.Status.Conditions, "PodsReady").LastTransitionTime)
		e.EndedAttempts = w.T.endedAdmissions()
		e.Admitted = w.T.Since("Admitted")
	}
	if isInLoop || e.Deactivation == stuck.RequeuingLimit {
		e.Requeues = w.T.trace.requeues
	}

	evicted := w.T.Since("Evicted")
	if !evicted.IsZero() && w.T.Status.Admission != nil {
		e.KeptGPUs = float64(accelerators) / topology.Milli
	}
	if e != (stuck.Evictions{}) {
		e.Evicted, e.Accelerator = evicted, resource
	}
	return e
}

// milliAcceleratorsOf returns the GPUs of a Workload, or else its other accelerators with the name of their resource.
func milliAcceleratorsOf(w *Item[Workload]) (milli int64, name string) {
	if gpus := milliGPUsOf(w); gpus > 0 {
		return gpus, ""
	}
	for _, set := range w.T.trace.job.PodSets {
		for resource, n := range set.Extended {
			if labels.IsAccelerator(resource) {
				milli += int64(set.Count) * n * topology.Milli
				name = max(name, resource)
			}
		}
	}
	return milli, name
}

// isInRequeueLoop reports whether the last eviction of an active Workload was a readiness timeout, and its pods have
// not been ready since. PodsReady alone shows no trouble, because it is also false while a job waits in its queue.
func (w *Workload) isInRequeueLoop() bool {
	ready, evicted := condition(w.Status.Conditions, "PodsReady"), condition(w.Status.Conditions, "Evicted")
	wasReadySince := ready.Status != "False" || parseTime(ready.LastTransitionTime).After(parseTime(evicted.LastTransitionTime))
	if wasReadySince || w.deactivated() || w.trace.requeues == 0 {
		return false
	}
	if evicted.Status == "True" {
		return evicted.Reason == podsReadyTimeout
	}

	// The next admission overwrites the reason of Evicted. That of Requeued still tells a preemption or a pause from a timeout.
	return slices.Contains([]string{"", "BackoffFinished", podsReadyTimeout}, condition(w.Status.Conditions, "Requeued").Reason)
}

// countRequeues counts the evictions for a readiness timeout, while the Workload has its YAML. Older versions of Kueue
// have only requeueState, which a deactivation clears, and which also counts the retries of admission checks.
func countRequeues(w *Item[Workload]) (requeues int) {
	countIn := func(parent *yaml.Node) int {
		count, _ := strconv.Atoi(stringField(parent, "count")) // 0 without one
		return max(0, count)
	}

	status := decode.Child(w.node, "status")
	evictions := decode.Items(decode.Child(status, "schedulingStats", "evictions"))
	for _, e := range evictions {
		if stringField(e, "reason") == podsReadyTimeout {
			requeues += countIn(e)
		}
	}

	hasChecks := len(decode.Items(decode.Child(status, "admissionChecks"))) > 0
	mayBeOfChecks := hasChecks && condition(w.T.Status.Conditions, "Evicted").Reason != podsReadyTimeout
	if len(evictions) == 0 && !mayBeOfChecks {
		return countIn(decode.Child(status, "requeueState"))
	}
	return requeues
}

// deactivationByKueue returns the cause that Kueue adds to the reason of an eviction when it deactivates a Workload
// itself. It returns "" for a user's pause, and for a job that has ended at the time limit which its user has set.
func (w *Workload) deactivationByKueue() string {
	evicted := condition(w.Status.Conditions, "Evicted")
	if !w.deactivated() || evicted.Status != "True" || strings.HasSuffix(evicted.Reason, "MaximumExecutionTimeExceeded") {
		return ""
	}
	for _, prefix := range []string{"DeactivatedDueTo", "Deactivated", "InactiveWorkload"} { // from the newest version to the oldest
		if cause, found := strings.CutPrefix(evicted.Reason, prefix); found {
			return cause
		}
	}
	return ""
}

// noteEvictions gives the evictions of a Workload to one of its owners, of which at least one is not nil. The replicas of a
// StatefulSet are several jobs, and one that waits then stands for them.
func noteEvictions(owners []*stuck.Job, e stuck.Evictions) {
	waiting := lists.Filter(owners, func(j *stuck.Job) bool { return j != nil && (len(j.Waiting) > 0 || !j.Queued.IsZero()) })
	cmp.Or(append(waiting, owners...)...).SetEvictions(e)
}
