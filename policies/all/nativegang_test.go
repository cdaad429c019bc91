package all_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// asGang gives a job the gang policy, and further labels as keys and values in turn.
func asGang(j workloads.Job, labels ...string) workloads.Job {
	j.Labels = map[string]string{podsets.PolicyLabel: podsets.GangPolicy}
	for pair := range slices.Chunk(labels, 2) {
		j.Labels[pair[0]] = pair[1]
	}
	return j
}

func inOneRack(j workloads.Job) workloads.Job {
	j.PodSets[0].Topology = workloads.TopologyRequest{Mode: workloads.TopologyRequired, Level: "rack"}
	return j
}

// withTimers has only the backoffs. The scheduler's second begins half a second before the run's.
var withTimers = sim.Timing{PodBackoff: second, PodBackoffMax: 10 * second, SecondOffset: second / 2}

// Three of four hosts are free. A job of four pods takes them unless it is a gang, and then keeps the last job waiting.
func TestOnlyJobsWithTheGangPolicyAreBoundWhole(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 100, 1), job(10, 10, 4), job(20, 10, 1))
	run(t, cfg, "per-pod", nil).wantStarts(t, 0, 100, 110).wantGPUSeconds(t, ledger.Held, 270)
	run(t, cfg, "native-gang", nil).wantStarts(t, 0, 100, 20)

	cfg.Jobs[1] = asGang(cfg.Jobs[1])
	for _, policy := range []string{"per-pod", "gang"} {
		run(t, cfg, policy, nil).wantStarts(t, 0, 100, 20).wantGPUSeconds(t, ledger.Held, 0)
	}
}

func TestGangsAndSinglePodsPreemptEachOther(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 100, 4), asGang(withPriority(job(10, 10, 2), 1)))
	cfg.Timing.Termination = 30 * second
	run(t, cfg, "per-pod", nil).wantStarts(t, 0, 40).wantPreemptions(t, 2, 0)

	whole := asGang(job(0, 100, 4), podsets.DisruptionModeLabel, "PodGroup")
	cfg = cluster(t, 4, 1, whole, withPriority(job(10, 10, 1), 1))
	run(t, cfg, "per-pod", nil).wantStarts(t, 0, 10).wantGPUSeconds(t, ledger.Held, 0)
}

// The gang of four fails at 10 s. Its backoffs of 1, 2, 4, 8, 16 and then 20 s end at the next flush: 11.5, 14.5, 19.5, 28.5, 45.5,
// 66.5 s and so on. The nodes are free from 1,000 s, and its next retry is at 45.5 + 46 × 21 = 1,011.5 s.
func TestOnlyItsTimerRetriesAGang(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 1000, 1), job(10, 100, 4))
	cfg.Timing = withTimers
	run(t, cfg, "native-gang", params{"kubernetes": "1.36"}).wantStarts(t, 0, 1000)
	if o := run(t, cfg, "native-gang", nil).wantStarts(t, 0, 1011); o.instants > 10 {
		t.Errorf("%d instants: the retries that must fail are simulated", o.instants)
	}

	// A gang that comes 10 s later has its retries 10 s later, so at 1,000.5 s, and passes the older one.
	cfg = cluster(t, 4, 1, job(0, 1000, 1), job(10, 100, 4), job(20, 100, 4))
	cfg.Timing = withTimers
	run(t, cfg, "native-gang", nil).wantStarts(t, 0, 1116, 1000)
}

// Seven of twelve hosts run a job, and a gang of six arrives.
func TestVictimsFollowTheRelease(t *testing.T) {
	var jobs []workloads.Job
	for i := range int64(7) {
		jobs = append(jobs, job(i, 400, 1))
	}
	cfg := cluster(t, 12, 1, append(jobs, withPriority(job(30, 60, 6), 100))...)
	for release, want := range map[string][]int32{
		"1.36": {0, 0, 0, 0, 0, 0, 1, 0},
		"1.37": {1, 1, 1, 1, 1, 1, 0, 0},
		"1.38": {0, 0, 0, 0, 0, 0, 1, 0},
	} {
		run(t, cfg, "native-gang", params{"kubernetes": release}).wantPreemptions(t, want...)
	}

	// A gang that cannot fit evicts nothing.
	cfg.Jobs[0].Priority, cfg.Jobs[7].PodSets[0].Count, cfg.Until = 100, 12, 300*second
	for _, release := range []string{"1.37", "1.38"} {
		run(t, cfg, "native-gang", params{"kubernetes": release}).wantPreemptions(t, make([]int32, 8)...)
	}
}

// One host has an old pod of four GPUs, and the other has four young pods.
func TestKubernetes138TakesTheNodeWithTheFewestVictims(t *testing.T) {
	large, gang := job(0, 400, 1), withPriority(job(30, 60, 1), 1)
	large.PodSets[0].Request[0], gang.PodSets[0].Request[0] = 4000, 4000
	cfg := cluster(t, 2, 4, large, job(1, 400, 4), gang)
	run(t, cfg, "native-gang", nil).wantPreemptions(t, 1, 0, 0)
	run(t, cfg, "native-gang", params{"kubernetes": "1.36"}).wantPreemptions(t, 0, 4, 0)
}

