package scenario

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// The team x has a quota for each model, and y one for the H100s.
const (
	queuesByModel = `queues: [{name: x, unlimited: true}, {name: y, unlimited: true},
		{name: x/h100, partOf: x, gpuModel: H100, quota: {gpu: 8}}, {name: x/a100, partOf: x, gpuModel: a100, quota: {gpu: 32}},
		{name: y/h100, partOf: y, gpuModel: h100, quota: {gpu: 8}}]`
	jobsOfTeams = `{id: x-h100, queue: x, gpus: 8, duration: 9h, gpuModels: [h100]}, {id: x-a100, queue: x, gpus: 8, duration: 1h, gpuModels: [a100]},
		{id: x-any, queue: x, gpus: 1, duration: 1h}, {id: x-both, queue: x, gpus: 1, duration: 1h, gpuModels: [a100, h100]},
		{id: y-h100, queue: y, gpus: 8, duration: 1h, gpuModels: [h100]}`
)

// The jobs of the queue h need H100s, those of a need A100s, and those of any take both.
const jobsOfQueues = `{id: h, queue: h, gpus: 8, duration: 1h, gpuModels: [h100]}, {id: a, queue: a, gpus: 8, duration: 1h, gpuModels: [a100]},
	{id: any, queue: any, gpus: 8, duration: 1h}`

const plainQueues = "queues: [{name: h, quota: {gpu: 8}}, {name: a, quota: {gpu: 32}}, {name: any, quota: {gpu: 8}}]"

