package runtest

import (
	"fmt"
	"math/rand/v2"
)

// The generator of the metamorphic tests: small valid scenarios that combine features at random.

// object is a mapping in a scenario file.
type object = map[string]any

type generator struct {
	*rand.Rand
	features map[string]bool
}

func (g generator) chance(p float64) bool { return g.Float64() < p }

// uses reports whether the scenario has a feature, and this job is drawn to use it.
func (g generator) uses(feature string, p float64) bool { return g.features[feature] && g.chance(p) }

func oneOf[T any](g generator, values ...T) T { return values[g.IntN(len(values))] }

func randomScenario(seed uint64) object {
	g := generator{rand.New(rand.NewPCG(seed, 30)), map[string]bool{}}
	for _, feature := range []string{"roles", "queues", "priorities", "events", "rdma", "topology", "fabric",
		"timing", "checkpoints", "affinity", "limits", "ready", "models", "restarts"} {
		g.features[feature] = g.chance(0.55)
	}
	nodes := g.nodes()
	queues := g.queues(len(nodes))
	jobs := make([]object, 6+g.IntN(19))
	for i := range jobs {
		jobs[i] = g.job(i, len(queues))
	}
	s := object{"apiVersion": "gangplan/v1", "kind": "Scenario", "cluster": object{"nodes": nodes},
		"workload": object{"jobs": jobs}, "policies": g.policies()}
	set := func(when bool, key string, value any) {
		if when {
			s[key] = value
		}
	}
	set(queues != nil, "queues", queues)
	set(g.features["events"], "events", g.events(nodes, jobs))
	set(g.features["fabric"], "fabric", oneOf(g, "h100-ndr", "legacy-25g"))
	set(g.features["timing"], "timing", "kubernetes")
	set(g.features["ready"], "waitForPodsReady", object{"timeout": 600, "requeuingStrategy": object{"backoffLimitCount": 5}})
	set(g.chance(0.2), "notice", object{"after": 1800, "action": oneOf(g, "kill", "restart")})
	set(g.chance(0.3), "window", object{"from": 600, "to": oneOf(g, 3600, 86400)})
	set(g.chance(0.3), "prices", object{"gpuHour": object{"default": gpuHourPrice}})
	return s
}

const gpuHourPrice = 2.5

func (g generator) nodes() []object {
	nodes := make([]object, 3+g.IntN(5))
	for i := range nodes {
		nodes[i] = object{"name": fmt.Sprint("node", i), "gpus": 8, "rack": fmt.Sprint("rack", i/2), "labels": object{"pool": "main"}}
		if g.features["rdma"] {
			nodes[i]["resources"] = object{"rdma/hca": oneOf(g, 2, 4)}
		}
		if g.features["models"] {
			nodes[i]["gpuModel"] = []string{"a100", "h100"}[min(1, i/(len(nodes)/2))]
		}
	}
	return nodes
}

func (g generator) queues(nodes int) (queues []object) {
	if !g.features["queues"] {
		return nil
	}
	count := 2 + g.IntN(2)
	for i := range count {
		queues = append(queues, object{"name": fmt.Sprint("queue", i), "cohort": "all", "quota": object{"gpu": 8 * nodes / count},
			"strategy": oneOf(g, "BestEffortFIFO", "BestEffortFIFO", "StrictFIFO"),
			"preemption": object{"withinClusterQueue": oneOf(g, "Never", "LowerPriority"),
				"reclaimWithinCohort": oneOf(g, "Never", "LowerPriority", "Any")}})
	}
	return queues
}

func (g generator) policies() (policies []object) {
	// Each option is the name of a parameter, followed by its values.
	add := func(name string, options ...[]string) {
		p := object{"name": name}
		for _, option := range options {
			if g.chance(0.35) {
				p[option[0]] = oneOf(g, option[1:]...)
			}
		}
		policies = append(policies, p)
	}
	pack := []string{"profile", "pack"}
	kueue := [][]string{{"version", "0.13", "0.17", "0.19", "0.20", "0.21"}, {"fairSharing", "on"}, {"podPreemption", "on"}}
	add("per-pod", pack, []string{"preemption", "off"})
	add("gang", kueue...)
	add("gang-topology", append(kueue, []string{"replacement", "evict", "retry", "fail-fast"}, []string{"balanced", "on"})...)
	add("volcano", []string{"actions", "enqueue, allocate, preempt, reclaim, backfill"}, []string{"mode", "soft"})
	add("yunikorn", []string{"style", "Hard", "none"}, []string{"nodeSort", "binpacking"})
	add("backfill", []string{"reservations", "conservative"}, []string{"topology", "on"}, []string{"estimates", "actual"})
	add("coscheduling", pack, []string{"minResources", "on"})
	add("native-gang", pack, []string{"kubernetes", "1.35"}, []string{"disruptionMode", "PodGroup"})
	return policies
}

