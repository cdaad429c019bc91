package site

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestWhatTheSiteOfADumpGets(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte("submit_hours,duration_hours,gpus,queue\n0,1,8,a\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const plain = "queues: [{name: a, quota: {gpu: 8}}]"
	const nested = "queues: [{name: a, quota: {gpu: 8}, cohort: c}], cohorts: [{name: c, parent: p}, {name: p}]"
	const flavors = "flavors: [{name: f}, {name: g}], queues: [{name: a, resourceGroups: [{flavors: [{name: f, quota: {gpu: 8}}, {name: g, quota: {gpu: 8}}]}]}]"

	for name, c := range map[string]struct {
		racks                 int
		queues                string
		use                   Use
		hasQuotas, hasNetwork bool
	}{
		"a comparison":   {2, plain, ForChoice, true, true},
		"stated uplinks": {2, plain, ForChoice, true, true},
		"one rack":       {1, plain, ForChoice, true, false},
		"nested limits":  {2, nested, ForChoice, false, true},
		"two flavors":    {2, flavors, ForChoice, false, true},
		"a plan":         {2, plain, ForPlan, true, true},
		"a scenario":     {2, plain, ForChoice, false, false},
	} {
		imported, err := file.Parse(name, fmt.Appendf(nil, "{apiVersion: gangplan/v1, kind: Scenario, "+
			"cluster: {synthetic: {racks: %d, hosts: 2, gpus: 8}}, workload: {trace: jobs.csv, logged: {policyFromFlag: true}}, %s}", c.racks, c.queues))
		if err != nil {
			t.Fatal(err)
		}
		changes := &quickstart.Changes{}
		if name == "stated uplinks" {
			changes.Set("--set", "uplinks", "16")
		}
		settled, err := Settle(t.Context(), Options{Scenario: imported, Changes: changes, Dir: dir, IsDump: name != "a scenario", Purpose: Purpose{Use: c.use}})
		if err == nil {
			_, err = settled.Scenario()
		}
		if err != nil {
			t.Fatal(err)
		}

		if settled.WhatIf != nil {
			t.Errorf("%s: what-ifs = %q, want none", name, settled.WhatIf.Changes)
		}
		if settled.Purchase != nil && settled.Purchase.Base.Workload.Models != nil {
			t.Errorf("%s: the purchase has training models", name)
		}
		hasQuotas := settled.Base.ResourceQuotas != nil
		hasNetwork := settled.Base.Fabric != nil && settled.Base.Workload.GuessesModels()
		if hasQuotas != c.hasQuotas || hasNetwork != c.hasNetwork {
			t.Errorf("%s: has ResourceQuotas = %t, has a network = %t", name, hasQuotas, hasNetwork)
		}
	}
}

func TestAComparisonBeginsAtTheSchedulerThatADumpConfigures(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte("submit_hours,duration_hours,gpus\n0,1,8\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for first, want := range map[string]string{"volcano": "volcano", "per-pod": ""} {
		imported, err := file.Parse(first, fmt.Appendf(nil, "{apiVersion: gangplan/v1, kind: Scenario, policies: [%s, gang], "+
			"cluster: {imported: true, levels: [host], nodes: [{name: a, gpus: 8}]}, workload: {trace: jobs.csv}}", first))
		if err != nil {
			t.Fatal(err)
		}
		settled, err := Settle(t.Context(), Options{Scenario: imported, Changes: &quickstart.Changes{}, Dir: dir, IsDump: true, Purpose: Purpose{HasSteps: true}})
		if err != nil {
			t.Fatal(err)
		}

		if settled.Base.Today != want {
			t.Errorf("%s: today = %q, want %q", first, settled.Base.Today, want)
		}
	}
}

func TestACalibrationKeepsTheRatioOfADump(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte("submit_hours,duration_hours,gpus\n0,1,8\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const calibration = "fabric.profile=h100-ndr fabric.levels.rack.hostGBps=160"

	for name, c := range map[string]struct {
		fields, sets string
		ratio        float64 // 0 leaves that of the profile
	}{
		"no calibration":     {"", "", 1},
		"a calibration":      {"", calibration, 1},
		"stated models":      {"", calibration + " workload.models=llm", 1},
		"a stated ratio":     {"", calibration + " fabric.levels.rack.oversubscription=7", 7},
		"a removed ratio":    {"", calibration + " uplinks=null", 0},
		"a named profile":    {"", "fabric=h100-ndr", 0},
		"stated flows":       {"", "fabric.flows=64", 1},
		"an imported fabric": {"fabric: h100-ndr", calibration, 0},
	} {
		imported, err := file.Parse(name, fmt.Appendf(nil, "{apiVersion: gangplan/v1, kind: Scenario, "+
			"cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}, workload: {trace: jobs.csv, logged: {policyFromFlag: true}}, %s}", c.fields))
		if err != nil {
			t.Fatal(err)
		}
		changes := &quickstart.Changes{}
		for set := range strings.FieldsSeq(c.sets) {
			path, value, _ := strings.Cut(set, "=")
			changes.Set("--set", path, value)
		}

		settled, err := Settle(t.Context(), Options{Scenario: imported, Changes: changes, Dir: dir, IsDump: true})
		if err != nil {
			t.Fatal(err)
		}
		if got := settled.Base.Fabric.Levels["rack"].Oversubscription; got != c.ratio {
			t.Errorf("%s: ratio = %v, want %v", name, got, c.ratio)
		}
		if got, want := settled.Base.Guesses(file.FlowsField), c.sets == ""; got != want {
			t.Errorf("%s: the flows are guessed: %t, want %t", name, got, want)
		}
	}
}
