package metrics

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

func TestEachCauseOfRequeuesCounts(t *testing.T) {
	equal := make([]workloads.Job, 2)
	if mayEvict(&sim.Config{Jobs: equal}) {
		t.Error("equal jobs in one queue can be evicted")
	}
	for cause, c := range map[string]*sim.Config{
		"timeout":    {Jobs: equal, PodsReady: sim.PodsReady{Enabled: true}},
		"failures":   {Jobs: equal, Failures: &sim.Failures{}},
		"queues":     {Jobs: equal, Queues: make([]quota.Queue, 2)},
		"priorities": {Jobs: []workloads.Job{{}, {Priority: 1}}},
	} {
		if !mayEvict(c) {
			t.Errorf("%s: no job can be evicted", cause)
		}
	}
}
