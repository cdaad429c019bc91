package quickstart

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAScenarioGetsTheDefaultsOfItsLogOrMix(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte("submit_hours,duration_hours,gpus\n0,1,16\n"), 0o666); err != nil {
		t.Fatal(err)
	}

	type defaults struct {
		timing                     string
		operator, timeout, network bool
		steps                      bool
	}
	const log = "workload: {trace: log.csv}"
	const mix = "workload: {synthetic: {mix: llm, jobs: 10, load: 0.5}}"
	for _, c := range []struct {
		name, version, fields string
		want                  defaults
	}{
		{"a log", "v1", log, defaults{file.LoggedTiming, true, true, true, true}},
		{"stated fields", "v1", log + ", timing: kubernetes, policies: [gang]", defaults{"kubernetes", true, true, true, false}},
		{"no inference", "v1", log + ", infer: false", defaults{}},
		{"the earlier version", "v1alpha1", log, defaults{}},
		{"a mix", "v1", mix, defaults{"kubernetes", true, true, false, false}},
		{"a mix with stated fields", "v1", mix + ", timing: instant, notice: null", defaults{"instant", false, true, false, false}},
		{"a mix under a Kueue without a timeout", "v1", mix + ", kueue: '0.14'", defaults{"kubernetes", true, false, false, false}},
		{"a mix without inference", "v1", mix + ", infer: false", defaults{}},
		{"a mix of the earlier version", "v1alpha1", mix, defaults{}},
		{"listed jobs", "v1", "workload: {jobs: [{id: a, gpus: 16, duration: 1h}]}", defaults{}},
	} {
		text := "{apiVersion: gangplan/" + c.version + ", kind: Scenario, cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}, " + c.fields + "}"
		given, err := file.Parse("own.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}

		f := Complete(given, dir, nil)
		got := defaults{f.Timing.Preset, f.Notice != nil, f.WaitForPodsReady != nil, f.Fabric != nil, f.Steps}
		if got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}
