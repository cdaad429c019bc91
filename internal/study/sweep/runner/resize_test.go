package runner

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/topology"
)

func TestALargerRackGrowsEachPool(t *testing.T) {
	base, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {jobs: [{id: j, gpus: 1, duration: 1h}]}}"))
	if err != nil {
		t.Fatal(err)
	}
	e := &study.Evaluator{Base: base}
	undivided, err := e.ResolveAsIs(base)
	if err != nil {
		t.Fatal(err)
	}
	nodes := undivided.Config.Cluster.Nodes
	e.Base, err = record.With(base, "cluster.gpuModels", file.Block(map[string]string{"a": nodes[0].Name, "b": nodes[1].Name}))
	if err != nil {
		t.Fatal(err)
	}

	shape, err := file.Set("test", matrix.NodesPath, "4x8")
	if err != nil {
		t.Fatal(err)
	}
	set, _, err := resize(e, []file.Override{shape})
	if err != nil {
		t.Fatal(err)
	}
	larger, _, err := e.Resolve(set)
	if err != nil {
		t.Fatal(err)
	}

	want := []int64{16 * topology.Milli, 16 * topology.Milli}
	if got := larger.Config.Cluster.GPUsByModel(); !slices.Equal(got, want) {
		t.Errorf("GPUs of each pool = %v, want %v", got, want)
	}
}

func TestBadNodes(t *testing.T) {
	for nodes, want := range map[string]string{
		"[0]": "above 0", "[null]": "above 0", "[2.5]": "whole number", "[2]\n  scale.cluster: [2]": "expected one of them",
	} {
		_, err := tryPlan(scattered+nodes, "v1.0.0")
		wantError(t, err, want)
	}
}
