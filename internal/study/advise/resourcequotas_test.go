package advise

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/topology"
)

func twoNamespaces(t *testing.T, fields string) *scenario.Scenario {
	t.Helper()
	return must(scenario.Resolve(parse(t, fields+`
cluster: {synthetic: {hosts: 2, gpus: 8}}
queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]
workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}
`), "."))
}

func TestGangAdmissionKeepsTheQuotasOfNamespaces(t *testing.T) {
	for field, want := range map[string][]string{"true": {levers.GangAdmission}, "false": {levers.GangAdmission, "borrowing"}} {
		s := twoNamespaces(t, "policies: [per-pod]\nresourceQuotas: "+field)
		if got := candidatesOf(s, metrics.GangStep); !slices.Equal(got, want) {
			t.Errorf("with resourceQuotas: %s, the candidates are %v, want %v", field, got, want)
		}
	}
}

func TestBorrowingAsksToLiftOnlyResourceQuotasThatExist(t *testing.T) {
	for today, want := range map[string]bool{"per-pod": true, "gang": false} {
		steps := must(applyEach(twoNamespaces(t, "resourceQuotas: true\npolicies: ["+today+"]"), []string{levers.GangAdmission, "packing", "borrowing"}))
		borrowing := steps[len(steps)-1]

		isInAction := borrowing.action() != actions["borrowing"]
		isInCaveat := borrowing.edits[0].Caveat != ""
		if isInAction != want || isInCaveat != want {
			t.Errorf("from %s, the action is %q and the caveat %q", today, borrowing.action(), borrowing.edits[0].Caveat)
		}
	}
}

func TestAnUnlimitedQueueLendsOnlyGPUsThatExist(t *testing.T) {
	for ofTeam, want := range map[string]int64{"12": 4000, "24": 0} {
		s := must(scenario.Resolve(parse(t, `
cluster: {synthetic: {hosts: 2, gpus: 8}}
queues: [{name: others, unlimited: true}, {name: team, quota: {gpu: `+ofTeam+`}}]
workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}
policies: [gang]
`), "."))
		borrowing := must(applyEach(s, []string{"borrowing"}))[0]
		if got := borrowing.to.Config.Queues[0].Nominal[topology.GPU]; got != want {
			t.Errorf("beside a quota of %s, others has %d milli-GPU, want %d", ofTeam, got, want)
		}
	}
}

func TestNobodyBorrowsIfNoJobHasALimit(t *testing.T) {
	for queue, want := range map[string]int{"others": 0, "web": 1} {
		s := must(scenario.Resolve(parse(t, `
cluster: {synthetic: {hosts: 2, gpus: 8}}
queues: [{name: others, unlimited: true}, {name: web, quota: {gpu: 8}}]
resourceQuotas: true
workload: {jobs: [{id: j, queue: `+queue+`, gpus: 8, duration: 1h}]}
policies: [gang]
`), "."))
		if steps := must(applyEach(s, []string{"borrowing"})); len(steps) != want {
			t.Errorf("with a job in %s, borrowing takes %d steps, want %d", queue, len(steps), want)
		}
	}
}

func TestBorrowingKeepsEachQuotaToItsModel(t *testing.T) {
	s := must(scenario.Resolve(parse(t, `
policies: [gang]
cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: a, gpus: 8, gpuModel: a100}]}
queues: [{name: x, unlimited: true}, {name: x/h100, partOf: x, gpuModel: h100, quota: {gpu: 16}}, {name: x/a100, partOf: x, gpuModel: a100, quota: {gpu: 8}}]
workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}
`), "."))
	queues := must(applyEach(s, []string{"borrowing"}))[0].to.Config.Queues

	got := []string{queues[0].Cohort, queues[1].Cohort, queues[2].Cohort}
	if want := []string{"", "shared/h100", "shared/a100"}; !slices.Equal(got, want) {
		t.Errorf("cohorts = %q, want %q", got, want)
	}
	if milli := queues[0].Nominal[topology.GPU]; milli != 24*topology.Milli {
		t.Errorf("quota of the jobs that take any model = %d milli-GPU, want the whole cluster", milli)
	}
}
