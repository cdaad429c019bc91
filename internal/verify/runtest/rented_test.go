package runtest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/policies"
)

// rentedScenario has some owned nodes and one pool, whose delays are zero unless they are given. All nodes have 8 GPUs.
func rentedScenario(owned int, given object, jobs ...object) object {
	pool := object{"name": "cloud", "max": 4, "gpus": 8, "nodeHour": 32, "boot": 0, "idle": 0, "notice": 0}
	for key, value := range given {
		pool[key] = value
	}
	nodes := []object{}
	for i := range owned {
		nodes = append(nodes, object{"name": fmt.Sprint("node", i), "gpus": 8, "rack": "rack0"})
	}
	return object{"apiVersion": "gangplan/v1", "kind": "Scenario", "cluster": object{"levels": []string{"rack", "host"}, "nodes": nodes},
		"rented": []object{pool}, "workload": object{"jobs": jobs}, "policies": policies.Names()}
}

func gangOf(id string, nodes int, submit, duration string) object {
	return object{"id": id, "pods": nodes, "gpusPerPod": 8, "submit": submit, "duration": duration}
}

func with(o object, key string, value any) object {
	o[key] = value
	return o
}

// stockOf takes times and numbers of nodes in turn.
func stockOf(entries ...any) (stock []object) {
	for i := 0; i < len(entries); i += 2 {
		stock = append(stock, object{"at": entries[i], "nodes": entries[i+1]})
	}
	return stock
}

type figures = map[string]float64

