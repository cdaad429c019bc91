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
	f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\npolicies: [backfill]\n"+
		"cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {trace: {file: jobs.csv}}\n"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveSharing(f, dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	r, err := Of(t.Context(), s, []string{ofCPUJobs})
	if err != nil {
		t.Fatal(err)
	}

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
}
