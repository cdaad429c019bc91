package steps

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestTheFirstStepOfAClusterWithQuotas(t *testing.T) {
	const cluster = `apiVersion: gangplan/v1
kind: Scenario
steps: true
cluster: {synthetic: {hosts: 2, gpus: 8}}
queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]
`
	const listed = "workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}\n"
	const logged = "workload: {trace: {file: log, format: csv}, logged: {policyFromFlag: true}}\n"

	for fields, want := range map[string]string{
		listed:                          "gang",
		listed + "resourceQuotas: true": "per-pod",
		logged + "resourceQuotas: true": "gang",
		logged + "resourceQuotas: true\ntoday: per-pod": "per-pod",
	} {
		d := compared(t, cluster+fields, "submit_seconds,duration_seconds,gpus\n0,3600,8\n")
		if got := ranking.StepsIn(d.Finding).All[0].Label(); got != want {
			t.Errorf("first step = %s, want %s, with\n%s", got, want, fields)
		}
	}
}
