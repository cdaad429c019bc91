package record

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study/audit"
)

func TestALogShowsNoLimitsIfFewJobsMetOneAndThePoolMatches(t *testing.T) {
	waits := func(seconds float64) map[string]float64 {
		return map[string]float64{MetricOf("mean"): seconds, MetricOf("p90"): seconds, MetricOf("p95"): seconds}
	}
	for _, c := range []struct {
		atLimits, simulated float64
		want                bool
	}{{0.05, 7000, true}, {0.2, 7000, false}, {0.05, 1000, false}} {
		r := &Record{Recorded: waits(9000), Simulated: waits(c.simulated), audit: &audit.Audit{Seconds: SixDays}}
		r.audit.Waiting = &audit.Causes{Limits: c.atLimits}
		r.grade()
		if got := r.ShowsNoLimits(); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
