package runtest

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/policies"
)

// scenarioOf completes a scenario that is written as JSON.
func scenarioOf(t *testing.T, text string) object {
	t.Helper()
	s := object{"apiVersion": "gangplan/v1", "kind": "Scenario"}
	if err := json.Unmarshal([]byte(text), &s); err != nil {
		t.Fatal(err)
	}
	return s
}

// expectMetric requires one value under every policy of a scenario.
func expectMetric(t *testing.T, s object, metric string, want float64) {
	t.Helper()
	for policy, r := range runsOf(t, s) {
		got, ok := numbersOf(r)[metric]
		if !ok || !near(got, want) {
			t.Errorf("%s: %s is %v, want %v", policy, metric, got, want)
		}
	}
}

// underEveryPolicy returns a random scenario that also runs under Slurm, with blocks and size factors for some seeds.
func underEveryPolicy(seed uint64) object {
	s := randomScenario(seed)
	s["policies"] = append(s["policies"].([]object), object{"name": "slurm"})
	if seed%2 == 1 && s["queues"] == nil {
		s["slurm"] = object{"topology": "block", "priority": object{"weightJobSize": 1000, "weightAge": 20_000}}
	}
	return s
}

var waitMetric = regexp.MustCompile(`^(jobs\.|wait\.|jct\.|requeues|evictions\.)`)

// pastUntil matches the metrics that follow jobs beyond the end of a run, where any delivery arrives at last.
var pastUntil = regexp.MustCompile(`\.(followed|at_least)$`)

func checkSameWaits(t *testing.T, change string, before, after map[string]metrics.Run) {
	t.Helper()
	for policy := range before {
		was, is := numbersOf(before[policy]), numbersOf(after[policy])
		for name := range was {
			if waitMetric.MatchString(name) && !pastUntil.MatchString(name) && was[name] != is[name] {
				t.Errorf("%s: %s changes %s from %v to %v", policy, change, name, was[name], is[name])
				break
			}
		}
	}
}

func propertySeeds() uint64 {
	if !fulltest.IsOn() {
		return 6
	}
	return 60
}

// withDelivery returns a change that lists further nodes before or after the others. Each is like the first node,
// but for its rack, and is delivered when the run is over.
func withDelivery(name string, first bool, racks ...string) change {
	return change{name, func(s object) {
		var late []object
		for i, rack := range racks {
			node := maps.Clone(nodesOf(s)[0])
			node["name"], node["rack"] = fmt.Sprint("purchase", i), rack
			late = append(late, node)
		}
		nodes := slices.Concat(nodesOf(s), late)
		if first {
			nodes = slices.Concat(nodesOf(s)[:1], late, nodesOf(s)[1:])
		}
		s["cluster"].(object)["nodes"] = nodes
		events, _ := s["events"].([]object)
		s["events"] = append(events, object{"at": "90d", "do": "add", "nodes": "purchase*"})
	}}
}

func withPool(name string, more object) change {
	return change{name, func(s object) {
		pool := object{"name": "cloud", "max": 20, "gpus": 8, "nodeHour": 1}
		if model := nodesOf(s)[0]["gpuModel"]; model != nil {
			pool["gpuModel"] = model
		}
		maps.Copy(pool, more)
		s["rented"] = []object{pool}
	}}
}

var nodesOutOfService = []change{
	{"an idle spare", func(s object) { s["spares"] = 1 }},
	{"idle spares in each rack", func(s object) { s["spares"] = object{"count": 2, "per": "rack"} }},
	withDelivery("a delivery after the end", false, "rack0", "new", "new", "new"),
	withDelivery("a delivery that is listed early", true, "rack0", "rack0", "new"),
	withPool("a pool with max: 0", object{"max": 0}),
	withPool("a pool that launches after the end", object{"after": "90d"}),
}

