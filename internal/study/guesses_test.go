package study

import (
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// setupOfLog takes the fields of a workload.
func setupOfLog(t *testing.T, workload string) metrics.Setup {
	t.Helper()
	logs := fstest.MapFS{
		"totals.csv":  {Data: []byte("id,submit_seconds,duration_seconds,gpus\na,0,60,16\n")},
		"singles.csv": {Data: []byte("id,submit_seconds,duration_seconds,gpus\na,0,60,1\n")},
		"long.csv":    {Data: []byte("id,submit_hours,duration_hours,gpus\na,0,1,1\nb,24,1,1\nc,48,60,1\n")},
		"pods.csv":    {Data: []byte("id,submit_seconds,duration_seconds,pods,gpus_per_pod\na,0,60,2,8\n")},
	}
	f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, fabric: h100-ndr, "+
		"cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {logged: {}, "+workload+"}}"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveFS(f, logs, ".")
	if err != nil {
		t.Fatal(err)
	}
	return setupOf(s)
}

func TestOneModelForEachSizeIsNoGuess(t *testing.T) {
	for models, want := range map[string]bool{
		"llm":                                   true,
		"{byGPUs: [{of: [vgg-16, resnet-50]}]}": true,
		"{byGPUs: [{upTo: 8, of: [vgg-16]}, {of: [{communication: 0.1}]}]}": false,
	} {
		if got := setupOfLog(t, "trace: totals.csv, models: "+models).GuessedModels; got != want {
			t.Errorf("%s: got %t", models, got)
		}
	}
}

func TestTheSetupHasWhatALogLeftOpen(t *testing.T) {
	for workload, want := range map[string]metrics.Guesses{
		"trace: totals.csv, models: llm":                                      {WholeNodePods: true, LanguageModels: true},
		"trace: totals.csv, models: {byGPUs: [{of: [{communication: 0.1}]}]}": {WholeNodePods: true},
		"trace: totals.csv, gang: {gpusPerPod: 8}":                            {},
		"trace: singles.csv":                                                  {},
		"trace: long.csv":                                                     {},
		"trace: long.csv, start: warm":                                        {WarmStart: true},
		"trace: pods.csv":                                                     {},
	} {
		if got := *setupOfLog(t, workload).Guesses; got != want {
			t.Errorf("%s: got %+v, want %+v", workload, got, want)
		}
	}
}
