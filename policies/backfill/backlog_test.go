package backfill

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Jobs arrive in bursts of 200, each of which ends before the next.
func TestDistinctTimesCostNoWalkAndNoMemory(t *testing.T) {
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
	for i := range int64(3000) {
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", i), Row: i, Queue: "q", PodSets: pod,
			Submit: (i/200*1e6 + i) * 1e9, Duration: (1000 + i) * 1e9})
	}
	d := Declaration()
	p := d.New(map[string]string{"estimates": "actual"})
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	a, walked, classes := p.Admitter.(*admitter), 0, 0
	for e.Step() {
		walked, classes = max(walked, a.walked), max(classes, len(a.queue.classes))
	}
	if walked == 0 || walked > 4 || classes > 2*spareClasses {
		t.Errorf("a pass visited %d jobs, and %d classes were kept", walked, classes)
	}
}