// TestRentedArithmetic derives each figure in a comment, and requires it of every policy.
func TestRentedArithmetic(t *testing.T) {
	const end, hours = "makespan_seconds", metrics.RentedHours
	const booting, idle, partial = "rented.booting_gpu_hours", "rented.idle_gpu_hours", "rented.partial_gang_gpu_hours"
	gang := func() object { return gangOf("a", 4, "0s", "1h") }
	lateNode := stockOf("0s", 3, "7200s", 4)
	spotJob := func() object {
		return with(with(gangOf("a", 4, "0s", "120m"), "startup", "10m"), "checkpoint", object{"interval": "30m"})
	}
	quotaOwners := []string{"gang", "gang-topology", "backfill", "slurm", "volcano", "yunikorn"}
	for _, c := range []struct {
		name     string
		scenario object
		want     figures
	}{
		// 32 GPUs for 300 + 3,600 + 600 s, at 4 for each GPU-hour.
		{"boot and idle", rentedScenario(0, object{"boot": 300, "idle": 600}, gang()),
			figures{end: 3900, hours: 40, booting: 32.0 / 12, idle: 32.0 / 6, partial: 0, metrics.TotalCost: 160, "cost.rented.idle": 128.0 / 6}},
		{"short idle", rentedScenario(0, object{"boot": 300, "idle": 15}, gang()), figures{hours: 34.8}},
		// Three nodes for 11,700 s, of which they wait 7,200 s, and one for 4,500 s.
		{"node by node", rentedScenario(0, object{"boot": 300, "idle": 600, "stock": lateNode}, gang()),
			figures{end: 11100, hours: 88, partial: 48, "verdicts.deadlock": 0}},
		{"atomic", rentedScenario(0, object{"boot": 300, "idle": 600, "stock": lateNode, "atomic": true}, gang()),
			figures{end: 11100, hours: 40, partial: 0}},
		// Checkpoints at minutes 40 and 70. Four nodes for 90 minutes, two for 30, and four for 70.
		{"spot", rentedScenario(0, object{"stock": stockOf("90m", 2, "120m", 4)}, spotJob()),
			figures{end: 190 * 60, hours: 700.0 * 8 / 60, partial: 8, "gpu_hours.lost": 32.0 / 3}},
		// The notice lets it reach the checkpoint of minute 100, so 30 minutes of work are left at minute 130.
		{"notice", rentedScenario(0, object{"stock": stockOf("90m", 2, "120m", 4), "notice": "10m"}, spotJob()),
			figures{end: 160 * 60, hours: (400 + 40 + 160) * 8.0 / 60, "gpu_hours.lost": 0}},
		// The gang takes both owned nodes, and rents two.
		{"owned nodes first", with(rentedScenario(2, nil, gang()), "prices", object{"nodeHour": object{"default": 12}}),
			figures{hours: 16, metrics.OwnedCost: 24, metrics.TotalCost: 88, metrics.CostPerHour: 88}},
		// b rents for an hour. c finds an owned node and an idle rented one, which is removed at 3h10m.
		{"an idle rented node is second choice", rentedScenario(1, object{"idle": "2h"},
			gangOf("a", 1, "0s", "1h"), gangOf("b", 1, "10m", "1h"), gangOf("c", 1, "2h", "5h")), figures{hours: 24, idle: 16}},
		// c takes the idle node of b at once, although it has not waited for `after`.
		{"an idle node is used again", rentedScenario(1, object{"idle": "1h", "after": "20m", "boot": "10m"},
			gangOf("a", 1, "0s", "3h"), gangOf("b", 1, "10m", "20m"), gangOf("c", 1, "90m", "2h")), figures{end: 210 * 60, hours: 32, booting: 8.0 / 6}},
		{"an owned node comes before after", rentedScenario(1, object{"after": "1h"},
			gangOf("a", 1, "0s", "1h"), gangOf("b", 1, "10m", "1h")), figures{end: 7200, hours: 0}},
		// Eight jobs of one GPU share one node.
		{"small jobs share a node", rentedScenario(0, object{"boot": "6m"}, object{"id": "a", "count": 8, "gpus": 1, "duration": "54m"}),
			figures{end: 3600, hours: 8}},
		// The node fails after 30 minutes of work, and its replacement boots like the first.
		{"a failed node is replaced", with(rentedScenario(0, object{"max": 1, "boot": "10m"}, gangOf("a", 1, "0s", "1h")),
			"events", []object{{"at": "40m", "do": "down", "node": "cloud-0", "for": "9d"}, {"at": 0, "do": "cordon", "node": "cloud-0"}}),
			figures{end: 110 * 60, hours: 110 * 8.0 / 60, booting: 20 * 8.0 / 60}},
		// Each pod needs a host of its own.
		{"anti-affinity", with(rentedScenario(0, nil, object{"id": "a", "pods": 3, "gpusPerPod": 1, "duration": "1h",
			"podAntiAffinity": []object{{"level": "host"}}}), "policies", []string{"per-pod", "gang"}), figures{end: 3600, hours: 24}},
		// The window has half of the job.
		{"window", with(rentedScenario(0, nil, gang()), "window", object{"from": "30m", "to": "2h"}), figures{hours: 16, metrics.CostPerHour: 64 / 1.5}},
		// The quota lets one job run at a time, so one node serves all three.
		{"a stated quota stays", with(with(rentedScenario(0, object{"boot": "1h"}, with(gangOf("a", 1, "0s", "1h"), "count", 3)),
			"queues", []object{{"name": "q", "quota": object{"gpu": 8}}}), "policies", quotaOwners), figures{end: 4 * 3600, hours: 32}},
		// Four jobs arrive together, and the quota lets two run. So two nodes boot, and serve all.
		{"no nodes beyond a quota", with(with(rentedScenario(0, object{"boot": "1h"}, with(gangOf("a", 1, "0s", "1h"), "count", 4)),
			"queues", []object{{"name": "q", "quota": object{"gpu": 16}}}), "policies", quotaOwners), figures{end: 3 * 3600, hours: 48}},
		{"no nodes beyond a quota of CPUs", with(with(rentedScenario(0, object{"boot": "1h"}, with(gangOf("a", 1, "0s", "1h"), "count", 4)),
			"queues", []object{{"name": "q", "quota": object{"gpu": 64, "cpu": 200}}}), "policies", []string{"volcano", "yunikorn"}), figures{hours: 48}},
		// The owned node has room for the minimum, but these policies place all three pods. Two rent after 10 minutes.
		{"a minimum that the policy ignores", with(rentedScenario(1, object{"after": "10m"}, with(gangOf("a", 3, "0s", "1h"), "minPods", 1)),
			"policies", []any{"slurm", "backfill", object{"name": "gang", "partialAdmission": "off"}}), figures{end: 4200, hours: 16}},
		// wide can never be complete while a runs, and does not keep small from the one node that is left.
		{"a short gang uses no quota", with(rentedScenario(0, object{"atomic": true}, gangOf("a", 3, "0s", "5h"), gangOf("wide", 4, "1h", "1h"),
			gangOf("small", 1, "2h", "1h")), "policies", []string{"gang", "volcano"}), figures{"wait.gpus_2_8.max_seconds": 0}},
		// Its waves have three pods and two.
		{"completions", with(rentedScenario(1, object{"after": "10m"}, with(gangOf("a", 3, "0s", "1h"), "completions", 5)),
			"policies", []string{"slurm", "backfill", "gang"}), figures{end: 7800}},
		// b arrives when one node exists, and is no less welcome than at time 0.
		{"a gang that is larger than the present nodes", rentedScenario(0, object{"max": 5}, gangOf("a", 1, "0s", "5h"), gangOf("b", 4, "1h", "1h")),
			figures{"jobs.finished": 2, hours: 72}},
		// The rack has two nodes, so all four are rented.
		{"a required rack", with(rentedScenario(2, nil, with(gang(), "topology", object{"required": "rack"})), "policies", []string{"gang-topology"}),
			figures{end: 3600, hours: 32}},
	} {
		t.Run(c.name, func(t *testing.T) {
			for policy, run := range runsOf(t, c.scenario) {
				got := numbersOf(run)
				for name, want := range c.want {
					if have, ok := got[name]; !ok || !near(want, have) {
						t.Errorf("%s: %s is %v, want %v", policy, name, have, want)
					}
				}
			}
		})
	}
}

