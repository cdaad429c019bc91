package all_test

import (
	"testing"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/policytest"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// The carried jobs fill three nodes exactly. Placed in their own order, the small ones would spread
// over all three.
func TestCarriedJobsRunFromTheStart(t *testing.T) {
	carried := func(pods int32, gpus int64) workloads.Job {
		j := job(0, 600, pods)
		j.Carried, j.Startup = true, 30*second
		j.PodSets[0].Request[topology.GPU] = gpus * topology.Milli
		return j
	}
	for _, d := range policies.All() {
		for _, timing := range []sim.Timing{sim.Instant, sim.Kubernetes} {
			cfg := cluster(t, 3, 4, carried(1, 1), carried(3, 1), carried(2, 4), job(0, 60, 1))
			cfg.Timing, cfg.Warm = timing, true
			o := run(t, cfg, d.Name, nil)
			for j, row := range o.Jobs[:3] {
				if row.FirstStart != 0 || row.Finish != 600*second {
					t.Errorf("%s, %s: carried job %d runs from %d to %d ns", d.Name, timing.Name, j, row.FirstStart, row.Finish)
				}
			}
			if start := o.Jobs[3].FirstStart; start < 600*second {
				t.Errorf("%s, %s: the new job starts at %d ns, on a full cluster", d.Name, timing.Name, start)
			}
			policytest.Check(t, func() sim.Policy { return d.New(nil) }, cfg)
		}
	}
}

func TestAHigherPriorityDoesNotOvertakeACarriedJob(t *testing.T) {
	running, urgent := job(0, 600, 4), job(0, 60, 4)
	running.Carried, urgent.Priority = true, 100
	cfg := cluster(t, 1, 4, running, urgent)
	run(t, cfg, "gang-topology", nil).wantStarts(t, 60, 0)
	cfg.Warm = true
	run(t, cfg, "gang-topology", nil).wantStarts(t, 0, 600)
}

func TestCarriedJobsThatDoNotFitWait(t *testing.T) {
	first, second := job(0, 600, 4), job(0, 60, 4)
	first.Carried, second.Carried = true, true
	for _, d := range policies.All() {
		cfg := cluster(t, 1, 4, first, second)
		cfg.Warm = true
		run(t, cfg, d.Name, nil).wantStarts(t, 0, 600)
	}
}
