package study

import (
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestTheSetupOfTheStepsHasWhatALogLeftOpen(t *testing.T) {
	logs := fstest.MapFS{
		"totals.csv":  {Data: []byte("id,submit_seconds,duration_seconds,gpus\na,0,60,16\n")},
		"singles.csv": {Data: []byte("id,submit_seconds,duration_seconds,gpus\na,0,60,1\n")},
		"pods.csv":    {Data: []byte("id,submit_seconds,duration_seconds,pods,gpus_per_pod\na,0,60,2,8\n")},
	}
	for workload, want := range map[string]metrics.Guesses{
		"trace: totals.csv, models: llm":                                      {WholeNodePods: true, LanguageModels: true},
		"trace: totals.csv, models: {byGPUs: [{of: [{communication: 0.1}]}]}": {WholeNodePods: true},
		"trace: totals.csv, gang: {gpusPerPod: 8}":                            {},
		"trace: singles.csv":                                                  {},
		"trace: pods.csv":                                                     {},
	} {
		f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1alpha1, kind: Scenario, steps: true, fabric: h100-ndr, "+
			"cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {logged: {}, "+workload+"}}"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.ResolveFS(f, logs, ".")
		if err != nil {
			t.Fatal(err)
		}
		if got := *setupOf(s).Guesses; got != want {
			t.Errorf("%s: got %+v, want %+v", workload, got, want)
		}
	}
}
