package plots

import (
	"math"
	"slices"
)

// This file bounds the waits of the jobs that `until` cut off.

// boundWaits notes how long the jobs that `until` cut off had waited by then.
func boundWaits(r *Run, jobs []job) error {
	cutOff := r.Summary != nil && slices.ContainsFunc([]string{"p50", "p90", "p95", "p99", "max"}, func(quantile string) bool {
		_, bounded := r.Summary.Metrics.AtLeast("wait." + quantile + "_seconds")
		return bounded
	})
	if !cutOff {
		return nil
	}
	t, err := r.Tables.Jobs("submit_ns", "never_fits")
	if err != nil {
		return err
	}
	for i := range jobs {
		if math.IsInf(jobs[i].wait, 1) && !t.Bools(1)[i] {
			jobs[i].cutOff, jobs[i].waitSoFar = true, float64(r.Summary.EndNanos-t.Int64s(0)[i])/1e9
		}
	}
	return nil
}

// leastTail returns the p95 wait if the jobs that were cut off started at once. +Inf is "never".
func (w *waits) leastTail() float64 {
	bounded := waits{values: slices.Concat(w.values[:len(w.values)-len(w.cutOff)], w.cutOff)}
	slices.Sort(bounded.values)
	return bounded.quantile(95)
}

// tailText formats the p95 wait.
func (w *waits) tailText() string {
	tail := w.quantile(95)
	if math.IsInf(tail, 1) && !math.IsInf(w.leastTail(), 1) {
		return "≥" + waited(w.leastTail())
	}
	return waited(tail)
}