// resolveOnTwoModels resolves a scenario with 16 H100s and 32 A100s.
func resolveOnTwoModels(workload string, fields ...string) (*Scenario, error) {
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill],
		cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: a, count: 4, gpus: 8, gpuModel: a100}]},
		workload: {`+workload+"}, "+strings.Join(fields, ", ")+"}"))
	if err != nil {
		return nil, err
	}
	return Resolve(f, ".")
}

func withJobsOnTwoModels(t *testing.T, jobs string, fields ...string) *Scenario {
	t.Helper()
	s, err := resolveOnTwoModels("jobs: ["+jobs+"]", fields...)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// reachableGPUs returns what each of some queues can use, with all that it may borrow. That is also its ResourceQuota.
func reachableGPUs(s *Scenario, names ...string) map[string]int64 {
	tree := quota.NewTree(s.Config.Queues, s.Config.Cohorts)
	gpus := map[string]int64{}
	for i, q := range s.Config.Queues {
		for flavor := range int32(tree.Flavors()) {
			if slices.Contains(names, q.Name) {
				gpus[q.Name] += tree.Potential(int32(i), tree.Of(flavor, int(topology.GPU))) / topology.Milli
			}
		}
	}
	return gpus
}

func TestAJobTakesTheQueueOfItsModelAndKeepsItsTeam(t *testing.T) {
	for rules, want := range map[string]map[string]string{
		"[]":                           {"x-h100": "x/h100", "x-a100": "x/a100", "x-any": "x", "x-both": "x", "y-h100": "y/h100"},
		"[{set: {gpuModels: [a100]}}]": {"x-h100": "x/a100", "x-a100": "x/a100", "x-any": "x/a100", "x-both": "x/a100", "y-h100": "y"},
	} {
		s, err := resolveOnTwoModels("rules: "+rules+", jobs: ["+jobsOfTeams+"]", queuesByModel)
		if err != nil {
			t.Fatal(err)
		}

		got := map[string]string{}
		teamOf := demand.TeamRule(s.Config.DistinctTemplates())
		for i := range s.Config.NumJobs() {
			job := s.Config.Job(i)
			got[job.ID] = job.Queue
			if team := teamOf(&job); team != job.ID[:1] {
				t.Errorf("rules %s: team of %s = %q, want %q", rules, job.ID, team, job.ID[:1])
			}
		}
		if !maps.Equal(got, want) {
			t.Errorf("rules %s: queues = %v, want %v", rules, got, want)
		}
	}
}

func TestAQuotaGrowsWithItsModel(t *testing.T) {
	const twiceTheH100s = "scale: {quotas: proportional, nodes: {h100: 4}}"
	for name, c := range map[string]struct {
		jobs   string
		fields []string
		want   map[string]int64
	}{
		"queues for models": {jobsOfTeams, []string{queuesByModel}, map[string]int64{"x/h100": 16, "y/h100": 16, "x/a100": 32}},
		// The quota of any is the half of the H100s that h leaves.
		"queues whose jobs need one model": {jobsOfQueues, []string{plainQueues, "modelQuotas: true"}, map[string]int64{"h": 16, "a": 32, "any": 16}},
		"a stored scenario":                {jobsOfQueues, []string{plainQueues}, map[string]int64{"h": 11, "a": 43, "any": 11}},
	} {
		s := withJobsOnTwoModels(t, c.jobs, append(c.fields, twiceTheH100s)...)
		got := map[string]int64{}
		for i, q := range s.Config.Queues {
			if _, isAsked := c.want[q.Name]; isAsked {
				got[q.Name] = quotas.GPUsOf(&s.Config.Queues[i]) / topology.Milli
			}
		}
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: quotas = %v, want %v", name, got, c.want)
		}
	}
}

func TestAQuotaBorrowsWithinItsModel(t *testing.T) {
	statedCohort := strings.ReplaceAll(plainQueues, "quota:", "cohort: all, quota:")
	belowItsPool := strings.Replace(queuesByModel, "gpu: 32", "gpu: 8", 1)
	for name, c := range map[string]struct {
		jobs        string
		fields      []string
		want        map[string]int64
		wantFlavors int
	}{
		"with flavors":    {jobsOfTeams, []string{queuesByModel, "modelFlavors: true"}, map[string]int64{"x/h100": 16, "x/a100": 32, "x": 48}, 2},
		"without flavors": {jobsOfTeams, []string{queuesByModel}, map[string]int64{"x/h100": 16, "x/a100": 32, "x": 48}, 0},
		"below its pool":  {jobsOfTeams, []string{belowItsPool, "modelFlavors: true"}, map[string]int64{"x/h100": 16, "x/a100": 8}, 2},
		"beside a quota of several models": {jobsOfQueues, []string{plainQueues, "modelQuotas: true"},
			map[string]int64{"h": 16, "a": 32, "any": 48}, 0},
		"a stated cohort":   {jobsOfQueues, []string{statedCohort, "modelQuotas: true"}, map[string]int64{"h": 48}, 0},
		"a stored scenario": {jobsOfQueues, []string{plainQueues}, map[string]int64{"h": 48}, 0},
	} {
		s := withJobsOnTwoModels(t, c.jobs, append(c.fields, "borrowing: true")...)
		got := reachableGPUs(s, slices.Collect(maps.Keys(c.want))...)
		if !maps.Equal(got, c.want) || len(s.Config.Flavors) != c.wantFlavors {
			t.Errorf("%s: GPUs = %v with %d flavors, want %v with %d", name, got, len(s.Config.Flavors), c.want, c.wantFlavors)
		}
	}
}

func TestAJobWithAChoiceTriesTheLeastLoadedModelFirst(t *testing.T) {
	for fields, want := range map[string][]string{
		"modelQuotas: true": {"a100", "h100"},
		"modelQuotas: true, scale: {nodes: {h100: 200}}": {"a100", "h100"},
		"modelQuotas: false":                             {"h100", "a100"},
	} {
		s := withJobsOnTwoModels(t, jobsOfTeams, "modelFlavors: true", fields)
		got := lists.Map(s.Config.Queues[0].Groups[0].Flavors, func(f quota.FlavorQuota) string { return s.Config.Flavors[f.Flavor].Name })
		if !slices.Equal(got, want) {
			t.Errorf("%s: flavors = %v, want %v", fields, got, want)
		}
	}
}

func TestAQueueForAModelIsChecked(t *testing.T) {
	for queue, want := range map[string]string{
		"partOf: x":                      "expected both partOf and gpuModel",
		"partOf: z, gpuModel: a100":      "expected the name of a queue",
		"partOf: x/h100, gpuModel: a100": "has no partOf itself",
		"partOf: x, gpuModel: b200":      "h100, a100",
		"partOf: x, gpuModel: H100":      "has another queue for h100",
	} {
		_, err := resolveOnTwoModels("jobs: [{id: j, gpus: 8, duration: 1h}]",
			"queues: [{name: x, unlimited: true}, {name: x/h100, partOf: x, gpuModel: h100, quota: {gpu: 8}}, {name: other, quota: {gpu: 8}, "+queue+"}]")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error = %v, want %q", queue, err, want)
		}
	}
}

func TestOnlyPodsThatMayUseSmallNodesAreTooLargeForThem(t *testing.T) {
	for model, want := range map[string]bool{"h100": false, "l40s": false, "": true} {
		f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, workload: {trace: log.csv},
			cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: l, gpus: 4, gpuModel: l40s}]}}`))
		if err != nil {
			t.Fatal(err)
		}
		log := "submit_seconds,duration_seconds,gpus,gpu_model\n0,60,16," + model + "\n"
		s, err := ResolveFS(f, fstest.MapFS{"log.csv": {Data: []byte(log)}}, ".")
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Warnings.Has("pods-exceed-nodes"); got != want {
			t.Errorf("model %q: warned = %v, want %v", model, got, want)
		}
	}
}

