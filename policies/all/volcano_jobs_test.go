package all_test

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/policytest"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

const hierarchyTiers = "priority, gang, conformance; capacity(enableHierarchy=true), nodeorder"

// At 100 s the second job has waited with its pods, and the third is enqueued.
func TestPodsThatWaitGoBeforeANewlyEnqueuedJob(t *testing.T) {
	cfg := cluster(t, 1, 5, job(0, 100, 5), job(1, 10, 1), job(2, 10, 5))
	cfg.Jobs[2].Priority = 1
	roomy := params{"tiers": "priority, gang; overcommit(overcommit-factor=1.3)"}
	run(t, cfg, "volcano", roomy).wantStarts(t, 0, 100, 110)
	cfg.Jobs[2].PodsAtOnce = true
	run(t, cfg, "volcano", roomy).wantStarts(t, 0, 110, 100)
}

func TestOnlyAVolcanoJobIsPlacedASessionLater(t *testing.T) {
	cfg := cluster(t, 1, 2, job(1, 100, 1), job(1, 100, 1))
	cfg.Jobs[1].PodsAtOnce, cfg.Timing.PodCreate = true, second
	run(t, cfg, "volcano", params{"period": "10s"}).wantStarts(t, 20, 10)
}

func TestPodGroupWithoutMinResourcesIsEnqueuedAtOnce(t *testing.T) {
	cfg := cluster(t, 1, 4, job(0, 100, 4), job(5, 10, 4))
	cfg.Jobs[1].Priority = 1
	run(t, cfg, "volcano", params{"actions": evicting}).wantStarts(t, 0, 100)
	cfg.Jobs[1].NoMinResources = true
	run(t, cfg, "volcano", params{"actions": evicting}).wantStarts(t, 0, 5)
}

func TestVolcanoSparesProtectedPods(t *testing.T) {
	for name, protect := range map[string]func(*workloads.Job){
		"not preemptable": func(j *workloads.Job) { j.PodSets[0].NotPreemptable = true },
		"kube-system":     func(j *workloads.Job) { j.Namespace = "kube-system" },
	} {
		t.Run(name, func(t *testing.T) {
			cfg := cluster(t, 1, 4, job(0, 100, 4), job(5, 10, 4))
			cfg.Jobs[1].Priority = 1
			run(t, cfg, "volcano", params{"actions": "allocate, preempt"}).wantStarts(t, 0, 5)
			protect(&cfg.Jobs[0])
			run(t, cfg, "volcano", params{"actions": "allocate, preempt"}).wantStarts(t, 0, 100)
		})
	}
}

func TestClosedQueueStartsNoJob(t *testing.T) {
	cfg := twoTeams(cluster(t, 1, 8, job(0, 10, 1), job(0, 10, 1)), 4, "all")
	for _, actions := range []string{"enqueue, allocate", "allocate, preempt, reclaim"} {
		closed := params{"actions": actions, "queues": "other(state=Closed)"}
		run(t, cfg, "volcano", closed).wantStarts(t, 0, -1)
		wantVerdict(t, cfg, "volcano", closed, "its queue is closed")
	}
	cfg.Queues[1].Stopped = true
	wantVerdict(t, cfg, "volcano", nil, "its queue is closed")
}

func TestClosedParentClosesItsDescendants(t *testing.T) {
	const queues = "org(state=Closed), lab(parent=org), other(parent=lab)"
	cfg := twoTeams(cluster(t, 1, 8, job(0, 10, 1), job(0, 10, 1)), 4, "all")
	for _, tiers := range []string{hierarchyTiers, capacityTiers} {
		closed := params{"tiers": tiers, "queues": queues}
		run(t, cfg, "volcano", closed).wantStarts(t, 0, -1)
		wantVerdict(t, cfg, "volcano", closed, "its queue is closed")
	}
}

func TestParentQueueLimitsItsChildren(t *testing.T) {
	const queues = "lab(capability.gpu=4), q(parent=lab), other(parent=lab)"
	cfg := twoTeams(cluster(t, 1, 8, job(0, 100, 4), job(1, 10, 4)), 4, "all")
	for _, actions := range []string{"enqueue, allocate", "allocate"} {
		run(t, cfg, "volcano", params{"actions": actions, "tiers": hierarchyTiers, "queues": queues}).wantStarts(t, 0, 100)
	}
	run(t, cfg, "volcano", params{"tiers": capacityTiers, "queues": queues}).wantStarts(t, 0, 1)

	cfg = twoTeams(cfg, 2, "all") // the cohort is the parent, with 4 GPUs
	run(t, cfg, "volcano", params{"tiers": hierarchyTiers}).wantStarts(t, 0, 100)

	d, _ := policies.Lookup("volcano")
	if err := d.Check("queues", "a(parent=b), b(parent=a)"); err == nil || !strings.Contains(err.Error(), "cycle") {
		t.Errorf("a cycle of parents: %v", err)
	}
	policytest.Check(t, func() sim.Policy { return d.New(params{"actions": evicting, "tiers": hierarchyTiers}) })
}

