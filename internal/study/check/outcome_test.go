package check

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

// Without StrictFIFO, late runs at once and delays nobody.
func TestByOutcome(t *testing.T) {
	byOutcome := Options{ByOutcome: true}
	dir := withBaselines(t, map[string]string{"a.yaml": queueing, "corpus.yaml": "apiVersion: gangplan/v1\nkind: Corpus\nmetrics: {requeues: exact}\n"})
	edit(t, dir, "a.yaml", "StrictFIFO", "BestEffortFIFO")
	wantReport(t, run(t, dir, Options{}), dir, false, "must be equal")
	wantReport(t, run(t, dir, byOutcome), dir, true, "The mean job delay falls")
	edit(t, dir, "corpus.yaml", "requeues", "makespan_seconds")
	wantReport(t, run(t, dir, byOutcome), dir, false, "1 metric breaks its rule")
	edit(t, dir, "corpus.yaml", "makespan_seconds", "requeues")
	edit(t, dir, "a.yaml", "{gpu: 8}", "{gpu: 6}")
	wantReport(t, run(t, dir, byOutcome), dir, false, "1 job of default no longer fits its quota or the nodes: job gang (8 GPUs)")
}

// The owner takes back its 16 GPUs from two jobs of 8. YuniKorn evicts their pods, and requeues no job.
const reclaiming = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 4, gpus: 8}}
queues:
- {name: a, cohort: all, quota: {gpu: 16}}
- {name: b, cohort: all, quota: {gpu: 16}, preemption: {reclaimWithinCohort: Any}}
workload:
  jobs:
  - {id: borrower, queue: a, count: 4, duration: 8h, gpus: 8}
  - {id: owner, queue: b, count: 2, submit: 2h, duration: 2h, gpus: 8}
policies: [{name: yunikorn, as: site}]
replays: 3
`

func TestAnOutcomeCountsPreemptionsApartFromRequeues(t *testing.T) {
	outcomeAfter := func(scenario, old, new string) *gate.Outcome {
		dir := withBaselines(t, map[string]string{"a.yaml": scenario})
		edit(t, dir, "a.yaml", old, new)
		return run(t, dir, Options{ByOutcome: true}).Scenarios[0].Policies[0].Outcome
	}

	o := outcomeAfter(reclaiming, "name: yunikorn", "name: gang")
	got := []float64{*o.Requeues.Before, *o.Requeues.After, *o.Preemptions.Before, *o.Preemptions.After}
	if want := []float64{0, 2, 2, 2}; !slices.Equal(got, want) || !o.PreemptionsOfFirstReplay {
		t.Errorf("requeues and preemptions = %v, want %v; of the first replay: %t", got, want, o.PreemptionsOfFirstReplay)
	}
	if o := outcomeAfter(queueing, "StrictFIFO", "BestEffortFIFO"); o.Preemptions != (gate.Measure{}) {
		t.Errorf("preemptions = %+v, want none", o.Preemptions)
	}
}
