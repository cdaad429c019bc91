package check

import (
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// llm has five pods of two Jobs at once. Its third job comes later, and nothing says where the job of six pods runs.
func TestALimitBelowWhatANamespaceHasAtOnceFails(t *testing.T) {
	f, err := file.Parse("test", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 16, gpus: 8}}
workload:
  jobs:
  - {id: a, tenant: llm, pods: 4, gpusPerPod: 8, duration: 1h}
  - {id: b, tenant: llm, pods: 1, gpusPerPod: 8, duration: 1h}
  - {id: c, tenant: llm, pods: 3, gpusPerPod: 8, duration: 1h, submit: 2h}
  - {id: d, tenant: vision, pods: 6, gpusPerPod: 8, duration: 1h}
policies: [gang]`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}

	for limit, passes := range map[gate.CountLimit]bool{
		{Namespace: "llm", Kind: "Pod", Most: 4}:     false,
		{Namespace: "llm", Kind: "Pod", Most: 5}:     true,
		{Namespace: "unknown", Kind: "Pod", Most: 5}: false,
		{Namespace: "unknown", Kind: "Pod", Most: 6}: true,

		// A count/ quota must hold all eight pods and all three jobs of llm.
		{Namespace: "llm", Kind: "Pod", Most: 7, CountsFinished: true}:     false,
		{Namespace: "llm", Kind: "Pod", Most: 8, CountsFinished: true}:     true,
		{Namespace: "llm", Kind: "Job", Most: 1, CountsFinished: true}:     false,
		{Namespace: "llm", Kind: "JobSet", Most: 2, CountsFinished: true}:  false,
		{Namespace: "llm", Kind: "Job", Most: 3, CountsFinished: true}:     true,
		{Namespace: "unknown", Kind: "Job", Most: 2, CountsFinished: true}: true, // the jobs are those of other teams
	} {
		for _, allows := range []bool{false, true} {
			change := gate.Review{Changes: []gate.FieldChange{{Effect: gate.Routine, Counts: []gate.CountLimit{limit}}}}
			report, err := Review(t.Context(), change, s, s, Options{AllowUnmodelled: allows})
			if err != nil {
				t.Fatal(err)
			}
			if want := passes || allows; report.Passed != want {
				t.Errorf("%+v, with unmodelled changes allowed = %v: passed = %v, want %v", limit, allows, report.Passed, want)
			}
		}
	}
}

// A job comes every 2 hours and runs for 3. The 51st comes at hour 100, when the first has been finished for 97 hours.
func TestFinishedJobsUseUpACount(t *testing.T) {
	const hour = int64(time.Hour)
	var jobs []objects
	for i := range int64(300) {
		jobs = append(jobs, objects{count: 1, created: 2 * i * hour, finished: (2*i + 3) * hour})
	}
	reached, retention, isReached := exhaustion(jobs, 50)
	if !isReached || reached != 100*hour || retention != 97*hour {
		t.Errorf("reached = %v after %v with a retention of %v, want true, 100h and 97h", isReached, time.Duration(reached), time.Duration(retention))
	}
	if _, _, isReached := exhaustion(jobs, 300); isReached {
		t.Error("300 jobs reach a limit of 300")
	}
}
