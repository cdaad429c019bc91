package kueue

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// removalCounter counts the workloads that searches for victims take off their nodes.
type removalCounter struct {
	*snapshot
	monotone bool // false hides that the topology is
	count    int
}

func (c *removalCounter) Monotone(w int32) bool { return c.monotone && c.snapshot.Monotone(w) }

func (c *removalCounter) Leave(w int32) {
	c.count++
	c.snapshot.Leave(w)
}

// Some queues borrow with small jobs, and large ones then need all the quota of the others.
func TestMonotoneTopologySparesRemovalsAndChangesNoVictim(t *testing.T) {
	run := func(cfg *sim.Config, monotone bool) (sim.Digest, int) {
		p := NewPolicy("gang-topology", nil)
		e, err := sim.New(cfg, p, nil)
		if err != nil {
			t.Fatal(err)
		}
		k := p.Admitter.(*admitter)
		counter := &removalCounter{snapshot: &k.snapshot, monotone: monotone}
		k.scheduler.Room = counter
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

// Kueue 0.13 contests only the resources of the PodSet that finds no node, and this one has none in quota.
func TestALauncherWithoutQuotaWaitsForANode(t *testing.T) {
	cfg := &sim.Config{Cluster: hostsInRacks(t, 1), Timing: sim.Instant}
	cfg.Queues = []quota.Queue{borrower(0, "", quota.Preemption{})}
	cpus := cfg.Cluster.Nodes[0].Allocatable[topology.CPU]
	mpi := job("mpi", 1, 1, 1, 10)
	launcher := workloads.PodSet{Name: "launcher", Count: 1, Request: topology.Resources{topology.CPU: cpus / 2, topology.Pods: 1}}
	mpi.PodSets = []workloads.PodSet{launcher, mpi.PodSets[0]}
	busy := job("busy", 0, 2, 1, 100)
	busy.PodSets[0].Request[topology.CPU] = cpus * 3 / 4
	cfg.Jobs = []workloads.Job{busy, job("short", 0, 1, 1, 20), mpi}
	for i := range cfg.Jobs {
		cfg.Jobs[i].Queue, cfg.Jobs[i].Row = "q0", int64(i)
	}
	e, err := sim.New(cfg, NewPolicy("gang-topology", map[string]string{"version": "0.13"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	if finish := e.Run().Row(2).Finish; finish != 110*sec {
		t.Errorf("the job finishes at %d ns, want 110 s", finish)
	}
}

// The messages for the jobs that wait at until need nominations, while the second job has one already.
func TestABlockedCycleResumesAfterUntil(t *testing.T) {
	cfg := &sim.Config{Cluster: hostsInRacks(t, 1), Timing: sim.Instant, Until: 50 * sec,
		Flavors: []topology.Flavor{{Name: "any"}}, Queues: []quota.Queue{borrower(0, "", quota.Preemption{})}}
	cfg.PodsReady.Enabled, cfg.PodsReady.BlockAdmission, cfg.PodsReady.Timeout = true, true, 1000*sec
	for i := range int64(3) {
		j := job(fmt.Sprint("j", i), i, 1, 1+i, 10)
		j.Queue, j.Row, j.Startup = "q0", i, 100*sec
		cfg.Jobs = append(cfg.Jobs, j)
	}
	e, err := sim.New(cfg, NewPolicy("gang-topology", nil), nil)
	if err != nil {
		t.Fatal(err)
	}
	r := e.Run()
	e.Follow(r, nil)
	for j, want := range []int64{110, 210, 310} {
		if row, _ := r.Outcome(j); row.Finish != want*sec {
			t.Errorf("job %d finishes at %d ns, want %d s", j, row.Finish, want)
		}
	}
}
