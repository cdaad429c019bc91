package check

import (
	"testing"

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
		{Namespace: "llm", Most: 4}:               false,
		{Namespace: "llm", Most: 5}:               true,
		{Namespace: "llm", Most: 1, OfJobs: true}: false,
		{Namespace: "llm", Most: 2, OfJobs: true}: true,
		{Namespace: "unknown", Most: 5}:           false,
		{Namespace: "unknown", Most: 6}:           true,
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
