package kueue

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

var rackLeaf = map[string]string{"leaf": "rack", "mode": "required"}

// With racks as leaves, the Binder picks the host. Assignments count against the rack's capacity.
func TestLeavesAboveHosts(t *testing.T) {
	c := rows(t, "4 4", "4 4")
	a, b, d := job("A", 0, 4, 2, 100), job("B", 0, 4, 2, 50), job("C", 1, 2, 4, 10)
	s := runTopology(t, c, rackLeaf, nil, a, b, d)
	if got := s.on(0, 0); got != "r0-0:2 r0-1:2" {
		t.Errorf("A is on %s", got)
	}
	if got := s.on(1, 0); got != "r1-0:2 r1-1:2" {
		t.Errorf("B is on %s", got)
	}
	if s.start(2) != 50 || s.on(2, 50) != "r1-0:1 r1-1:1" {
		t.Errorf("C starts at %d on %s, want when B's rack is free", s.start(2), s.on(2, 50))
	}
}

// A 4-GPU pod is assigned to a rack with 2 free GPUs on each of two hosts. The readiness timeout
// evicts it at 310 s and 670 s; the third time a host frees up. With host leaves it stays queued.
func TestLeavesAboveHostsOverestimateCapacity(t *testing.T) {
	c := rows(t, "4 4")
	cfg := &sim.Config{Cluster: c, Until: 10_000 * sec, Jobs: []workloads.Job{job("A", 0, 1, 2, 1000), job("B", 0, 1, 2, 5000), job("C", 10, 1, 4, 10)},
		Queues:    []quota.Queue{{Name: "default", Nominal: quota.Amounts{1_000_000}, Covers: [4]bool{true}}},
		PodsReady: sim.PodsReady{Enabled: true, Timeout: 300 * sec, BackoffBase: 60 * sec, BackoffMax: 600 * sec, BackoffLimit: -1}}
	for i := range 2 {
		cfg.Jobs[i].PodSets[0].Node = fmt.Sprintf("r0-%d", i)
	}
	for _, e := range []struct {
		leaf     string
		timeouts int32
	}{{"host", 0}, {"rack", 2}} {
		run, err := sim.New(cfg, NewPolicy("gang-topology", map[string]string{"leaf": e.leaf, "version": "0.19"}), nil)
		if err != nil {
			t.Fatal(err)
		}
		r := run.Run()
		row := &r.Jobs[2]
		if n := row.Evictions[sim.CausePodsReady]; n != e.timeouts || row.FirstStart != 1000*sec {
			t.Errorf("leaf %s: %d timeouts, started at %d s", e.leaf, n, row.FirstStart/sec)
		}
	}
}

// A leader reduces its rack's capacity for workers. If a second PodSet fails, the first is undone.
func TestLeavesAboveHostsGroups(t *testing.T) {
	c := rows(t, "4 4", "4 4 4")
	ask := need(workloads.TopologyRequired, "rack")
	ask.Group = "g"
	led := job("led", 0, 4, 2, 10)
	led.PodSets[0].Topology = ask
	led.PodSets = append(led.PodSets, workloads.PodSet{Name: "leader", Count: 1, Request: led.PodSets[0].Request, Topology: ask})
	two := job("two", 1, 2, 4, 10)
	two.PodSets = append(two.PodSets, workloads.PodSet{Name: "more", Count: 3, Request: two.PodSets[0].Request})
	s := runTopology(t, c, rackLeaf, nil, led, two)
	if got := s.on(0, 0); got != "r1-0:2 r1-1:2 r1-2:1" {
		t.Errorf("the leader and its workers are on %s", got)
	}
	if s.start(1) != 10 {
		t.Errorf("the job of two PodSets starts at %d, want when both racks are free", s.start(1))
	}
}

// Slices stay in their racks, several to a block.
func TestLeavesAboveHostsSlices(t *testing.T) {
	c := rows(t, "2 2", "2 2 2")
	ask := workloads.TopologyRequest{Mode: workloads.TopologySliceOnly}
	ask.Slices[0] = workloads.Slice{Level: "rack", Size: 3}
	s := runTopology(t, c, rackLeaf, nil, withTopology(job("A", 0, 9, 1, 10), ask), withTopology(job("B", 0, 3, 1, 10), ask))
	if got := s.on(0, 0); got != "r0-0:2 r0-1:1 r1-0:2 r1-1:2 r1-2:2" {
		t.Errorf("A is on %s", got)
	}
	if s.start(1) != 10 {
		t.Errorf("B starts at %d, want when a rack has three again", s.start(1))
	}
}

// The first rack has 4 GPUs in all, but no node for a pod of 4. Only from 0.20 does Kueue see that.
func TestKueue020ChecksTheNodesOfALeaf(t *testing.T) {
	for _, e := range []struct {
		version, gates string
		starts         bool
	}{{"0.19", "", false}, {"0.20", "", true}, {"0.20", "TASNodeFeasibilityForAllLevels=false", false}} {
		cfg := &sim.Config{Cluster: rows(t, "2 2", "4 4"), Until: 100 * sec, Jobs: []workloads.Job{job("A", 0, 1, 4, 10)},
			Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{1_000_000}, Covers: [4]bool{true}}}}
		run, err := sim.New(cfg, NewPolicy("gang-topology", map[string]string{"leaf": "rack", "mode": "required", "version": e.version, "gates": e.gates}), nil)
		if err != nil {
			t.Fatal(err)
		}
		if start := run.Run().Jobs[0].FirstStart; (start >= 0) != e.starts {
			t.Errorf("%+v: the first start is %d", e, start)
		}
	}
}

// Six pods in slices of four need a host for four, and one for the other two.
func TestKueue020PlacesAPartialSlice(t *testing.T) {
	for _, e := range []struct {
		version, gates string
		starts         bool
	}{{"0.19.2", "", false}, {"0.20", "", true}, {"0.20", "TASPartialSlices=false", false}} {
		sliced := job("A", 0, 6, 1, 10)
		sliced.PodSets[0].Topology = workloads.TopologyRequest{Mode: workloads.TopologySliceOnly}
		sliced.PodSets[0].Topology.Slices[0] = workloads.Slice{Level: "host", Size: 4}
		cfg := &sim.Config{Cluster: rows(t, "2 4"), Until: 100 * sec, Jobs: []workloads.Job{sliced},
			Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{1_000_000}, Covers: [4]bool{true}}}}
		run, err := sim.New(cfg, NewPolicy("gang-topology", map[string]string{"version": e.version, "gates": e.gates}), nil)
		if err != nil {
			t.Fatal(err)
		}
		if start := run.Run().Jobs[0].FirstStart; (start >= 0) != e.starts {
			t.Errorf("%+v: the first start is %d", e, start)
		}
	}
}
