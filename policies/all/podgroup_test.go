package all_test

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

func TestPermitWait(t *testing.T) {
	// Nine of ten pods fit. The last job gets its GPU when their wait times out.
	cfg := cluster(t, 10, 1, job(0, 1e6, 1), job(10, 10, 10), job(1000, 5, 1))
	o := run(t, cfg, "coscheduling", nil).wantStarts(t, 0, 1e6, 1030)
	o.wantGPUSeconds(t, ledger.BlockedReserved, 9*(1e6-15))
	if o.instants > 20 {
		t.Errorf("%d instants: equal rounds of waiting are not skipped", o.instants)
	}
	run(t, cfg, "coscheduling", params{"rejectPercentage": "9"}).wantStarts(t, 0, 1e6, 1000)
	run(t, cfg, "native-gang", params{"kubernetes": "1.35"}).wantStarts(t, 0, 1e6, 1210)
	run(t, cfg, "native-gang", nil).wantStarts(t, 0, 1e6, 1000).wantGPUSeconds(t, ledger.BlockedReserved, 0)
}

func TestGroupsThatNeverFitEnd(t *testing.T) {
	cfg := cluster(t, 10, 1, job(0, 10, 11), job(0, 10, 11), job(1, 10, 1))
	for name, given := range map[string]params{"coscheduling": nil, "native-gang": {"kubernetes": "1.35"}} {
		if o := run(t, cfg, name, given); o.instants > 20 || !o.Jobs[0].NeverFits {
			t.Errorf("%s: %d instants, findings %v", name, o.instants, o.Findings)
		}
	}
}

func TestGroupBindsAtItsMinimum(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 50, 2), job(1, 100, 4))
	cfg.Jobs[1].PodSets[0].MinCount = 2
	for _, name := range []string{"coscheduling", "native-gang"} {
		if got := run(t, cfg, name, nil).wantStarts(t, 0, 1).nodes(1); !slices.Equal(got, []int32{2, 3, 0, 1}) {
			t.Errorf("%s: nodes %v", name, got)
		}
	}
}

func TestWorkloadAwarePreemption(t *testing.T) {
	cfg := cluster(t, 1, 4, job(0, 100, 2), job(1, 100, 2), job(2, 10, 5), job(3, 10, 2))
	cfg.Jobs[2].Priority, cfg.Jobs[3].Priority, cfg.Timing.Termination = 1, 1, 30*second
	o := run(t, cfg, "native-gang", params{"disruptionMode": "PodGroup"}).wantStarts(t, 0, 1, -1, 33)
	if o.Jobs[0].Requeues != 0 || o.Jobs[1].Requeues != 1 || o.Jobs[1].Finish != 143*second {
		t.Errorf("the newer job alone should be the victim, once: %+v", o.Jobs[:2])
	}
	run(t, cfg, "native-gang", params{"preemption": "off"}).wantStarts(t, 0, 1, -1, 100)
}

func TestRequiredTopology(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 100, 1), job(0, 50, 1), job(1, 10, 2))
	cfg.Jobs[1].PodSets[0].Node = "n2"
	cfg.Jobs[2].PodSets[0].Topology = workloads.TopologyRequest{Mode: workloads.TopologyRequired, Level: "rack"}
	run(t, cfg, "native-gang", nil).wantStarts(t, 0, 0, 50).wantGPUSeconds(t, ledger.BlockedTopology, 98)
	run(t, cfg, "backfill", nil).wantStarts(t, 0, 0, 50)
	run(t, cfg, "coscheduling", nil).wantStarts(t, 0, 0, 1)
	cfg.Queues[0].Covers[0], cfg.Queues[0].Nominal = true, quota.Amounts{3000}
	d, _ := policies.Lookup("coscheduling")
	if got := d.TypedNotes("c", nil, cfg).Strings(); !slices.Equal(got, []string{"c ignores queue quotas, required topology"}) {
		t.Errorf("notes %q", got)
	}
}