// The idle queue q has the lowest share, but its sibling has used up that of their parent.
func TestHierarchyOrdersQueuesByTheirBranches(t *testing.T) {
	cfg := cluster(t, 1, 4, job(0, 100, 2), job(0, 100, 1), job(1, 10, 1), job(1, 10, 1))
	cfg.Queues = []quota.Queue{{Name: "q"}, {Name: "sibling"}, {Name: "other"}}
	for i, name := range []string{"sibling", "other", "q", "other"} {
		cfg.Jobs[i].Queue = name
	}
	const queues = "lab(deserved.gpu=2), q(parent=lab deserved.gpu=1), sibling(parent=lab deserved.gpu=1), other(deserved.gpu=2)"
	run(t, cfg, "volcano", params{"tiers": hierarchyTiers, "queues": queues}).wantStarts(t, 0, 0, 11, 1)
	run(t, cfg, "volcano", params{"tiers": capacityTiers, "queues": queues}).wantStarts(t, 0, 0, 1, 11)
}

// A job of two pods and 100 s of work loses its first pod at 10 s. Pods take 5 s to terminate.
func TestJobPolicies(t *testing.T) {
	type policy = workloads.LifecyclePolicy
	evicted := func(action workloads.LifecycleAction) policy {
		return policy{Event: workloads.PodEvicted, Action: action}
	}
	for name, c := range map[string]struct {
		policies []policy
		maxRetry int32
		do       sim.ActionKind
		end      int64 // s; -1 if the job fails
		requeues int32
	}{
		"none":              {nil, 0, sim.DoDeletePod, 115, 0},
		"RestartJob":        {[]policy{evicted(workloads.RestartJob)}, 0, sim.DoDeletePod, 120, 1},
		"last retry":        {[]policy{evicted(workloads.RestartJob)}, 1, sim.DoDeletePod, -1, 0},
		"RestartTask":       {[]policy{evicted(workloads.RestartTask)}, 0, sim.DoDeletePod, 120, 0},
		"RestartPod":        {[]policy{evicted(workloads.RestartPod)}, 0, sim.DoDeletePod, 115, 0},
		"AbortJob":          {[]policy{evicted(workloads.AbortJob)}, 0, sim.DoDeletePod, -1, 0},
		"another event":     {[]policy{evicted(workloads.AbortJob)}, 0, sim.DoFailPod, 110, 0},
		"PodFailed":         {[]policy{{Event: workloads.PodFailed, Action: workloads.TerminateJob}}, 0, sim.DoFailPod, -1, 0},
		"replaced in time":  {[]policy{{Event: workloads.PodEvicted, Action: workloads.AbortJob, Timeout: second}}, 0, sim.DoDeletePod, 115, 0},
		"PodSet before job": {[]policy{evicted(workloads.AbortJob), {Event: workloads.PodEvicted, Action: workloads.RestartJob, PodSet: "w"}}, 0, sim.DoDeletePod, 120, 1},
	} {
		for _, scheduler := range []string{"volcano", "gang"} {
			cfg := cluster(t, 1, 2, job(0, 100, 2))
			j := &cfg.Jobs[0]
			j.PodSets[0].Name, j.Policies, j.MaxRetry = "w", c.policies, c.maxRetry
			cfg.Timing.Termination = 5 * second
			cfg.Actions = []sim.Action{{Time: 10 * second, Do: c.do, Node: -1}}
			got := run(t, cfg, scheduler, nil).Jobs[0]
			end := got.Finish / second
			if got.State == sim.Failed {
				end = -1
			}
			if end != c.end || got.Requeues != c.requeues {
				t.Errorf("%s under %s: end %d and %d requeues, want %d and %d", name, scheduler, end, got.Requeues, c.end, c.requeues)
			}
		}
	}
}

func TestPendingPodTimesOut(t *testing.T) {
	cfg := cluster(t, 1, 2, job(0, 100, 2), job(1, 10, 2), job(90, 10, 2))
	abort := []workloads.LifecyclePolicy{{Event: workloads.PodPending, Action: workloads.AbortJob, Timeout: 30 * second}}
	cfg.Jobs[1].Policies, cfg.Jobs[2].Policies = abort, abort
	run(t, cfg, "volcano", params{"actions": "allocate"}).wantStarts(t, 0, -1, 100)
}

// The job of q has a pod above its minimum, so gang offers it although q is within its share. Its
// replacement then goes first, because q has the lower share.
func TestReclaimLoopsUnlessProportionDecides(t *testing.T) {
	cfg := twoTeams(cluster(t, 2, 4, job(0, 100, 2), job(0, 100, 1), job(0, 100, 1), job(1, 10, 1)), 4, "all")
	cfg.Jobs[0].PodSets[0].Role, cfg.Jobs[0].PodSets[0].Node = &workloads.Role{MinReady: 1}, "n0"
	for i, gpus := range []int64{1000, 3000, 1000, 2000} {
		cfg.Jobs[i].PodSets[0].Request[0] = gpus
	}
	cfg.Jobs[1].Queue, cfg.Jobs[1].PodSets[0].Node = "other", "n1"
	cfg.Jobs[2].Queue, cfg.Jobs[2].PodSets[0].Node = "other", "n0"
	const actions = "enqueue, allocate, reclaim"
	wantVerdict(t, cfg, "volcano", params{"actions": actions}, "the same pod was preempted")
	remedy := "priority, gang(enableReclaimable=false), conformance(enableReclaimable=false); drf, proportion"
	if got := run(t, cfg, "volcano", params{"actions": actions, "tiers": remedy}).Jobs[0]; got.Evictions[sim.CausePreempted] != 0 {
		t.Errorf("a queue within its share lost %d pods", got.Evictions[sim.CausePreempted])
	}
}
