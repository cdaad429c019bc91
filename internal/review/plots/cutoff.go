package plots

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/study/sweep"
)

// A value that falls on a job which `until` cut off is not drawn, like one that is "never". Its
// label gives the lower bound instead.

// bound returns "at least 1m" for cells whose median is infinite only because jobs were cut off.
func (t *table) bound(cells []*sweep.Cell) string {
	median, _, _ := t.median(cells)
	bound, cutOff := t.metric.MedianBound(sweep.Values(cells)...)
	if !cutOff || !math.IsInf(median, 1) {
		return ""
	}
	return "at least " + formatValue(t.metric, bound)
}

// withBound adds a bound, if there is one, to the name of a point.
func withBound(place, bound string) string {
	if bound == "" {
		return place
	}
	return place + " (" + bound + ")"
}

// infinity says what an infinite value of the table's metric stands for.
func (t *table) infinity() string {
	cutOff, never := false, false
	for _, c := range t.cells {
		_, bounded := c.Metrics.AtLeast(t.metric.Name)
		cutOff = cutOff || bounded
		never = never || !bounded && math.IsInf(t.value(c), 1)
	}
	switch {
	case len(t.cells) > 0 && t.isDelay():
		return "some jobs never finish"
	case cutOff && never:
		return "never, or cut off by until"
	case cutOff:
		return "cut off by until"
	}
	return "never"
}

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
		return "at least " + waited(w.leastTail())
	}
	return waited(tail)
}
