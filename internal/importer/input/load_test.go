package input

import (
	"os"
	"testing"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestTheDefaultsOfAScenarioSuitTheLogOfItsFlags(t *testing.T) {
	inFiles(t)
	if err := os.WriteFile("gangs.csv", []byte("submit_seconds,duration_seconds,gpus\n0,60,16\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	type defaults struct {
		isOpen, hasOperator, guessesModels, guessesUplinks bool
	}
	for _, c := range []struct {
		name, fields, infer string
		want                defaults
	}{
		{"no log", "workload: {synthetic: {mix: llm, jobs: 9, load: 0.5}}", "", defaults{true, true, true, true}},
		{"a missing log", "workload: {trace: gone.csv}", "", defaults{true, true, true, true}},
		{"a log without gangs", "workload: {trace: logs/jobs.csv}", "", defaults{true, true, true, true}},
		{"inference turned off", "workload: {trace: gangs.csv}", "false", defaults{}},
		{"inference turned on", "workload: {trace: gangs.csv}, infer: false", "true", defaults{true, true, true, true}},
	} {
		text := "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, " + c.fields + "}"
		changes := quickstart.Changes{AreWhatIfs: true}
		changes.SetTrace([]string{"gangs.csv"}, ".")
		changes.SetNodes("2x2x8", ".")
		if c.infer != "" {
			changes.Set("--set", "infer", c.infer)
		}

		in := must(Load(Request{Scenario: must(file.Parse("own.yaml", []byte(text))), Changes: &changes, Dir: "."}))
		f := in.Site
		hasUplinks := file.Or(f.Fabric, file.Fabric{}).Flows != nil
		got := defaults{f.IsOpen(), f.Notice != nil, f.Workload.GuessesModels(), hasUplinks}
		if got != c.want || len(in.WhatIfs()) > 0 {
			t.Errorf("%s: got %+v with the what-ifs %v, want %+v and none", c.name, got, in.WhatIfs(), c.want)
		}
	}
}
