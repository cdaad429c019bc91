package kubescheduler

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// NewPolicy builds a built-in policy. registry_test.go sets it, which avoids an import cycle.
var NewPolicy func(name string, params map[string]string) sim.Policy

const sec = int64(1e9)

func job(id string, submit int64, pods int32, gpus int64, duration int64) workloads.Job {
	return workloads.Job{ID: id, Submit: submit * sec, Duration: duration * sec, PodSets: []workloads.PodSet{{Count: pods,
		Request: topology.Resources{gpus * 1000, gpus * 12000, gpus * 96 << 30, 1}}}}
}

func cluster(t testing.TB, gpus ...int64) *topology.Cluster {
	t.Helper()
	var nodes []topology.Node
	for i, g := range gpus {
		nodes = append(nodes, topology.Node{Name: fmt.Sprint("n", i+1), GPUModel: "gpu",
			Allocatable: topology.DefaultAllocatable(g)})
	}
	c, err := topology.Build([]string{"host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}
	return c
}
