package runtest

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Two jobs each need most of an NVLink domain. The second takes as long on a rented rack as the first on the owned one.
func TestRentedRackIsAsFastAsAnOwnedOne(t *testing.T) {
	job := object{"id": "a", "count": 3, "pods": 16, "gpusPerPod": 4, "duration": "10h", "model": "gpt-oss-120b", "topology": object{"required": "rack"}}
	for name, c := range map[string]struct {
		cluster, pool object
		rentedJobs    float64
	}{
		"like the owned rack": {object{"synthetic": object{"hosts": 18, "gpus": 4, "nvlinkHosts": 18}}, object{}, 2},
		"as stated":           {object{"levels": []string{"rack", "host"}, "nodes": []object{}}, object{"rackHosts": 18, "nvlinkHosts": 18}, 3},
	} {
		t.Run(name, func(t *testing.T) {
			s := rentedScenario(0, with(with(with(c.pool, "gpus", 4), "max", 72), "boot", "1h"), job)
			s["cluster"], s["fabric"], s["policies"] = c.cluster, "gb200-nvl72", []string{"gang-topology"}
			expectMetric(t, s, "makespan_seconds", 11*3600)
			expectMetric(t, s, metrics.RentedHours, c.rentedJobs*64*11)
		})
	}
}

func TestRentedRacksBoundATopologyRequest(t *testing.T) {
	run := func(policy string, pool object, jobs ...object) object {
		return with(rentedScenario(0, with(with(pool, "rackHosts", 3), "max", 9), jobs...), "policies", []string{policy})
	}
	inRack := func(id string, nodes int, submit string) object {
		return with(gangOf(id, nodes, submit, "1h"), "topology", object{"required": "rack"})
	}
	expectMetric(t, run("gang-topology", object{}, inRack("a", 4, "0s")), "verdicts.never_fits", 1)
	expectMetric(t, run("gang", object{}, inRack("a", 4, "0s")), "makespan_seconds", 3600)

	sliced := with(gangOf("a", 6, "0s", "1h"), "topology", object{"sliceOnly": true, "slices": []object{{"level": "rack", "size": 2}}})
	expectMetric(t, run("gang-topology", object{"boot": "1h"}, sliced), metrics.RentedHours, 6*8*2)

	// The first two jobs leave the whole stock in two racks. If the last kept its part, no rack would become whole.
	expectMetric(t, run("gang-topology", object{"stock": stockOf("1s", 4), "idle": "10m"},
		inRack("a", 2, "1m"), inRack("b", 2, "1m"), inRack("c", 3, "2m"), inRack("d", 3, "3m")), "jobs.finished", 4)
}

func TestPoolHasItsOwnLabels(t *testing.T) {
	const product = "nvidia.com/gpu.product"
	twoJobs := func(pool, selector object) object {
		s := rentedScenario(1, pool, with(with(gangOf("a", 1, "0s", "1h"), "count", 2), "nodeSelector", selector))
		node := nodesOf(s)[0]
		node["gpuModel"], node["labels"] = "a100", object{product: "a100", "capacity": "reserved"}
		return with(s, "policies", []string{"gang"})
	}
	expectMetric(t, twoJobs(object{"gpuModel": "l4"}, object{product: "a100"}), metrics.RentedHours, 0)
	expectMetric(t, twoJobs(object{"gpuModel": "l4"}, object{product: "l4"}), metrics.RentedHours, 16)

	s := twoJobs(object{"labels": object{"capacity": "spot"}}, object{})
	var flavors, quotas []object
	for _, name := range []string{"reserved", "spot"} {
		flavors = append(flavors, object{"name": name, "nodeLabels": object{"capacity": name}})
		quotas = append(quotas, object{"name": name, "quota": object{"gpu": 8}})
	}
	s["flavors"], s["queues"] = flavors, []object{{"name": "q", "resourceGroups": []object{{"flavors": quotas}}}}
	expectMetric(t, s, "makespan_seconds", 3600)
	expectMetric(t, s, metrics.RentedHours, 8)
}