func TestKueueWithTopologyIgnoresADomainThatPodSetsShare(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 10, 2))
	cfg.Jobs[0].Labels = map[string]string{podsets.SharedDomainLabel: "on"}
	for name, want := range map[string]bool{"gang-topology": true, "volcano": false} {
		d, _ := policies.Lookup(name)
		notes := d.TypedNotes(name, nil, cfg)
		if slices.Contains(notes.IgnoredSettings(), notice.SharedDomain) != want {
			t.Errorf("%s: notes = %q", name, notes.Sentences())
		}
	}
}

func TestGroupLargerThanItsDomainNeverFits(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 10, 3))
	cfg.Jobs[0].PodSets[0].Topology = workloads.TopologyRequest{Mode: workloads.TopologyRequired, Level: "rack"}
	o := run(t, cfg, "native-gang", nil).wantStarts(t, -1)
	if len(o.Findings) != 1 || o.Findings[0].Detail != "needs 3 GPUs in one rack, and the largest has 2" {
		t.Errorf("findings %v", o.Findings)
	}
}

// The first attempt is rolled back, and must leave no count behind.
func TestAntiAffinityCountsAssumedPods(t *testing.T) {
	cfg := cluster(t, 2, 4, job(0, 50, 4), job(1, 10, 2))
	cfg.Jobs[0].PodSets[0].Node = "n0"
	cfg.Jobs[1].AntiAffinity = []workloads.PodTerm{{Level: "host"}}
	for _, given := range []params{nil, {"kubernetes": "1.35"}} {
		if got := run(t, cfg, "native-gang", given).wantStarts(t, 0, 50).nodes(1); len(got) != 2 || got[0] == got[1] {
			t.Errorf("nodes %v", got)
		}
	}
}

func TestPodsInPermitBindToANodeThatWasCordonedSince(t *testing.T) {
	cfg := cluster(t, 2, 8, job(0, 30, 1), job(1, 10, 16))
	cfg.Actions = []sim.Action{{Time: 10 * second, Do: sim.DoCordon, Job: -1, Node: 1}}
	if got := run(t, cfg, "coscheduling", nil).starts(); got[1] != 30 {
		t.Errorf("the jobs start at %v, want the second at 30", got)
	}
}

func TestPodGroupsBreakTiesAsPerPodDoes(t *testing.T) {
	cfg := cluster(t, 32, 1, job(0, 10, 4))
	inOrder := []int32{0, 1, 2, 3}
	for _, ties := range []string{"first", "random"} {
		want := run(t, cfg, "per-pod", params{"ties": ties}).nodes(0)
		if slices.Equal(want, inOrder) != (ties == "first") {
			t.Fatalf("per-pod with ties %s: nodes %v", ties, want)
		}
		for _, policy := range []string{"native-gang", "coscheduling"} {
			if got := run(t, cfg, policy, params{"ties": ties}).nodes(0); !slices.Equal(got, want) {
				t.Errorf("%s with ties %s: nodes %v, want %v", policy, ties, got, want)
			}
		}
	}
}

// Four single pods fill two racks of two hosts. At 10 s, one host of each rack is free, and at 100 s all are. The gang of
// two waits for a whole rack. The last two gangs fit no rack, although each PodSet of the last does, and so start at once.
func TestRequiredLevelHoldsForGangsThatFitADomain(t *testing.T) {
	twoSets := job(300, 10, 2)
	twoSets.PodSets = append(twoSets.PodSets, twoSets.PodSets[0])
	twoSets.PodSets[1].Name = "other"
	cfg := cluster(t, 4, 1, job(0, 10, 1), job(0, 100, 1), job(0, 10, 1), job(0, 100, 1), job(20, 10, 2), job(200, 10, 3), twoSets)

	for version, start := range map[string]int64{"1.35": 20, "1.36": 100, "1.37": 100} {
		given := params{"kubernetes": version, "requiredLevel": "rack"}
		run(t, cfg, "native-gang", given).wantStarts(t, 0, 0, 0, 0, start, 200, 300)
	}
	run(t, cfg, "native-gang", nil).wantStarts(t, 0, 0, 0, 0, 20, 200, 300)
}
