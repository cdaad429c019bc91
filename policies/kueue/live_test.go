package kueue

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/sim"
)

func TestWorkloadsOfEndedJobsAreReused(t *testing.T) {
	cfg := kueueLoad(t, 1, 1, 0)
	for i := range int64(200) {
		j := job(fmt.Sprint("j", i), 0, 1, 1, 1)
		j.Row, j.Submit, j.Duration = i, i*sec, 3*sec
		cfg.Jobs = append(cfg.Jobs, j)
	}
	for _, name := range []string{"per-pod", "gang", "gang-topology"} {
		var done transitionCounts
		policy := NewPolicy(name, nil)
		e, err := sim.New(cfg, policy, &done)
		if err != nil {
			t.Fatal(err)
		}
		e.Run()
		if n := len(policy.Admitter.(*admitter).work); n > 5 || done[sim.Finish] != len(cfg.Jobs) {
			t.Errorf("%s: %d workloads for %d finished jobs, three at a time", name, n, done[sim.Finish])
		}
	}
}
