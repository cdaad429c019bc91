package audit

import (
	"math"
	"time"

	"github.com/gangplan/gangplan/internal/base/stats"
)

// This file has the waits and days by which the evidence for a cause is given.

// p95 is the wait of some measured jobs in seconds, or 0 if there are none.
func (a *Audit) p95(selects func(*Job) bool) float64 {
	var waits []float64
	for i := range a.log.Jobs {
		if j := &a.log.Jobs[i]; !j.Unmeasured && selects(j) {
			waits = append(waits, j.Start-j.Submit)
		}
	}
	return p95Of(waits)
}

// p95Of rounds to whole seconds.
func p95Of(waits []float64) float64 {
	var sample stats.Sample
	for _, wait := range waits {
		sample.Add(int64(math.Round(wait)))
	}
	seconds, _ := sample.Quantile(95)
	return float64(seconds)
}

// P95 is the recorded wait of all measured jobs, in seconds.
func (a *Audit) P95() float64 { return a.p95(func(*Job) bool { return true }) }

// dayOf counts from 1.
func dayOf(seconds float64) int { return 1 + int(seconds/(24*3600)) }

// dateOf returns "" unless the log has dates.
func (a *Audit) dateOf(seconds float64) string {
	if a.log.Origin.IsZero() {
		return ""
	}
	return a.log.Origin.Add(time.Duration(seconds) * time.Second).Format(time.DateOnly)
}
