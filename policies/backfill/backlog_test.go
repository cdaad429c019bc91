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

// Each team runs one job at a time within its quota, and the teams' jobs end one after another.
func TestAPassVisitsOnlyTheTeamsWhoseQuotaHasChanged(t *testing.T) {
	const teams, jobsPerTeam = 8, 3
	node := topology.Node{Name: "n", GPUModel: "gpu", Allocatable: topology.DefaultAllocatable(2 * teams)}
	cluster, err := topology.Build([]string{"host"}, []topology.Node{node})
	if err != nil {
		t.Fatal(err)
	}
	cfg := &sim.Config{Cluster: cluster, Timing: sim.Instant}
	pod := []workloads.PodSet{{Name: "main", Count: 1, Request: topology.Resources{topology.GPU: topology.Milli}}}
	for team := range teams {
		name := fmt.Sprint("team", team)
		queue := quota.Queue{Name: name}
		queue.Nominal[topology.GPU], queue.Covers[topology.GPU] = topology.Milli, true
		cfg.Queues = append(cfg.Queues, queue)
		for range jobsPerTeam {
			row := int64(len(cfg.Jobs))
			cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", row), Row: row, Queue: name, PodSets: pod, Duration: int64(1000+team) * 1e9})
		}
	}
	d := Declaration()
	p := d.New(map[string]string{"estimates": "actual"})
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}

	walked := 0
	for e.Step() {
		if v, _ := e.Inspect(); v.Now() > 0 {
			walked = max(walked, p.Admitter.(*admitter).walked)
		}
	}
	if end := e.Finish().End; walked == 0 || walked > jobsPerTeam || end != jobsPerTeam*(1000+teams-1)*1e9 {
		t.Errorf("a pass visited %d jobs, and the last one ended at %d ns", walked, end)
	}
}
