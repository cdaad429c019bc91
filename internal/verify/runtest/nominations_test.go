package runtest

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// Evicting small makes room for urgent only if urgent's launcher then goes to the node that was
// planned for it, because its spread constraint counts all three nodes.
func TestGroupTakesItsNominatedNodes(t *testing.T) {
	const text = `cluster:
  nodes:
  - {name: node0, gpus: 8, rack: rack0, gpuModel: a100}
  - {name: node1, gpus: 8, rack: rack0, gpuModel: h100}
  - {name: node2, gpus: 8, rack: rack1, gpuModel: h100}
timing: kubernetes
workload:
  jobs:
  - {id: small, duration: 15m, pods: 4, gpusPerPod: 1, topology: {required: rack}}
  - {id: elastic, duration: 1h, pods: 4, gpusPerPod: 4, minPods: 1}
  - {id: urgent, duration: 5m, pods: 3, gpusPerPod: 1, gpuModels: [h100], mpi: AtStartup, priority: 100,
     topologySpreadConstraints: [{level: host}]}
policies: [native-gang, {name: native-gang, as: whole, disruptionMode: PodGroup}, coscheduling]
`
	for _, r := range study.Compare(&scenario.Scenario{}, outcomesOf(t, text)).Runs {
		if m := numbersOf(r); m["preemptions"] > 1 || m["jobs.finished"] != 3 || len(r.Verdicts) > 0 {
			t.Errorf("%s: %v preemptions, %v finished jobs, verdicts %v", r.Policy, m["preemptions"], m["jobs.finished"], r.Verdicts)
		}
	}
}
