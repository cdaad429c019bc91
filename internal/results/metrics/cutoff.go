package metrics

import (
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/sim"
)

// A wait or a completion time is null where it falls on a job without one. If `until` merely cut that
// job off, two more values follow the registry's, named after the metric with these suffixes.
const (
	atLeastSuffix  = ".at_least" // the value if such jobs had started or finished at `until`
	followedSuffix = ".followed" // the value once they have been followed to their end
)

// AtLeast returns the lower bound of a metric that is null because `until` cut jobs off.
func (vs Values) AtLeast(name string) (float64, bool) { return vs.Get(name + atLeastSuffix) }

// Followed returns a metric as it is with the jobs followed past `until`, and false if that is null.
func (vs Values) Followed(name string) (float64, bool) {
	if v, ok := vs.Get(name + followedSuffix); ok {
		return v, true
	}
	return vs.Get(name)
}

// TextIn formats the metric's value in a run. It tells "at least" from "never" and from no value.
func (m *Metric) TextIn(run Values) string {
	if v, ok := run.Get(m.Name); ok {
		return m.Text(v, true)
	}
	if bound, ok := run.AtLeast(m.Name); ok {
		return "at least " + m.Text(bound, true)
	}
	if m.Infinite(run) {
		return "never"
	}
	return tableprint.None
}

// MedianBound returns the lower bound of a metric's median over some runs, for a median that is null.
// It returns false if the median falls on a job that can never start or finish.
func (m *Metric) MedianBound(runs ...Values) (float64, bool) {
	var bounds []float64
	for _, run := range runs {
		bound, ok := run.Get(m.Name)
		if !ok {
			bound, ok = run.AtLeast(m.Name)
		}
		if ok {
			bounds = append(bounds, bound)
		} else if m.Infinite(run) {
			bounds = append(bounds, math.Inf(1))
		}
	}
	if bounds == nil {
		return 0, false
	}
	median := stats.Median(bounds)
	return median, !math.IsInf(median, 1)
}

// LowerBound returns the value from which Values.AtLeast reads the bound of a metric.
func LowerBound(name string, bound float64) Value {
	return Value{Name: name + atLeastSuffix, Number: bound}
}

// dependsOnCutOff reports whether a metric is a statistic of the jobs' starts or finishes.
func (m *Metric) dependsOnCutOff() bool {
	family, _, _ := strings.Cut(m.Name, ".")
	return family == "wait" || family == "admission_wait" || family == "jct" || family == "bounded_slowdown"
}

// cutOffValues returns the bounds and the followed values that add something to a run's metrics.
func cutOffValues(r *sim.Result, measured Values) (more Values) {
	unfinished, _ := measured.Get("jobs.unfinished")
	if r.Config == nil || r.Config.Until <= 0 || unfinished == 0 {
		return nil
	}
	var bounded, followed aggregates
	for j, row := range r.Rows() {
		if row.State == sim.Future || row.Carried {
			continue
		}
		outcome, final := r.Outcome(j)
		followed.addOutcome(&outcome)
		bounded.addOutcome(boundedRow(*row, &outcome, final, r.End))
	}
	for i := range registry {
		m := &registry[i]
		if !m.dependsOnCutOff() {
			continue
		}
		own, known := measured.Get(m.Name)
		if v, ok := m.value(&bounded); ok && !known {
			more = append(more, Value{Name: m.Name + atLeastSuffix, Number: v})
		}
		if v, ok := m.value(&followed); ok && (!known || v != own) {
			more = append(more, Value{Name: m.Name + followedSuffix, Number: v})
		}
	}
	return more
}

// boundedRow sets each time that a job reaches after the end, or may yet reach, to the end.
func boundedRow(row sim.JobRow, outcome *sim.JobRow, final bool, end int64) *sim.JobRow {
	bound := func(atEnd, later int64) int64 {
		cancelledLater := outcome.State == sim.Cancelled && row.State != sim.Cancelled
		if atEnd < 0 && (later >= 0 || !final || cancelledLater) {
			return end
		}
		return atEnd
	}
	row.FirstAdmit = bound(row.FirstAdmit, outcome.FirstAdmit)
	row.FirstStart = bound(row.FirstStart, outcome.FirstStart)
	row.Finish = bound(row.Finish, outcome.Finish)
	return &row
}
