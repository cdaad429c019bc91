package ruletest

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// No node holds a pod of typo. Volcano books its 8 GPUs for good, and under StrictFIFO it stays at the head of Kueue's queue.
func TestARejectedJobDelaysNoOther(t *testing.T) {
	for _, policy := range []string{"volcano", "gang-topology"} {
		for _, rejects := range []bool{false, true} {
			f, err := file.Parse("test", fmt.Appendf(nil, `{apiVersion: gangplan/v1, kind: Scenario, policies: [%s],
  notice: {after: 1h, action: suspend, rejectUnfit: %t}, cluster: {synthetic: {hosts: 2, gpus: 4}},
  queues: [{name: q, strategy: StrictFIFO, quota: {gpu: 8}}],
  workload: {jobs: [{id: typo, pods: 1, gpusPerPod: 8, duration: 1h}, {id: next, submit: 1m, pods: 2, gpusPerPod: 4, duration: 1h}]}}`, policy, rejects))
			if err != nil {
				t.Fatal(err)
			}
			s, err := scenario.Resolve(f, ".")
			if err != nil {
				t.Fatal(err)
			}
			e, err := sim.New(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), nil)
			if err != nil {
				t.Fatal(err)
			}

			r := e.Run()
			typo, next := r.Row(0), r.Row(1)
			if !typo.NeverFits || typo.Finish >= 0 || (next.State == sim.Finished) != rejects {
				t.Errorf("%s with rejectUnfit = %t: typo = %+v, next = %+v", policy, rejects, typo, next)
			}
		}
	}
}
