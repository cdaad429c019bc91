package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Columns returns the figures of a run in CSV and Parquet: its metrics, with those among named that are on demand, and its means.
// Scripts find a column by its place, so the metrics from IdleHours on follow the means.
func Columns(named ...string) []metrics.Metric {
	all := metrics.All()
	afterMeans := slices.IndexFunc(all, func(m metrics.Metric) bool { return m.Name == metrics.IdleHours })

	columns := slices.Clone(all[:afterMeans])
	for _, name := range named {
		if m, isKnown := metrics.Lookup(name); isKnown && metrics.OnDemand(name) {
			columns = append(columns, *m)
		}
	}
	for _, mean := range MeanColumns {
		columns = append(columns, metrics.Metric{Name: mean.Name, Unit: mean.Unit, Doc: mean.Title + ", mean over the replays"})
	}
	return append(columns, all[afterMeans:]...)
}
