package policies

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// No policy allocates in a steady state. The workload is periodic, so every buffer reaches its size
// during the warm-up. One job in sixteen never gets ready, to cover eviction and failure.
func TestStepsDoNotAllocate(t *testing.T) {
	const jobs, warm, measured = 9600, 15_000, 1500
	for _, timing := range []sim.Timing{sim.Instant, sim.Kubernetes} {
		cfg := steady(t, 64, jobs, 50, nil)
		cfg.Timing = timing
		cfg.PodsReady.BackoffLimit = 2
		cfg.Notice = sim.Notice{After: 3600 * sec, Action: sim.Kill}
		for i := range cfg.Jobs {
			set := &cfg.Jobs[i].PodSets[0]
			if set.Request[topology.GPU] == 8000 { // two halves, so that spreading leaves room for all
				set.Request = topology.Resources{4000, 48_000, 384 * topology.GiB}
				set.Count *= 2
			}
			if i%len(mix) == 0 {
				set.NeverReady = 1
			}
		}
		for _, d := range Builtin() {
			t.Run(timing.Name+"/"+d.Name, func(t *testing.T) { stepsDoNotAllocate(t, d, cfg, warm, measured) })
		}
	}
}

func stepsDoNotAllocate(t *testing.T, d *Declaration, cfg *sim.Config, warm, measured int) {
	var done transitionCounts
	e := engine(t, d, cfg, &done)
	steps := func(n int) {
		for range n {
			if !e.Step() {
				t.Fatal("the run ended before the measurement did")
			}
		}
	}
	steps(warm)
	done = transitionCounts{}
	// The runtime allocates at random too, such as for its caches of type assertions. The mean of three
	// runs is rounded down, and so ignores two allocations.
	const runs = 3
	if n := testing.AllocsPerRun(runs, func() { steps(measured / runs) }); n != 0 {
		t.Errorf("%v allocations in %d steps", n, measured/runs)
	}
	if done[sim.Finish] < 100 || done[sim.Evict]+done[sim.Fail] < 10 {
		t.Errorf("too little happened to prove anything: %v", done)
	}
}
