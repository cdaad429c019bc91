package study

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// Two small pods are spread over both nodes, so that a whole-node job waits for ten hours unless they are packed.
const fragmented = `apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
steps: true
workload:
  jobs:
  - {id: small, count: 2, gpus: 1, duration: 10h}
  - {id: whole, submit: 5m, gpus: 8, duration: 1h}
`

func TestStepsBeginAtKueueIfThereAreQuotas(t *testing.T) {
	for queues, want := range map[string]string{"": "default packing gang topology", "queues: [{name: q, quota: {gpu: 16}}]": "default packing topology"} {
		f, err := file.Parse("test", []byte(fragmented+queues))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		outcomes, err := RunWithSteps(t.Context(), s, Options{Replays: 2})
		if err != nil {
			t.Fatal(err)
		}
		d := Compare(s, outcomes)
		got := strings.Join(lists.Map(d.Steps, func(step report.StepResult) string { return step.Name }), " ")
		if got != want || d.Enough != "packing" || len(d.Runs) != 3 {
			t.Errorf("%q: %d runs, the steps %q, and %q is enough", queues, len(d.Runs), got, d.Enough)
		}
	}
}

func TestOnlyStepsThatMayBeEnoughNeedReplays(t *testing.T) {
	first := func(step *metrics.Step, interventions int) Outcome {
		return Outcome{Choice: Choice{Setup: &metrics.Setup{Step: step}}, Result: &sim.Result{Interventions: interventions}}
	}
	for ofLast, want := range [][]bool{{true, true, false, false}, {true, false, false, false}} {
		outcomes := []Outcome{first(nil, 0), first(&metrics.Step{Name: metrics.DefaultStep}, 2),
			first(&metrics.Step{Name: metrics.PackingStep}, 0), first(&metrics.Step{Name: metrics.TopologyStep}, ofLast)}
		for i := range outcomes {
			if cannotBeEnough(outcomes, i) != want[i] {
				t.Errorf("with %d interventions in the last step, run %d: want %v", ofLast, i, want[i])
			}
		}
	}
}
