package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestJobsContendOnlyIfTheyOverlap(t *testing.T) {
	for submit, want := range map[string]bool{"59m": true, "1h": false} {
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1alpha1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}},
  workload: {jobs: [{id: a, gpus: 8, duration: 1h}, {id: b, gpus: 1, duration: 1h, submit: `+submit+`}]}}`))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		if hasContention(s) != want {
			t.Errorf("the second job at %s: want %v", submit, want)
		}
	}
}
