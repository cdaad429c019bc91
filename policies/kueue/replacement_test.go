package kueue

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// fault takes the named nodes down, or up, at a time.
func fault(c *topology.Cluster, at int64, up bool, names ...string) (list []sim.Action) {
	for _, name := range names {
		for n := range c.Nodes {
			if c.Nodes[n].Name == name {
				list = append(list, sim.Action{Time: at * sec, Node: int32(n), Do: map[bool]sim.ActionKind{true: sim.DoUp}[up]})
			}
		}
	}
	return list
}

func (s *runLog) evictions(job int, c sim.Cause) int32 { return s.r.Jobs[job].Evictions[c] }

// A failed node's pods move within the rack that was required, the others stay.
func TestReplacementInTheRequiredRack(t *testing.T) {
	c := rows(t, "4 4 4", "4 4 4")
	j := withTopology(job("J", 0, 2, 4, 100), need(workloads.TopologyRequired, "rack"))
	s := runTopology(t, c, nil, fault(c, 50, false, "r0-0"), j)
	if s.on(0, 0) != "r0-0:1 r0-1:1" || s.on(0, 50) != "r0-2:1" {
		t.Errorf("on %s, then %s", s.on(0, 0), s.on(0, 50))
	}
	if n := s.evictions(0, sim.CauseNode); n != 0 || s.r.Jobs[0].Finish != 150*sec {
		t.Errorf("evicted %d times, finished at %d", n, s.r.Jobs[0].Finish/sec)
	}
}

// The required rack has no other node: failing fast evicts at once, without a backoff, and
// the job starts in the other rack. Retrying waits until a node of the rack is back.
func TestReplacementThatFindsNothing(t *testing.T) {
	c := rows(t, "4 4", "4 4")
	j := withTopology(job("J", 0, 2, 4, 100), need(workloads.TopologyRequired, "rack"))
	faults := append(fault(c, 50, false, "r0-0"), fault(c, 200, true, "r0-0")...)
	s := runTopology(t, c, nil, faults, j)
	if s.evictions(0, sim.CauseNode) != 1 || s.on(0, 50) != "r1-0:1 r1-1:1" {
		t.Errorf("fail-fast: evicted %d times, then on %s", s.evictions(0, sim.CauseNode), s.on(0, 50))
	}
	s = runTopology(t, c, map[string]string{"replacement": "retry"}, faults, j)
	if s.evictions(0, sim.CauseNode) != 0 || s.on(0, 200) != "r0-0:1" || s.r.Jobs[0].Finish != 300*sec {
		t.Errorf("retry: evicted %d times, then on %s, finished at %d", s.evictions(0, sim.CauseNode), s.on(0, 200), s.r.Jobs[0].Finish/sec)
	}
	s = runTopology(t, c, map[string]string{"replacement": "evict"}, fault(c, 50, false, "r1-0"), j)
	if s.evictions(0, sim.CauseNode) != 0 {
		t.Error("a node the job does not use evicts it")
	}
}

// Retries after 1, 2, 4, ... s find capacity that was freed in the rack.
func TestReplacementIsRetried(t *testing.T) {
	c := rows(t, "4 4 4", "4")
	j := withTopology(job("J", 0, 2, 4, 100), need(workloads.TopologyRequired, "rack"))
	other := withTopology(job("O", 0, 1, 4, 55), need(workloads.TopologyRequired, "rack"))
	other.PodSets[0].Node = "r0-2"
	s := runTopology(t, c, map[string]string{"replacement": "retry"}, fault(c, 50, false, "r0-0"), j, other)
	if s.on(0, 57) != "r0-2:1" { // attempts at 50, 51, 53, 57: O ends at 55
		t.Errorf("bound again on %q at 57", s.on(0, 57))
	}
}

// A second failure before the replacement evicts the job. Consecutive failures are replaced by the
// tightest node anywhere, as the rack was only preferred.
func TestSecondFailureEvicts(t *testing.T) {
	c := rows(t, "4 4 4 4", "4")
	j := withTopology(job("J", 0, 2, 4, 100), need(workloads.TopologyPreferred, "rack"))
	s := runTopology(t, c, nil, fault(c, 50, false, "r0-0", "r0-1"), j)
	if s.evictions(0, sim.CauseNode) != 1 || s.on(0, 50) != "r0-2:1 r0-3:1" {
		t.Errorf("evicted %d times, then on %s", s.evictions(0, sim.CauseNode), s.on(0, 50))
	}
	s = runTopology(t, c, nil, append(fault(c, 50, false, "r0-0"), fault(c, 51, false, "r0-1")...), j)
	if s.evictions(0, sim.CauseNode) != 0 || s.on(0, 50) != "r1-0:1" || s.on(0, 51) != "r0-2:1" {
		t.Errorf("one after the other: evicted %d times, on %s and %s", s.evictions(0, sim.CauseNode), s.on(0, 50), s.on(0, 51))
	}
}

