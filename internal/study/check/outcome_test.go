package check

import "testing"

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
	wantReport(t, run(t, dir, byOutcome), dir, false, "1 job of default no longer fits: gang (8 GPUs)")
}
