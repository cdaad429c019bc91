package sweep

import (
	"strings"
	"testing"
)

// In strict order the small job waits five hours, behind the large one. Otherwise it starts at once.
func TestABriefAnswersWhatTheStudyAsks(t *testing.T) {
	const study = `apiVersion: gangplan/v1
kind: Study
scenario:
  cluster: {synthetic: {racks: 2, hosts: 1, gpus: 8}}
  fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}}
  queues: [{name: q}]
  workload: {jobs: [{id: a, gpus: 8, duration: 4h}, {id: large, gpus: 16, duration: 1h}, {id: small, gpus: 1, duration: 1h}]}
  policies: [gang]
matrix:
  policies[0].strategy: [BestEffortFIFO, StrictFIFO]
`
	for metrics, wants := range map[string][]string{
		"": {"No job has a training model", "jobs of up to 1 GPU"},
		"metrics: [queue.q.wait.p95_seconds, window.gpu_hours.lost]": {"q's", "discarded"},
	} {
		got := written(t, finishedSweep(t, study+metrics), "brief")
		for _, want := range wants {
			if !strings.Contains(got, want) {
				t.Errorf("want %q in %s", want, got)
			}
		}
	}
}
