package backfill

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const minute = int64(60e9)

// emptyCluster has racks of four nodes, whose GPUs repeat the given numbers.
func emptyCluster(t *testing.T, nodes int, gpus ...int64) *sim.Config {
	var hosts []topology.Node
	for i := range nodes {
		hosts = append(hosts, topology.Node{Name: fmt.Sprint("n", i), Path: []string{fmt.Sprint("r", i/4)}, GPUModel: "gpu",
			Allocatable: topology.DefaultAllocatable(gpus[i%len(gpus)]), Extended: map[string]int64{"rdma/ib": 3}})
	}
	cluster, err := topology.Build([]string{"rack", "host"}, hosts)
	if err != nil {
		t.Fatal(err)
	}
	return &sim.Config{Cluster: cluster, Queues: []quota.Queue{{Name: "q"}}, Timing: sim.Instant}
}

func randomPodSet(r *rand.Rand, name string) workloads.PodSet {
	set := workloads.PodSet{Name: name, Count: 1 + r.Int32N(4)}
	set.Request[topology.GPU] = []int64{300, 700, 1000, 1000, 2000, 3000, 4000, 8000}[r.IntN(8)]
	set.Request[topology.CPU] = (1 + 5*r.Int64N(4)) * topology.Milli
	switch r.IntN(16) {
	case 0:
		set.Extended = map[string]int64{"rdma/ib": 1}
	case 1:
		set.Node, set.Count = "n0", 1
	case 2, 3:
		set.Topology.Mode, set.Topology.Level = workloads.TopologyRequired, "rack"
	}
	return set
}

// mixedBacklog draws jobs of all kinds, most of which end early, and takes two nodes away for a time.
func mixedBacklog(t *testing.T, seed uint64) *sim.Config {
	r := rand.New(rand.NewPCG(seed, 1))
	cfg := emptyCluster(t, 4+r.IntN(10), 8, 8, 4)
	cfg.Timing = []sim.Timing{sim.Instant, sim.Kubernetes}[seed%2]
	for i := range int64(50) {
		j := workloads.Job{ID: fmt.Sprint("j", i), Row: i, Queue: "q", Submit: i * minute / 2, Priority: r.Int32N(10) / 9}
		j.RequestedTime = (1 + r.Int64N(60)) * minute
		j.Duration = 1 + r.Int64N(j.RequestedTime+j.RequestedTime/20)
		j.PodSets = []workloads.PodSet{randomPodSet(r, "a")}
		switch r.IntN(8) {
		case 0, 1:
			j.PodSets, j.OnePodPerNode = append(j.PodSets, randomPodSet(r, "b")), r.IntN(4) == 0
		case 2:
			j.Completions = j.Pods() + 1
		}
		cfg.Jobs = append(cfg.Jobs, j)
	}
	cfg.Actions = []sim.Action{
		{Time: 15 * minute, Do: sim.DoCordon, Node: 1, Job: -1},
		{Time: 25 * minute, Do: sim.DoDown, Node: 2, Job: -1},
		{Time: 45 * minute, Do: sim.DoUp, Node: 2, Job: -1},
		{Time: 70 * minute, Do: sim.DoUncordon, Node: 1, Job: -1},
	}
	return cfg
}

func runConservative(t *testing.T, cfg *sim.Config, o options) (*sim.Result, *admitter) {
	o.weights = weights{maxAge: minute, halfLife: minute}
	a := &admitter{options: o}
	e, err := sim.New(cfg, sim.Policy{Admitter: a, Binder: slurmcore.NewBinder()}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return e.Run(), a
}

func TestGapsChangeNoDecision(t *testing.T) {
	for seed := range uint64(24) {
		cfg := mixedBacklog(t, seed)
		o := options{depth: []int{100, 100, 5}[seed%3], topology: seed%5 == 0}
		got, _ := runConservative(t, cfg, o)
		o.withoutGaps = true
		want, _ := runConservative(t, cfg, o)
		if got.Digest != want.Digest {
			t.Errorf("seed %d: the run differs from one whose searches visit every end", seed)
		}
	}
}

// Each early end has all reservations look for an earlier start, and most stay where they are.
func TestOnlyNewReservationsVisitNodes(t *testing.T) {
	cfg, r := emptyCluster(t, 64, 1), rand.New(rand.NewPCG(1, 1))
	for i := range int64(250) {
		set := workloads.PodSet{Name: "main", Count: 1 << r.IntN(5), Request: topology.Resources{topology.GPU: topology.Milli}}
		duration := (1 + r.Int64N(200)) * minute
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", i), Row: i, Queue: "q", Submit: i * 5 * minute,
			Duration: duration, RequestedTime: duration + minute, PodSets: []workloads.PodSet{set}})
	}
	_, a := runConservative(t, cfg, options{depth: 100})
	_, plain := runConservative(t, cfg, options{depth: 100, withoutGaps: true})
	if a.visits == 0 || a.visits*50 > plain.visits {
		t.Errorf("%d visits to nodes, and %d without the gaps", a.visits, plain.visits)
	}
}

// Short jobs end early on one node, which cannot help the equal jobs that wait for all nodes.
func TestEqualReservationsShareASearch(t *testing.T) {
	const wide, short = 50, 40
	cfg := emptyCluster(t, 4, 1)
	add := func(pods int32, submit, duration, requested int64) {
		set := workloads.PodSet{Name: "main", Count: pods, Request: topology.Resources{topology.GPU: topology.Milli}}
		row := int64(len(cfg.Jobs))
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", row), Row: row, Queue: "q", Submit: submit,
			Duration: duration, RequestedTime: requested, PodSets: []workloads.PodSet{set}})
	}
	add(3, 0, 1000*minute, 1000*minute)
	for range wide {
		add(4, 0, 60*minute, 60*minute)
	}
	for i := range int64(short) {
		add(1, (1+10*i)*minute, minute, 5*minute)
	}
	_, a := runConservative(t, cfg, options{depth: 100})
	var searches int64
	for _, x := range a.gaps.indexes {
		searches += x.searches
	}
	if searches < wide || searches > 4*(wide+short) {
		t.Errorf("%d searches for %d reservations and %d early ends", searches, wide, short)
	}
}

// Every job has its own shape. Each early end is on a node of its own, so one reservation moves.
func TestManyShapesShareIndexes(t *testing.T) {
	cfg := emptyCluster(t, 100, 1)
	for i := range int64(200) {
		set := workloads.PodSet{Name: "main", Count: 1, Request: topology.Resources{topology.GPU: topology.Milli, topology.CPU: 1 + i}}
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", i), Row: i, Queue: "q",
			Duration: (1000 + 2*i) * minute, RequestedTime: (1001 + 2*i) * minute, PodSets: []workloads.PodSet{set}})
	}
	got, a := runConservative(t, cfg, options{depth: 100})
	want, plain := runConservative(t, cfg, options{depth: 100, withoutGaps: true})
	if got.Digest != want.Digest {
		t.Error("the run differs from one whose searches visit every end")
	}
	if len(a.gaps.indexes) > mostIndexes || len(a.gaps.byGPUs) != 1 || a.visits*5 > plain.visits {
		t.Errorf("%d and %d indexes, %d visits to nodes, and %d without the gaps", len(a.gaps.indexes), len(a.gaps.byGPUs), a.visits, plain.visits)
	}
}
