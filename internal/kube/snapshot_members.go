package kube

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

// members are the pods of one job.
type members struct {
	stuck.Job
	owner        *owner // nil if the dump has none that can be read
	need         need
	minimums     map[string]int // by role, if an owner declares them
	placeholders []stuck.Pod
	peers        string    // see peersOf
	isSpare      bool      // see markSpares
	revision     string    // of a replica of a Deployment
	created      time.Time // of a replica
	emptyJobs    int       // the Jobs that its operator has created, and that have failed to create a pod

	unfinished, succeeded, failed map[string]int // pods by role
}

func (j *members) addPod(p stuck.Pod) {
	if p.Node != "" {
		j.Bound = append(j.Bound, p)
	} else {
		j.Waiting = append(j.Waiting, p)
	}
}

// countFinished counts the finished pods of the job with a key. Its owner may be nil.
func (c *census) countFinished(j *members, key string, o *owner) {
	index := &c.m.dump.pods
	for _, run := range index.of(o.created(), key) {
		switch run.phase {
		case "Succeeded":
			j.succeeded[run.role]++
		case "Failed":
			j.failed[run.role]++
			j.Failed = append(j.Failed, stuck.Pod{Name: run.name, State: stuck.Failed, StateSince: cmp.Or(run.ended, run.unready, run.created)})
		}
	}
	if o == nil || o.gang.service {
		return
	}
	// Kubernetes deletes finished pods, as when an autoscaler removes their node. Their Job still counts them.
	owned := slices.Compact(slices.Sorted(slices.Values(index.owned[o.key()])))
	for _, jobKey := range append(owned, o.key()) {
		packed := c.objects[jobKey]
		if packed == nil || packed.Kind != "Job" {
			continue
		}
		status := statusReader{o: packed.unpacked()}
		child := c.owner(jobKey)
		wantsPods := child != nil && !child.isOver() && child.text("spec", "parallelism") != "0"
		if wantsPods && index.runs[jobKey] == nil && awaitsFirstPod(status.o) {
			j.emptyJobs++
		}
		kept := lists.Filter(index.runs[jobKey], func(run *podRun) bool { return run.phase == "Succeeded" })
		deleted := status.count("succeeded") - len(kept)
		if deleted > 0 {
			j.succeeded[roleOf(status.o)] += deleted
		}
	}
}

// job completes the job once all its pods are known.
func (j *members) job() *stuck.Job {
	j.Needs, j.Evidence = j.needs(), cmp.Or(j.need.evidence, stuck.Declared)
	j.requireHead()
	j.requireGPUs()
	j.addPlaceholders()
	return &j.Job
}

// addPlaceholders follows YuniKorn, which first finds nodes for all placeholders of a gang, and then replaces them
// with its pods.
func (j *members) addPlaceholders() {
	isReserving := slices.ContainsFunc(j.placeholders, func(p stuck.Pod) bool { return p.State == stuck.Unscheduled })
	allRun := !slices.ContainsFunc(j.placeholders, func(p stuck.Pod) bool { return !p.Runs() })
	switch {
	case len(j.placeholders) == 0:
	case len(j.Bound) > 0: // after a restart of YuniKorn, a gang that works can have placeholders again
	case isReserving:
		j.Waiting = nil
		j.Needs, j.Evidence = len(j.placeholders), stuck.Declared
	case allRun:
		var reserved time.Time
		for i, p := range j.placeholders {
			reserved = later(reserved, p.Since)
			j.placeholders[i].IsOptional = true
		}
		for i, p := range j.Waiting {
			if p.State == stuck.Unscheduled {
				j.Waiting[i].State, j.Waiting[i].StateSince = stuck.Unswapped, later(p.Since, reserved)
			}
		}
	}
	for _, p := range j.placeholders {
		j.addPod(p)
	}
}

// needs returns the pods without which the job does no work now. A role that starts after another one counts only
// once it has a pod.
func (j *members) needs() int {
	if j.isSpare {
		return 0
	}
	succeeded := 0
	for role, pods := range j.succeeded {
		if j.unfinished[role] > 0 { // a pod that has succeeded did not need its peers
			return min(1, j.need.pods)
		}
		succeeded += pods
	}
	expected := len(j.Bound) + len(j.Waiting) + len(j.Failed) + succeeded + j.emptyJobs
	for role, minimum := range j.minimums {
		// The minimum replaces the count of pods, which has a failed pod as well as its replacement.
		pods := j.unfinished[role] + j.failed[role]
		expected -= pods
		if pods > 0 && j.succeeded[role] == 0 {
			expected += max(minimum, j.unfinished[role])
		}
	}
	return min(j.need.pods, max(j.need.atOnce, expected)) - succeeded
}

// requireHead raises the minimum of a job that has enough workers, but whose head does not run. Tasks that have
// begun may go on, so the job is only likely to be stuck.
func (j *members) requireHead() {
	heads := lists.Filter(slices.Concat(j.Bound, j.Waiting), func(p stuck.Pod) bool { return p.IsHead })
	lacksHead := len(heads) > 0 && !slices.ContainsFunc(heads, stuck.Pod.Runs)
	running := len(lists.Filter(j.Bound, stuck.Pod.Runs))
	if lacksHead && j.Needs > 0 && running >= j.Needs {
		j.Needs, j.Evidence = running+1, stuck.Likely
	}
}

// requireGPUs raises the minimum of a job that has enough pods, but no node for any of those with GPUs, such as a Ray
// cluster that scales up from its head. Its other pods may be working.
func (j *members) requireGPUs() {
	hasGPUs := func(p stuck.Pod) bool { return includesGPUs(p.Requests) }
	awaitsFirstGPU := slices.ContainsFunc(j.Waiting, hasGPUs) && !slices.ContainsFunc(j.Bound, hasGPUs)
	running := len(lists.Filter(j.Bound, stuck.Pod.Runs))
	if awaitsFirstGPU && j.Needs > 0 && running >= j.Needs {
		j.Waiting = lists.Filter(j.Waiting, hasGPUs)
		j.Needs, j.Evidence = running+1, stuck.Likely
	}
}

func includesGPUs(requests map[string]int64) bool {
	for resource, amount := range requests {
		if amount > 0 && labels.IsAccelerator(resource) {
			return true
		}
	}
	return false
}
