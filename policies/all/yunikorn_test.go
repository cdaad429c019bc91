package all_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestPlaceholderTimeout(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 1e6, 1), job(10, 10, 4), job(20, 10, 1))
	// The last job takes a node for 10 s before the shim sends the real pods, 1 s after the timeout.
	soft := run(t, cfg, "yunikorn", nil).wantStarts(t, 0, 1e6, 910)
	soft.wantGPUSeconds(t, ledger.Held, 3*(1e6-10)-10-2*1)
	run(t, cfg, "yunikorn", params{"schedulingInterval": "0s"}).wantStarts(t, 0, 1e6, 1e6+10)
	if soft.instants > 15 {
		t.Errorf("%d instants: waiting is not free", soft.instants)
	}
	hard := run(t, cfg, "yunikorn", params{"style": "Hard"}).wantStarts(t, 0, -1, 910)
	if hard.wantGPUSeconds(t, ledger.Held, 3*900); hard.Jobs[1].State != sim.Failed {
		t.Errorf("the gang should fail: %+v", hard.Jobs[1])
	}
}

func TestReservedNodeRefusesOtherPods(t *testing.T) {
	cfg := cluster(t, 2, 2, job(0, 100, 2), job(1, 10, 1), job(10, 500, 1), job(10, 500, 1))
	cfg.Jobs[1].PodSets[0].Request[topology.GPU] = 2000
	given := params{"weights": "gpu=1"}
	run(t, cfg, "yunikorn", given).wantStarts(t, 0, 100, 10, 100).wantGPUSeconds(t, ledger.BlockedReserved, 97)
	given["reservations"] = "off"
	run(t, cfg, "yunikorn", given).wantStarts(t, 0, 510, 10, 10)
}

// A queue that has ten of twelve GPUs yields until the other has its guarantee.
func TestLawsOfPreemption(t *testing.T) {
	for _, c := range []struct {
		name, victim, asker string
		evictions           int32
	}{
		{"up to the guarantee", "guaranteed.gpu=5", "guaranteed.gpu=5", 3},
		{"the victim keeps its guarantee", "guaranteed.gpu=9", "guaranteed.gpu=5", 1},
		{"the victim has no guarantee", "", "guaranteed.gpu=7", 3},
		{"no guarantee", "", "", 0},
		{"higher priority", "priority.offset=1", "guaranteed.gpu=5", 0},
		{"fence", "", "guaranteed.gpu=5 preemption.policy=fence", 0},
		{"a fence is one-way", "preemption.policy=fence", "guaranteed.gpu=5", 3},
		{"disabled", "preemption.policy=disabled", "guaranteed.gpu=5", 0},
		{"delay", "", "guaranteed.gpu=5 preemption.delay=10m", 0},
	} {
		for _, hosts := range []int{3, 8} { // the nodes are the limit, or the parent's max
			cfg := twoTeams(cluster(t, hosts, 4, job(0, 1000, 10), job(1, 1000, 5)), 0, "")
			cfg.Until, cfg.Timing.Termination = 500*second, 20*second
			o := run(t, cfg, "yunikorn", params{"style": "none",
				"queues": fmt.Sprintf("root.p(max.gpu=12), root.p.q(%s), root.p.other(%s)", c.victim, c.asker)})
			got := o.Jobs[0].Evictions[sim.CausePreempted]
			if got != c.evictions || len(o.nodes(1)) != 2+int(got) {
				t.Errorf("%s, %d hosts: %d evictions, want %d; nodes %v", c.name, hosts, got, c.evictions, o.nodes(1))
			}
		}
	}
}

func TestReclaimWithinCohortMapsOntoFences(t *testing.T) {
	cfg := twoTeams(cluster(t, 1, 4, job(0, 100, 4), job(5, 10, 2)), 2, "all")
	run(t, cfg, "yunikorn", nil).wantStarts(t, 0, 35)
	cfg.Queues[1].Preemption = quota.Preemption{}
	run(t, cfg, "yunikorn", nil).wantStarts(t, 0, 100)
}

// sized is a job of a queue whose pods have several GPUs each.
func sized(queue string, submit, duration int64, pods int32, gpus int64) workloads.Job {
	j := job(submit, duration, pods)
	j.Queue, j.PodSets[0].Request[topology.GPU] = queue, gpus*topology.Milli
	return j
}

