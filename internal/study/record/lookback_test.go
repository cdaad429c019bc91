package record

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestAQueueWithTheWholeClusterDoesNotStandInForItsTeams(t *testing.T) {
	dir := t.TempDir()
	const log = "tenant,gpus,submit_seconds,duration_seconds\na,8,0,3600\nb,8,60,3600\n"
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	for more, want := range map[string][]string{
		"policies: [slurm]\nslurm: {partitions: [{name: gpu}], mapToQueues: true}": {"a", "b", lookback.Unused},
		"policies: [gang]\nqueues: [{name: default, quota: {gpu: 16}}]":            {"default", lookback.Unused},
	} {
		back := LookBackOf(resolved(t, logIn(t, dir, "log.csv", more)))
		if got := lists.Map(back.Months, func(r lookback.Row) string { return r.Team }); !slices.Equal(got, want) {
			t.Errorf("%s: teams = %q, want %q", more, got, want)
		}
	}
}

func TestATeamHasOneRowWithItsQuotasForAllModels(t *testing.T) {
	dir := t.TempDir()
	const log = "queue,gpus,gpu_model,submit_seconds,duration_seconds\nllm,8,h100,0,3600\nllm,4,a100,60,3600\n"
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: a, count: 2, gpus: 8, gpuModel: a100}]}
workload: {trace: {file: log.csv}}
queues:
- {name: llm, unlimited: true}
- {name: new, partOf: llm, gpuModel: h100, quota: {gpu: 8}}
- {name: old, partOf: llm, gpuModel: a100, quota: {gpu: 4}}
`))
	if err != nil {
		t.Fatal(err)
	}

	rows := LookBackOf(resolved(t, &study.Evaluator{Base: f, Dir: dir})).Months
	if got := rows[0]; len(rows) != 2 || got.Team != "llm" || got.GPUHours != 12 || file.Or(got.QuotaGPUs, 0) != 12 {
		t.Errorf("rows = %+v, want llm with 12 GPU-hours and a quota of 12, and the unused GPUs", rows)
	}
}
