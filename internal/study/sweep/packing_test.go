package sweep

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
)

// Four small pods are spread over four nodes, so that a job of 8 GPUs waits for ten hours unless they are packed.
const fourSmallPods = `workload: {jobs: [{id: small, count: 4, gpus: 1, duration: 10h}, {id: whole, submit: 5m, pods: 1, gpusPerPod: 8, duration: 1h}]}`

func TestAChoiceGetsNoCreditForPacking(t *testing.T) {
	const quota = "queues: [{name: q, quota: {gpu: %d}}], workload: {jobs: [{id: j, count: 2, gpus: 8, duration: 9h}]}"
	for name, c := range map[string]struct {
		fields string
		axes   []string
		runs   int
		asMuch bool
	}{
		"a policy, at one size":     {fourSmallPods, []string{"policy=per-pod,gang,gang-topology", "nodes=4,6"}, 1, true},
		"with each seed":            {fourSmallPods, []string{"policy=gang,gang-topology", "seed=1,2"}, 2, true},
		"larger nodes":              {fourSmallPods, []string{"nodes=2x2x8,2x1x16"}, 1, true},
		"an axis has the answer":    {fourSmallPods, []string{"packing=false,true"}, 0, false},
		"packing does not help":     {fmt.Sprintf(quota, 8), []string{"queues[q].quota.gpu=8,16"}, 1, false},
		"today's value is the best": {fmt.Sprintf(quota, 16), []string{"queues[q].quota.gpu=8,16"}, 0, false},
	} {
		s := storedSweep(t, fmt.Sprintf(twoRacks, c.fields), c.axes...)
		r := s.Review(s.cells())
		check := r.verdicts[0].Packing
		if len(s.PackedRuns) != c.runs || check.ExplainsLead() != c.asMuch {
			t.Errorf("%s: %d runs and the check %+v, want %d and DoesAsMuch %v", name, len(s.PackedRuns), check, c.runs, c.asMuch)
		}
		if got, want := len(r.brief(answer.Text).Table.Rows), len(r.Setups)+min(1, c.runs); got != want {
			t.Errorf("%s: %d rows, want %d", name, got, want)
		}
	}
}
