package backtest

import (
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// corrected applies a factor to a wait in seconds.
func corrected(factor, seconds float64) float64 {
	return max(0, float64(factor*(seconds+slack))-slack)
}

// Correct returns the corrected value, in seconds, of a metric that is a wait or a delay. The factor
// of the mean serves means and medians, and that of the p90 the higher quantiles.
func Correct(c *file.Correction, metric string, seconds float64) float64 {
	factors := c.Factors[file.AllSizes]
	parts := strings.Split(metric, ".")
	if namesSize := parts[0] == "size" || parts[0] == "wait"; namesSize {
		if own, ok := c.Factors[parts[1]]; ok {
			factors = own
		}
	}
	switch parts[len(parts)-1] {
	case "mean_seconds", "p50_seconds", "job_seconds", "work_seconds":
		return corrected(factors.Mean, seconds)
	}
	return corrected(factors.P90, seconds)
}
