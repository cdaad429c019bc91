package advise

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Unless they are packed, the small jobs spread over both nodes and keep the large one waiting.
func TestKubeSchedulerIsNamedIfOnlyItHasTheRecordedWaits(t *testing.T) {
	const log = "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n0,36000,4,1\n1,36000,4,1\n60,3600,8,"
	for _, c := range []struct {
		wait, named string
		want        bool
	}{{"36000", "", true}, {"36000", "backfill", false}, {"1", "", false}, {"360000", "", false}} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log+c.wait+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(parse(t, "cluster: {synthetic: {hosts: 2, gpus: 8}}\nworkload: {trace: jobs.csv}\npolicies: [backfill, per-pod]\n"), dir)
		if err == nil {
			err = record.SelectToday(s, c.named)
		}
		if err != nil {
			t.Fatal(err)
		}

		fit, err := FitKubeScheduler(t.Context(), s)
		if err != nil || (fit != nil) != c.want {
			t.Fatalf("%+v: fit = %v, %v", c, fit, err)
		}
		if c.want && (!slices.Equal(fit.Decision().Changes, []string{"packing"}) || fit.Decision().After.WorkSeconds > 1) {
			t.Errorf("%+v: recommendation = %+v, want packing that ends the delay", c, fit.Decision().Recommendation)
		}
	}
}

func TestADumpKeepsTheSchedulerThatItConfigures(t *testing.T) {
	dir := t.TempDir()
	const log = "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n0,36000,4,1\n1,36000,4,1\n60,3600,8,36000\n"
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f := parse(t, "cluster: {imported: true, nodes: [{name: a, gpus: 8}, {name: b, gpus: 8}]}\nworkload: {trace: jobs.csv}\npolicies: [backfill, per-pod]\n")
	s := must(scenario.Resolve(f, dir))
	if err := record.SelectToday(s, ""); err != nil {
		t.Fatal(err)
	}
	if fit, err := FitKubeScheduler(t.Context(), s); fit != nil || err != nil {
		t.Errorf("fit = %v, %v, want none", fit, err)
	}
}