// The queue q asks, and other has the victims. Hosts have 8 GPUs, and the delay is 30 s.
func TestYuniKornSelectsVictims(t *testing.T) {
	optedOut := sized("other", 2, 1000, 1, 8)
	optedOut.Labels = map[string]string{podsets.AllowPreemptionLabel: "false"}
	lowest := sized("other", 0, 1000, 1, 4)
	lowest.Priority = -1
	highest := sized("other", 2, 1000, 1, 4)
	highest.Priority = 1
	for _, c := range []struct {
		name         string
		hosts        int
		asker, owner int // guaranteed GPUs
		jobs         []workloads.Job
		start        int64   // of the last job
		evictions    []int32 // by job
	}{
		{"a victim above the unused guarantee is spared", 2, 4, 8,
			[]workloads.Job{sized("other", 0, 1000, 2, 8), sized("q", 10, 10, 1, 2)}, 1000, []int32{0, 0}},
		{"a victim below the ask is spared, although its node has the rest", 1, 8, 1,
			[]workloads.Job{sized("other", 0, 1000, 1, 4), sized("q", 10, 10, 1, 8)}, 1000, []int32{0, 0}},
		{"the victim's queue may fall below its guarantee", 1, 8, 4,
			[]workloads.Job{sized("other", 0, 1000, 1, 8), sized("q", 10, 10, 1, 8)}, 40, []int32{1, 0}},
		{"the newest goes first, whatever its priority", 1, 4, 1,
			[]workloads.Job{lowest, sized("other", 1, 1000, 1, 4), sized("q", 10, 10, 1, 4)}, 40, []int32{0, 1, 0}},
		{"the first pod of an application goes last", 1, 2, 1,
			[]workloads.Job{sized("other", 0, 1000, 3, 2), sized("other", 1, 1000, 1, 2), sized("q", 10, 10, 1, 2)},
			40, []int32{1, 0, 0}},
		{"a pod that opts out goes last", 2, 8, 1,
			[]workloads.Job{optedOut, sized("other", 3, 1000, 1, 8), sized("q", 10, 10, 1, 8)}, 40, []int32{0, 1, 0}},
		{"an ask preempts once, and at most two pods", 1, 8, 1,
			[]workloads.Job{sized("other", 0, 1000, 1, 2), sized("other", 1, 1000, 1, 2), sized("other", 2, 1000, 1, 2),
				sized("q", 10, 10, 1, 8)}, 1000, []int32{0, 1, 1, 0}},
		{"a failed attempt is repeated every 15 s", 2, 8, 1, // q lacks the guarantee until 47 s
			[]workloads.Job{sized("q", 0, 47, 1, 4), sized("other", 1, 1000, 1, 8), highest,
				sized("q", 10, 10, 1, 8)}, 55, []int32{0, 1, 0, 0}},
		{"a placeholder is a victim", 2, 16, 1,
			[]workloads.Job{sized("q", 0, 1000, 1, 8), sized("other", 1, 10, 2, 8), sized("q", 10, 10, 1, 8)},
			40, []int32{0, 0, 0}},
	} {
		cfg := twoTeams(cluster(t, c.hosts, 8, c.jobs...), 0, "")
		cfg.Jobs[len(c.jobs)-1].Queue = "q"
		o := run(t, cfg, "yunikorn", params{"style": "Hard",
			"queues": fmt.Sprintf("root.q(guaranteed.gpu=%d), root.other(guaranteed.gpu=%d)", c.asker, c.owner)})
		var evictions []int32
		for _, j := range o.Jobs {
			evictions = append(evictions, j.Evictions[sim.CausePreempted])
			if j.State == sim.Failed { // a gang that loses a placeholder has no timeout any more
				t.Errorf("%s: a job failed: %+v", c.name, j)
			}
		}
		if start := o.starts()[len(c.jobs)-1]; start != c.start || !slices.Equal(evictions, c.evictions) {
			t.Errorf("%s: start at %d s and evictions %v, want %d s and %v", c.name, start, evictions, c.start, c.evictions)
		}
	}
}

// Each ask fits into the guarantee, and none counts against it before it has its node.
func TestAsksTogetherPreemptBeyondTheirGuarantee(t *testing.T) {
	cfg := twoTeams(cluster(t, 2, 8, sized("q", 0, 1000, 2, 8), sized("other", 10, 10, 2, 8)), 0, "")
	run(t, cfg, "yunikorn", params{"queues": "root.q, root.other(guaranteed.gpu=8)"}).wantStarts(t, 0, 40)
}

// Each gang times out once. The younger one reserves its nodes while the older one has no asks.
func TestTimedOutGangYieldsItsReservations(t *testing.T) {
	cfg := cluster(t, 4, 8, job(0, 8000, 1), job(0, 6000, 1), job(0, 4000, 1), job(0, 2000, 1),
		sized("q", 60, 100, 3, 8), sized("q", 120, 100, 3, 8))
	run(t, cfg, "yunikorn", params{"weights": "gpu=1", "timeout": "5m"}).wantStarts(t, 0, 0, 0, 0, 8100, 8000)
}

func TestJobsOwnGangSettings(t *testing.T) {
	cfg := cluster(t, 2, 1, job(0, 1000, 1), job(10, 10, 2), job(20, 10, 1))
	cfg.Jobs[1].Labels = map[string]string{podsets.GangStyleLabel: "Hard", podsets.GangTimeoutLabel: "60s"}
	run(t, cfg, "yunikorn", nil).wantStarts(t, 0, -1, 70)
	run(t, cfg, "yunikorn", params{"style": "none"}).wantStarts(t, 0, 1000, 1010)
	cfg.Jobs[1].Labels[podsets.GangStyleLabel] = "Soft"
	run(t, cfg, "yunikorn", params{"style": "Hard"}).wantStarts(t, 0, 1000, 70)

	cfg.Jobs[1].Labels[podsets.GangTimeoutLabel] = "soon"
	d, _ := policies.Lookup("yunikorn")
	if notes := strings.Join(d.TypedNotes("yunikorn", nil, cfg).Strings(), "\n"); !strings.Contains(notes, `"soon"`) {
		t.Errorf("notes %q do not name the invalid timeout", notes)
	}
}

func TestJobWithoutTaskGroupsIsNoGang(t *testing.T) {
	cfg := cluster(t, 1, 2, job(0, 10, 2))
	fair := params{"queues": "root.q(application.sort.policy=fair)"}
	run(t, cfg, "yunikorn", fair).wantStarts(t, -1)
	cfg.Jobs[0].Labels = map[string]string{podsets.PlaceholdersLabel: "0"}
	run(t, cfg, "yunikorn", fair).wantStarts(t, 0)
}

func TestMaxWithoutPositiveAmountHasNoEffect(t *testing.T) {
	cfg := cluster(t, 1, 2, job(0, 10, 1))
	run(t, cfg, "yunikorn", params{"queues": "root.q(max.gpu=0)"}).wantStarts(t, 0)
	run(t, cfg, "yunikorn", params{"queues": "root.q(max.gpu=0 max.pods=5)"}).wantStarts(t, -1)
}
