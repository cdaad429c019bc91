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
		if got := r.ShowsNoLimits(); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestARunCanHaveTheMeanWaitWithoutTheP95(t *testing.T) {
	log := Reference{waits: Waits{mean: new(80_000.0), p95: new(430_000.0)}}
	for mean, want := range map[float64]bool{72_000: true, 40_000: false} {
		fit := Fit{log: log, waits: Waits{mean: &mean, p95: new(100_000.0)}}
		if fit.IsNear() || fit.HasMeanWait() != want {
			t.Errorf("with a mean wait of %v s: %v", mean, !want)
		}
	}
}
