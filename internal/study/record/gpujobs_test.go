package record

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// Each day two jobs of an hour queue for the only node. Later, three jobs without GPUs wait for two hours.
func TestOnlyGPUJobsCountInTheMatchAndTheAudit(t *testing.T) {
	dir, log := t.TempDir(), "submit_hours,duration_hours,gpus,recorded_wait_seconds,tenant\n"
	for day := range 8 {
		log += fmt.Sprintf("%d,1,8,0,gpu\n%[1]d,1,8,3600,gpu\n", 24*day)
		log += strings.Repeat(fmt.Sprintf("%d,1,0,7200,cpu\n", 24*day+5), 3)
	}
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	const ofCPUJobs = "tenant.cpu.wait.mean_seconds"
	recordOn := func(nodes int, stored *file.Match) (*scenario.Scenario, *Record) {
		f, err := file.Parse("test", fmt.Appendf(nil, "apiVersion: gangplan/v1\nkind: Scenario\npolicies: [backfill]\n"+
			"cluster: {synthetic: {hosts: %d, gpus: 8}}\nworkload: {trace: {file: jobs.csv}}\n", nodes))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.ResolveSharing(f, dir, nil)
		if err != nil {
			t.Fatal(err)
		}
		s.Record.Match = stored
		r, err := Of(t.Context(), s, []string{ofCPUJobs})
		if err != nil {
			t.Fatal(err)
		}
		return s, r
	}

	s, r := recordOn(1, nil)
	if r.Match != Good || !r.IsExplained() || r.Pair("mean").Recorded != 1800 {
		t.Errorf("%+v, want a good match with a mean of 1800", r)
	}
	if shares := Audit(s).Waiting; shares.Nodes < 0.999 || len(UseOf(s).Outages) > 0 {
		t.Errorf("%+v and outages %v, want only waiting for nodes", shares, UseOf(s).Outages)
	}
	if floor, _ := r.Floor(ofCPUJobs); floor != 7200 {
		t.Errorf("a tenant without GPU jobs has a floor of %v, want 7200", floor)
	}

	e := logIn(t, dir, "jobs.csv", "policies: [backfill]\n")
	e.WhatIf = &study.WhatIf{Today: e.Base, Changes: []string{"scale.load=2"}}
	w, err := WhatIfOf(t.Context(), e, func(*scenario.Scenario) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	if *w.recorded != 3600 {
		t.Errorf("recorded p95 wait beside a what-if = %gs, want 3600s", *w.recorded)
	}

	ofAllJobs := &file.Match{Policy: "backfill", Nodes: 1, Error: 4, Simulated: map[string]file.Duration{"mean": 720e9},
		Recorded: map[string]file.Duration{"mean": 5040e9, "p90": 7200e9, "p95": 7200e9}}
	if _, same := recordOn(1, ofAllJobs); same.Match != Good {
		t.Errorf("the recorded cluster keeps a match of all jobs: %+v", same)
	}
	if _, grown := recordOn(2, ofAllJobs); !grown.Backtested || grown.Nodes != 1 {
		t.Errorf("a changed cluster loses its stored match: %+v", grown)
	}
}
