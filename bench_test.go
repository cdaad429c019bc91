package gangplan_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
)

// BenchmarkRICC simulates the log under EASY backfill. Reading it is not timed.
func BenchmarkRICC(b *testing.B) {
	if os.Getenv("GANGPLAN_SHARED") == "" {
		b.Skip("GANGPLAN_SHARED is not set: the log is not shipped")
	}
	log, err := filepath.Abs(filepath.Join(os.Getenv("GANGPLAN_SHARED"), "traces/swf/RICC-2010-2.swf.gz"))
	if err != nil {
		b.Fatal(err)
	}
	file := filepath.Join(b.TempDir(), "ricc.yaml")
	text := fmt.Appendf(nil, "apiVersion: gangplan/v1alpha1\nkind: Scenario\n"+
		"cluster: {synthetic: {hosts: 1024, gpus: 8}}\nworkload: {trace: {file: %q}}\n", log)
	if err := os.WriteFile(file, text, 0o666); err != nil {
		b.Fatal(err)
	}
	s, err := gangplan.Load(file)
	if err != nil {
		b.Fatal(err)
	}
	backfill, _ := policies.Lookup("backfill")
	for b.Loop() {
		e, err := sim.New(s.Config(), backfill.New(nil), nil)
		if err != nil {
			b.Fatal(err)
		}
		e.Run()
	}
	b.ReportMetric(float64(b.N*s.Config().NumJobs())/b.Elapsed().Seconds(), "jobs/s")
}
