package compare

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Threshold is the smallest difference of practical significance. With the zero value every
// difference matters.
type Threshold struct {
	Relative float64 `json:"relative"` // a share of A
	Seconds  float64 `json:"seconds"`  // a time must also differ by this much
}

// DefaultThreshold ignores the seconds that a control plane adds to a job.
var DefaultThreshold = Threshold{Relative: 0.01, Seconds: 10}

// resolution is the last displayed digit of a unit. It is the threshold where A is near zero.
var resolution = map[string]float64{"GPU-hours": 0.1, "ratio": 0.001}

// countsOutcomes reports whether a metric counts jobs or verdicts. One lost job or one deadlock
// matters however many jobs there are.
func countsOutcomes(m *metrics.Metric) bool {
	return m.Unit == "jobs" || strings.HasPrefix(m.Name, "verdicts.")
}

// matters reports whether a difference in the metric of a row reaches the threshold.
func (t Threshold) matters(r *Row, d float64) bool {
	least := 0.0
	if t.Relative > 0 && r.A != nil && !countsOutcomes(r.metric) {
		least = max(t.Relative*math.Abs(r.a), resolution[r.Unit])
	}
	if r.Unit == "s" {
		least = max(least, t.Seconds)
	}
	return d != 0 && math.Abs(d) >= least
}

// apply withdraws a verdict that the row's own numbers do not support. The median of the paired
// differences and the difference of the medians A and B must both matter and have the same sign.
func (t Threshold) apply(r *Row) {
	if r.Verdict != Better && r.Verdict != Worse && r.Verdict != Changed {
		return
	}
	if r.Test == byRanking { // its means have passed the ranking's own thresholds
		if !t.matters(r, r.d) {
			r.Verdict = Negligible
		}
		return
	}
	gap := minus(r.b, r.a)
	paired, medians := t.matters(r, r.d), t.matters(r, gap)
	agree := (gap < 0) == r.isLower()
	oneSided := (r.Lower == 0) != (r.Higher == 0)
	switch {
	case paired && medians && agree:
	case r.d == 0 && oneSided && medians && agree:
		// Most pairs are equal, and all the others move in one direction.
	case countsOutcomes(r.metric) && (gap == 0 || agree): // deadlocks in a minority of seeds
	case r.d == 0 && oneSided && t.matters(r, r.largest):
		r.Verdict = Changed // a minority of pairs moved, which A and B do not show
	case paired || medians || r.d == 0 && t.matters(r, r.largest):
		r.Verdict = Mixed
	default:
		r.Verdict = Negligible
	}
}

// unjudged describes the differences that are neither better nor worse.
func (c *Comparison) unjudged(g *Group) []string {
	var out, single []string
	for i := range g.Rows {
		r := &g.Rows[i]
		values := r.metric.Text(r.a, r.A != nil) + " to " + r.metric.Text(r.b, r.B != nil)
		if isByJob(r.metric) && r.Verdict != Same && !statesJobs(g, r) {
			out = append(out, c.jobChanges(g, r))
		}
		if r.Verdict == Mixed && r.Lower+r.Higher > 0 {
			line := fmt.Sprintf("%s is mixed%s: the median goes from %s", r.Metric, g.where(), values)
			out = append(out, fmt.Sprintf("%s, the median pair differs by %s; %s is lower in %d of %s "+
				"and higher in %d.", line, r.signed(r.d), c.B.Name, r.Lower, text.Count(r.Pairs, "pair"), r.Higher))
		}
		if r.Verdict == Single && c.Threshold.matters(r, r.d) {
			single = append(single, r.Metric+" from "+values)
		}
	}
	if len(single) > 0 {
		out = append(out, fmt.Sprintf("With this seed%s %s takes %s; testing that needs more seeds.",
			g.where(), c.B.Name, strings.Join(single, ", ")))
	}
	tested := slices.DeleteFunc(slices.Clone(g.Rows), func(r Row) bool { return r.Test == byRanking })
	if small := named(tested, Negligible); len(small) > 0 {
		out = append(out, fmt.Sprintf("Too small to matter%s (threshold %.4g%%, and %s for times): %s.",
			g.where(), 100*c.Threshold.Relative, tableprint.Duration(c.Threshold.Seconds), strings.Join(small, ", ")))
	}
	return out
}
