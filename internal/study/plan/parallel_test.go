package plan

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// The two sites differ, so that the second choice makes runs of its own while the search for sizes goes on.
func TestParallelChoiceAndSearchGiveTheSamePlan(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := func(fields string) *study.Evaluator {
		f, err := file.Parse("test", []byte(`apiVersion: gangplan/v1
kind: Scenario
policies: [gang]
cluster: {synthetic: {hosts: 2, gpus: 8}}
workload:
  jobs:
  - {id: small, count: 40, submitEvery: 6h, gpus: 1, duration: 8h}
  - {id: wide, count: 20, submit: 1m, submitEvery: 12h, gpus: 8, duration: 14h}
`+fields))
		if err != nil {
			t.Fatal(err)
		}
		return &study.Evaluator{Base: f}
	}

	planWith := func(parallel int) string {
		q := &Question{Evaluator: site(""), Site: site("timing: logged"), Parallel: parallel, Policy: func(*scenario.Scenario) error { return nil }}
		p, err := Find(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		if p.Recommendation == nil {
			t.Fatal("the plan has no recommendation")
		}
		text, err := json.MarshalIndent(p, "", " ")
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}

	if diff := cmp.Diff(planWith(1), planWith(2)); diff != "" {
		t.Errorf("the plan depends on the number of parallel runs:\n%s", diff)
	}
}
