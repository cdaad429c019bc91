package runner

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

func TestOnlyStatedQuotasByModelAddUp(t *testing.T) {
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, workload: {jobs: [{id: j, gpus: 8, duration: 1h}]},
		cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: a, gpus: 8, gpuModel: a100}]},
		queues: [{name: x, unlimited: true}, {name: x/h100, partOf: x, gpuModel: h100, quota: {gpu: 16}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}

	if got := traitsOf(s).quotaGPUs; got != 16*topology.Milli {
		t.Errorf("quotas = %d milli-GPU, want 16,000", got)
	}
}
