package sweep

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A Spread is a metric over cells that differ only in their seed.
type Spread struct {
	Median  float64 // +Inf for "never", and NaN if no cell has a value
	AtLeast bool    // Median is a lower bound, because `until` cut jobs off
	Text    string  // of the median
	Range   string  // "min – max", or "" if they read the same

}

// SpreadOf summarises a metric. It skips the cells in which the metric is undefined.
func SpreadOf(m *metrics.Metric, cells []*Cell) Spread {
	// A value that was cut off lies between its bound and infinity. A statistic is exact if it is the
	// same for both.
	var lows, highs []float64
	for _, c := range cells {
		if v, ok := c.Metrics.Get(m.Name); ok {
			lows, highs = append(lows, v), append(highs, v)
		} else if bound, ok := c.Metrics.AtLeast(m.Name); ok {
			lows, highs = append(lows, bound), append(highs, math.Inf(1))
		} else if m.Infinite(c.Metrics) {
			lows, highs = append(lows, math.Inf(1)), append(highs, math.Inf(1))
		}
	}
	if lows == nil {
		return Spread{Median: math.NaN(), Text: tableprint.None}
	}
	text := func(v float64) string { return m.Text(v, !math.IsInf(v, 1)) }
	median := stats.Median(lows)
	s := Spread{Median: median, AtLeast: median != stats.Median(highs), Text: text(median)}
	if s.AtLeast {
		s.Text = "at least " + s.Text
		return s
	}
	least, most := text(slices.Min(lows)), text(slices.Max(highs))
	if slices.Max(highs) != slices.Max(lows) {
		most = "cut off"
	}
	if slices.Min(lows) != slices.Min(highs) {
		least = "at least " + least
	}
	if least != most {
		s.Range = least + " – " + most
	}
	return s
}

// String gives the median and its range.
func (s Spread) String() string {
	if s.Range == "" {
		return s.Text
	}
	return s.Text + " (" + s.Range + ")"
}

// seedsChangeNothing reports whether several cells that differ in their seed are the same run.
func seedsChangeNothing(cells []*Cell) bool {
	return ranking.SeedsChangeNothing(cells, func(c *Cell) (string, metrics.Values) { return c.Digest, c.Metrics })
}