func checkNodesOutOfService(t *testing.T, base func() object, more ...change) {
	before := runsOf(t, base())
	for _, c := range slices.Concat(nodesOutOfService, more) {
		s := base()
		c.apply(s)
		checkSameWaits(t, c.name, before, runsOf(t, s))
	}
}

// withoutJobsThatNeverFit removes the jobs that would wait for further nodes, which then come before the end.
// It also removes the events of nodes, for which a spare would not stay idle.
func withoutJobsThatNeverFit(s object, runs map[string]metrics.Run) object {
	var ids []any
	for _, run := range runs {
		for _, v := range run.Verdicts {
			if v.Kind == "never_fits" {
				ids = append(ids, v.Jobs[0])
			}
		}
	}
	s["workload"] = object{"jobs": slices.DeleteFunc(jobsOf(s), func(j object) bool { return slices.Contains(ids, j["id"]) })}
	events, _ := s["events"].([]object)
	events = slices.DeleteFunc(events, func(e object) bool { return e["node"] != nil || slices.Contains(ids, e["job"]) })
	s["events"] = events
	if len(events) == 0 {
		delete(s, "events")
	}
	return s
}

// The seeds take both timings in turn. For every third, all nodes are in one rack.
func TestNodesOutOfServiceChangeNoWait(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range propertySeeds() {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			drawn := func() object {
				s := underEveryPolicy(seed)
				s["until"], s["timing"] = "4h", []string{"instant", "kubernetes"}[seed/2%2]
				delete(s, "window")
				for _, node := range nodesOf(s) {
					if seed%3 == 0 {
						node["rack"] = "rack0"
					}
				}
				return s
			}
			runs := runsOf(t, drawn())
			checkNodesOutOfService(t, func() object { return withoutJobsThatNeverFit(drawn(), runs) })
		})
	}
}

// Only the delivery gives wide its third node, so that is not after the end, wherever the run is cut off.
func TestJobIsFollowedToADeliveryAfterUntil(t *testing.T) {
	s := scenarioOf(t, `{"cluster": {"synthetic": {"hosts": 3, "gpus": 8}}, "until": "1d", "events": [{"at": "2d", "do": "add", "node": "host-2"}],
		"workload": {"jobs": [{"id": "wide", "gpus": 24, "duration": "1h"}]}}`)
	expectMetric(t, with(s, "policies", policies.Names()), "verdicts.never_fits", 0)
}

// A failed attempt takes time, and stands for all groups of its class. In one rack, a and b are of one class.
func TestAbsentRackCostsNoAttempt(t *testing.T) {
	checkNodesOutOfService(t, func() object {
		inOneRack := with(gangOf("b", 2, "1m", "1h"), "topology", object{"required": "rack"})
		s := rentedScenario(2, nil, gangOf("long", 1, "0s", "1h"), gangOf("short", 1, "0s", "10m"),
			gangOf("a", 2, "1m", "1h"), inOneRack, gangOf("c", 1, "2m", "1m"))
		delete(s, "rented")
		s["timing"], s["until"], s["policies"] = "kubernetes", "1d", []string{"native-gang"}
		return s
	})
}

// Above 100 nodes, schedulers score a sample that begins where the last one ended, and kube-scheduler takes the
// zones in turn. The nodes have two speeds, so another choice of a node shows in the completion times.
func TestNodesOutOfServiceMoveNoSample(t *testing.T) {
	checkNodesOutOfService(t, func() object {
		var nodes, jobs []object
		for i := range 230 {
			zone := min(1, i/120)
			nodes = append(nodes, object{"name": fmt.Sprint("node", i), "gpus": 8, "gpuModel": []string{"a100", "h100"}[i%7%2],
				"zone": fmt.Sprint("zone", zone), "rack": fmt.Sprint("rack", i/10)})
		}
		for i := range 24 {
			job := gangOf(fmt.Sprint("job", i), 1+i%3, fmt.Sprint(i, "m"), fmt.Sprint(3+i, "m"))
			if i%4 == 0 { // it is larger than a rack
				job["pods"], job["topology"] = 11, object{"required": "zone"}
			}
			jobs = append(jobs, job)
		}
		s := scenarioOf(t, `{"until": "1d", "timing": "kubernetes", "reference": {"gpuModel": "a100"}, "speeds": {"a100": 1, "h100": 2}}`)
		s["cluster"], s["workload"] = object{"nodes": nodes}, object{"jobs": jobs}
		s["policies"] = []any{"per-pod", "gang", "volcano", "native-gang", object{"name": "volcano", "as": "drawn", "ties": "random"},
			object{"name": "per-pod", "as": "random", "ties": "random"}}
		return s
	}, withDelivery("a large delivery", true, slices.Repeat([]string{"rack0"}, 40)...))
}

