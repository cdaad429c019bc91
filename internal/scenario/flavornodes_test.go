package scenario

import (
	"reflect"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

const (
	fullA100 = "NVIDIA-A100-SXM4-80GB"
	fullH100 = "NVIDIA-H100-80GB-HBM3"

	typedHeader = "id,submit_seconds,duration_seconds,gpus,slurm_gpu_type\n"
	typedRow    = "1,0,60,8,"
)

// onTwoModels resolves a scenario with a node of each of two models, a node without GPUs, and a log.
func onTwoModels(t *testing.T, log, fields string) *Scenario {
	t.Helper()
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {nodes: [
		{name: a, gpus: 8, gpuModel: `+fullA100+`, labels: {pool: a}}, {name: c, gpus: 0, labels: {pool: a}},
		{name: h, gpus: 8, gpuModel: `+fullH100+`, labels: {pool: h}}]}, `+fields+"}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := ResolveFS(f, fstest.MapFS{"log": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestAFlavorHasTheModelsOfItsNodes(t *testing.T) {
	const flavors = `flavors: [{name: a, nodeLabels: {pool: a}}, {name: h, nodeLabels: {pool: h}}, {name: empty, nodeLabels: {pool: e}},
		{name: all}], queues: [{name: q, resourceGroups: [{flavors: [{name: a, quota: {gpu: 8}}, {name: h, quota: {gpu: 8}}]}]}], `
	for name, c := range map[string]struct {
		job, fields string
		want        [][]string
	}{
		"a job of any model":      {"", "", [][]string{nil, nil, nil, nil}},
		"a job of one model":      {"gpuModels: [h100]", "", [][]string{{"", fullA100}, nil, {""}, nil}},
		"a job with a selector":   {"gpuModels: [h100], nodeSelector: {pool: h}", "", [][]string{nil, nil, nil, nil}},
		"a model that is retired": {"gpuModels: [a100]", "scale: {nodes: {" + fullH100 + ": 0}}", [][]string{nil, {fullH100}, {""}, nil}},
	} {
		s := onTwoModels(t, "", flavors+"workload: {jobs: [{id: j, duration: 1h, pods: 1, gpusPerPod: 8, "+c.job+"}]}, "+c.fields)
		got := lists.Map(s.Config.Flavors, func(f topology.Flavor) []string { return f.Models })
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: the flavors have the models %q, want %q", name, got, c.want)
		}
	}
}

func TestEachSourceOfJobsGetsTheNamesOfTheNodes(t *testing.T) {
	const sacct = "JobID|Submit|Start|End|AllocTRES\n1|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T01:00:00|cpu=8,gres/gpu:h100=8,node=1\n"
	const plain = "id,submit_seconds,duration_seconds,gpus\n1,0,60,8\n"
	for name, c := range map[string]struct{ log, workload string }{
		"a table":      {typedHeader + typedRow + "H100\n", "trace: {file: log, format: csv}"},
		"sacct":        {sacct, "trace: {file: log, format: sacct}"},
		"a list":       {"", "jobs: [{id: j, duration: 1h, pods: 1, gpusPerPod: 8, gpuModels: [H100]}]"},
		"a rule":       {plain, "trace: {file: log, format: csv}, rules: [{set: {gpuModels: [h100]}}]"},
		"a native log": {"id,submit_seconds,duration_seconds,pods,gpus_per_pod,gpu_models\n1,0,60,1,8,h100\n", "trace: {file: log, format: csv}"},
	} {
		s := onTwoModels(t, c.log, "workload: {"+c.workload+"}")
		got := s.Config.Job(0).PodSets[0].Models
		if !slices.Equal(got, []string{fullH100}) {
			t.Errorf("%s: the job accepts %q, want %s", name, got, fullH100)
		}
		doubts := s.Warnings.Only(notice.EquallyFast).Where(notice.Note.InHeadline)
		if len(doubts) > 0 {
			t.Errorf("%s: doubts = %q, want none on speeds", name, doubts.Sentences())
		}
	}
}

func TestAShortNameFindsItsSpeedAndItsNodes(t *testing.T) {
	s := onTwoModels(t, typedHeader+typedRow+"h100\n", `workload: {trace: {file: log, format: csv}}, speeds: {`+fullA100+`: 1, `+fullH100+`: 2},
		flavors: [{name: h, gpuModels: [h100]}], queues: [{name: q, resourceGroups: [{flavors: [{name: h, quota: {gpu: 8}}]}]}]`)

	measuredOn := hardware.Of(s.Config).Speeds.MeasuredOn(new(s.Config.Job(0)))
	if measuredOn != fullH100 {
		t.Errorf("the job was measured on %q, want %s", measuredOn, fullH100)
	}
	got := s.Config.Flavors[0].Models
	if !slices.Equal(got, []string{fullH100}) {
		t.Errorf("the flavor has the models %q, want %s", got, fullH100)
	}
}

func TestOnlyAStatedRequestMakesAJobUnfitForAQueueOfGPUs(t *testing.T) {
	const queue = "resources: {quotaCheckStrategy: BlockUndeclared}, queues: [{name: q, quota: {gpu: 8}}], "
	for name, c := range map[string]struct {
		workload  string
		wantsCPUs bool
	}{
		"a guess":                  {"trace: {file: log, format: csv}", false},
		"a guess of an older file": {"trace: {file: log, format: csv}", false},
		"a stated request":         {"trace: {file: log, format: csv}, gang: {cpuPerGPU: 4}", true},
	} {
		s := onTwoModels(t, typedHeader+typedRow+"h100\n", queue+"workload: {"+c.workload+"}")
		set := s.Config.Job(0).PodSets[0]
		charged := set.Charged().Request
		if (charged[topology.CPU] > 0) != c.wantsCPUs || charged[topology.Memory] > 0 || set.Request[topology.CPU] == 0 {
			t.Errorf("%s: the pod requests %v and needs quota for %v", name, set.Request, charged)
		}
	}
}
