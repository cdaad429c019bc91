package kueue

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// variedBorrowers gives some queues of randomBorrowers a backlog in which nearly every job is a class of its own.
func variedBorrowers(t *testing.T, r *rand.Rand) *sim.Config {
	cfg := randomBorrowers(t, r)
	cfg.Timing = sim.Kubernetes
	cfg.Timing.AdmitterCycle *= 1 + 200*r.Int64N(2) // long cycles are interrupted by other events
	cfg.Until *= r.Int64N(2)

	queues := 1 + r.IntN(4)
	for n := range 60 {
		j := job(fmt.Sprint("varied-", n), r.Int64N(400), 1+r.Int32N(2), 1<<r.IntN(4), 50+r.Int64N(300))
		j.Queue = cfg.Queues[r.IntN(queues)].Name
		j.PodSets[0].Request[topology.CPU] -= 100 * r.Int64N(10)
		j.Priority = int32(r.IntN(8) / 7)
		cfg.Jobs = append(cfg.Jobs, j)
	}
	sortBySubmit(cfg.Jobs)
	return cfg
}

// runCounted returns the result of a run, and the number of its steps. Without the shortcuts every head is
// nominated, and every cycle is a step.
func runCounted(t *testing.T, cfg *sim.Config, p sim.Policy, shortcuts bool) (r *sim.Result, steps int) {
	t.Helper()
	p.Admitter.(*admitter).nominates = !shortcuts
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	if cfg.Until > 0 {
		e.MeasureUsage()
	}

	for more := true; more; more = e.Step() {
		if !shortcuts {
			e.Inspect()
		}
		steps++
	}
	return e.Finish(), steps
}

func TestPassedRefusalsChangeNoResult(t *testing.T) {
	seeds := uint64(8)
	if testing.Short() {
		seeds = 4
	}
	for i, setting := range slices.Sorted(maps.Keys(settings)) {
		var saved int
		for seed := range seeds {
			r := rand.New(rand.NewPCG(seed, uint64(i)))
			cfg := variedBorrowers(t, r)
			name := []string{"gang", "gang-topology"}[r.IntN(2)]
			params := map[string]string{"version": []string{"0.17.0", "0.19.2", "0.21", "0.21"}[r.IntN(4)]}
			settings[setting](cfg, params)
			if seed%4 == 3 {
				addFlavorLoop(r, cfg)
			}

			got, few := runCounted(t, cfg, NewPolicy(name, params), true)
			want, many := runCounted(t, cfg, NewPolicy(name, params), false)
			if !reflect.DeepEqual(got, want) {
				t.Errorf("%s, seed %d: the results differ", setting, seed)
			}
			saved += many - few
		}
		if saved < 50 {
			t.Errorf("%s: %d steps were saved: too few to prove anything", setting, saved)
		}
	}
}
