package policytest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// hookCase varies a random configuration and the parameters of Kueue in what the hooks touch: the number of queues in
// the cohort, every policy of preemption, blockAdmission, deleted jobs, fair sharing and the leaf.
func hookCase(seed uint64) (cfg *sim.Config, base string, params map[string]string) {
	draws := uint64(1000)
	below := func(n int) int {
		draws++
		return int(rng.ID2(seed, draws) % uint64(n))
	}
	pick := func(values ...string) string { return values[below(len(values))] }

	cfg = randomConfig(seed)
	cfg.Until = 90 * minute
	cfg.PodsReady.BlockAdmission = below(4) == 0
	for i := range 10 * below(2) {
		q := cfg.Queues[i%2]
		q.Name = fmt.Sprint("q", i)
		q.Nominal[0] /= 4
		cfg.Queues = append(cfg.Queues, q)
	}
	for i := range cfg.Queues {
		cfg.Queues[i].Preemption.Within = []quota.Policy{quota.Never, quota.LowerPriority, quota.LowerOrNewerEqual}[below(3)]
		cfg.Queues[i].Preemption.Reclaim = []quota.Policy{quota.Never, quota.LowerPriority, quota.Any}[below(3)]
	}
	for j := range cfg.Jobs {
		cfg.Jobs[j].Queue = cfg.Queues[below(len(cfg.Queues))].Name
	}
	last := len(cfg.Jobs) - 1
	cfg.Actions = append(cfg.Actions, sim.Action{Time: 75 * minute, Do: sim.DoDelete, Job: int32(last)})

	base = pick("gang", "gang-topology")
	params = map[string]string{"version": pick("0.13", "0.17", "0.19", "0.21"), "fairSharing": pick("off", "on")}
	if base == "gang-topology" {
		params["leaf"] = pick("", "", "rack")
		params["mode"] = pick("preferred", "required", "unconstrained")
	}
	return cfg, base, params
}

func hookSeeds() uint64 {
	if !fulltest.IsOn() {
		return 25
	}
	return 1000
}

func derived(base string, params map[string]string, edit func(*policies.Options)) func() sim.Policy {
	d := policies.Declaration{Name: "derived", Base: base, Configure: func(_ policies.Settings, o *policies.Options) { edit(o) }}
	return func() sim.Policy { return d.New(params) }
}

func decideNothing(o *policies.Options) {
	o.Kueue.QueueOrder = func(v sim.View, job int32) (int32, int64) { return v.Template(job).Priority, 7 }
	o.Kueue.HoldUntil = func(v sim.View, _ int32) int64 { return v.Now() }
	o.Kueue.VictimCost = func(sim.View, int32) int64 { return 7 }
	if o.Kueue.Topology != nil {
		o.Kueue.Topology.Domain = func(_ sim.View, _ int32, room []int32) int32 {
			slices.Sort(room)
			return -1
		}
	}
}

func TestHooksThatDecideNothingChangeNothing(t *testing.T) {
	for seed := range hookSeeds() {
		cfg, base, params := hookCase(seed)
		want, err := run(cfg, derived(base, params, func(*policies.Options) {}))
		if err == nil {
			err = check(cfg, derived(base, params, decideNothing), want)
		}
		if err != nil {
			t.Fatalf("seed %d, %s %v: %v", seed, base, params, err)
		}
	}
}

func decideAtRandom(o *policies.Options) {
	draw := func(v sim.View, subject int32, n int) int64 {
		return int64(rng.ID2(uint64(v.Now()), uint64(subject)) % uint64(n))
	}
	o.Kueue.QueueOrder = func(v sim.View, job int32) (int32, int64) { return int32(draw(v, job, 2)), draw(v, job, 3) }
	o.Kueue.HoldUntil = func(v sim.View, job int32) int64 {
		return []int64{0, 0, 0, v.Now() + minute, sim.Never}[draw(v, job+int32(len(v.Active())), 5)]
	}
	o.Kueue.VictimCost = func(v sim.View, job int32) int64 { return draw(v, job, 4) }
	if o.Kueue.Topology != nil {
		o.Kueue.Topology.Domain = func(v sim.View, set int32, room []int32) int32 { return int32(draw(v, set, len(room)+1)) - 1 }
	}
}

func TestAnyHooksKeepTheLedgerBalanced(t *testing.T) {
	for seed := range hookSeeds() {
		cfg, base, params := hookCase(seed)
		newPolicy := derived(base, params, decideAtRandom)
		first, err := run(cfg, newPolicy)
		if err == nil {
			err = check(cfg, newPolicy, first)
		}
		if err != nil {
			t.Fatalf("seed %d, %s %v: %v", seed, base, params, err)
		}
	}
}
