package report

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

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
