package size

import (
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// On one node, the cap cuts the short job's wait from 59h to 23h, and delays the long job by 80m.
func TestASizeUnderACapHasBothWorkDelays(t *testing.T) {
	f := parse(t, `cluster: {synthetic: {hosts: 1, gpus: 8}}
policies: [backfill]
maxTime: 24h
workload: {jobs: [{id: long, gpus: 8, duration: 60h}, {id: short, submit: 1h, gpus: 8, duration: 1h}, {id: last, submit: 9d, gpus: 8, duration: 1h}]}`)
	a, _ := findAnswer(t, askOf(t, f, []string{"nodes=1..4"}, "p95<=24h"))
	if a.Cap == nil || !notice.List(a.Findings).Has(notice.CapCost) {
		t.Fatalf("cap = %v, and the findings are %v", a.Cap, a.Findings)
	}

	with, without := *a.Cap.WithSeconds/3600, *a.Cap.WithoutSeconds/3600
	if a.Cap.Nodes != 1 || math.Abs(with-(80+23)/62.0) > 0.02 || math.Abs(without-59/62.0) > 0.02 {
		t.Errorf("on %d nodes the work delay is %.2fh with the cap and %.2fh without, want 1 node, 1.66h and 0.95h", a.Cap.Nodes, with, without)
	}
}
