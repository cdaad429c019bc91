package report

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
)

var summaryColumns = []row{
	named("idle GPU-h", "window.idle_gpu_hours", writeBareHours),
	named("wasted GPU-h", "window.wasted_gpu_hours", writeBareHours),
	times("all-reduce slowdown", "allreduce_slowdown.mean"),
	plain("requeues", "requeues"),
	duration("p95 wait", "wait.p95_seconds"),
}

func writeBareHours(c *tableStyle, v float64, _ bool, _ Values) string {
	return text.Number(v, c.decimals)
}

// windowed returns the runs as tables show them. Those that were stored without a measurement window
// get the metrics of one. Slowdowns are left out where one rack makes them all 1, which is no finding.
func windowed(runs []Run) []Run {
	trivial := !slices.ContainsFunc(runs, func(r Run) bool {
		slowdown, _ := r.Metrics.Get("allreduce_slowdown.mean")
		return slowdown > 1 || !r.Setup.Excludes(metrics.OneRack)
	})
	runs = slices.Clone(runs)
	for i := range runs {
		runs[i].Metrics = runs[i].WindowMetrics()
		if trivial {
			runs[i].Metrics = slices.DeleteFunc(slices.Clone(runs[i].Metrics), isNetworkSlowdown)
		}
	}
	return runs
}

func isNetworkSlowdown(v Value) bool {
	family, _, _ := strings.Cut(v.Name, ".")
	return strings.HasSuffix(family, "_slowdown") && family != "bounded_slowdown"
}

// summaryGrid has a row per run. It marks a run that leaves jobs unfinished, which can waste little
// only because it ends early.
func summaryGrid(heading string, runs []Run) *tableprint.Grid {
	runs = windowed(runs)
	columns, style := summaryColumns, newTableStyle(runs)
	if interruptions := plain("interruptions", metrics.Interruptions).onlyIfAny(); interruptions.visible(runs) {
		columns = withFailures(columns, interruptions, runs)
	}
	if unfinished := plain("unfinished", "jobs.unfinished").onlyIfAny(); unfinished.visible(runs) {
		columns = append(slices.Clip(columns), unfinished)
	}
	g := &tableprint.Grid{Header: []string{heading}, Words: 1}
	for _, c := range columns {
		g.Header = append(g.Header, c.label)
	}
	for i := range runs {
		cells := []string{runs[i].Policy}
		for _, c := range columns {
			cells = append(cells, c.cell(style, runs[i].Metrics))
		}
		if at, ok := endsInDeadlock(&runs[i]); ok {
			// The idle and wasted hours of a window that a deadlock ends would look best of all.
			cells[1], cells[2] = tableprint.None, "deadlock at "+tableprint.Duration(at)
		}
		g.Rows = append(g.Rows, cells)
	}
	return g
}

// endsInDeadlock returns the time, in seconds, of a deadlock that ends the run's window.
func endsInDeadlock(r *Run) (float64, bool) {
	held, _ := r.Metrics.Get("gpus.held")
	windowEndsWithRun := r.Window == sim.WindowOwn.String()
	for _, v := range slices.Backward(r.Verdicts) {
		if v.Kind == sim.Deadlock.String() && held > 0 && windowEndsWithRun {
			return float64(v.TimeNanos) / 1e9, true
		}
	}
	return 0, false
}
