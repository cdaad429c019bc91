package sweep

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/report"
)

// Formats returns the formats of Write, the default first.
func Formats() []string { return []string{"table", "wide", "json", "csv", "markdown"} }

// Write renders the results. Table and Markdown aggregate seeds; wide and CSV have a row per cell.
func (s *Sweep) Write(w io.Writer, format string) error {

	shown, err := study.ChooseMetrics(s.Shown)
	if err != nil {
		return err
	}
	if err := s.Resolve(shown...); err != nil {
		return err
	}
	switch format {
	case "json":
		return tableprint.WriteJSON(w, s)
	case "csv":
		return s.allCells().Write(w, "csv")
	case "wide":
		return s.grid(-1, shown).Write(w, "table")
	}
	return s.grid(s.seedAxis(), shown).Write(w, format)
}

// seedAxis returns the axis that tables aggregate over, or -1.
func (s *Sweep) seedAxis() int {
	return slices.IndexFunc(s.Axes, func(a Axis) bool { return a.Sets(seedPath) && len(a.Values) > 1 })
}

// grid shows some metrics, with one row for the cells that differ only on one axis.
func (s *Sweep) grid(over int, shown []string) *tableprint.Grid {
	shown, notes := s.leadWithWindow(shown)
	g := &tableprint.Grid{Title: s.title(over), Verdicts: s.Verdicts(), Assumptions: s.Assumptions, Warnings: append(notes, s.Warnings...)}
	for a := range s.Axes {
		if a != over {
			g.Header = append(g.Header, s.Axes[a].Name)
		}
	}
	g.Words = len(g.Header)
	var metrics []*report.Metric
	for _, name := range shown {
		m, _ := report.LookupMetric(name)
		metrics = append(metrics, m)
		g.Header = append(g.Header, strings.TrimSpace(m.Name+" "+m.Better.Arrow()))
	}
	for _, cells := range s.rows(over) {
		var row []string
		for a, v := range cells[0].Values {
			if a != over {
				row = append(row, v)
			}
		}
		for _, m := range metrics {
			row = append(row, spread(m, cells))
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}

func (s *Sweep) title(over int) string {
	parts := []string{text.Count(len(s.Cells), "cell")}
	if s.Name != "" {
		parts = []string{s.Name, parts[0]}
	}
	if over >= 0 {
		parts = append(parts, "median (min – max) of "+seeds(s.rows(over)))
	}
	if period := Window(slices.Concat(s.rows(over)...)); period != "" {
		parts = append(parts, "window: "+period)
	}
	return strings.Join(parts, " · ")
}

func seeds(rows [][]*Cell) string {
	fewest, most := math.MaxInt, 0
	for _, row := range rows {
		fewest, most = min(fewest, len(row)), max(most, len(row))
	}
	if fewest == most {
		return text.Count(most, "seed")
	}
	return fmt.Sprintf("%d to %s", fewest, text.Count(most, "seed"))
}

// rows groups the cells that differ only on one axis, in the order of the first of each.
func (s *Sweep) rows(over int) [][]*Cell {
	var rows [][]*Cell
	at := map[string]int{}
	for i := range s.Cells {
		var key strings.Builder
		for a, k := range s.Cells[i].At {
			if a != over {
				fmt.Fprint(&key, k, " ")
			}
		}
		row, ok := at[key.String()]
		if !ok {
			row = len(rows)
			at[key.String()] = row
			rows = append(rows, nil)
		}
		rows[row] = append(rows[row], &s.Cells[i])
	}
	return rows
}

// spread formats a metric's median and range. "Never" is infinite; undefined values are skipped.
func spread(m *report.Metric, cells []*Cell) string {
	var values []float64
	for _, c := range cells {
		if v, ok := c.Metrics.Get(m.Name); ok {
			values = append(values, v)
		} else if m.Infinite(c.Metrics) {
			values = append(values, math.Inf(1))
		}
	}
	if len(values) == 0 {
		return "–"
	}
	bound, cutOff := m.MedianBound(Values(cells)...)
	if cutOff && math.IsInf(stats.Median(values), 1) {
		return "at least " + m.Text(bound, true)
	}
	never := slices.ContainsFunc(cells, func(c *Cell) bool { return m.TextIn(c.Metrics) == "never" })
	text := func(x float64) string {
		if math.IsInf(x, 1) && !never {
			return "cut off"
		}
		return m.Text(x, !math.IsInf(x, 1))
	}
	least, median, most := text(slices.Min(values)), text(stats.Median(values)), text(slices.Max(values))
	if least == most {
		return median
	}
	return fmt.Sprintf("%s (%s – %s)", median, least, most)
}

// allCells returns every metric of every cell, unrounded.
func (s *Sweep) allCells() *tableprint.Grid {
	g := &tableprint.Grid{Words: len(s.Axes)}
	for a := range s.Axes {
		g.Header = append(g.Header, s.Axes[a].Name)
	}
	g.Header = append(g.Header, "cell", "digest", "end_seconds", "verdicts")
	names := s.columnNames()
	g.Header = append(g.Header, names...)
	exact := func(v float64) string { return strconv.FormatFloat(v, 'g', -1, 64) }
	for i := range s.Cells {
		c := &s.Cells[i]
		row := append(slices.Clone(c.Values), c.ID, c.Digest, exact(c.EndSeconds), strconv.Itoa(c.Verdicts))
		for _, name := range names {
			text := ""
			if v, ok := c.Metrics.Get(name); ok {
				text = exact(v)
			}
			row = append(row, text)
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}

// Verdicts counts the affected cells for each kind of verdict.
func (s *Sweep) Verdicts() []string {
	var lines []string
	for _, m := range report.Metrics() {
		kind, ok := strings.CutPrefix(m.Name, "verdicts.")
		if !ok {
			continue
		}
		cells := 0
		for i := range s.Cells {
			if v, _ := s.Cells[i].Metrics.Get(m.Name); v > 0 {
				cells++
			}
		}
		if cells > 0 {
			lines = append(lines, fmt.Sprintf("%s in %s", kind, text.Count(cells, "cell")))
		}
	}
	return lines
}