// The job x-a100 has three of the four A100 nodes, so the second job with a choice must go on to the H100s.
func TestAQueueWithoutAQuotaTakesOnlyTheGPUsThatAreFree(t *testing.T) {
	const jobs = `{id: x-a100, queue: x, pods: 3, gpusPerPod: 8, duration: 2h, gpuModels: [a100]},
		{id: x-any, queue: x, gpus: 8, submit: 1m, duration: 1h}, {id: y-any, queue: y, gpus: 8, submit: 2m, duration: 1h},
		{id: later, queue: y, gpus: 8, submit: 3h, duration: 9h, gpuModels: [h100]}`
	for _, borrowing := range []string{"false", "true"} {
		s := withJobsOnTwoModels(t, jobs, queuesByModel, "modelFlavors: true", "borrowing: "+borrowing)
		if ignored := s.NotesOn(s.Policies[0]).IgnoredSettings(); borrowing == "false" && len(ignored) > 0 {
			t.Errorf("backfill ignores %q, want nothing", ignored)
		}
		if got, want := reachableGPUs(s, "x/h100")["x/h100"], map[string]int64{"false": 8, "true": 16}[borrowing]; got != want {
			t.Errorf("borrowing %s: x/h100 can use %d GPUs, want %d", borrowing, got, want)
		}

		waits := waitsUnder(t, "gang", s)
		if len(waits) != s.Config.NumJobs() || slices.Max(slices.Collect(maps.Values(waits))) > 1e9 {
			t.Errorf("borrowing %s: waits = %v ns, want all jobs to start at once", borrowing, waits)
		}
	}
}

// waitsUnder returns the wait in ns of each job that starts.
func waitsUnder(t *testing.T, policy string, s *Scenario) map[string]int64 {
	t.Helper()
	if err := s.Select([]string{policy}); err != nil {
		t.Fatal(err)
	}
	engine, err := sim.New(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), nil)
	if err != nil {
		t.Fatal(err)
	}

	waits := map[string]int64{}
	for i, row := range engine.Run().Rows() {
		if row.FirstStart >= 0 {
			waits[s.Config.Job(i).ID] = row.Wait()
		}
	}
	return waits
}

func TestAReservationForATeamReachesItsQueuesForModels(t *testing.T) {
	const jobs = `{id: x, queue: x, gpus: 8, submit: 1m, duration: 1h, gpuModels: [h100]}, {id: y, queue: y, gpus: 8, submit: 1m, duration: 1h, gpuModels: [h100]}`
	s := withJobsOnTwoModels(t, jobs, queuesByModel, "events: [{at: 0s, do: reserve, queue: x, nodes: 'h-*'}]")

	started := slices.Sorted(maps.Keys(waitsUnder(t, "backfill", s)))
	if want := []string{"x"}; !slices.Equal(started, want) {
		t.Errorf("started = %v, want %v", started, want)
	}
}

// The plain quota of x spans the models, so there are no flavors. Its job fills the cluster, and x-h100 must follow it.
func TestAReleaseInAnyQueueRetriesTheJobsOfAModel(t *testing.T) {
	const jobs = `{id: x-any, queue: x, pods: 6, gpusPerPod: 8, duration: 1h}, {id: x-h100, queue: x, gpus: 8, submit: 1m, duration: 1h, gpuModels: [h100]}`
	withPlainQuota := strings.Replace(queuesByModel, "{name: x, unlimited: true}", "{name: x, quota: {gpu: 48}}", 1)
	for _, c := range []struct {
		queues, borrowing string
		wantGPUs          int64
	}{{withPlainQuota, "false", 8}, {queuesByModel, "true", 16}} {
		s := withJobsOnTwoModels(t, jobs, c.queues, "modelFlavors: true", "borrowing: "+c.borrowing)
		if got := reachableGPUs(s, "x/h100")["x/h100"]; got != c.wantGPUs {
			t.Errorf("borrowing %s: x/h100 can use %d GPUs, want %d", c.borrowing, got, c.wantGPUs)
		}
		if waits := waitsUnder(t, "gang-topology", s); len(waits) != 2 {
			t.Errorf("borrowing %s: waits = %v, want one for each job", c.borrowing, waits)
		}
	}
}

// The job x-a100 has all A100s, which are the least loaded model. The retirement comes after all jobs have started.
func TestAJobWithAChoiceFindsFreeGPUsWhenNodesRetire(t *testing.T) {
	const jobs = `{id: x-a100, queue: x, pods: 4, gpusPerPod: 8, duration: 2h, gpuModels: [a100]}, {id: x-any, queue: x, gpus: 8, submit: 1m, duration: 1h},
		{id: later, queue: y, gpus: 8, submit: 3h, duration: 9h, gpuModels: [h100]}`
	s := withJobsOnTwoModels(t, jobs, queuesByModel, "modelFlavors: true", "events: [{at: 5h, do: retire, node: a-0}]")

	wait, hasStarted := waitsUnder(t, "gang", s)["x-any"]
	if !hasStarted || wait > 1e9 {
		t.Errorf("x-any has started = %v after %d ns, want at once", hasStarted, wait)
	}
}