// A slice that lost half of itself is completed in its own rack, although the other racks
// have more room; a lost whole slice may go anywhere.
func TestReplacementKeepsSlices(t *testing.T) {
	c := rows(t, "2 2 2", "2 2 2", "6")
	ask := workloads.TopologyRequest{Mode: workloads.TopologyPreferred, Level: "rack", Slices: [3]workloads.Slice{{Level: "rack", Size: 4}}}
	s := runTopology(t, c, nil, fault(c, 50, false, "r0-0"), withTopology(job("S", 0, 8, 1, 100), ask))
	if s.on(0, 0) != "r0-0:2 r0-1:2 r1-0:2 r1-1:2" || s.on(0, 50) != "r0-2:2" {
		t.Errorf("on %s, then %s", s.on(0, 0), s.on(0, 50))
	}
	// As in Kueue, a slice-only request cannot replace part of a slice, so the job is evicted.
	ask = workloads.TopologyRequest{Mode: workloads.TopologySliceOnly, Slices: [3]workloads.Slice{{Level: "rack", Size: 4}}}
	s = runTopology(t, c, nil, fault(c, 50, false, "r0-0"), withTopology(job("S", 0, 8, 1, 100), ask))
	if s.evictions(0, sim.CauseNode) != 1 || s.on(0, 50) != "r0-1:2 r0-2:2 r1-0:2 r1-1:2" {
		t.Errorf("evicted %d times, then on %s", s.evictions(0, sim.CauseNode), s.on(0, 50))
	}
	ask.Slices[0] = workloads.Slice{Level: "host", Size: 2}
	s = runTopology(t, c, nil, fault(c, 50, false, "r0-0"), withTopology(job("S", 0, 4, 1, 100), ask))
	if s.on(0, 0) == "" || s.evictions(0, sim.CauseNode) != 0 {
		t.Errorf("on %s, evicted %d times", s.on(0, 0), s.evictions(0, sim.CauseNode))
	}
}

// One PodSet of a group is alone on the failed node. Both racks have an empty node, and the other rack comes first by name.
func TestReplacementKeepsAGroupInItsDomain(t *testing.T) {
	c := rows(t, "4", "4 4 4")
	j := withTopology(job("J", 0, 1, 4, 100), workloads.TopologyRequest{Mode: workloads.TopologyRequired, Level: "rack", Group: "g"})
	j.PodSets = append(j.PodSets, j.PodSets[0])
	j.PodSets[0].Name, j.PodSets[1].Name = "workers", "leader"
	for version, want := range map[string]string{"0.20.4": "r0-0:1", "0.20.5": "r1-2:1"} {
		s := runTopology(t, c, map[string]string{"version": version}, fault(c, 50, false, "r1-0"), j)
		if s.on(0, 0) != "r1-0:1 r1-1:1" || s.on(0, 50) != want {
			t.Errorf("%s: on %s and then on %s, want r1-0 and r1-1 and then %s", version, s.on(0, 0), s.on(0, 50), want)
		}
	}
}

// J loses its node while V, which was evicted at 49 s, keeps its two nodes until 59 s. H needs only one of them.
func TestReplacementWaitsForEvictions(t *testing.T) {
	c := rows(t, "4 4 4")
	jobs := []workloads.Job{job("J", 0, 1, 4, 100), job("V", 1, 2, 4, 100), job("H", 49, 1, 4, 100)}
	jobs[0].Priority, jobs[2].Priority = 1, 1
	for version, want := range map[string]int32{"0.20": 1, "0.21": 0} {
		cfg := &sim.Config{Cluster: c, Jobs: jobs, Actions: fault(c, 50, false, "r0-0"), Until: 10_000 * sec,
			Timing:    sim.Timing{EvictRelease: 10 * sec},
			PodsReady: sim.PodsReady{Enabled: true, Timeout: 600 * sec, RecoveryTimeout: 600 * sec, BackoffLimit: -1},
			Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{1_000_000}, Covers: [4]bool{true},
				Preemption: quota.Preemption{Within: quota.LowerPriority}}}}
		e, err := sim.New(cfg, NewPolicy("gang-topology", map[string]string{"version": version}), nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := e.Run().Jobs[0].Evictions[sim.CauseNode]; got != want {
			t.Errorf("%s: J is evicted %d times, want %d", version, got, want)
		}
	}
}

// Before 0.14 the pod stays pinned to the failed node until the recovery timeout.
func TestNoReplacementBefore014(t *testing.T) {
	c := rows(t, "4 4 4")
	j := withTopology(job("J", 0, 2, 4, 100), need(workloads.TopologyRequired, "rack"))
	s := runTopology(t, c, map[string]string{"version": "0.13"}, fault(c, 50, false, "r0-0"), j)
	if s.on(0, 50) != "" || s.r.Jobs[0].State != sim.Admitted {
		t.Errorf("moved to %s, state %d", s.on(0, 50), s.r.Jobs[0].State)
	}
}
