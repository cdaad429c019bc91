package record

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestAModelIsAWordOfAQueuesName(t *testing.T) {
	for name, want := range map[string]string{"a100": "a100", "gpu_H100-short": "h100", "gpuA40x4": "a40", "l40s": "l40s", "test4": "", "a1000": "", "debug": ""} {
		if got := modelOf(name); got != want {
			t.Errorf("%s has the model %q", name, got)
		}
	}
}

// The first queue runs one node's job at a time, on a cluster of 40.
func TestQueuesThatAreNamedForModelsHaveTheirOwnNodes(t *testing.T) {
	const full = "%[1]d,2,8,0,h100\n%[1]d,2,8,7200,h100\n"
	for name, c := range map[string]struct{ rows, want string }{
		"the idle model has the rest": {full + "%[1]d,1,64,0,v100\n", "h100=1,v100=39"},
		"only one is a model":         {full + "%[1]d,1,64,0,debug\n", ""},
		"the peaks overlap":           {full + "%[1]d,1,320,43200,v100\n", ""},
		"both are full too early":     {full + "%[1]d,2,8,0,v100\n%[1]d,2,8,7200,v100\n", ""},
		"nobody waits":                {"%[1]d,2,8,0,h100\n%[1]d,1,64,0,v100\n", ""},
	} {
		if got := OwnNodesOf(daily(t, c.rows, "")); got != c.want {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestOwnNodesKeepEachQueueOnItsModel(t *testing.T) {
	dir := t.TempDir()
	const log = "submit_seconds,duration_seconds,gpus,queue\n0,60,8,h100\n1,60,8,gpu-v100\n2,60,8,debug\n"
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	e := logIn(t, dir, "jobs.csv", "")
	if err := StateOwnNodes(e, "h100=4,v100=4"); err == nil {
		t.Error("8 nodes were taken for 40")
	}
	if err := StateOwnNodes(e, "h100=4,v100=36"); err != nil {
		t.Fatal(err)
	}

	s, _, err := e.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range [][]string{{"h100"}, {"v100"}, nil} {
		if got := s.Config.Job(i).PodSets[0].Models; !slices.Equal(got, want) || s.Nodes() != 40 {
			t.Errorf("job %d runs on %q of %d nodes", i, got, s.Nodes())
		}
	}

	const lower = "h100=24,gpu-v100=288"
	for given, want := range map[string]string{"": "none", "h100=32,gpu-v100=288": "none", lower: lower, "quotas.csv": "quotas.csv"} {
		if got := QuotasBeside(e, given); got != want {
			t.Errorf("%q becomes %q", given, got)
		}
	}
}
