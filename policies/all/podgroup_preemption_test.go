package all_test

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// groupPolicies are the variants of kube-scheduler with gangs.
var groupPolicies = []struct {
	name  string
	given params
}{{"coscheduling", nil}, {"native-gang", params{"kubernetes": "1.35"}}, {"native-gang", nil}}

func withPriority(j workloads.Job, priority int32) workloads.Job {
	j.Priority = priority
	return j
}

// wantPreemptions compares how often each job, or a pod of it, was preempted.
func (o *outcome) wantPreemptions(t *testing.T, want ...int32) *outcome {
	t.Helper()
	var got []int32
	for _, j := range o.Jobs {
		got = append(got, j.Evictions[sim.CausePreempted])
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s: preemptions %v, want %v", o.Policy, got, want)
	}
	return o
}

func TestGroupsPreemptTheFewestAndLeastImportantPods(t *testing.T) {
	for _, p := range groupPolicies {
		// One host is free, so the second pod alone needs a victim: the newest of the lowest priority.
		cfg := cluster(t, 4, 1, withPriority(job(0, 100, 1), 1), job(1, 100, 1), job(2, 100, 1), withPriority(job(10, 10, 2), 2))
		run(t, cfg, p.name, p.given).wantStarts(t, 0, 1, 2, 10).wantPreemptions(t, 0, 0, 1, 0)
		cfg.Timing.Termination = 30 * second
		run(t, cfg, p.name, p.given).wantStarts(t, 0, 1, 2, 40).wantPreemptions(t, 0, 0, 1, 0)
		cfg.Jobs[3].NoPreempt = true
		run(t, cfg, p.name, p.given).wantPreemptions(t, 0, 0, 0, 0)
	}
}

func TestDisruptionMode(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 100, 4), withPriority(job(10, 10, 2), 1))
	for _, p := range groupPolicies {
		run(t, cfg, p.name, p.given).wantPreemptions(t, 2, 0).wantGPUSeconds(t, ledger.Held, 20)
	}
	whole := params{"disruptionMode": "PodGroup"}
	run(t, cfg, "native-gang", whole).wantPreemptions(t, 1, 0).wantGPUSeconds(t, ledger.Held, 0)
	cfg.Jobs[0].Labels = map[string]string{podsets.DisruptionModeLabel: "PodGroup"}
	run(t, cfg, "native-gang", nil).wantPreemptions(t, 1, 0)
	cfg.Jobs[0].Labels[podsets.DisruptionModeLabel] = "Pod"
	run(t, cfg, "native-gang", whole).wantPreemptions(t, 2, 0)
}

func TestMinResourcesPreventPreemptionAndPermitWaits(t *testing.T) {
	cfg := cluster(t, 1, 1, job(0, 100, 1), withPriority(job(10, 10, 1), 1))
	run(t, cfg, "coscheduling", params{"minResources": "on"}).wantStarts(t, 0, 100)
	run(t, cfg, "coscheduling", params{"preemption": "off"}).wantStarts(t, 0, 100)
	cfg.Jobs[1].Labels = map[string]string{podsets.MinResourcesLabel: "on"}
	run(t, cfg, "coscheduling", nil).wantStarts(t, 0, 100)
	run(t, cfg, "native-gang", nil).wantStarts(t, 0, 10)

	cfg = cluster(t, 10, 1, job(0, 1000, 1), job(10, 10, 10))
	run(t, cfg, "coscheduling", params{"minResources": "on"}).wantStarts(t, 0, 1000).wantGPUSeconds(t, ledger.BlockedReserved, 0)
}

func TestPreemptionRejectsAGroupInPermit(t *testing.T) {
	cfg := cluster(t, 10, 1, job(0, 1000, 1), job(10, 10, 10), withPriority(job(20, 5, 2), 1))
	for _, p := range groupPolicies {
		run(t, cfg, p.name, p.given).wantStarts(t, 0, 1000, 20).wantPreemptions(t, 0, 0, 0)
	}
}

func TestPodsAboveTheMinimumPreemptUnderCoscheduling(t *testing.T) {
	cfg := cluster(t, 2, 1, job(0, 100, 1), withPriority(job(10, 10, 2), 1))
	cfg.Jobs[1].PodSets[0].MinCount = 1
	run(t, cfg, "coscheduling", nil).wantPreemptions(t, 1, 0)
}

func TestGroupsThatAwaitVictimsDoNotWakeEachOther(t *testing.T) {
	// Each of two groups has its minimum on a node of its own, and its second pod waits for a victim.
	cfg := cluster(t, 2, 2, job(0, 100, 2), withPriority(job(10, 50, 2), 1), withPriority(job(10, 50, 2), 1), job(11, 1, 1))
	cfg.Jobs[1].PodSets[0].MinCount, cfg.Jobs[1].PodSets[0].Node = 1, "n0"
	cfg.Jobs[2].PodSets[0].MinCount, cfg.Jobs[2].PodSets[0].Node = 1, "n1"
	cfg.Timing.Termination = 30 * second
	run(t, cfg, "coscheduling", nil).wantPreemptions(t, 2, 0, 0, 0)
}

// The victim's replacement would fit beside its terminating pod, but the nominated pod repels it.
func TestNominatedGroupRepelsItsVictim(t *testing.T) {
	cfg := cluster(t, 1, 4, job(0, 100, 1), withPriority(job(10, 10, 1), 1))
	cfg.Jobs[0].Labels, cfg.Timing.Termination = map[string]string{"app": "low"}, 30*second
	low := []topology.Requirement{{Key: "app", Operator: topology.In, Values: []string{"low"}}}
	cfg.Jobs[1].AntiAffinity = []workloads.PodTerm{{Level: "host", Of: &workloads.PodSelector{Match: low}}}
	run(t, cfg, "native-gang", params{"disruptionMode": "PodGroup"}).wantStarts(t, 0, 40).wantPreemptions(t, 1, 0)
}

// The group in Permit is on other nodes than the preemptor's, and repels it from the whole rack.
func TestPreemptionRejectsAGroupInPermitThatRepels(t *testing.T) {
	cfg := cluster(t, 2, 1, job(0, 10, 2), withPriority(job(10, 5, 1), 1))
	cfg.Jobs[0].Labels, cfg.Jobs[0].PodSets[0].Node = map[string]string{"app": "low"}, "n0"
	low := []topology.Requirement{{Key: "app", Operator: topology.In, Values: []string{"low"}}}
	cfg.Jobs[1].AntiAffinity = []workloads.PodTerm{{Level: "rack", Of: &workloads.PodSelector{Match: low}}}
	cfg.Jobs[1].PodSets[0].Node = "n1"
	run(t, cfg, "native-gang", params{"kubernetes": "1.35"}).wantStarts(t, -1, 10)
}

// The first job's pod is deleted and terminates for ten minutes, while its replacement starts on
// the third host. The terminating pod is still the oldest, so the second job is the victim.
func TestTerminatingPodKeepsItsStartTime(t *testing.T) {
	cfg := cluster(t, 3, 1, job(0, 9000, 1), job(600, 9000, 1), withPriority(job(3720, 10, 1), 1))
	cfg.Jobs[0].Termination, cfg.Jobs[1].Termination = workloads.DelayOf(600*second), workloads.DelayOf(second)
	cfg.Actions = []sim.Action{{Time: 3600 * second, Do: sim.DoDeletePod, Job: 0, Node: -1},
		{Time: 3660 * second, Do: sim.DoCordon, Job: -1, Node: 2}}
	run(t, cfg, "per-pod", nil).wantStarts(t, 0, 600, 3721).wantPreemptions(t, 0, 1, 0)
}
