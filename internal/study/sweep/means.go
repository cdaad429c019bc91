package sweep

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file gives the rows of a sweep the figures of their brief, for JSON, CSV and Parquet.

// MeansOfReplays returns Cell.Means. If the index lacks them, it derives them from the cell's replays, and returns nil if the
// cell's folder is gone.
func (c *Cell) MeansOfReplays() metrics.Values {
	if c.Means != nil {
		return c.Means
	}
	run := c.Run()
	if c.lacksSummary {
		return nil
	}
	return ranking.MeansOf(run)
}

// withMeansBesideCells returns a copy in which the recommended, the packed and today's runs have their means.
func (s *Sweep) withMeansBesideCells() Sweep {
	whole := *s
	whole.Recommended = ranking.WithMeans(s.Recommended)
	whole.RecommendedRuns = lists.Map(s.RecommendedRuns, func(changed RunsAt) RunsAt {
		changed.Runs = lists.Map(changed.Runs, ranking.WithMeans)
		return changed
	})
	whole.PackedRuns = lists.Map(s.PackedRuns, func(packed PackedRun) PackedRun {
		packed.Run = ranking.WithMeans(packed.Run)
		return packed
	})

	if s.Baseline != nil {
		whole.Baseline = new(*s.Baseline)
		whole.Baseline.Runs = lists.Map(s.Baseline.Runs, ranking.WithMeans)
	}
	return whole
}
