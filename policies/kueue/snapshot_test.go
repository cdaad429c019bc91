package kueue

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/policies/admission"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// removalCounter counts the workloads that searches for victims take off their nodes.
type removalCounter struct {
	admission.Topology
	count int
}

func (c *removalCounter) Leave(w int32) {
	c.count++
	c.Topology.Leave(w)
}

// Some queues borrow with small jobs, and large ones then need all the quota of the others.
func TestMonotoneTopologySparesRemovalsAndChangesNoVictim(t *testing.T) {
	run := func(cfg *sim.Config, monotone bool) (sim.Digest, int) {
		p := NewPolicy("gang-topology", nil)
		e, err := sim.New(cfg, p, nil)
		if err != nil {
			t.Fatal(err)
		}
		s := p.Admitter.(*admitter).scheduler
		counter := &removalCounter{Topology: s.Room}
		s.Room = counter
		if !monotone {
			s.Monotone = nil
		}
		return e.Run().Digest, counter.count
	}
	var few, many int
	for seed := range uint64(20) {
		r := rand.New(rand.NewPCG(seed, 4))
		cfg := &sim.Config{Cluster: hostsInRacks(t, 10), Timing: sim.Instant}
		pods := int32(4)
		if seed%4 == 0 {
			pods = 2 // larger than any victim, so quota alone often chooses too few
		}
		for i := range 20 {
			q := borrower(i, "all", quota.Preemption{Within: quota.LowerPriority, Reclaim: quota.Any})
			cfg.Queues = append(cfg.Queues, q)
			jobs := []workloads.Job{job("own", 0, 1, 2, 1000), job("large", 10+r.Int64N(500), pods, 8/int64(pods), 20)}
			jobs[1].Priority = 9
			for n := 0; i < 4 && n < 16; n++ {
				jobs = append(jobs, job(fmt.Sprint("small", n), r.Int64N(5), 1, 2, 1000))
			}
			for _, j := range jobs {
				j.ID, j.Queue = q.Name+j.ID, q.Name
				cfg.Jobs = append(cfg.Jobs, j)
			}
		}
		sortBySubmit(cfg.Jobs)
		got, with := run(cfg, true)
		want, without := run(cfg, false)
		if got != want {
			t.Errorf("seed %d: the digests differ", seed)
		}
		few, many = few+with, many+without
	}
	if 2*few > many {
		t.Errorf("%d removals, and %d without the shortcut", few, many)
	}
}