func (g generator) pods() object {
	pods := object{"pods": oneOf(g, 1, 1, 2, 2, 3, 4), "gpusPerPod": oneOf(g, 1, 2, 4, 4, 8)}
	if g.uses("rdma", 0.5) {
		pods["resources"] = object{"rdma/hca": oneOf(g, 1, 2)}
	}
	if g.uses("topology", 0.5) {
		pods["topology"] = object{oneOf(g, "required", "preferred"): "rack"}
	}
	if g.uses("models", 0.25) {
		pods["gpuModels"] = []string{oneOf(g, "a100", "h100")}
	}
	return pods
}

// withRoles returns a job of some pods, which may have other roles around them.
func (g generator) withRoles(pods object) object {
	if !g.uses("roles", 0.7) {
		return pods
	}
	switch oneOf(g, "mpi", "spark", "sets", "partial", "completions") {
	case "mpi":
		pods["mpi"] = oneOf(g, "AtStartup", "WaitForWorkersReady")
	case "spark":
		pods["spark"] = oneOf(g, object{}, object{"minExecutors": 1})
	case "partial":
		pods["minPods"] = 1
	case "completions":
		pods["completions"] = pods["pods"].(int) + oneOf(g, 1, 2)
	case "sets":
		pods["name"] = "train"
		sets := []object{pods}
		if g.chance(0.6) {
			sets = []object{{"name": "fetch", "gpusPerPod": g.IntN(2), "duration": 120}, pods}
			pods["after"] = []object{{"podSet": "fetch", "status": "Complete"}}
		}
		if g.chance(0.6) {
			sets = append(sets, object{"name": "board", "gpusPerPod": g.IntN(2), "after": []string{"train"}, "optional": true})
		}
		return object{"podSets": sets}
	}
	return pods
}

func (g generator) job(index, queues int) object {
	job := g.withRoles(g.pods())
	submit := index*97 + oneOf(g, 0, 0, 1000, 3000) // all differ
	job["id"], job["submit"], job["duration"] = fmt.Sprint("job", index), submit, oneOf(g, 300, 900, 3600)
	if queues > 0 {
		job["queue"] = fmt.Sprint("queue", g.IntN(queues))
	}
	if g.uses("priorities", 0.7) {
		job["priority"] = oneOf(g, 1, 10, 100)
	}
	if g.uses("checkpoints", 0.5) && job["completions"] == nil {
		job["checkpoint"] = object{"interval": oneOf(g, 120, 600), "cost": oneOf(g, 0, 10)}
	}
	if g.uses("fabric", 0.7) {
		job["model"] = oneOf(g, "resnet-50", "vgg-16", "bert-large")
	}
	if g.uses("affinity", 0.3) {
		job[oneOf(g, "podAntiAffinity", "topologySpreadConstraints")] = []object{{"level": "host"}}
	}
	if g.uses("limits", 0.3) {
		job[oneOf(g, "timeLimit", "requestedTime", "maximumExecutionTime")] = oneOf(g, 600, 7200)
	}
	if g.uses("restarts", 0.2) {
		job["restarts"] = []object{{"at": submit + 200, "pod": 0, "readyAfter": oneOf(g, 30, 900)}}
	}
	if g.uses("restarts", 0.4) {
		job[oneOf(g, "startup", "termination")] = oneOf(g, 10, 120)
	}
	return job
}

// events brings back every node that leaves, so no job has a reason to wait for ever.
func (g generator) events(nodes, jobs []object) (events []object) {
	for _, n := range g.Perm(len(nodes))[:1+g.IntN(2)] {
		at, leave, back := 1+g.IntN(4000), oneOf(g, "down", "down", "unreachable", "delete", "cordon"), "up"
		if leave == "cordon" {
			back = "uncordon"
		}
		events = append(events, object{"at": at, "do": leave, "node": nodes[n]["name"]},
			object{"at": at + oneOf(g, 20, 400, 3000), "do": back, "node": nodes[n]["name"]})
	}
	for _, j := range g.Perm(len(jobs))[:g.IntN(5)] {
		at := jobs[j]["submit"].(int) + 1 + g.IntN(600)
		event := object{"at": at, "job": jobs[j]["id"], "do": oneOf(g, "deletePod", "failPod", "deleteJob", "deactivate")}
		events = append(events, event)
		switch event["do"] {
		case "deletePod", "failPod":
			event["pod"] = 0
		case "deactivate":
			events = append(events, object{"at": at + oneOf(g, 5, 900), "job": jobs[j]["id"], "do": "activate"})
		}
	}
	return events
}
