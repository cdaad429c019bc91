package study

import (
	"maps"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestEveryPolicyKeepsTheLimitsOfUsers(t *testing.T) {
	f, err := file.Parse("test", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 16, gpus: 8}}
policies: [backfill, slurm, per-pod, gang, gang-topology, volcano, coscheduling, native-gang, yunikorn]
userLimits: {gpu: 8, atLeast: {cy: 16}, atMost: {di: 4}}
workload:
  jobs:
  - {id: ann1, user: ann, gpus: 8, duration: 1h}
  - {id: ann2, user: ann, gpus: 8, duration: 1h, submit: 1m}
  - {id: bo1, user: bo, gpus: 8, duration: 1h, submit: 2m}
  - {id: cy1, user: cy, gpus: 8, duration: 1h}
  - {id: cy2, user: cy, gpus: 8, duration: 1h, submit: 1m}
  - {id: cy3, user: cy, gpus: 8, duration: 1h, submit: 2m}
  - {id: di1, user: di, gpus: 4, duration: 1h}
  - {id: di2, user: di, gpus: 4, duration: 1h, submit: 1m}
  - {id: ed1, user: ed, gpus: 16, duration: 1h}
  - {id: ed2, user: ed, gpus: 8, duration: 1h, submit: 1m}
`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := (&Evaluator{Base: f}).ResolveAsIs(f)
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := Run(t.Context(), s.Config, Choices(s), Options{})
	if err != nil {
		t.Fatal(err)
	}

	// A job at its user's limit holds up nobody else, and one beyond the whole limit never starts.
	want := map[string]int64{"ann1": 0, "ann2": 1, "bo1": 0, "cy1": 0, "cy2": 0, "cy3": 1, "di1": 0, "di2": 1, "ed2": 0}
	for _, o := range outcomes {
		got := map[string]int64{}
		for j, row := range o.Result.Rows() {
			if row.FirstStart >= 0 {
				got[s.Config.Job(j).ID] = row.FirstStart / hour
			}
		}
		if !maps.Equal(got, want) {
			t.Errorf("%s: the jobs start in the hours %v, want %v", o.Label, got, want)
		}
	}
}
