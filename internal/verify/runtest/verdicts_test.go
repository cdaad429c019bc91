package runtest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

const allPolicies = "policies: [per-pod, gang, gang-topology, backfill, coscheduling, native-gang, yunikorn,\n" +
	"  {name: volcano, actions: 'enqueue, allocate, preempt, reclaim, backfill'}]\n"

func outcomesOf(t *testing.T, text string) []study.Outcome {
	t.Helper()
	f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\n"+text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	s, err := scenario.Resolve(f, "")
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{Record: true})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return outcomes
}

// verdictsOf writes one line for each job of each verdict.
func verdictsOf(r *sim.Result) (lines string) {
	for _, f := range r.Findings {
		for _, j := range f.Jobs {
			lines += fmt.Sprintf("%s %s: %s\n", f.Kind, r.Config.Job(int(j)).ID, f.Detail)
		}
	}
	return lines
}

func TestVerdicts(t *testing.T) {
	const (
		threeNodes = "cluster: {nodes: [{name: node, count: 3, gpus: 8}]}\n"
		twoRacks   = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\n"
		failures   = "cluster: {nodes: [{name: n, count: 4, gpus: 8}]}\n" +
			"workload: {jobs: [{id: j, gpus: 8, duration: 10h}]}\n" +
			"events: [{at: 1h, do: down, job: j, pod: 0}, {at: 2h, do: down, job: j, pod: 0}, {at: 3h, do: down, job: j, pod: 0}]\n"
		bystander = threeNodes + `timing: kubernetes
workload:
  jobs:
  - {id: a, duration: 1h, pods: 3, gpusPerPod: 8}
  - {id: b, duration: 1h, pods: 3, gpusPerPod: 8}
  - {id: c, submit: 1, duration: 15m, gpusPerPod: 1}
events: [{at: 1h, do: deactivate, job: c}, {at: 2h, do: activate, job: c}]
policies: [per-pod]
`
	)
	job := func(fields string) string { return "workload: {jobs: [{id: x, duration: 1h, " + fields + "}]}\n" }
	for _, c := range []struct {
		name, scenario string
		want           []string // the beginnings of all verdicts, under each policy
	}{
		{"node failures", failures + allPolicies, nil},
		{"node failures with a recovery timeout", failures + "timing: kubernetes\n" +
			"waitForPodsReady: {timeout: 10m, recoveryTimeout: 1m}\n" + allPolicies, nil},
		{"three different preemptors", threeNodes + `timing: kubernetes
workload:
  jobs:
  - {id: low, duration: 10h, pods: 3, gpusPerPod: 8}
  - {id: high, count: 3, submit: 1h, submitEvery: 1m, duration: 1h, gpus: 8, startup: 10m, priority: 10}
` + allPolicies, nil},
		{"a victim of thirty arrivals", threeNodes + `queues: [{name: q, preemption: {withinClusterQueue: LowerPriority}}]
workload:
  jobs:
  - {id: low, duration: 10h, pods: 3, gpusPerPod: 8}
  - {id: high, count: 30, submit: 1h, submitEvery: 1h, duration: 10m, gpus: 8, priority: 10}
` + allPolicies, nil},
		{"a deadlock and a reactivated job", bystander, []string{"deadlock a", "deadlock b", "starvation c: cannot start while a and 1 other job hold"}},
		{"the same with until", bystander + "until: 1d\n", []string{"deadlock a", "deadlock b", "starvation c"}},
		{"stuck after a start", `cluster: {nodes: [{name: node, gpus: 8, resources: {rdma/hca: 4}}]}
workload:
  jobs:
  - {id: rounds, duration: 15m, gpusPerPod: 4, completions: 4}
  - {id: big, submit: 20m, duration: 15m, pods: 3, gpusPerPod: 1, resources: {rdma/hca: 2}}
policies: [yunikorn]
`, []string{"never_fits big: needs 6 rdma/hca at once, and the nodes that it may use have 4", "deadlock big", "starvation rounds"}},
		{"Spark needs one executor", "cluster: {nodes: [{name: a, gpus: 8}, {name: b, gpus: 8, gpuModel: h100}]}\n" +
			job("pods: 4, gpusPerPod: 4, gpuModels: [h100], spark: {minExecutors: 1}") + "policies: [gang, per-pod]", nil},
		{"PodSets that fit only a busy cluster", `cluster: {nodes: [{name: a, gpus: 8, gpuModel: a100}, {name: b, gpus: 8, gpuModel: h100}]}
workload:
  jobs:
  - {id: busy, duration: 1h, gpus: 1, gpuModels: [h100]}
  - {id: x, duration: 1h, podSets: [{name: any, gpusPerPod: 1}, {name: whole, gpusPerPod: 8, gpuModels: [a100]}]}
policies: [gang-topology]
`, nil},
		{"a storm beside a running job", threeNodes + `timing: kubernetes
queues:
- {name: a, cohort: all, quota: {gpu: 8}, strategy: StrictFIFO, preemption: {reclaimWithinCohort: LowerPriority}}
- {name: b, cohort: all, quota: {gpu: 8}}
- {name: c, cohort: all, quota: {gpu: 8}}
workload:
  jobs:
  - {id: steady, queue: a, duration: 15m, pods: 3, gpusPerPod: 2}
  - {id: borrower, queue: b, submit: 1m, duration: 1h, pods: 2, gpusPerPod: 8}
  - {id: elastic, queue: a, submit: 3m, duration: 1h, pods: 4, gpusPerPod: 4, minPods: 1, priority: 10}
  - {id: urgent, queue: a, submit: 6m, duration: 5m, pods: 3, gpusPerPod: 1, priority: 100}
policies: [{name: gang, fairSharing: on}]
`, []string{"livelock borrower: preempted 10 times by elastic"}},
		{"a storm of one pod", `cluster:
  nodes:
  - {name: small, count: 3, gpus: 8, resources: {rdma/hca: 2}}
  - {name: wide, gpus: 8, resources: {rdma/hca: 4}}
queues: [{name: p, cohort: all, quota: {gpu: 16}}, {name: q, cohort: all, quota: {gpu: 16}}]
workload:
  jobs:
  - id: victim
    queue: q
    submit: 1000
    duration: 900
    podSets:
    - {name: fetch, gpusPerPod: 1, duration: 120}
    - {name: train, pods: 2, gpusPerPod: 4, after: [{podSet: fetch, status: Complete}]}
    - {name: board, gpusPerPod: 0, after: [train], optional: true}
  - {id: a, duration: 3600, pods: 3, gpusPerPod: 4, resources: {rdma/hca: 2}}
  - {id: b, duration: 3600, gpusPerPod: 2}
  - {id: c, submit: 1649, duration: 900, gpusPerPod: 4, resources: {rdma/hca: 1}}
policies: [{name: volcano, actions: "enqueue, allocate, preempt, reclaim, backfill"}]
`, []string{"livelock victim: the same pod was preempted 10 times by c"}},
		{"larger than a rack", twoRacks + job("gpus: 32, topology: {required: rack}") + "policies: [gang-topology, volcano, {name: backfill, topology: on}]",
			[]string{"never_fits x: needs 32 GPUs in one rack, and the largest has 16"}},
		{"larger than the quota", twoRacks + "queues: [{name: q, quota: {gpu: 8}}]\n" + job("gpus: 16") + "policies: [gang, gang-topology, backfill]",
			[]string{"never_fits x: needs quota for 16 GPUs, and its queue q can have at most 8"}},
		{"larger than the cluster", twoRacks + job("gpus: 40") + "policies: [gang, backfill]",
			[]string{"never_fits x: needs 40 GPUs at once, and the nodes that it may use have 32"}},
		{"larger than a node", twoRacks + job("gpusPerPod: 16") + allPolicies,
			[]string{"never_fits x: needs 16 GPUs on one node, and the largest that it may use has 8"}},
		{"pods that leave remainders", twoRacks + job("pods: 5, gpusPerPod: 5") + "policies: [gang-topology]",
			[]string{"never_fits x: needs 5 pods of 5 GPUs, 60 CPUs and 480 GiB of memory, and the nodes that it may use have room for 4"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			for _, o := range outcomesOf(t, c.scenario) {
				got := verdictsOf(o.Result)
				if !slices.EqualFunc(slices.Collect(strings.Lines(got)), c.want, strings.HasPrefix) {
					t.Errorf("%s has the verdicts\n%swant %q", o.Label, got, c.want)
				}
			}
		})
	}
}

