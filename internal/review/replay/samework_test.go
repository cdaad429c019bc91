package replay

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestOnlyARunWhoseFlagNamedTheSchedulerIsRepeated(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte("submit_seconds,duration_seconds,pods,gpus_per_pod\n0,36000,2,4\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	run := func(policy, logged string) *rundir.Run {
		f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\nfabric: legacy-25g\npolicies: ["+policy+"]\n"+
			"cluster: {synthetic: {hosts: 2, gpus: 8}}\nworkload: {trace: jobs.csv, models: llm, logged: "+logged+"}"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		r, err := store(t.Context(), s, "test", filepath.Join(t.TempDir(), "runs"))
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	byFlag, stated := run("gang-topology", "{policy: gang-topology, policyFromFlag: true}"), run("gang-topology", "{policy: gang-topology}")
	remove, err := WithSameWork(t.Context(), []*rundir.Run{byFlag, run("gang", "{}"), stated}, "test", nil)
	defer remove()
	want := run("gang-topology", "{}").Manifest.Digest
	if err != nil || byFlag.Manifest.Digest != want || stated.Manifest.Digest == want {
		t.Errorf("digests %s and %s, want only the first to be %s: %v", byFlag.Manifest.Digest, stated.Manifest.Digest, want, err)
	}
}
