package compare

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func inWindow(m *metrics.Metric) bool { return strings.HasPrefix(m.Name, "window.") }

// extended are default metrics that depend on the other run's end. Tables prefer window metrics.
var extended = []string{"gpu_hours.held", "gpu_hours.unused", "utilisation"}

// stored reports whether every run has the metric. An absent one is not measured, and must not mean "never".
func (v *values) stored(metric string) bool {
	return !slices.ContainsFunc(slices.Concat(v.a, v.b), func(vs metrics.Values) bool { return !vs.Has(metric) })
}

// windowsDiffer reports whether the runs of some pair are measured over different periods.
func (v *values) windowsDiffer() bool {
	return v.paired && slices.ContainsFunc([]string{"window.from_seconds", "window.to_seconds"},
		func(bound string) bool {
			a, _ := numbers(v.a, bound)
			b, _ := numbers(v.b, bound)
			return !slices.Equal(a, b)
		})
}

// applyWindow names the period of a group and chooses between the rows that have two periods.
func (c *Comparison) applyWindow(g *Group) {
	v := g.values
	if !v.stored("window.seconds") {
		return
	}
	g.Window = metrics.Period(slices.Concat(v.a, v.b)...)
	differ := v.windowsDiffer()
	for i := range g.Rows {
		r := &g.Rows[i]
		// A row that sets the exit code is always shown.
		r.hidden = !g.explicit && slices.Contains(extended, r.Metric) && r.Verdict != Worse
		// A run that deadlocks early has few idle hours only because its window is short.
		if differ && inWindow(r.metric) && r.Unit == "GPU-hours" && (r.Verdict == Better || r.Verdict == Worse) {
			r.Verdict = Changed
			c.note("windows-differ", "the measurement windows%s differ, so GPU-hours in them are not "+
				"judged: set the same `until` or `window` on both sides", g.where())
		}
	}
}

// shown returns the group with the rows that tables and sentences cover.
func (g *Group) shown() *Group {
	out := *g
	out.Rows = slices.DeleteFunc(slices.Clone(g.Rows), func(r Row) bool { return r.hidden })
	return &out
}

// periods describes the time ranges that the rows cover.
func (g *Group) periods() []string {
	var out []string
	if g.Window != "" {
		out = append(out, "Measurement window: "+g.Window+".")
	}
	if slices.ContainsFunc(g.Rows, func(r Row) bool {
		return !r.hidden && !inWindow(r.metric) && (r.Unit == "GPU-hours" || r.Metric == "utilisation")
	}) {
		out = append(out, "utilisation and gpu_hours.* count from 0s to the later end of the runs compared.")
	}
	return out
}

// discountUnfinished withdraws a verdict that one side earns by stopping early: a run that
// deadlocks has a short makespan, and may be fully utilised in its own short window.
func (c *Comparison) discountUnfinished(g *Group) {
	a, _ := numbers(g.values.a, "jobs.unfinished")
	b, _ := numbers(g.values.b, "jobs.unfinished")
	more := stats.Median(b) - stats.Median(a)
	for i := range g.Rows {
		r := &g.Rows[i]
		endsWithRun := r.Metric == "makespan_seconds" || r.Metric == "window.utilisation" && g.values.windowsDiffer()
		if endsWithRun && (r.Verdict == Better && more > 0 || r.Verdict == Worse && more < 0) {
			r.Verdict = Changed
			c.note("work-differs", "%s%s favours the side that leaves more jobs unfinished, so it is not judged", r.Metric, g.where())
		}
	}
}
