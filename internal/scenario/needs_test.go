package scenario

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/needs"
)

// In these sites, one job names the H100s, and three more need them for another reason. Two jobs need the A100s.
const (
	labelledNodes = "cluster.nodes=[{name: h, count: 2, gpus: 8, gpuModel: h100, labels: {pool: new}}, {name: a, count: 3, gpus: 4, gpuModel: a100, labels: {pool: old}}]"
	twoPartitions = "slurm={partitions: [{name: old, nodes: a}, {name: new, nodes: h}], mapToQueues: true}"
	twoFlavors    = "flavors=[{name: old, nodeLabels: {pool: old}}, {name: new, nodeLabels: {pool: new}}]"
	queueOfEach   = "queues=[{name: old, resourceGroups: [{flavors: [{name: old, quota: {gpu: 8}}]}]}, {name: new, resourceGroups: [{flavors: [{name: new, quota: {gpu: 8}}]}]}]"
	moveToA100    = "workload.rules=[{when: {gpuModel: h100}, set: {gpuModels: [a100]}}]"
)

func confinedBy(field string, more ...string) []string {
	jobs := fmt.Sprintf("workload.jobs=[{id: n, gpus: 1, duration: 1h, gpuModels: [h100], %s}, {id: h, count: 3, gpus: 1, duration: 1h, %[1]s}, "+
		"{id: a, count: 2, gpus: 1, duration: 1h, %s}]", fmt.Sprintf(field, "new"), fmt.Sprintf(field, "old"))
	return slices.Concat([]string{labelledNodes, "queues=null", jobs}, more)
}

func TestWhatIfsFindTheJobsOfAModelAsTheMetricsDo(t *testing.T) {
	bySelector, byPartition := confinedBy("nodeSelector: {pool: %s}"), confinedBy("partition: %s", twoPartitions)
	byQueue := confinedBy("queue: %s", twoFlavors, queueOfEach)
	for name, c := range map[string]struct {
		site       []string
		whatIf     string
		h100, a100 int // jobs that can run there
		isPartial  bool
	}{
		"demand by selector":        {bySelector, "demand.h100=2", 8, 2, false},
		"demand by partition":       {byPartition, "demand.h100=2", 8, 2, false},
		"demand by queue":           {byQueue, "demand.h100=2", 8, 2, false},
		"move by selector":          {bySelector, moveToA100, 0, 6, false},
		"move by partition":         {byPartition, moveToA100, 0, 6, false},
		"move by queue":             {byQueue, moveToA100, 0, 2, true},
		"a model that no job names": {byPartition, "demand.a100=2", 4, 4, false},
	} {
		s := mustHaveTwoModels(t, slices.Concat(c.site, []string{c.whatIf})...)
		finder, jobs := needs.NewFinder(s.Config.Site(), needs.InReplay), map[string]int{}
		for j := range s.Config.Templates() {
			jobs[needs.Name(finder.Supplies(j))]++
		}
		if jobs["h100"] != c.h100 || jobs["a100"] != c.a100 || s.Warnings.Has(notice.PartOfModel) != c.isPartial {
			t.Errorf("%s: jobs = %v with %q, want %d on h100, %d on a100, and a doubt = %t", name, jobs, s.Warnings.Strings(), c.h100, c.a100, c.isPartial)
		}
	}
}

func TestATeamBeforeAModelDoesNotMeanAllTeams(t *testing.T) {
	for _, change := range []string{
		"demand.llm/a100=2", "demand.llm-a100=2", "demand.gpu/a100=2", "nodes.llm/a100=2",
		"workload.rules=[{when: {gpuModel: llm/a100}, set: {priority: 1}}]",
	} {
		if _, err := twoModelsWith(t, change); err == nil {
			t.Errorf("%s is accepted", change)
		}
	}
	if jobs := mustHaveTwoModels(t, "demand.NVIDIA-A100-SXM4-80GB=2").Config.NumJobs(); jobs != 9 {
		t.Errorf("jobs with the full name = %d, want 9", jobs)
	}
}

func TestMuchWorkOutsideTheQuotasByModelIsADoubt(t *testing.T) {
	const queues = "queues=[{name: llm, unlimited: true}, {name: old, partOf: llm, gpuModel: a100, quota: {gpu: 8}}]"
	for jobs, want := range map[int]bool{1: false, 2: true} { // beside six that name a model
		s := mustHaveTwoModels(t, queues, fmt.Sprint("workload.jobs[2].count=", jobs))
		if got := s.Warnings.Has("work-escapes-quotas"); got != want {
			t.Errorf("doubt with %d jobs of several models = %t, want %t", jobs, got, want)
		}
	}
}

func TestAGangThatNoPoolHasTheNodesForGetsNoFlavors(t *testing.T) {
	const nodes = "cluster.nodes=[{name: h, gpus: 8, gpuModel: h100}, {name: a, gpus: 8, gpuModel: a100}, {name: l, count: 4, gpus: 4, gpuModel: l40s}]"
	for pods, want := range map[int]bool{1: true, 2: false} {
		s := mustHaveTwoModels(t, nodes, "modelFlavors=true", fmt.Sprintf("workload.jobs=[{id: j, pods: %d, gpusPerPod: 8, duration: 1h}]", pods))
		if got := hardware.Of(s.Config).HasModelFlavors; got != want {
			t.Errorf("flavors with %d pods = %t, want %t", pods, got, want)
		}
	}
}
