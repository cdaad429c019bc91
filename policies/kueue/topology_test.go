package kueue

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// rows builds racks of hosts, each given by its GPUs: "8 8" is a rack of two. Rack i is
// ri, its host j is ri-j.
func rows(t testing.TB, racks ...string) *topology.Cluster {
	t.Helper()
	var nodes []topology.Node
	for r, rack := range racks {
		for h, gpus := range strings.Fields(rack) {
			var g int64
			fmt.Sscan(gpus, &g)
			nodes = append(nodes, topology.Node{Name: fmt.Sprintf("r%d-%d", r, h), Path: []string{fmt.Sprintf("r%d", r)},
				GPUModel: "gpu", Allocatable: topology.DefaultAllocatable(g)})
		}
	}
	c, err := topology.Build([]string{"rack", "host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// runLog records a run of gang-topology.
type runLog struct {
	c     *topology.Cluster
	r     *sim.Result
	trail sim.Transitions
}

func runTopology(t testing.TB, c *topology.Cluster, params map[string]string, faults []sim.Action, jobs ...workloads.Job) *runLog {
	t.Helper()
	cfg := &sim.Config{Cluster: c, Jobs: jobs, Actions: faults, Until: 10_000 * sec,
		Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{1_000_000}, Covers: [4]bool{true}, Strategy: quota.BestEffortFIFO}}}
	s := &runLog{c: c}
	e, err := sim.New(cfg, NewPolicy("gang-topology", params), &s.trail)
	if err != nil {
		t.Fatal(err)
	}
	s.r = e.Run()
	return s
}

// on lists the nodes a job's pods were bound to at a time, as "node:pods", by node.
func (s *runLog) on(job int32, at int64) string {
	count := map[string]int{}
	var names []string
	for _, x := range s.trail {
		if x.Kind == sim.Bind && x.Job == job && x.Time == at*sec {
			name := s.c.Nodes[x.Place].Name
			if count[name]++; count[name] == 1 {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	for i, n := range names {
		names[i] = fmt.Sprintf("%s:%d", n, count[n])
	}
	return strings.Join(names, " ")
}

func (s *runLog) start(job int) int64 { return s.r.Jobs[job].FirstStart / sec }

// withTopology makes a job ask for a topology.
func withTopology(j workloads.Job, t workloads.TopologyRequest) workloads.Job {
	j.PodSets[0].Topology = t
	return j
}

func need(mode workloads.TopologyMode, level string) workloads.TopologyRequest {
	return workloads.TopologyRequest{Mode: mode, Level: level}
}

// The best fit takes the only big hole for three small pods; least free capacity keeps it.
func TestBestFitTakesTheBigHole(t *testing.T) {
	c := rows(t, "2 1 1 1")
	a := job("A", 0, 3, 1, 600)
	b := job("B", 1, 1, 2, 600)
	for _, e := range []struct {
		placement, on string
		start         int64
	}{{"BestFit", "r0-0:2 r0-1:1", 600}, {"LeastFreeCapacity", "r0-1:1 r0-2:1 r0-3:1", 1}} {
		s := runTopology(t, c, map[string]string{"mode": "unconstrained", "placement": e.placement}, nil, a, b)
		if s.on(0, 0) != e.on || s.start(1) != e.start {
			t.Errorf("%s: A is on %s and B starts at %d, want %s and %d", e.placement, s.on(0, 0), s.start(1), e.on, e.start)
		}
	}
}

// Sixteen pods over two racks of fifteen: 15 and 1, or balanced 8 and 8.
func TestBalancedPlacement(t *testing.T) {
	c := rows(t, "15", "15")
	p := withTopology(job("P", 0, 16, 1, 1), need(workloads.TopologyPreferred, "rack"))
	for _, e := range [][2]string{{"off", "r0-0:15 r1-0:1"}, {"on", "r0-0:8 r1-0:8"}} {
		balanced, want := e[0], e[1]
		if s := runTopology(t, c, map[string]string{"balanced": balanced}, nil, p); s.on(0, 0) != want {
			t.Errorf("balanced %s: %s, want %s", balanced, s.on(0, 0), want)
		}
	}
}

// With uneven leaf groups, eight gangs of eight hosts need 4, 2 or 1 waves, depending on the
// request. Twelve hosts never fit in one group.
func TestUnevenLeafGroups(t *testing.T) {
	groups := map[string][]int{"A": {1, 1, 2, 2, 2, 3, 3, 3, 5, 5, 6, 8}, "B": {6, 6, 11}}
	var nodes []topology.Node
	for _, pod := range []string{"A", "B"} {
		for g, n := range groups[pod] {
			for range n {
				nodes = append(nodes, topology.Node{Name: fmt.Sprintf("n%02d", len(nodes)), Path: []string{pod, fmt.Sprintf("%s%02d", pod, g)},
					GPUModel: "gpu", Allocatable: topology.DefaultAllocatable(8)})
			}
		}
	}
	c, err := topology.Build([]string{"superpod", "leaf", "host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range []struct {
		ask   workloads.TopologyRequest
		waves int64
	}{
		{need(workloads.TopologyRequired, "leaf"), 4},
		{need(workloads.TopologyRequired, "superpod"), 2},
		{need(workloads.TopologyPreferred, "leaf"), 1},
	} {
		var jobs []workloads.Job
		for k := range 8 {
			jobs = append(jobs, withTopology(job(fmt.Sprintf("g%d", k), 0, 8, 8, 100), e.ask))
		}
		s := runTopology(t, c, nil, nil, jobs...)
		var last int64
		for _, j := range s.r.Jobs {
			last = max(last, j.Finish/sec)
		}
		if last != 100*e.waves {
			t.Errorf("%+v: all done at %d, want %d", e.ask, last, 100*e.waves)
		}
	}
	s := runTopology(t, c, nil, nil, withTopology(job("big", 0, 12, 8, 100), need(workloads.TopologyRequired, "leaf")))
	if !s.r.Jobs[0].NeverFits {
		t.Error("twelve hosts in a leaf group of at most eleven are thought to fit some day")
	}
}

// A leader and its workers share a rack. The leader is the smaller PodSet, in either position.
func TestLeaderAndWorkers(t *testing.T) {
	c := rows(t, "4 4", "4 5")
	ask := need(workloads.TopologyRequired, "rack")
	ask.Group = "g"
	sets := func(first, second int32) workloads.Job {
		j := job("L", 0, first, 1, 10)
		j.PodSets = append(j.PodSets, job("", 0, second, 1, 10).PodSets...)
		j.PodSets[0].Name, j.PodSets[1].Name = "a", "b"
		j.PodSets[0].Topology, j.PodSets[1].Topology = ask, ask
		return j
	}
	for _, counts := range [][2]int32{{1, 8}, {8, 1}} {
		s := runTopology(t, c, nil, nil, sets(counts[0], counts[1]))
		if got := s.on(0, 0); got != "r1-0:4 r1-1:5" {
			t.Errorf("%v: %s, want all nine in the rack of nine", counts, got)
		}
	}
	if s := runTopology(t, c, nil, nil, sets(1, 9)); !s.r.Jobs[0].NeverFits {
		t.Error("ten pods in a rack of nine are thought to fit")
	}
}

// Slices of four pods stay in a rack each, although no rack holds two of them. Within a
// rack the hosts with least room come first.
func TestSlices(t *testing.T) {
	c := rows(t, "3 3", "2 2", "1 4")
	ask := workloads.TopologyRequest{Mode: workloads.TopologySliceOnly, Slices: [3]workloads.Slice{{Level: "rack", Size: 4}}}
	s := runTopology(t, c, nil, nil, withTopology(job("S", 0, 12, 1, 10), ask))
	if got := s.on(0, 0); got != "r0-0:3 r0-1:1 r1-0:2 r1-1:2 r2-0:1 r2-1:3" {
		t.Errorf("slices on %s", got)
	}
	if s := runTopology(t, c, nil, nil, withTopology(job("S", 0, 16, 1, 10), ask)); !s.r.Jobs[0].NeverFits {
		t.Error("a fourth slice is thought to fit")
	}
}

// A job without a topology assignment gets Kueue's message.
func TestExplain(t *testing.T) {
	c := rows(t, "4 4", "4")
	bad := withTopology(job("bad", 0, 1, 1, 100), need(workloads.TopologyRequired, "pod"))
	odd := withTopology(job("odd", 0, 3, 1, 100), workloads.TopologyRequest{Mode: workloads.TopologySliceOnly, Slices: [3]workloads.Slice{{Level: "rack", Size: 2}}})
	cfg := &sim.Config{Cluster: c, Until: 50 * sec,
		Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{1_000_000}, Covers: [4]bool{true}, Strategy: quota.BestEffortFIFO}},
		Jobs: []workloads.Job{job("A", 0, 1, 4, 100), job("B", 0, 6, 1, 100), bad, odd,
			withTopology(job("C", 1, 6, 1, 100), need(workloads.TopologyRequired, "rack")), withTopology(job("D", 1, 3, 4, 100), need(workloads.TopologyPreferred, "rack"))}}
	policy := NewPolicy("gang-topology", map[string]string{"gates": "TASPartialSlices=false"})
	watch := &explainer{admitter: policy.Admitter.(*admitter)}
	policy.Admitter = watch
	e, err := sim.New(cfg, policy, nil)
	if err != nil {
		t.Fatal(err)
	}
	e.Run()
	for j, want := range []string{"", "", "no requested topology level: pod", "the number of pods is not a multiple of the slice size",
		`topology "default" allows to fit only 2 out of 6 pod(s). Total nodes: 3; excluded: resource "nvidia.com/gpu": 2`,
		`topology "default" doesn't allow to fit any of 3 pod(s). Total nodes: 3; excluded: resource "cpu": 3`} {
		if watch.said[j] != want {
			t.Errorf("job %d: %q, want %q", j, watch.said[j], want)
		}
	}
}

// explainer calls Explain for every queued job after each cycle.
type explainer struct {
	*admitter
	said [8]string
}

func (x *explainer) Cycle(tx *sim.Tx) bool {
	again := x.admitter.Cycle(tx)
	var queued []int32
	clear(x.said[:])
	for j := range int32(tx.Jobs()) {
		if tx.State(j) == sim.Queued {
			queued = append(queued, j)
		}
	}
	x.Explain(tx, queued, func(j int32, message string) { x.said[j] = message })
	return again
}

// Messages at the end of a run name each blocking taint and label. Jobs that lack quota, have not
// arrived or would fit get none.
func TestMessagesAtTheEnd(t *testing.T) {
	c := rows(t, "4 4", "4")
	c.Nodes[0].Taints = []topology.Taint{{Key: "spot", Value: "yes", Effect: "NoSchedule"}}
	c.Nodes[1].Labels = map[string]string{"pool": "a"}
	rich := job("rich", 0, 2, 4, 100)
	rich.Queue = "poor"
	picky := job("picky", 0, 2, 4, 100)
	picky.PodSets[0].NodeSelector = []topology.Requirement{{Key: "pool", Operator: topology.In, Values: []string{"a"}}}
	cfg := &sim.Config{Cluster: c, Until: 50 * sec, Jobs: []workloads.Job{rich, job("runs", 0, 1, 4, 100), picky,
		job("large", 1, 2, 4, 100), job("equal", 2, 2, 4, 100), job("late", 99, 2, 4, 100)},
		Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{1_000_000}, Covers: [4]bool{true}, Strategy: quota.BestEffortFIFO},
			{Name: "poor", Nominal: quota.Amounts{4000}, Covers: [4]bool{true}}}}
	e, err := sim.New(cfg, NewPolicy("gang-topology", nil), nil)
	if err != nil {
		t.Fatal(err)
	}
	r := e.Run()
	large := `topology "default" allows to fit only 1 out of 2 pod(s). Total nodes: 3; excluded: resource "cpu": 1, taint "spot=yes:NoSchedule": 1`
	for j, want := range []string{"", "", `topology "default" doesn't allow to fit any of 2 pod(s). Total nodes: 3; excluded: nodeSelector: 1, resource "cpu": 1, taint "spot=yes:NoSchedule": 1`,
		large, large, ""} {
		if got := r.Jobs[j].Message; got != want {
			t.Errorf("%s: %q, want %q", cfg.Jobs[j].ID, got, want)
		}
	}
	plain, err := sim.New(cfg, NewPolicy("gang", nil), nil)
	if err != nil {
		t.Fatal(err)
	}
	for j, row := range plain.Run().Jobs {
		if row.Message != "" {
			t.Errorf("a policy without topology says %q of job %d", row.Message, j)
		}
	}
}
