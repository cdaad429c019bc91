package yunikorn

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Jobs arrive in bursts of 200, each of which ends before the next.
func TestReservationsGiveFewCandidates(t *testing.T) {
	var nodes []topology.Node
	for i := range 64 {
		nodes = append(nodes, topology.Node{Name: fmt.Sprint("n", i), GPUModel: "gpu",
			Allocatable: topology.DefaultAllocatable(3)})
	}
	cluster, err := topology.Build([]string{"host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}
	cfg := &sim.Config{Cluster: cluster, Queues: []quota.Queue{{Name: "q"}}, Timing: sim.Instant}
	pod := []workloads.PodSet{{Name: "main", Count: 1, Request: topology.Resources{topology.GPU: 2000}}}
	for i := range int64(600) {
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", i), Row: i, Queue: "q", PodSets: pod,
			Submit: (i/200*1e6 + i) * 1e9, Duration: (1000 + i) * 1e9})
	}
	d := Declaration()
	p := d.New(nil)
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	b, reservations, candidates := p.Binder.(*binder), 0, 0
	for leaf := b.leaves[0]; e.Step(); {
		reservations = max(reservations, len(b.v.Reservations()))
		candidates = max(candidates, len(leaf.vacated)+len(leaf.classes[reserving]))
	}
	if reservations != len(nodes) || candidates != 1 || b.apps.Peak() > 200 {
		t.Errorf("%d reservations, %d candidates, %d slots", reservations, candidates, b.apps.Peak())
	}
}

// Each of the first jobs waits for a second GPU on the host of its first pod.
func TestBlockedAsksAreNotSearchedInEveryCycle(t *testing.T) {
	const blocked, others = blockSize, 200
	var nodes []topology.Node
	for i := range blocked + 1 {
		nodes = append(nodes, topology.Node{Name: fmt.Sprintf("n%02d", i), GPUModel: "gpu",
			Allocatable: topology.DefaultAllocatable(1)})
	}
	cluster, err := topology.Build([]string{"host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}
	cfg := &sim.Config{Cluster: cluster, Queues: []quota.Queue{{Name: "q"}}, Timing: sim.Instant}
	for i := range int64(blocked + others) {
		j := workloads.Job{ID: fmt.Sprint("j", i), Row: i, Queue: "q", Submit: i * 2e9, Duration: 1e9,
			PodSets: []workloads.PodSet{{Name: "main", Count: 1, Request: topology.Resources{topology.GPU: 1000}}}}
		if i < blocked {
			j.PodSets[0].Count, j.Affinity = 2, []workloads.PodTerm{{Level: "host"}}
		}
		cfg.Jobs = append(cfg.Jobs, j)
	}
	d := Declaration()
	p := d.New(nil)
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	b, before := p.Binder.(*binder), 0
	for e.Step() && b.submissions < blocked+others {
		if b.submissions <= blocked+1 {
			before = b.searches
		}
	}
	if n := b.searches - before; n < others-1 || n > 2*others {
		t.Errorf("%d searches for %d jobs", n, others)
	}
}
