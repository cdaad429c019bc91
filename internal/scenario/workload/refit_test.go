package workload_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// onTwoSizes resolves a workload on four nodes of 8 H100s and two of 4 A100s, with any further fields.
func onTwoSizes(t *testing.T, workload, log string, fields ...string) *scenario.Scenario {
	t.Helper()
	f, err := file.Parse("s", []byte(`{apiVersion: gangplan/v1, kind: Scenario, workload: {`+workload+`},
		cluster: {nodes: [{name: h, count: 4, gpus: 8, gpuModel: h100}, {name: a, count: 2, gpus: 4, gpuModel: a100, labels: {pool: old}}]},
		slurm: {partitions: [{name: all}, {name: old, nodes: a}, {name: new, nodes: h}]}, `+strings.Join(fields, ", ")+"}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveFS(f, fstest.MapFS{"log": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestAGuessedPodFitsANodeThatItsJobCanUse(t *testing.T) {
	const logged = "trace: log"
	for name, c := range map[string]struct {
		workload, columns, cells string
		pods                     int32
		isMarked                 bool
	}{
		"a model with large nodes": {logged, "gpu_model", "h100", 1, true},
		"a model with small nodes": {logged, "gpu_model", "A100", 2, true},
		"both models":              {logged, "gpu_models", "a100;h100", 1, true},
		"a selector":               {logged, "node_selector", "pool=old", 2, true},
		"a partition":              {logged, "partition", "old", 2, true},
		"a move":                   {logged + ", rules: [{set: {gpuModels: [a100]}}]", "gpu_model", "h100", 2, true},
		"a listed total":           {"jobs: [{id: j, gpus: 8, duration: 1h, gpuModels: [a100]}]", "", "", 2, false},
		"a listed pod":             {"jobs: [{id: j, pods: 1, gpusPerPod: 8, duration: 1h, gpuModels: [a100]}]", "", "", 1, false},
		"a logged pod":             {logged, "gpu_model,pods", "a100,1", 1, false},
		"a stated size":            {logged + ", gang: {gpusPerPod: 8}", "gpu_model", "a100", 1, false},
	} {
		job := onTwoSizes(t, c.workload, "submit_s,duration_s,gpus,"+c.columns+"\n0,60,8,"+c.cells+"\n").Config.Job(0)
		cpus := int64(job.Pods()) * job.PodSets[0].Request[topology.CPU]
		if job.Pods() != c.pods || job.TotalGPUs() != 8*topology.Milli || cpus != 8*workloads.PodCPUPerGPU || needs.HasGuessedPods(&job) != c.isMarked {
			t.Errorf("%s: pods = %+v with the labels %v, want %d with the requests of 8 GPUs and the mark %t", name, job.PodSets, job.Labels, c.pods, c.isMarked)
		}
	}
}

func TestALogMustFitTheNodesOfEachModel(t *testing.T) {
	const move = ", rules: [{set: {gpuModels: [a100]}}]"
	for _, c := range []struct {
		column, cell, rules string
		exceeds             bool
	}{
		{"gpu_model", "a100", "", true}, {"gpu_models", "A100", "", true}, {"partition", "old", "", true},
		{"partition", "all", "", false}, {"gpu_model", "h100", "", false}, {"gpu_model", "h100", move, false},
	} {
		log := "submit_s,recorded_wait_s,duration_s,gpus," + c.column + "\n" + strings.Repeat("0,0,60,4,"+c.cell+"\n", 3)
		if got := onTwoSizes(t, "trace: log"+c.rules, log).Warnings.Has(notice.LogExceedsCluster); got != c.exceeds {
			t.Errorf("%+v: doubt = %t", c, got)
		}
	}
}

func TestAJobMayUseTheModelsOfAllItsPartitions(t *testing.T) {
	const log = "job_id,submit_s,start_s,end_s,gpus,state,partition\n1,0,0,60,4,Preempted,%s\n1,0,60,120,4,Completed,%s\n"
	for _, c := range []struct{ first, later, want string }{{"old", "new", "old,new"}, {"all", "new", "all"}} {
		s := onTwoSizes(t, "trace: {file: log}", fmt.Sprintf(log, c.first, c.later))
		if got := s.Config.Job(0).Partition; got != c.want {
			t.Errorf("%s and then %s: partition = %q, want %q", c.first, c.later, got, c.want)
		}
	}
}
