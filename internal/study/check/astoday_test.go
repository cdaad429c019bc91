package check

import "testing"

func TestABaselineWithTheEarlierQuotasJudgesNoChange(t *testing.T) {
	const dated = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
policies: [gang]
queues: [{name: default, quota: {gpu: 16}, earlier: [{until: 1d, gpu: 8}]}]
workload: {jobs: [{id: a, count: 2, gpus: 8, duration: 1h}]}
`
	dir := withBaselines(t, map[string]string{"a.yaml": dated})
	edit(t, dir, "a.yaml", "policies:", "asToday: {queues: [default]}\npolicies:")
	if g := run(t, dir, Options{ByOutcome: true}); g.Scenarios[0].Problem == "" {
		t.Errorf("the gate has compared the runs %+v, want a problem", g.Scenarios[0].Policies)
	}

	run(t, dir, Options{Update: true})
	if g := run(t, dir, Options{ByOutcome: true}); !g.Passed {
		t.Errorf("after an update, the gate fails with %q, want a pass", g.Scenarios[0].Problem)
	}
}
