package levers

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/topology"
)

const twoJobs = "workload: {jobs: [{id: j, queue: a, count: 2, gpus: 8, duration: 1h}]}"

func TestVolcanosChildrenLoseTheirCapabilityFirstAndGetItBackLast(t *testing.T) {
	const site = `cluster: {imported: true, levels: [host], nodes: [{name: n, count: 2, gpus: 8}]}
queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]
policies: [{name: volcano, tiers: [{plugins: [gang, predicates, {name: capacity, enableHierarchy: true}]}], queues: [
  {name: a, parent: org, capability: {gpu: 8}}, {name: org, capability: {gpu: 12}}, {name: b, parent: org, capability: {gpu: 4}}]}]
`
	e := borrowWithVolcano(setupsOf(t, siteOf(site+twoJobs))[0])
	patched := func(instructions []Passage) (queues []string) {
		for _, match := range regexp.MustCompile(`queues\.scheduling\.volcano\.sh (\w+)`).FindAllStringSubmatch(fmt.Sprint(instructions), -1) {
			queues = append(queues, match[1])
		}
		return queues
	}

	if got, want := patched(e.Lines), []string{"a", "b", "org"}; !slices.Equal(got, want) {
		t.Errorf("the change patches %v, want %v", got, want)
	}
	if got, want := patched(e.UndoLines), []string{"org", "a", "b"}; !slices.Equal(got, want) {
		t.Errorf("the undo patches %v, want %v", got, want)
	}
}

// A closed queue keeps its capability. A raise after borrowing would give the other queue a limit again.
func TestLiftedLimitsAreNotRaised(t *testing.T) {
	const policy = "policies: [{name: volcano, queues: 'a(capability.gpu=8), b(capability.gpu=2 state=Closed)'}]\n"
	site := siteOf("cluster: {synthetic: {hosts: 2, gpus: 8}}\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]\n" + policy + twoJobs)
	today := setupsOf(t, site)[0]
	today.QuotaGap = quotagap.Of(today.Scenario)
	if raiseQuotas(today) == nil {
		t.Fatal("today's quotas cannot be raised")
	}

	_, borrowing := apply(t, site, "borrowing", today)
	if e := raiseQuotas(borrowing); e != nil {
		t.Errorf("settings after borrowing = %v, want none", e.Sets)
	}
}

func TestAQuotaThatServicesShareIsNotPatchedWithoutThem(t *testing.T) {
	s := setupsOf(t, siteOf(`cluster: {imported: true, levels: [host], nodes: [{name: n, count: 2, gpus: 8}]}
queues: [{name: vision, quota: {gpu: 8}}]
policies: [{name: volcano, queues: [{name: vision, capability: {gpu: 8}}]}]
workload: {jobs: [{id: x, queue: vision, gpus: 8, duration: 1h}]}
facts: [{code: service-quota, field: vision, value: '4'}]`))[0]

	if got := quotagap.Of(s.Scenario).Amounts()[0].Today; got != 12*topology.Milli {
		t.Errorf("the raise begins at %d milli-GPU, want the 8 of the entry and the 4 of the services", got)
	}
	if got := s.realLimits(s.entryOf("vision"), "capability")[topology.GPU].N; got != 12*topology.Milli {
		t.Errorf("the undo restores %d milli-GPU, want the 8 of the entry and the 4 of the services", got)
	}
}

func TestATierOnIdleGPUsHasNoLimitToRemove(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 2, gpus: 8}}
policies: [slurm]
queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}, {name: low, unlimited: true, cohort: idle GPUs}]
workload: {jobs: [{id: j, queue: a, gpus: 8, duration: 1h}]}`
	queues := new(Edit).liftQuotaLimits(setupsOf(t, siteOf(site))[0])
	if want := []string{"a", "b"}; !slices.Equal(queues, want) {
		t.Errorf("queues = %v, want %v", queues, want)
	}
}
