package all_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/policytest"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const (
	evicting      = "enqueue, allocate, preempt, reclaim, backfill"
	capacityTiers = "priority, gang(enablePreemptable=false), conformance; capacity, nodeorder"
)

// twoTeams gives each of two queues some GPUs, and sends the last job to the second.
func twoTeams(cfg *sim.Config, gpus int64, cohort string) *sim.Config {
	q := quota.Queue{Name: "q", Cohort: cohort, Covers: [4]bool{true}, Nominal: quota.Amounts{gpus * 1000},
		Preemption: quota.Preemption{Reclaim: quota.Any}}
	cfg.Queues = []quota.Queue{q, q}
	cfg.Queues[1].Name, cfg.Jobs[len(cfg.Jobs)-1].Queue = "other", "other"
	return cfg
}

func TestVolcanoSkipsIdleSessions(t *testing.T) {
	cfg := cluster(t, 1, 4, job(1, 1e6, 4), job(12, 10, 4))
	if o := run(t, cfg, "volcano", params{"period": "10s"}).wantStarts(t, 20, 1e6+30); o.instants > 14 {
		t.Errorf("%d instants for 100,000 periods in which nothing changes", o.instants)
	}
}

func TestQuotaMapsOntoVolcanoAndYuniKorn(t *testing.T) {
	for _, policy := range []string{"volcano", "yunikorn"} {
		cfg := cluster(t, 1, 8, job(0, 100, 4), job(1, 10, 2), job(200, 10, 5))
		o := run(t, twoTeams(cfg, 4, ""), policy, nil).wantStarts(t, 0, 100, -1)
		o.wantGPUSeconds(t, ledger.BlockedQuota, 2*99)
		if j := o.Jobs[2]; !j.NeverFits || j.Message == "" {
			t.Errorf("%s: a job above its queue's limit: %+v", policy, j)
		}
		run(t, twoTeams(cfg, 4, "all"), policy, nil).wantStarts(t, 0, 1, 200)
	}
}

func TestProportionStallsGangsAboveTheirShare(t *testing.T) {
	cfg := twoTeams(cluster(t, 1, 8, job(0, 100, 6), job(0, 100, 6)), 4, "all")
	run(t, cfg, "volcano", params{"pods": "at-once"}).wantStarts(t, -1, -1)
	run(t, cfg, "volcano", nil).wantStarts(t, 0, 100) // the job that enqueue refuses has no pods
	run(t, cfg, "volcano", params{"tiers": capacityTiers}).wantStarts(t, 0, 100)
}

func TestVolcanoWaitsForItsVictims(t *testing.T) {
	cfg := cluster(t, 1, 4, job(0, 100, 3), job(5, 10, 2))
	cfg.Jobs[1].Priority, cfg.Timing.Termination = 1, 30*second
	o := run(t, cfg, "volcano", params{"actions": "allocate, preempt", "tiers": capacityTiers}).wantStarts(t, 0, 35)
	o.wantGPUSeconds(t, ledger.BlockedPreemption, 30)
	if j := o.Jobs[0]; j.Evictions[sim.CausePreempted] != 1 || j.Finish != 145*second {
		t.Errorf("the victim should lose one pod and start again at 45 s: %+v", j)
	}
	run(t, cfg, "volcano", params{"actions": evicting}).wantStarts(t, 0, 100) // enqueue refuses it
	cfg = twoTeams(cluster(t, 1, 4, job(0, 100, 4), job(5, 10, 2)), 2, "all")
	run(t, cfg, "volcano", params{"actions": evicting, "tiers": capacityTiers}).wantStarts(t, 0, 5)
}