// The quota allows four of the eight pods, so no more nodes boot.
func TestPoolServesAMinimumWithinTheQuota(t *testing.T) {
	s := rentedScenario(0, object{"max": 8, "boot": "1h"}, with(gangOf("a", 8, "0s", "1h"), "minPods", 2))
	s["queues"], s["policies"] = []object{{"name": "q", "quota": object{"gpu": 32}}}, []string{"volcano", "gang", "gang-topology"}
	expectMetric(t, s, "wait.max_seconds", 3600)
	expectMetric(t, s, "rented.booting_gpu_hours", 32)
}

func TestReadinessTimeoutWaitsForAnAtomicRequest(t *testing.T) {
	shortage := func(atomic bool, job object) object {
		s := rentedScenario(0, object{"atomic": atomic, "boot": "19m", "stock": stockOf("0s", 0, "6h", 4)}, job)
		s["queues"], s["policies"] = []object{{"name": "q", "quota": object{"gpu": 32}}}, []string{"gang"}
		return with(s, "waitForPodsReady", object{"timeout": "10m", "requeuingStrategy": object{"backoffLimitCount": 3}})
	}
	job := func(startup string) object { return with(gangOf("a", 2, "0s", "2h"), "startup", startup) }
	expectMetric(t, shortage(true, job("9m")), "wait.max_seconds", (6*60+19+9)*60)
	expectMetric(t, shortage(true, job("11m")), "jobs.finished", 0)
	expectMetric(t, shortage(false, job("0s")), "jobs.finished", 0)
}

// In each case the present nodes have free GPUs that the policy cannot give to the waiting job.
func TestPoolSeesWhereAPolicyCanPlaceAJob(t *testing.T) {
	inRack := func(job object) object { return with(job, "topology", object{"required": "rack"}) }
	fetchFirst := object{"id": "a", "duration": "1h", "podSets": []object{{"name": "fetch", "gpusPerPod": 1, "duration": "2m"},
		inRack(object{"name": "train", "pods": 4, "gpusPerPod": 8, "after": []object{{"podSet": "fetch", "status": "Complete"}}})}}
	for name, c := range map[string]struct {
		policy object
		jobs   []object
		quota  int // GPUs
	}{
		"the next completion keeps its node": {object{"name": "gang-topology"},
			[]object{gangOf("a", 1, "0s", "30m"), {"id": "b", "submit": "1m", "gpusPerPod": 4, "completions": 3, "duration": "1h"}}, 64},
		"gated pods need room beforehand": {object{"name": "volcano", "mode": "soft"}, []object{with(gangOf("a", 2, "0s", "1h"), "spark", object{})}, 64},
		"all PodSets share a rack":        {object{"name": "volcano"}, []object{fetchFirst}, 64},
		"the policy requires a rack":      {object{"name": "volcano", "mode": "hard", "level": "rack"}, []object{gangOf("a", 2, "0s", "1h")}, 64},
		"pods beyond the quota need room": {object{"name": "volcano"}, []object{inRack(with(gangOf("a", 4, "0s", "1h"), "minPods", 1))}, 24},
	} {
		t.Run(name, func(t *testing.T) {
			s := rentedScenario(1, object{"max": 8, "rackHosts": 4, "boot": "5m"}, c.jobs...)
			s["policies"], s["timing"] = []object{c.policy}, "kubernetes"
			s["queues"] = []object{{"name": "q", "quota": object{"gpu": c.quota}}}
			expectMetric(t, s, "jobs.unfinished", 0)
		})
	}
}

// The owned node is free, but the pod must return to the rack of the other one.
func TestPoolReplacesALostNodeInTheRackOfItsGroup(t *testing.T) {
	s := rentedScenario(1, object{"boot": "5m"}, with(gangOf("a", 2, "0s", "1h"), "topology", object{"required": "rack"}))
	s["policies"], s["events"] = []string{"volcano", "native-gang"}, []object{{"at": "30m", "do": "down", "node": "cloud-0"}}
	expectMetric(t, s, "jobs.unfinished", 0)
}
