package study

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

const twoJobs = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {jobs: [{id: j, count: 2, gpus: 8, duration: 1h}]}
`

func TestEvaluatorSharesAVariantAndThenDropsIt(t *testing.T) {
	base, err := file.Parse("two-jobs.yaml", []byte(twoJobs))
	if err != nil {
		t.Fatal(err)
	}
	e := &Evaluator{Base: base}
	loads := map[string]int{}
	withHosts := func(hosts string) *Variant {
		return &Variant{Load: func() (*scenario.Scenario, error) {
			loads[hosts]++
			override, err := file.Set("test", "cluster.synthetic.hosts", hosts)
			if err != nil {
				return nil, err
			}
			s, _, err := e.Resolve([]file.Override{override})
			return s, err
		}}
	}
	one, two := withHosts("1"), withHosts("2")
	const hour = 3600e9
	for _, c := range []struct {
		trial Trial
		end   int64
		seed  uint64
	}{
		{Trial{Variant: one, Policy: "gang"}, 2 * hour, 1},
		{Trial{Variant: one, Policy: "backfill", Seed: new(uint64(7))}, 2 * hour, 7},
		{Trial{Variant: two, Policy: "gang"}, hour, 1},
	} {
		out, _, err := e.Evaluate(t.Context(), c.trial)
		if err != nil {
			t.Fatal(err)
		}
		if r := out.Result; r.End != c.end || r.Seed != c.seed || out.Label != c.trial.Policy {
			t.Errorf("%s: %s ends at %d with seed %d, want %d and %d", c.trial.Policy, out.Label, r.End, r.Seed, c.end, c.seed)
		}
	}
	if loads["1"] != 1 || loads["2"] != 1 {
		t.Errorf("loads %v, want each variant once", loads)
	}
	if one.loaded != nil {
		t.Error("a variant stays in memory after another has been used")
	}
}