func TestVolcanoTopology(t *testing.T) {
	cfg := cluster(t, 4, 1, job(0, 100, 1), job(0, 50, 1), job(1, 10, 2))
	cfg.Jobs[0].PodSets[0].Node, cfg.Jobs[1].PodSets[0].Node = "n0", "n2"
	run(t, cfg, "volcano", params{"mode": "soft"}).wantStarts(t, 0, 0, 1)
	run(t, cfg, "volcano", params{"mode": "hard"}).wantStarts(t, 0, 0, 50).wantGPUSeconds(t, ledger.BlockedTopology, 98)
	cfg = cluster(t, 2, 2, job(0, 10, 2), job(20, 10, 3))
	o := run(t, cfg, "volcano", params{"mode": "hard", "level": "host"}).wantStarts(t, 0, -1)
	if !slices.Equal(o.nodes(0), []int32{0, 0}) || !o.Jobs[1].NeverFits {
		t.Errorf("within one host: nodes %v, findings %v", o.nodes(0), o.Findings)
	}
}

func TestEvictingVolcanoKeepsTheInvariants(t *testing.T) {
	d, _ := policies.Lookup("volcano")
	for _, given := range []params{{"actions": evicting, "tiers": capacityTiers}, {"actions": evicting, "mode": "soft"}} {
		policytest.Check(t, func() sim.Policy { return d.New(given) })
	}
}

func TestInvalidSchedulerConfigurations(t *testing.T) {
	for _, c := range [][4]string{
		{"volcano", "actions", "allocate, shuffle", `"shuffle" is not modelled`},
		{"volcano", "actions", "", "expected the action allocate"},
		{"volcano", "tiers", "gang; gang", "twice"},
		{"volcano", "tiers", "proportion, capacity", "exclude each other"},
		{"volcano", "tiers", "binpack(binpack.wieght=2)", `no setting "binpack.wieght"`},
		{"volcano", "tiers", "binpack(binpack.weight=2", "expected NAME"},
		{"volcano", "queues", "a(weight=0)", "a number from 1"},
		{"volcano", "queues", "a(capability.gpu=NaN)", "a quantity"},
		{"volcano", "period", "-1s", "a duration"},
		{"yunikorn", "queues", "a", "a path"},
		{"yunikorn", "queues", "root(max.gpu=1)", "whole cluster"},
		{"yunikorn", "queues", "root.a(max.gpu)", "KEY=VALUE"},
		{"yunikorn", "weights", "gpus=1", `no setting "gpus"`},
		{"yunikorn", "timeout", "0s", "above 0s"},
	} {
		d, _ := policies.Lookup(c[0])
		if err := d.Check(c[1], c[2]); err == nil || !strings.Contains(err.Error(), c[3]) {
			t.Errorf("%q: got %v", c, err)
		}
	}
}

func TestQueueSettingsThatDoNotMapAreNamed(t *testing.T) {
	cfg := twoTeams(cluster(t, 1, 8, job(0, 1, 1)), 2, "all")
	for name, want := range map[string]string{"volcano": "limit of a cohort", "yunikorn": "only four small runs"} {
		d, _ := policies.Lookup(name)
		got := strings.Join(d.TypedNotes(name, params{"queues": "root.typo"}, cfg).Strings(), "\n")
		if !strings.Contains(got, want) || !strings.Contains(got, "root.typo") {
			t.Errorf("%s: notes %q", name, got)
		}
	}
}

func TestAntiAffinityUnderVolcanoAndYuniKorn(t *testing.T) {
	cfg := cluster(t, 3, 4, job(0, 50, 1), job(1, 100, 3), job(200, 10, 3))
	cfg.Jobs[0].PodSets[0].Request[topology.GPU] = 4000
	cfg.Jobs[1].AntiAffinity = []workloads.PodTerm{{Level: "host"}}
	cfg.Jobs[2].AntiAffinity = cfg.Jobs[1].AntiAffinity
	cfg.Actions = []sim.Action{{Time: 60 * second, Do: sim.DoDeactivate, Job: 1, Node: -1, Rank: -1},
		{Time: 60 * second, Do: sim.DoActivate, Job: 1, Node: -1, Rank: -1}}
	for _, policy := range []string{"volcano", "yunikorn"} {
		o := run(t, cfg, policy, nil).wantStarts(t, 0, 50, 200)
		if got := slices.Sorted(slices.Values(o.nodes(1))); !slices.Equal(got, []int32{0, 0, 1, 1, 2, 2}) {
			t.Errorf("%s: nodes of two admissions %v", policy, got)
		}
	}
}
