package quickstart

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func restated(t *testing.T, fields string) *file.File {
	t.Helper()
	dir := t.TempDir()
	const log = "id,submit_seconds,duration_seconds,gpus,queue\na,0,600,16,red\n"
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o666); err != nil {
		t.Fatal(err)
	}
	const head = "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\n"
	f, err := file.Parse("a.yaml", []byte(head+fields))
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(new(Changes).Restate(f, func(field string) bool { return field == "queues" }), dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	return s.Parsed()
}

func TestARestatedScenarioKeepsItsSettingsAndGetsTheDefaultsOfALog(t *testing.T) {
	f := restated(t, "workload: {trace: jobs.csv, start: empty}\nmanifests: nowhere\nties: first\npacking: true\n")
	if f.Ties != "first" || !f.Packing || f.Workload.Start != "empty" || f.Manifests != "" {
		t.Errorf("ties = %q, packing = %v, start = %q, manifests = %q; want all but the last as stated", f.Ties, f.Packing, f.Workload.Start, f.Manifests)
	}
	if f.Fabric == nil || f.Timing.Preset != file.LoggedTiming {
		t.Errorf("fabric = %v, timing = %q; want the defaults of a log", f.Fabric, f.Timing.Preset)
	}
}

func TestARestatedScenarioLosesWhatInitHasInferred(t *testing.T) {
	f := restated(t, `workload:
  logged: {policyFromFlag: true, policy: per-pod}
  trace: {file: jobs.csv, priorities: order}
  rules: [{set: {queue: all}}]
  start: warm
queues: [{name: all}]
packing: true
facts: [{code: inferred-packing}]
`)
	w := f.Workload
	if f.Queues != nil || w.Rules != nil || f.Packing || w.Start != "" || w.Trace.Priorities != "" || w.Logged.Policy != nil || f.Facts != nil {
		t.Errorf("an inferred setting stays: queues = %v, packing = %v, facts = %v, workload = %+v", f.Queues, f.Packing, f.Facts, w)
	}
	if f.Fabric != nil {
		t.Error("the fabric that the user has removed is back")
	}
}

func TestARestatedScenarioForbidsInferenceOnlyIfItsUserHas(t *testing.T) {
	for workload, want := range map[string]bool{
		"{trace: jobs.csv}": false,
		"{trace: jobs.csv, logged: {policyFromFlag: true}}": true,
	} {
		if got := restated(t, "infer: false\nworkload: "+workload).IsOpen(); got != want {
			t.Errorf("%s: IsOpen = %v, want %v", workload, got, want)
		}
	}
}
