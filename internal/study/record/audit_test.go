package record

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// BenchmarkAuditKTH fails if the audit takes more than two runs.
func BenchmarkAuditKTH(b *testing.B) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		b.Skip("the public logs need GANGPLAN_SHARED")
	}
	f, err := file.Parse("kth", fmt.Appendf(nil, `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 100, gpus: 1}}
workload: {trace: {file: %q}}
policies: [backfill]`, filepath.Join(shared, "traces/kth-sp2/jobs.swf.gz")))
	if err != nil {
		b.Fatal(err)
	}
	s, _, err := (&study.Evaluator{Base: f}).Resolve(nil)
	if err != nil {
		b.Fatal(err)
	}
	audited, ran := time.Hour, time.Hour
	for b.Loop() {
		start := time.Now()
		Audit(s)
		audited, start = min(audited, time.Since(start)), time.Now()
		if _, err := replay(b.Context(), s, false, 1); err != nil {
			b.Fatal(err)
		}
		ran = min(ran, time.Since(start))
	}
	b.ReportMetric(float64(audited)/float64(ran), "ratio")
	if audited > 2*ran {
		b.Errorf("the audit takes %v, and a run %v", audited, ran)
	}
}
