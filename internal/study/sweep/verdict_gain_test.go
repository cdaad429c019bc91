package sweep

import "testing"

// Three nodes run all jobs at once, so the other three add nothing.
func TestASizeWithMostOfTheGainSaysSoIfNoCellIsTodays(t *testing.T) {
	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}}, policies: [backfill],
  workload: {jobs: [{id: job, count: 3, gpus: 8, duration: 2h}, {id: last, submit: 9d, gpus: 8, duration: 1h}]}}`
	wantInBrief(t, briefOfSteps(t, site, "nodes=3,6"), "ost of the gain comes with 3 nodes")
}
