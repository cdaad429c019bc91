package all_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/policytest"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

var conservative = params{"reservations": "conservative"}

func backlog(t *testing.T, seed uint64) *sim.Config {
	r := rand.New(rand.NewPCG(seed, 0))
	hosts, submit := 2+r.IntN(5), int64(0)
	var jobs []workloads.Job
	for range 25 {
		submit += r.Int64N(6)
		j := job(submit, 1+r.Int64N(60), 1+r.Int32N(int32(hosts)))
		j.PodSets[0].Request[topology.GPU] *= 1 + r.Int64N(4)
		jobs = append(jobs, j)
	}
	return cluster(t, hosts, 4, jobs...)
}

// earliestStart returns when a job fits beside the jobs that had started when it became the head.
func earliestStart(cfg *sim.Config, o *outcome, head int) int64 {
	since := cfg.Jobs[head].Submit
	for _, j := range o.Jobs[:head] {
		since = max(since, j.FirstStart)
	}
	for at := since; ; at += second {
		used := make([]int64, len(cfg.Cluster.Nodes))
		for j, row := range o.Jobs {
			if j != head && (j < head || row.FirstStart < since) && row.Finish > at {
				for _, n := range o.nodes(j) {
					used[n] += cfg.Jobs[j].PodSets[0].Request[topology.GPU]
				}
			}
		}
		var room int64
		for _, milli := range used {
			room += (4000 - milli) / cfg.Jobs[head].PodSets[0].Request[topology.GPU]
		}
		if room >= int64(cfg.Jobs[head].Pods()) {
			return at
		}
	}
}

func TestEASYNeverDelaysTheHead(t *testing.T) {
	backfilled := 0
	for seed := range uint64(150) {
		cfg := backlog(t, seed)
		o := run(t, cfg, "backfill", params{"topology": []string{"off", "on"}[seed%2]})
		for j, row := range o.Jobs {
			if want := earliestStart(cfg, o, j); row.FirstStart < 0 || row.FirstStart > want {
				t.Fatalf("seed %d: job %d starts at %d, and fitted at %d", seed, j, row.FirstStart, want)
			}
		}
		if !slices.IsSorted(o.starts()) {
			backfilled++
		}
	}
	if backfilled < 100 {
		t.Errorf("only %d runs backfilled a job", backfilled)
	}
}

// Removing the later jobs moves no start. That is not so under EASY.
func TestConservativeDelaysNobody(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	delayedByEASY := 0
	for seed := range uint64(150) {
		cfg := backlog(t, seed)
		all, easy := run(t, cfg, "backfill", conservative).starts(), run(t, cfg, "backfill", nil).starts()
		for _, n := range []int{20, 15, 10} {
			cfg.Jobs = cfg.Jobs[:n]
			if got := run(t, cfg, "backfill", conservative).starts(); !slices.Equal(got, all[:n]) || slices.Min(all) < 0 {
				t.Fatalf("seed %d: starts %v alone, %v with later jobs", seed, got, all)
			}
		}
		if !slices.Equal(run(t, cfg, "backfill", nil).starts(), easy[:10]) {
			delayedByEASY++
		}
	}
	if delayedByEASY == 0 {
		t.Error("the cases do not tell EASY from conservative")
	}
}

func TestBackfillStartsAllJobsWithWrongEstimates(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range uint64(200) {
		cfg, r := backlog(t, seed), rand.New(rand.NewPCG(seed, 1))
		for i := range cfg.Jobs {
			j := &cfg.Jobs[i]
			j.RequestedTime, j.Tenant, j.Priority = r.Int64N(120)*second, string('a'+r.Int32N(3)), r.Int32N(5)/4
		}
		cfg.Timing = []sim.Timing{sim.Instant, sim.Kubernetes}[seed%2]
		for _, given := range []params{{"fairShareWeight": "1000"}, conservative, {"reservations": "conservative", "depth": "3", "fairShareWeight": "1000"}} {
			if starts := run(t, cfg, "backfill", given).starts(); slices.Min(starts) < 0 {
				t.Fatalf("seed %d, %v: starts %v", seed, given, starts)
			}
		}
	}
}

func TestBackfillPlansWithRequestedTimes(t *testing.T) {
	cfg := cluster(t, 2, 1, job(0, 100, 1), job(1, 10, 2), job(2, 10, 1))
	run(t, cfg, "backfill", nil).wantStarts(t, 0, 100, 2).wantGPUSeconds(t, ledger.BlockedReserved, 89)
	cfg.Jobs[2].RequestedTime = 99 * second
	run(t, cfg, "backfill", nil).wantStarts(t, 0, 100, 110)
	run(t, cfg, "backfill", params{"estimates": "actual"}).wantStarts(t, 0, 100, 2)
	cfg.Jobs[2].RequestedTime = 0
	run(t, cfg, "backfill", nil).wantStarts(t, 0, 100, 110)
	run(t, cfg, "backfill", params{"defaultTime": "1m"}).wantStarts(t, 0, 100, 2)
	d, _ := policies.Lookup("backfill")
	want := []string{"under b, gangplan assumes a requested time limit of 1d (defaultTime) for 1 job, because your input gives none. " +
		"To try exact limits, give --set 'policies[b].estimates=actual'"}
	if got := d.TypedNotes("b", nil, cfg).Strings(); !slices.Equal(got, want) {
		t.Errorf("notes %q", got)
	}
	cfg.Jobs[0].RequestedTime = 5000 * second // it ends early, and the reservations move forward
	run(t, cfg, "backfill", conservative).wantStarts(t, 0, 100, 110)
}