// Ten jobs arrive in each second, and each waits for the boot alone.
func TestBusyPoolReactsAtOnce(t *testing.T) {
	s := rentedScenario(0, object{"max": 900, "boot": "5m", "idle": "10m"},
		object{"id": "a", "count": 900, "submitEvery": "100ms", "gpus": 8, "duration": "1h"})
	expectMetric(t, with(s, "policies", []string{"gang-topology"}), "wait.max_seconds", 300)
}

// The executors appear after the driver, and their nodes boot for longer than the timeout. They are given back
// during the backoff, so each attempt is like the one before.
func TestNodesThatAlwaysBootTooLateEndTheRun(t *testing.T) {
	s := rentedScenario(0, object{"boot": "5m"}, with(gangOf("a", 2, "0s", "1h"), "spark", object{}))
	s["policies"], s["timing"], s["waitForPodsReady"] = []string{"gang"}, "kubernetes", object{"timeout": "60s"}
	run := runsOf(t, s)["gang"]
	if len(run.Verdicts) != 1 || run.Verdicts[0].Kind != "livelock" {
		t.Errorf("the verdicts are %+v, want a livelock", run.Verdicts)
	}
}

func TestYuniKornRentsBesideTheRulesOfSlurm(t *testing.T) {
	s := rentedScenario(1, nil, gangOf("a", 1, "0s", "5h"), gangOf("b", 3, "1h", "1h"))
	expectMetric(t, with(s, "slurm", object{"topology": "tree"}), "wait.max_seconds", 0)
}

func TestOwnedNodesWithoutAPriceHaveNoTotal(t *testing.T) {
	run := runsOf(t, with(rentedScenario(2, nil, gangOf("a", 4, "0s", "1h")), "policies", []string{"gang"}))["gang"]
	if bill, _ := run.Metrics.Get(metrics.RentedCost); bill != 64 {
		t.Errorf("the bill is %v, want 64", bill)
	}
	for _, name := range []string{metrics.OwnedCost, metrics.TotalCost, metrics.CostPerHour} {
		if cost, ok := run.Metrics.Get(name); ok {
			t.Errorf("%s is %v, want null", name, cost)
		}
	}
}

// erlangB returns the share of a Poisson stream of some load that finds all servers busy.
func erlangB(servers int, load float64) float64 {
	b := 1.0
	for n := 1; n <= servers; n++ {
		b = load * b / (float64(n) + load*b)
	}
	return b
}

// Jobs that rent as soon as no owned node is free overflow as in Erlang's loss system.
func TestRentedShareIsErlangB(t *testing.T) {
	const load, jobsPerSample, samples = 10, 2500, 8
	const student = 3.5 // 99 % for 7 degrees of freedom
	for owned, stated := range map[int]float64{11: 184.2, 12: 182.3, 13: 183.0} {
		want := float64(owned)*12 + erlangB(owned, load)*load*32
		if math.Abs(want-stated) > 0.05 {
			t.Fatalf("the formula gives %v for %d nodes, want %v", want, owned, stated)
		}
		if testing.Short() && owned != 12 {
			continue
		}
		var sum, squares float64
		for seed := range uint64(samples) {
			random, at := rand.New(rand.NewPCG(seed, 47)), 0.0
			jobs := make([]object, jobsPerSample)
			for i := range jobs {
				at += random.ExpFloat64() * 3600 / load
				jobs[i] = gangOf(fmt.Sprint("j", i), 1, fmt.Sprintf("%.3fs", at), "1h")
			}
			s := rentedScenario(owned, object{"max": 40}, jobs...)
			s["prices"], s["policies"] = object{"nodeHour": object{"default": 12}}, []string{"gang"}
			cost, _ := runsOf(t, s)["gang"].Metrics.Get(metrics.CostPerHour)
			sum, squares = sum+cost, squares+cost*cost
		}
		mean := sum / samples
		margin := student * math.Sqrt((squares/samples-mean*mean)/(samples-1))
		if math.Abs(mean-want) > margin || margin > 5 {
			t.Errorf("%d owned nodes cost %.1f ± %.1f an hour, want %.1f", owned, mean, margin, want)
		}
	}
}

