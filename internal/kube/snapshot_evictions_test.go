package kube

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/stuck"
)

const ownedByJob = "ownerReferences: [{apiVersion: batch/v1, kind: Job, name: j}]"

// workloadOfJob returns a Workload of four whole nodes. Each condition has its type, status, reason and time of day.
func workloadOfJob(spec, status string, conditions []string) string {
	list := ""
	for _, c := range conditions {
		words := strings.Fields(c)
		list += fmt.Sprintf("{type: %s, status: '%s', reason: %s, lastTransitionTime: '2026-03-02T%s:00Z'}, ", words[0], words[1], words[2], words[3])
	}
	return fmt.Sprintf("--- {apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: w, uid: w, %s, %s}, "+
		"spec: {podSets: [{count: 4, %s}], %s}, status: {conditions: [%s], %s}}\n", atEight, ownedByJob, wholeNodePod, spec, list, status)
}

func TestWhichEvictedJobsAreNamed(t *testing.T) {
	const (
		inactive  = "active: false"
		admission = "admission: {clusterQueue: q}, "
		past      = "accumulatedPastExecutionTimeSeconds: 1800" // the job has also waited in its queue since 08:00
		counted   = "schedulingStats: {evictions: [{reason: PodsReadyTimeout, count: 2}, {reason: Preempted, count: 9}, {reason: PodsReadyTimeout, count: 1}]}, " + past
		uncounted = "requeueState: {count: 4}"
		unready   = "PodsReady False WaitForStart 08:00"
	)
	again := func(ready, requeued string) []string {
		return []string{ready, "Admitted True Admitted 08:58", "Evicted False QuotaReserved 08:58", "Requeued True " + requeued + " 08:58"}
	}
	evicted := func(reason, at string) []string { return []string{unready, "Evicted True " + reason + " " + at} }
	looping := again(unready, "BackoffFinished")

	type answer struct {
		cause           stuck.Cause
		requeues        int
		minutes, booked float64
	}
	for name, c := range map[string]struct {
		pods, spec, status string
		conditions         []string
		want               answer
	}{
		"admitted again":         {"RRRN", "", admission + counted, looping, answer{"no-room", 3, 32, 0}},
		"running and not ready":  {"RRRR", "", admission + counted, looping, answer{"not-ready", 3, 32, 0}},
		"an older Kueue":         {"RRRN", "", admission + uncounted, looping, answer{"no-room", 4, 0, 0}},
		"after an earlier run":   {"RRRN", "", admission + counted + "0", looping, answer{"no-room", 3, 60, 0}},
		"retries of a check":     {"RRRN", "", admission + uncounted + ", admissionChecks: [{name: c, state: Ready}]", looping, answer{}},
		"ready":                  {"RRRR", "", admission + counted, again("PodsReady True Started 08:58", "BackoffFinished"), answer{}},
		"preempted since":        {"RRRN", "", admission + counted, again(unready, "Preempted"), answer{}},
		"resumed":                {"RRRN", "", admission + counted, again(unready, "Reactivated"), answer{}},
		"ready since":            {"RRRN", "", admission + counted, []string{"Evicted False QuotaReserved 08:10", "PodsReady False WaitForRecovery 08:30"}, answer{}},
		"first admission":        {"RRRN", "", admission, []string{unready, "Admitted True Admitted 08:58"}, answer{}},
		"just timed out":         {"TTT", "", admission + counted, evicted("PodsReadyTimeout", "08:59"), answer{"stopping", 3, 30, 0}},
		"in its backoff":         {"", "", counted, evicted("PodsReadyTimeout", "08:55"), answer{"not-admitted", 3, 30, 0}},
		"just preempted":         {"", "", counted, evicted("Preempted", "08:55"), answer{}},
		"paused":                 {"", inactive, counted, evicted("Deactivated", "08:30"), answer{}},
		"paused in its backoff":  {"", inactive, counted, evicted("PodsReadyTimeout", "08:30"), answer{}},
		"at its limit":           {"", inactive, counted, evicted("DeactivatedDueToRequeuingLimitExceeded", "08:59"), answer{"deactivated", 3, 1, 0}},
		"at an older limit":      {"", inactive, "", evicted("InactiveWorkloadRequeuingLimitExceeded", "08:30"), answer{"deactivated", 0, 30, 0}},
		"rejected by a check":    {"", inactive, "", evicted("DeactivatedDueToAdmissionCheck", "08:30"), answer{"deactivated", 0, 30, 0}},
		"at its own time limit":  {"", inactive, "", evicted("DeactivatedDueToMaximumExecutionTimeExceeded", "08:30"), answer{}},
		"evicted with its quota": {"", "", admission, evicted("Preempted", "08:30"), answer{"evicted-with-quota", 0, 30, 32}},
	} {
		isEvicted := strings.HasPrefix(c.conditions[1], "Evicted True")
		job := servedObject("batch/v1", "Job", fmt.Sprintf("suspend: %t, parallelism: 4, completions: 4, %s", isEvicted, wholeNodePod))
		var d Dump
		objects := job + podsInStates(c.pods, ownedByJob, "") + workloadOfJob(c.spec, c.status, c.conditions)
		if err := d.Add("dump.yaml", strings.NewReader(objects)); err != nil {
			t.Fatal(err)
		}

		var got answer
		report := d.present()
		named := slices.Concat(report.Gangs, report.Waits)
		for _, g := range named {
			got = answer{g.Cause, g.Requeues, g.Seconds / 60, g.BookedGPUs}
		}
		if got != c.want || len(named) > 1 {
			t.Errorf("%s: got %+v of %d jobs, want %+v", name, got, len(named), c.want)
		}
	}
}
