package volcano

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Jobs arrive in bursts of 200, each of which ends before the next.
func TestBacklogTakesFewTurnsAndReusesSlots(t *testing.T) {
	var nodes []topology.Node
	for i := range 2 {
		nodes = append(nodes, topology.Node{Name: fmt.Sprint("n", i), GPUModel: "gpu",
			Allocatable: topology.DefaultAllocatable(1)})
	}
	cluster, err := topology.Build([]string{"host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}
	cfg := &sim.Config{Cluster: cluster, Queues: []quota.Queue{{Name: "q"}}, Timing: sim.Instant}
	pod := []workloads.PodSet{{Name: "main", Count: 1, Request: topology.Resources{topology.GPU: topology.Milli}}}
	for i := range int64(600) {
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", i), Row: i, Queue: "q", PodSets: pod,
			Submit: (i/200*1e6 + i) * 1e9, Duration: (1000 + i) * 1e9})
	}
	d := Declaration()
	p := d.New(map[string]string{"actions": "allocate"})
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	s, turns := p.Binder.(binder), 0
	for before := s.allocations; e.Step(); before = s.allocations {
		for _, j := range s.waiting {
			if j.turnIn > before {
				turns++
			}
		}
	}
	if turns == 0 || turns > 2*len(cfg.Jobs) {
		t.Errorf("%d failed turns for %d jobs", turns, len(cfg.Jobs))
	}
	if s.jobs.Peak() > 210 || s.tasks.Peak() > 210 {
		t.Errorf("slots for %d jobs and %d pods", s.jobs.Peak(), s.tasks.Peak())
	}
}