// dice draws the parts of a scenario.
type dice struct{ *rand.Rand }

func (d dice) pick(choices ...string) string { return choices[d.IntN(len(choices))] }

// maybe returns one of the choices once in n times.
func (d dice) maybe(n int, choices ...string) string {
	if d.IntN(n) > 0 {
		return ""
	}
	return d.pick(choices...)
}

func (d dice) job(index int, calm bool) string {
	count := 1 + d.IntN(4)
	pods := fmt.Sprintf("pods: %d, gpusPerPod: %s", count, d.pick("1", "2", "4", "8")) +
		d.maybe(4, ", resources: {rdma/hca: 1}", ", resources: {rdma/hca: 2}") +
		d.maybe(4, ", gpuModels: [a100]", ", gpuModels: [h100]") +
		d.maybe(5, ", topology: {required: rack}", ", topology: {preferred: rack}")
	shape := d.pick(pods, pods, pods+", minPods: 1", pods+", spark: {minExecutors: 1}", pods+", mpi: WaitForWorkersReady",
		fmt.Sprintf("%s, completions: %d", pods, count+2),
		"podSets: [{name: train, minReady: 1, "+pods+"}]",
		"podSets: [{name: train, gpusPerPod: 1}, {name: extra, optional: true, "+pods+"}]",
		"podSets: [{name: fetch, gpusPerPod: 1, duration: 2m}, {name: train, after: [{podSet: fetch, status: Complete}], "+pods+"}]")
	if !strings.Contains(shape, "completions") {
		shape += d.maybe(4, ", checkpoint: {interval: 5m}")
	}
	if !calm {
		shape += d.maybe(2, ", priority: 10", ", priority: 100")
	}
	return fmt.Sprintf("  - {id: j%d, queue: %s, submit: %d, duration: %s, %s}\n",
		index, d.pick("p", "q"), d.IntN(4)*600, d.pick("5m", "15m", "1h"), shape)
}

