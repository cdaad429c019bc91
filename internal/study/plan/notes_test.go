package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestAPlanThatKeepsTheClusterNamesStarvation(t *testing.T) {
	f, err := file.Parse("test", []byte(`apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
workload:
  jobs:
  - {id: small, count: 250, submitEvery: 1h, gpus: 4, duration: 150m}
  - {id: big, submit: 90m, gpus: 16, duration: 1h}
policies: [gang]
`))
	if err != nil {
		t.Fatal(err)
	}
	p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: f}, Policy: func(*scenario.Scenario) error { return nil }})
	if err != nil {
		t.Fatal(err)
	}
	heavy := notice.List(p.Findings).OfWeight(notice.MayReverse)
	if p.Kind != Keep || !heavy.Has(notice.EngineVerdict) {
		t.Errorf("%s with %q, want %s with a verdict", p.Kind, heavy.Strings(), Keep)
	}
}
