package record

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestTheAuditKnowsOnlyStatedCPUsAndMemory(t *testing.T) {
	for shape, want := range map[string][2]float64{"": {}, ", cpu: 4, memory: 1Gi": {8000, 2 << 30}} {
		f, err := file.Parse("s", fmt.Appendf(nil, `apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8%s}}
workload: {trace: {file: log, readRequests: true}}
policies: [backfill]`, shape))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.ResolveFS(f, fstest.MapFS{"log": {Data: []byte("submit_s,duration_s,wait_s,gpus\n0,60,5,1")}}, ".")
		if err != nil {
			t.Fatal(err)
		}

		if log, _ := recordedLog(s); [2]float64{log.CPUs, log.Memory} != want {
			t.Errorf("%q: %v milli-cores and %v bytes", shape, log.CPUs, log.Memory)
		}
	}
}

// BenchmarkAuditKTH fails if the audit takes more than two runs.
func BenchmarkAuditKTH(b *testing.B) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		b.Skip("the public logs need GANGPLAN_SHARED")
	}
	f, err := file.Parse("kth", fmt.Appendf(nil, `apiVersion: gangplan/v1alpha1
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
