package metrics

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// windowPrefix begins the names of the metrics that cover the measurement window.
const windowPrefix = "window."

// windowOf returns the measurement window of a run and its totals. A Result that a program built
// without the engine has none, and is measured from 0 to its end.
func windowOf(r *sim.Result) (sim.Window, totals) {
	if w := &r.Window; w.Kind != sim.WindowAuto {
		t := totals{reserved: w.Reserved, stalls: w.Stalls}
		copy(t.accounts[:], w.Accounts[:])
		for m := range r.Unavailable {
			for a := ledger.Cordoned; a <= ledger.Absent; a++ {
				t.accounts[a].Add(r.Unavailable[m][a])
			}
		}
		return w.Window, t
	}
	t := NewLedgerTotals(r).totals()
	t.stalls = r.Stalls
	return sim.Window{Kind: sim.WindowFixed, To: r.End}, t
}

// windowMetrics declares the headline figures and the ledger inside the measurement window.
func windowMetrics() []Metric {
	seconds := func(name, doc string, of func(w sim.Window) int64) Metric {
		return Metric{windowPrefix + name, "s", Neutral, true, doc,
			func(f *aggregates) (float64, bool) { return float64(of(f.span)) / 1e9, true }}
	}
	ms := []Metric{
		{"window.utilisation", "ratio", Higher, true, "useful GPU-hours over capacity in the measurement window, 0 to 1",
			func(f *aggregates) (float64, bool) { return f.window.utilisation() }},
		hoursMetric("window.unused_gpu_hours", Lower, "GPU-hours in the measurement window that were free, or allocated to jobs that did not run",
			func(f *aggregates) ledger.Uint128 { return f.window.unused() }),
		hoursMetric("window.wasted_gpu_hours", Lower, "unused GPU-hours in the measurement window, less those that no job asked for",
			func(f *aggregates) ledger.Uint128 { return f.window.wasted() }),
		seconds("seconds", "length of the measurement window", func(w sim.Window) int64 { return w.To - w.From }),
		seconds("from_seconds", "start of the measurement window", func(w sim.Window) int64 { return w.From }),
		seconds("to_seconds", "end of the measurement window", func(w sim.Window) int64 { return w.To }),
	}
	return append(ms, ofWindow(append(accountMetrics(windowPeriod), reservedMetric(windowPeriod)))...)
}

func windowPeriod(f *aggregates) *totals { return &f.window }

// ofWindow names metrics that read the windowPeriod.
func ofWindow(list []Metric) (ms []Metric) {
	for _, m := range list {
		m.Name, m.Doc = windowPrefix+m.Name, m.Name+" in the measurement window"
		ms = append(ms, m)
	}
	return ms
}

// WindowMetrics returns the metrics of the run with those of its measurement window. A run that
// was stored without a window gets the one that its totals cover: from 0 to its end.
func (r *Run) WindowMetrics() Values {
	if _, ok := r.Metrics.Get("window.seconds"); ok {
		return r.Metrics
	}
	unused, _ := r.Metrics.Get("gpu_hours.unused")
	noDemand, _ := r.Metrics.Get("gpu_hours.no_demand")
	values := append(slices.Clone(r.Metrics),
		Value{Name: "window.unused_gpu_hours", Number: unused}, Value{Name: "window.wasted_gpu_hours", Number: unused - noDemand},
		Value{Name: "window.seconds", Number: r.EndSeconds},
		Value{Name: "window.from_seconds"}, Value{Name: "window.to_seconds", Number: r.EndSeconds})
	for _, v := range r.Metrics {
		v.Name = windowPrefix + v.Name
		if _, ok := Lookup(v.Name); ok {
			values = append(values, v)
		}
	}
	return values
}

// Period names the measurement windows of some runs, as "0s to 2d" if they are equal and as
// "differs by run, 1h to 10h long" if not. It returns "" if no run has a window.
func Period(runs ...Values) string {
	var periods []string
	var lengths []float64
	for _, vs := range runs {
		from, _ := vs.Get("window.from_seconds")
		if to, ok := vs.Get("window.to_seconds"); ok {
			periods, lengths = append(periods, tableprint.Duration(from)+" to "+tableprint.Duration(to)), append(lengths, to-from)
		}
	}
	if periods = slices.Compact(periods); len(periods) <= 1 {
		return strings.Join(periods, "")
	}
	ends := slices.Compact([]string{tableprint.Duration(slices.Min(lengths)), tableprint.Duration(slices.Max(lengths))})
	if len(ends) == 1 {
		ends[0] = "about " + ends[0]
	}
	return "differs by run, " + strings.Join(ends, " to ") + " long"
}