// randomPools returns one or two pools for a randomScenario.
func randomPools(seed uint64) (pools []object) {
	g := generator{Rand: rand.New(rand.NewPCG(seed, 47))}
	for i := range oneOf(g, 1, 1, 2) {
		pool := object{"name": fmt.Sprint("cloud", i), "max": oneOf(g, 1, 3, 8), "gpus": oneOf(g, 4, 8, 8), "nodeHour": 40,
			"after": oneOf(g, 0, 0, 900), "boot": oneOf(g, 0, 300, 900), "idle": oneOf(g, 0, 15, 600), "atomic": g.chance(0.5), "notice": oneOf(g, 0, 120)}
		if g.chance(0.5) {
			pool["stock"] = stockOf(oneOf(g, 0, 600), g.IntN(4), 2000, g.IntN(9), 4000, g.IntN(3), 9000, g.IntN(9))
		}
		pools = append(pools, pool)
	}
	return pools
}

func seedsOfRentedTests() int {
	if fulltest.IsOn() {
		return 150
	}
	return 6
}

// Under every policy a run with pools ends, its ledger and its bill add up, and each undone job has a verdict.
func TestRentedRunsAddUp(t *testing.T) {
	for seed := range uint64(seedsOfRentedTests()) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := with(randomScenario(seed), "rented", randomPools(seed))
			if seed%3 == 0 {
				s["failures"] = object{"meanUptime": "20h", "meanRepair": "1h"}
			}
			s["policies"] = append(s["policies"].([]object), object{"name": "slurm"})
			for policy, run := range runsOf(t, s) {
				checkAccounts(t, s, run)
				checkVerdicts(t, s, run)
				// The ledger has the owned GPUs and the rented ones after their boot.
				m := numbersOf(run)
				owned := float64(8*len(nodesOf(s))) * m["window.seconds"] / 3600
				if present := owned + m[metrics.RentedHours] - m["rented.booting_gpu_hours"]; !near(present, m["window.gpu_hours.capacity"]) {
					t.Errorf("%s: %v GPU-hours are paid after the boot, and the ledger has %v", policy, present, m["window.gpu_hours.capacity"])
				}
				if s["prices"] != nil && !near(owned*gpuHourPrice+m[metrics.RentedCost], m[metrics.TotalCost]) {
					t.Errorf("%s: %v owned GPU-hours and a bill of %v cost %v", policy, owned, m[metrics.RentedCost], m[metrics.TotalCost])
				}
			}
		})
	}
}

func TestPoolsWithoutNodesChangeNothing(t *testing.T) {
	empty := []object{{"name": "none", "max": 0, "gpus": 8, "nodeHour": 1}, {"name": "sold-out", "max": 9, "gpus": 8, "nodeHour": 1, "stock": stockOf(0, 0)}}
	for seed := range uint64(seedsOfRentedTests() / 2) {
		without := runsOf(t, randomScenario(seed))
		for policy, run := range runsOf(t, with(randomScenario(seed), "rented", empty)) {
			checkUnchanged(t, fmt.Sprint("empty pools in seed ", seed), without[policy], run)
			if run.Digest != without[policy].Digest {
				t.Errorf("seed %d: empty pools change the digest of %s", seed, policy)
			}
		}
	}
}

// Two gangs of two nodes take one owned node each.
func TestPoolThatCannotDeliverHidesNoDeadlock(t *testing.T) {
	for name, pool := range map[string]object{
		"sold out from the first minute": {"stock": stockOf("1m", 0)},
		"nodes that are too small":       {"gpus": 4, "stock": stockOf("1m", 1, "300d", 4)},
		"a stock that only falls":        {"stock": stockOf("0s", 4, "1m", 0, "300d", 0), "after": "1h"},
	} {
		s := rentedScenario(2, pool, with(gangOf("a", 2, "10m", "1h"), "count", 2))
		s["podCreation"], s["policies"] = "interleaved", []string{"per-pod"}
		run := runsOf(t, s)["per-pod"]
		if len(run.Verdicts) != 1 || run.Verdicts[0].Kind != "deadlock" || run.Verdicts[0].TimeNanos != 600e9 {
			t.Errorf("%s: the verdicts are %+v, want a deadlock at 10m", name, run.Verdicts)
		}
	}
}