// The job wide arrives after 10m, and reserves both nodes for the end of first at 2h.
func TestWideJobReservesUnlessItsQuotaIsBelowTheNodesInService(t *testing.T) {
	for name, more := range map[string]string{
		"spare":                     `"spares": 1`,
		"spare and stated quota":    `"spares": 1, "queues": [{"name": "q", "quota": {"gpu": 16}}]`,
		"delivery":                  `"cluster": {"synthetic": {"hosts": 3, "gpus": 8}}, "events": [{"at": "90d", "do": "add", "node": "host-2"}]`,
		"delivery and stated quota": `"cluster": {"synthetic": {"hosts": 3, "gpus": 8}}, "events": [{"at": "90d", "do": "add", "node": "host-2"}], "queues": [{"name": "q", "quota": {"gpu": 16}}]`,
	} {
		t.Run(name, func(t *testing.T) {
			expectMetric(t, scenarioOf(t, `{"cluster": {"synthetic": {"hosts": 2, "gpus": 8}}, "policies": ["slurm", "backfill"],
				"workload": {"jobs": [
					{"id": "first", "gpus": 8, "duration": "2h", "requestedTime": "2h"},
					{"id": "wide", "submit": "10m", "gpus": 16, "duration": "1h", "requestedTime": "1h"},
					{"id": "small", "submit": "1h", "count": 24, "submitEvery": "1h", "gpus": 8, "duration": "2h", "requestedTime": "2h"}]},
				`+more+`}`), "wait.gpus_9_32.max_seconds", 6600)
		})
	}
}

// A job of 19 nodes takes two blocks of 18, also if the blocks have further nodes that are not in service.
func TestSlurmBlockCountsTheNodesInService(t *testing.T) {
	for _, more := range []string{
		`"spares": {"count": 1, "per": "rack"}`,
		`"cluster": {"nodes": [{"name": "a", "count": 18, "rack": "a", "gpus": 4}, {"name": "b", "count": 18, "rack": "b", "gpus": 4},
			{"name": "new", "rack": "b", "gpus": 4}]}, "events": [{"at": "90d", "do": "add", "node": "new"}]`,
	} {
		s := scenarioOf(t, `{"cluster": {"synthetic": {"racks": 4, "hosts": 18, "gpus": 4}}, "slurm": {"topology": "block"}, "policies": ["slurm"],
			"workload": {"jobs": [{"id": "wide", "pods": 19, "gpusPerPod": 4, "duration": "1h"}]}, `+more+`}`)
		expectMetric(t, s, "jct.mean_seconds", 3600)
	}
}

