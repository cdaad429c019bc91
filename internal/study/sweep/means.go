package sweep

import (
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file gives the rows of a sweep the figures of their brief, for JSON, CSV and Parquet.

// means returns Cell.Means. For the index of an earlier release, it derives them from the cell's replays, and returns nil if the
// cell's folder is gone.
func (c *Cell) means() metrics.Values {
	if c.Means != nil {
		return c.Means
	}
	run := c.Run()
	if c.lacksSummary {
		return nil
	}
	return ranking.MeansOf(run)
}