// One host of each rack is free at first, and the whole second rack from 50 s.
func TestKueueDoesNotReadTheRackOfAPodGroup(t *testing.T) {
	pinned := job(0, 50, 1)
	pinned.PodSets[0].Node = "n2"
	cfg := cluster(t, 4, 1, job(0, 100, 1), pinned, asGang(inOneRack(job(1, 10, 2)), podsets.TopologyLabel, podsets.OfGroup))
	asItIs := params{"mode": "unconstrained"}
	run(t, cfg, "gang", nil).wantStarts(t, 0, 0, 50)
	run(t, cfg, "gang-topology", asItIs).wantStarts(t, 0, 0, -1)

	cfg.Jobs[2].Labels[podsets.TopologyLabel] = podsets.OfGroupAndKueue
	run(t, cfg, "gang-topology", asItIs).wantStarts(t, 0, 0, 50)
}

func TestGangsThatKubeSchedulerNeverPlaces(t *testing.T) {
	waves := asGang(job(0, 10, 4))
	waves.Completions, waves.MinMember = 6, 4
	invalid := asGang(job(0, 10, 2), podsets.PolicyLabel, podsets.InvalidGroup)
	for want, j := range map[sim.VerdictKind]workloads.Job{sim.Starvation: waves, sim.NeverFits: invalid} {
		o := run(t, cluster(t, 4, 1, j), "per-pod", nil)
		if len(o.Findings) != 1 || o.Findings[0].Kind != want {
			t.Errorf("findings = %v, want %v", o.Findings, want)
		}
	}
}

// Each of two gangs gets two of its three pods under a quota of four. They hold no node, but an operator has to separate them.
func TestTwoGangsSplitAResourceQuota(t *testing.T) {
	cfg := cluster(t, 8, 1, job(0, 10, 3), job(0, 10, 3))
	cfg.Queues[0].Covers[0], cfg.Queues[0].Nominal = true, quota.Amounts{4000}
	cfg.ResourceQuotas, cfg.Creation = []int32{0}, sim.Interleaved
	run(t, cfg, "native-gang", nil).wantStarts(t, -1, -1).wantGPUSeconds(t, ledger.Held, 0)

	cfg.Notice = sim.Notice{After: 3600 * second, Action: sim.Suspend}
	if o := run(t, cfg, "native-gang", nil); o.Interventions != 1 || slices.Min(o.starts()) < 3600 {
		t.Errorf("%d interventions and the starts %v, want 1 and both after an hour", o.Interventions, o.starts())
	}
}

// Every job must end, no gang may start in part, and the ledger must not depend on the classes of either part of the Binder.
func TestSomeGangsAmongSinglePods(t *testing.T) {
	for seed := range samples(8, 48) {
		r := rand.New(rand.NewPCG(seed, 212))
		var jobs []workloads.Job
		for i := range int64(120) {
			j := withPriority(job(20*i, 20+r.Int64N(300), 1), r.Int32N(3))
			switch r.IntN(6) {
			case 0:
				j.PodSets[0].Count = 2 + r.Int32N(6)
				j = asGang(j, podsets.DisruptionModeLabel, "PodGroup")
			case 1:
				j.PodSets[0].Count = 2 + r.Int32N(3)
				j = asGang(inOneRack(j), podsets.TopologyLabel, podsets.OfGroup, podsets.DisruptionModeLabel, "PodGroup")
			case 2:
				j.PodSets[0].Count, j.AntiAffinity = 2, []workloads.PodTerm{{Level: "host"}}
				j = asGang(j, podsets.DisruptionModeLabel, "PodGroup")
			}
			jobs = append(jobs, j)
		}
		cfg := cluster(t, 6, 2, jobs...)
		cfg.Seed, cfg.Timing = seed, []sim.Timing{sim.Instant, sim.Kubernetes}[seed%2]

		given := params{"kubernetes": []string{"1.35", "1.36", "1.37", "1.38"}[seed/2%4], "podPreemption": "on"}
		for _, policy := range []string{"per-pod", "gang", "native-gang"} {
			o := run(t, cfg, policy, given)
			if at := slices.IndexFunc(o.Jobs, func(j sim.JobRow) bool { return j.Finish < 0 }); at >= 0 {
				t.Errorf("seed %d, %s: job %d never ends: %v", seed, policy, at, o.Findings)
			}
			if seed%2 == 0 && given["kubernetes"] != "1.35" {
				o.wantGPUSeconds(t, ledger.Held, 0)
			}
		}

		byClass, _ := runCounting(t, cfg, "per-pod", true)
		byJob, _ := runCounting(t, cfg, "per-pod", false)
		if !reflect.DeepEqual(byClass.Books, byJob.Books) {
			t.Errorf("seed %d: the ledgers differ", seed)
		}
	}
}

// The second rack has a job, and the pods request only GPUs. The last job needs a whole rack, so it starts at once only if the
// gang has taken the fuller one.
func TestAGangTakesTheFullestRackByTheScoredResources(t *testing.T) {
	for name, c := range map[string]struct {
		given     params
		lastStart int64
	}{
		"CPUs and memory":     {nil, 101},
		"packing":             {params{"profile": "pack"}, 2},
		"spreading with GPUs": {params{"profile": "custom", "resources": "gpu=1,cpu=1,memory=1"}, 2},
	} {
		cfg := cluster(t, 4, 2, job(0, 1000, 1), inOneRack(job(1, 100, 2)), inOneRack(job(2, 10, 4)))
		cfg.Jobs[0].PodSets[0].Node = "n2"
		t.Run(name, func(t *testing.T) { run(t, cfg, "native-gang", c.given).wantStarts(t, 0, 1, c.lastStart) })
	}
}