// Kueue admits two gangs of two nodes on three nodes only if the quota counts a fourth. The second then holds
// one node, 8 GPU-hours, until the first ends.
func TestDefaultQuotaFollowsTheNodesInService(t *testing.T) {
	const add, retire = `{"at": "90d", "do": "add", "node": "host-3"}`, `{"at": "1h", "do": "retire", "node": "host-3"}`
	const limit = `"slurm": {"qos": [{"name": "normal", "grpTRES": {"gpu": 64}}]}`
	for name, c := range map[string]struct {
		more       string
		held, wait float64 // GPU-hours; the longest, in seconds
	}{
		"before a delivery":     {`"events": [` + add + `]`, 0, 3600},
		"after a delivery":      {`"events": [{"at": "150m", "do": "add", "node": "host-3"}]`, 0, 1800},
		"after a retirement":    {`"events": [` + retire + `]`, 0, 3600},
		"between two loans":     {`"events": [{"at": 0, "do": "add", "node": "host-3", "for": "1h", "every": "1d"}]`, 0, 3600},
		"queue without a quota": {`"events": [` + add + `], "queues": [{"name": "q"}]`, 0, 3600},
		"Slurm's limits":        {`"events": [` + add + `], ` + limit, 0, 3600},
		"stated":                {`"events": [` + add + `], "queues": [{"name": "q", "quota": {"gpu": 32}}]`, 8, 3600},
		"stated by an event": {`"events": [` + retire + `, {"at": "1m", "do": "setQuota", "queue": "default",
			"quota": {"gpu": 32, "cpu": 9999, "memory": "99Ti"}}]`, 8, 3600},
	} {
		t.Run(name, func(t *testing.T) {
			s := scenarioOf(t, `{"cluster": {"synthetic": {"hosts": 4, "gpus": 8}}, "policies": ["gang"],
				"workload": {"jobs": [{"id": "j", "count": 2, "submit": "2h", "gpus": 16, "duration": "1h"}]}, `+c.more+`}`)
			expectMetric(t, s, "gpu_hours.held", c.held)
			expectMetric(t, s, "wait.max_seconds", c.wait)
		})
	}
}

func TestDeliveryChangesNoSyntheticJob(t *testing.T) {
	const rest = `"workload": {"synthetic": {"mix": "llm", "jobs": 60, "load": 0.9}}, "policies": ["gang"]}`
	today := scenarioOf(t, `{"cluster": {"nodes": [{"name": "old", "count": 32, "gpus": 8}]}, `+rest)
	plan := scenarioOf(t, `{"cluster": {"nodes": [{"name": "old", "count": 32, "gpus": 8}, {"name": "new", "count": 90, "gpus": 4}]},
		"events": [{"at": "900d", "do": "add", "nodes": "new*"}], `+rest)
	checkSameWaits(t, "a delivery after the end", runsOf(t, today), runsOf(t, plan))
}

// Four pods are spread evenly over two hosts. A third without pods would allow only one on each.
func TestSpreadCountsNoSpare(t *testing.T) {
	s := scenarioOf(t, `{"cluster": {"synthetic": {"hosts": 2, "gpus": 8}}, "spares": 1, "policies": ["per-pod", "volcano", "yunikorn"],
		"workload": {"jobs": [{"id": "j", "pods": 4, "gpusPerPod": 1, "duration": "1h", "topologySpreadConstraints": [{"level": "host"}]}]}}`)
	expectMetric(t, s, "jobs.finished", 1)
}

