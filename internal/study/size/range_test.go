package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Eight jobs have the GPUs of one node, and the CPUs or memory of four.
func TestTheRangeAllowsForCPUsAndMemory(t *testing.T) {
	for request, want := range map[string]string{"cpuPerPod: 1": "nodes=1..2", "cpuPerPod: 64": "nodes=1..8", "memoryPerPod: 512Gi": "nodes=1..8"} {
		f, err := file.Parse("s", []byte("apiVersion: gangplan/v1\nkind: Scenario\npolicies: [gang]\ncluster: {synthetic: {hosts: 1, gpus: 8}}\n"+
			"workload: {jobs: [{id: a, count: 8, pods: 1, gpusPerPod: 1, duration: 1h, "+request+"}]}"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		if got, err := DefaultVary(s); got != want {
			t.Errorf("%s: got %s, %v; want %s", request, got, err, want)
		}
	}
}