// scenario draws a scenario without `until`. In a calm one, only node failures cause evictions.
func (d dice) scenario(calm bool) string {
	var b strings.Builder
	nodes, jobs := 2+d.IntN(4), 2+d.IntN(7)
	b.WriteString("cluster:\n  nodes:\n")
	for n := range nodes {
		model := [...]string{"a100", "h100"}[n%2]
		fmt.Fprintf(&b, "  - {name: n%d, gpus: 8, rack: r%d, gpuModel: %s, resources: {rdma/hca: %s}}\n", n, n/2, model, d.pick("2", "4"))
	}
	b.WriteString("queues:\n")
	for _, name := range []string{"p", "q"} {
		rules := d.maybe(3, ", strategy: StrictFIFO")
		if !calm {
			rules += d.maybe(2, ", preemption: {withinClusterQueue: LowerPriority, reclaimWithinCohort: Any}")
		}
		fmt.Fprintf(&b, "- {name: %s, cohort: all, quota: {gpu: %d}%s}\n", name, 4*nodes, rules)
	}
	b.WriteString("workload:\n  jobs:\n")
	for j := range jobs {
		b.WriteString(d.job(j, calm))
	}
	b.WriteString("events:\n")
	for i := range 1 + d.IntN(8) {
		at, node := 100+i*200, d.IntN(nodes)
		fmt.Fprintf(&b, "- {at: %d, do: %s, node: n%d}\n", at, d.pick("down", "unreachable", "delete"), node)
		if d.IntN(8) > 0 {
			fmt.Fprintf(&b, "- {at: %d, do: up, node: n%d}\n", at+150, node)
		}
	}
	if !calm {
		paused := d.IntN(jobs)
		fmt.Fprintf(&b, "- {at: 1h, do: deactivate, job: j%d}\n", paused)
		b.WriteString(d.maybe(2, fmt.Sprintf("- {at: 2h, do: activate, job: j%d}\n", paused)))
		b.WriteString(d.maybe(3, "waitForPodsReady: {timeout: 10m, requeuingStrategy: {backoffLimitCount: 12}}\n"))
	}
	return b.String() + d.maybe(2, "timing: kubernetes\n") + allPolicies
}

// everNeverFitted also finds a verdict that the engine has withdrawn, on which Engine.Follow may have relied.
func everNeverFitted(o *study.Outcome, j int) bool {
	return slices.ContainsFunc(o.Transitions, func(t sim.Transition) bool {
		return t.Kind == sim.Verdict && int(t.Job) == j && t.Count == int32(sim.NeverFits)
	})
}

func TestVerdictsAreCompleteAndTrue(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	seeds := uint64(600)
	if !fulltest.IsOn() {
		seeds = 100
	}
	var waiting, failuresOnly int
	for seed := range seeds {
		text := dice{rand.New(rand.NewPCG(seed, 0))}.scenario(seed%3 == 0)
		for _, o := range outcomesOf(t, text) {
			kinds := map[int][]sim.VerdictKind{}
			for _, f := range o.Result.Findings {
				for _, j := range f.Jobs {
					kinds[int(j)] = append(kinds[int(j)], f.Kind)
				}
			}
			fail := func(j int, what string) {
				t.Fatalf("seed %d, %s: %s %s\n%s\n%s", seed, o.Label, o.Result.Config.Job(j).ID, what, verdictsOf(o.Result), text)
			}
			var byNode, byOthers int32
			for j, row := range o.Result.Rows() {
				for cause, n := range row.Evictions {
					if sim.Cause(cause) == sim.CauseNode {
						byNode += n
					} else {
						byOthers += n
					}
				}
				switch row.State {
				case sim.Finished:
					if row.NeverFits || slices.Contains(kinds[j], sim.NeverFits) || everNeverFitted(&o, j) {
						fail(j, "never fits, and finishes")
					}
				case sim.Queued, sim.Backoff, sim.Admitted:
					waiting++
					if kinds[j] == nil {
						fail(j, "waits for ever without a verdict")
					}
				}
			}
			if byNode == 0 || byOthers > 0 {
				continue
			}
			failuresOnly++
			for j := range kinds {
				if slices.Contains(kinds[j], sim.Livelock) {
					fail(j, "has a livelock from node failures")
				}
			}
		}
	}
	if waiting == 0 || failuresOnly == 0 {
		t.Errorf("the scenarios had %d waiting jobs and %d runs with node failures alone", waiting, failuresOnly)
	}
}