// Each job spans two of the small racks. A larger rack that is not there yet must not make that placement a slow one.
func TestLaterNodesLeaveTheIdealPlacement(t *testing.T) {
	base := func(more ...object) object {
		s := scenarioOf(t, `{"fabric": {"profile": "legacy-25g", "levels": {"rack": {"oversubscription": 4}}}, "policies": ["gang-topology"],
			"workload": {"jobs": [{"id": "a", "count": 4, "pods": 4, "gpusPerPod": 8, "duration": "1h", "model": "vgg-16"}]}}`)
		for rack := range 4 {
			more = append(more, object{"name": fmt.Sprint("old", rack), "count": 2, "gpus": 8, "rack": fmt.Sprint("rack", rack)})
		}
		return with(s, "cluster", object{"nodes": more})
	}
	pool := func(after string) []object {
		return []object{{"name": "cloud", "max": 16, "rackHosts": 16, "gpus": 8, "nodeHour": 1, "boot": 0, "after": after}}
	}
	delivery := with(base(object{"name": "new", "count": 4, "gpus": 8, "rack": "large"}), "events", []object{{"at": "90d", "do": "add", "nodes": "new*"}})
	for _, s := range []object{base(), with(base(), "rented", pool("90d")), delivery} {
		expectMetric(t, s, "makespan_seconds", 7200)
	}

	// Nor must more nodes in the old racks widen their uplinks before they come, which jobs in steps would feel.
	inSteps := func(s object) object {
		return with(s, "workload", object{"jobs": []object{{"id": "a", "pods": 4, "gpusPerPod": 8, "steps": 1000, "model": "vgg-16"}}})
	}
	filled := with(base(object{"name": "newa", "count": 2, "gpus": 8, "rack": "rack0"}, object{"name": "newb", "count": 2, "gpus": 8, "rack": "rack1"}),
		"events", delivery["events"])
	expectMetric(t, inSteps(filled), "makespan_seconds", numbersOf(runsOf(t, inSteps(base()))["gang-topology"])["makespan_seconds"])

	// Jobs are no faster than their durations in the pool's one rack, also those that only fit there.
	expectMetric(t, with(base(), "rented", pool("0s")), "jct.mean_seconds", 3600)
	wide := with(with(gangOf("wide", 16, "0s", "1h"), "model", "vgg-16"), "topology", object{"required": "rack"})
	expectMetric(t, with(with(base(), "rented", pool("0s")), "workload", object{"jobs": []object{wide}}), "makespan_seconds", 3600)
}

// A job spans two racks of two nodes. Once each has two more, it runs as it would have on those racks from the start.
func TestDeliveryWidensTheUplinkOfItsRack(t *testing.T) {
	makespan := func(events ...object) float64 {
		s := scenarioOf(t, `{"fabric": {"profile": "legacy-25g", "levels": {"rack": {"oversubscription": 8}}}, "policies": ["gang"],
			"cluster": {"nodes": [{"name": "whole", "count": 4, "gpus": 8, "rack": "c"},
				{"name": "a", "count": 2, "gpus": 8, "rack": "a", "labels": {"old": "y"}}, {"name": "newa", "count": 2, "gpus": 8, "rack": "a"},
				{"name": "b", "count": 2, "gpus": 8, "rack": "b", "labels": {"old": "y"}}, {"name": "newb", "count": 2, "gpus": 8, "rack": "b"}]},
			"workload": {"jobs": [{"id": "j", "pods": 4, "gpusPerPod": 8, "duration": "1h", "model": "vgg-16", "nodeSelector": {"old": "y"}}]}}`)
		if events != nil {
			s["events"] = events
		}
		return numbersOf(runsOf(t, s)["gang"])["makespan_seconds"]
	}
	deliveredAt := func(at string) float64 { return makespan(object{"at": at, "do": "add", "nodes": "new*"}) }
	wide, narrow := makespan(), deliveredAt("90d")
	want := 1800 + wide*(1-1800/narrow)
	if got := deliveredAt("30m"); narrow < 1.5*wide || !near(got, want) {
		t.Errorf("the job takes %v s, want %v: %v s on narrow uplinks and %v s on wide ones", got, want, narrow, wide)
	}
}

func TestGangWaitsForADeliveryThatItNeeds(t *testing.T) {
	s := scenarioOf(t, `{"cluster": {"synthetic": {"hosts": 2, "gpus": 8}}, "events": [{"at": "2h", "do": "add", "node": "host-1"}],
		"workload": {"jobs": [{"id": "first", "gpus": 8, "duration": "1m"}, {"id": "wide", "submit": "115m", "gpus": 16, "duration": "1h"}]}}`)
	expectMetric(t, with(s, "policies", policies.Names()), "wait.max_seconds", 300)
}
