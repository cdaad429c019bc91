package runtest

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// ampleNodes is more than the jobs of any randomScenario can use.
const ampleNodes = 100

const ampleRackHosts = 4

// amplePool has nodes of the GPU model of the first node of a randomScenario.
func amplePool(seed uint64) object {
	pool := randomPools(seed)[0]
	pool["max"], pool["gpus"], pool["rackHosts"] = ampleNodes, 8, ampleRackHosts
	if model, ok := nodesOf(randomScenario(seed))[0]["gpuModel"]; ok {
		pool["gpuModel"] = model
	}
	delete(pool, "stock")
	return pool
}

// The one owned node is too small for most jobs.
func TestAmplePoolServesEveryJobThatFits(t *testing.T) {
	// Few seeds have these: assigned extended resources, and nodes reserved without headroom.
	seeds := []uint64{256, 429, 578}
	for seed := range uint64(seedsOfRentedTests()) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		s := randomScenario(seed)
		delete(s, "events")
		delete(s, "waitForPodsReady")
		for _, job := range jobsOf(s) {
			delete(job, "gpuModels")
			sets, _ := job["podSets"].([]object)
			for _, set := range sets {
				delete(set, "gpuModels")
			}
		}
		s["cluster"] = object{"nodes": nodesOf(s)[:1]}
		s["rented"] = []object{amplePool(seed)}
		s["policies"] = append(s["policies"].([]object), object{"name": "slurm"})
		for policy, run := range runsOf(t, s) {
			if jobs := strandedByPool(t, s, run); jobs > 0 {
				t.Errorf("seed %d: %s lacks nodes for %v jobs; the verdicts are %+v", seed, policy, jobs, run.Verdicts)
			}
		}
	}
}

// Beside several kinds of node, events and timeouts, a pool strands no job that finishes without it.
func TestAmplePoolStrandsNoJob(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range uint64(seedsOfRentedTests()) {
		without := runsOf(t, randomScenario(seed))
		s := with(randomScenario(seed), "rented", []object{amplePool(seed)})
		for policy, run := range runsOf(t, s) {
			if len(without[policy].Verdicts) > 0 {
				continue
			}
			if jobs := strandedByPool(t, s, run); jobs > 0 || numbersOf(run)["verdicts.never_fits"] > 0 {
				t.Errorf("seed %d: %s lacks nodes for %v jobs; the verdicts are %+v", seed, policy, jobs, run.Verdicts)
			}
		}
	}
}

// The properties above would show nothing if strandedByPool could not see a pool that fails to deliver.
func TestSoldOutPoolStrandsAJob(t *testing.T) {
	s := rentedScenario(1, object{"stock": stockOf("1m", 0)}, gangOf("a", 2, "10m", "1h"))
	for _, policy := range s["policies"].([]string) {
		s["policies"] = []object{{"name": policy}}
		if jobs := strandedByPool(t, s, runsOf(t, s)[policy]); jobs != 1 {
			t.Errorf("%s lacks nodes for %v jobs, want 1", policy, jobs)
		}
	}
}

// strandedByPool counts the jobs that wait for ever in a run, although further nodes would end their wait. It repeats
// the run, and delivers ample owned nodes long after its end. A job that still waits is stranded by its scheduler, as
// when partial gangs hold all of a quota, or Kueue has assigned one node to pods that repel each other.
func strandedByPool(t *testing.T, s object, run metrics.Run) float64 {
	t.Helper()
	m := numbersOf(run)
	if m["verdicts.deadlock"]+m["verdicts.starvation"]+m["verdicts.livelock"] == 0 {
		return 0
	}
	nodes := slices.Clone(nodesOf(s))
	events, _ := s["events"].([]object)

	// Rented nodes are like the last owned node of their model. Late nodes of another kind would change them, and so the whole run.
	var like object
	for _, node := range nodes {
		if node["gpuModel"] == nodes[0]["gpuModel"] {
			like = node
		}
	}
	for i := range ampleNodes {
		node := maps.Clone(like)
		node["name"], node["rack"] = fmt.Sprint("late", i), fmt.Sprint("late-rack", i/ampleRackHosts)
		nodes = append(nodes, node)
		events = append(events, object{"at": "5d", "do": "add", "node": node["name"]})
	}
	isOther := func(policy object) bool { return policy["name"] != run.Policy }
	again := maps.Clone(s)
	again["cluster"] = with(maps.Clone(s["cluster"].(object)), "nodes", nodes)
	again["events"] = events
	again["policies"] = slices.DeleteFunc(slices.Clone(s["policies"].([]object)), isOther)
	return m["jobs.unfinished"] - numbersOf(runsOf(t, again)[run.Policy])["jobs.unfinished"]
}