func TestBackfillPriority(t *testing.T) {
	cfg := cluster(t, 1, 1, job(0, 1000, 1), job(0, 10, 1), job(990, 10, 1))
	cfg.Jobs[2].Tenant = "new"
	run(t, cfg, "backfill", params{"fairShareWeight": "1000"}).wantStarts(t, 0, 1010, 1000)
	run(t, cfg, "backfill", nil).wantStarts(t, 0, 1000, 1010)
	// The old tenant has all usage and half the shares: a factor of 1/4, or 750 points less.
	run(t, cfg, "backfill", params{"fairShareWeight": "1000", "maxAge": "10m", "ageWeight": "748"}).wantStarts(t, 0, 1010, 1000)
	run(t, cfg, "backfill", params{"fairShareWeight": "1000", "maxAge": "10m", "ageWeight": "752"}).wantStarts(t, 0, 1000, 1010)
}

func TestBackfillCanShareAmongTheUsersOfOneTenant(t *testing.T) {
	cfg := cluster(t, 1, 1, job(0, 1000, 1), job(0, 10, 1), job(990, 10, 1))
	cfg.Jobs[0].User, cfg.Jobs[1].User, cfg.Jobs[2].User = "old", "old", "new"
	run(t, cfg, "backfill", params{"fairShareWeight": "1000"}).wantStarts(t, 0, 1000, 1010)
	run(t, cfg, "backfill", params{"fairShareWeight": "1000", "fairShareBy": "user"}).wantStarts(t, 0, 1010, 1000)
}

func TestBackfillSkipsJobsAboveTheirQuota(t *testing.T) {
	cfg := cluster(t, 1, 4, job(0, 100, 2), job(1, 10, 1), job(2, 500, 2), job(3, 10, 3))
	cfg.Queues = []quota.Queue{{Name: "q", Covers: [quota.Resources]bool{true}, Nominal: quota.Amounts{2000}}, {Name: "other"}}
	cfg.Jobs[2].Queue = "other"
	o := run(t, cfg, "backfill", nil).wantStarts(t, 0, 100, 2, -1)
	o.wantGPUSeconds(t, ledger.BlockedQuota, 1)
	if !o.Jobs[3].NeverFits {
		t.Error("a job above the whole quota has no verdict")
	}
}

func TestBackfillTopology(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 100, 1), job(1, 10, 2))
	for mode, want := range map[string][]int32{"off": {1, 2}, "on": {2, 3}} {
		if got := run(t, cfg, "backfill", params{"topology": mode}).nodes(1); !slices.Equal(got, want) {
			t.Errorf("topology %s: nodes %v, want %v", mode, got, want)
		}
	}
}

func TestBackfillRequeuesAfterANodeFailure(t *testing.T) {
	cfg := cluster(t, 3, 1, job(0, 100, 2))
	cfg.Actions = []sim.Action{{Time: 30 * second, Do: sim.DoDown, Job: -1}}
	if j := run(t, cfg, "backfill", nil).Jobs[0]; j.Requeues != 1 || j.Finish != 130*second {
		t.Errorf("%d requeues, finished at %d", j.Requeues, j.Finish)
	}
}

func TestDurationParameters(t *testing.T) {
	d, _ := policies.Lookup("backfill")
	for value, valid := range map[string]bool{"90s": true, "1.5d": true, "1d12h": true, "60": true, "1w": true, "": false, "-1h": false, "366d": false, "d": false} {
		if err := d.Check("defaultTime", value); (err == nil) != valid {
			t.Errorf("%q: %v", value, err)
		}
	}
}

func TestOtherModesKeepTheInvariants(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for name, given := range map[string]params{
		"backfill":     {"reservations": "conservative", "topology": "on", "estimates": "actual"},
		"coscheduling": {"rejectPercentage": "60"},
		"native-gang":  {"kubernetes": "1.35"},
	} {
		d, _ := policies.Lookup(name)
		t.Run(name, func(t *testing.T) { policytest.Check(t, func() sim.Policy { return d.New(given) }) })
	}
}

func TestBackfillReservesExtendedResources(t *testing.T) {
	cfg := cluster(t, 1, 8, job(0, 100, 1), job(1, 10, 2), job(2, 500, 1), job(3, 500, 1))
	cfg.Cluster.Nodes[0].Extended = map[string]int64{"rdma/ib": 2}
	for i := range 3 {
		cfg.Jobs[i].PodSets[0].Extended = map[string]int64{"rdma/ib": 1}
	}
	run(t, cfg, "backfill", nil).wantStarts(t, 0, 100, 110, 3)
}

// The second job leaves one node after its first wave, and ends at 20. The head waits for CPUs.
func TestBackfillUsesNodesOfPodsThatCompletedEarly(t *testing.T) {
	cfg := cluster(t, 2, 4, job(0, 100, 2), job(0, 10, 2), job(1, 10, 2), job(15, 500, 2))
	for _, j := range []int{0, 2} {
		cfg.Jobs[j].PodSets[0].Request[topology.CPU] = cfg.Cluster.Nodes[0].Allocatable[topology.CPU]
	}
	for _, j := range []int{1, 3} {
		cfg.Jobs[j].PodSets[0].Request[topology.GPU] *= 3
	}
	cfg.Jobs[1].Completions, cfg.Jobs[1].RequestedTime = 3, 1000*second
	cfg.Jobs = append(cfg.Jobs, job(15, 500, 1))
	cfg.Jobs[4].ID, cfg.Jobs[4].Row = "j4", 4
	run(t, cfg, "backfill", nil).wantStarts(t, 0, 0, 100, 20, 110)
}
