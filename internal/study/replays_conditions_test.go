package study

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// The engine takes a dependency on a later job as met, so a replay must not swap the two.
func TestAReplayKeepsAJobBehindItsDependency(t *testing.T) {
	after := &workloads.Conditions{After: []workloads.JobDependency{{Kind: workloads.AfterEnd, Job: "first"}}}
	cfg := &sim.Config{Jobs: []workloads.Job{{ID: "first"}, {ID: "second", Conditions: after}}}
	for replay := 1; replay <= 20; replay++ {
		if moved := jittered(cfg, replay); moved.Job(1).ID != "second" || moved.Conditions(1) != after {
			t.Errorf("replay %d has %s last", replay, moved.Job(1).ID)
		}
	}
}
