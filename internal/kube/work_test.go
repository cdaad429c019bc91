package kube

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// workloadWith writes a Workload of four pods. A condition is "TYPE STATUS REASON HOUR".
func workloadWith(name, status string, conditions ...string) string {
	list := ""
	for _, c := range conditions {
		f := strings.Fields(c)
		list += fmt.Sprintf(`{type: %s, status: %q, reason: %s, lastTransitionTime: "2026-01-01T%s:00:00Z"},`, f[0], f[1], f[2], f[3])
	}
	return fmt.Sprintf(`---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: %s, creationTimestamp: "2026-01-01T00:00:00Z"},
 spec: {podSets: [{count: 4, minCount: 1}]}, status: {conditions: [%s], %s}}
`, name, list, status)
}

func TestWorkOfEachHistory(t *testing.T) {
	const admitted, finished = "Admitted True Admitted 02", "Finished True Succeeded 10"
	const past = "accumulatedPastExecutionTimeSeconds: 7200"
	evictions := func(n int) string { return fmt.Sprintf(", schedulingStats: {evictions: [{count: %d}]}", n) }
	// Other Workloads ran for 1 and 6 hours, and the dump is from hour 20.
	others := workloadWith("b", "", "Admitted True Admitted 19", "Finished True Succeeded 20") +
		workloadWith("c", "", "Admitted True Admitted 04", finished)
	for _, c := range []struct {
		name, status string
		conditions   []string
		hours        time.Duration
		guessed      bool
	}{
		{"finished", "", []string{admitted, "PodsReady True Started 03", finished}, 7, false},
		{"recovered", "", []string{admitted, "PodsReady True Recovered 09", finished}, 8, false},
		{"failed", "", []string{admitted, "PodsReady False WaitForRecovery 05", "Finished True Failed 05"}, 3, false},
		{"partially admitted", "admission: {podSetAssignments: [{name: main, count: 1}]}", []string{admitted, finished}, 2, false},
		{"evicted", past, []string{admitted, finished}, 8, true},
		{"evicted in v1beta1", "accumulatedPastExexcutionTimeSeconds: 7200", []string{admitted, finished}, 8, true},
		{"resumed", past + evictions(1), []string{"Admitted True Admitted 09", finished}, 3, true},
		{"evicted twice", past + evictions(2), []string{"Admitted True Admitted 09", finished}, 1, true},
		{"evicted and failed early", past + evictions(1), []string{"Admitted True Admitted 09", "Finished True Failed 10"}, 1, true},
		{"evicted before it started", past + ", schedulingStats: {evictions: [{underlyingCause: WaitForStart}]}", []string{admitted, finished}, 8, false},
		{"evicted and pending", past, []string{"Admitted False NoReservation 04", "PodsReady True Started 02"}, 6, true},
		{"running longer than any other", "", []string{admitted}, 18, true},
		{"running", "", []string{"Admitted True Admitted 17"}, 6, true},
		{"admitted and not started", "", []string{admitted, "PodsReady False WaitForStart 02"}, 1, true},
		{"pending", "", nil, 1, true},
	} {
		var d Dump
		if err := d.Add("w.yaml", strings.NewReader(workloadWith("a", c.status, c.conditions...)+others)); err != nil {
			t.Fatal(err)
		}
		jobs, err := d.Jobs()
		if err != nil {
			t.Fatal(err)
		}
		if got := time.Duration(jobs[0].Duration); got != c.hours*time.Hour || jobs[0].Guessed != c.guessed {
			t.Errorf("%s: %v, guessed %v; want %v, %v", c.name, got, jobs[0].Guessed, c.hours*time.Hour, c.guessed)
		}
	}
}
