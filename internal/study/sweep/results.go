package sweep

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// DefaultMetrics are the metrics that a sweep shows if its study names none.
var DefaultMetrics = []string{"window.utilisation", "window.unused_gpu_hours", "window.wasted_gpu_hours", "wait.p95_seconds", "jobs.unfinished",
	metrics.JobDelay, metrics.WorkDelay, metrics.UndoneWork}

// StoredDefaultMetrics returns the default metrics that a cell has. A merged cell can
// lack some, and then the metric of the whole run stands in for that of the window.
func StoredDefaultMetrics(cell metrics.Values) (names []string) {
	wholeRun := map[string]string{"window.utilisation": "utilisation", "window.unused_gpu_hours": "gpu_hours.unused"}
	for _, name := range DefaultMetrics {
		if cell.Has(name) {
			names = append(names, name)
		} else if wholeRun[name] != "" {
			names = append(names, wholeRun[name])
		}
	}
	return names
}

// writeRuns writes a table with a row per cell: its values, its metrics, and then the figures of its brief.
func (s *Sweep) writeRuns(path string) error {
	columns, put := s.runsTable()
	return s.writeTable(path, columns, put)
}

func (s *Sweep) writeTable(path string, columns []parquet.Column, put func(*parquet.Table) bool) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	err = errors.Join(parquet.StreamParquet(f, columns, [][2]string{{"gangplan.version", s.Version}}, put), f.Close())
	if errors.Is(err, parquet.ErrUnsupported) {
		return os.Remove(path)
	}
	return err
}

func (s *Sweep) runsTable() ([]parquet.Column, func(*parquet.Table) bool) {
	columns := s.axisColumns()
	of := len(columns)
	columns = append(columns,
		parquet.Column{Name: "label", Doc: "policy label", Kind: parquet.String, Dict: true},
		parquet.Column{Name: "random_seed", Doc: "seed of the run", Kind: parquet.String},
		parquet.Column{Name: "cell", Doc: "the folder of the run in cells", Kind: parquet.String},
		parquet.Column{Name: "digest", Doc: "digest of the run", Kind: parquet.String},
		parquet.Column{Name: "end_seconds", Unit: "s", Doc: "the run's own end", Kind: parquet.Float64},
		parquet.Column{Name: "verdicts", Unit: "count", Doc: "verdicts on the run", Kind: parquet.Int64})
	// data_dir keeps its position, so later metrics follow it.
	partitionAt, metricAt := 0, map[string]int{}
	figures := ranking.Columns()
	for _, m := range figures {
		if m.Name == metrics.JobDelay {
			partitionAt = len(columns)
			columns = append(columns, partitionColumn)
		}
		metricAt[m.Name] = len(columns)
		columns = append(columns, parquet.Column{Name: m.Name, Unit: m.Unit, Doc: m.Doc, Kind: parquet.Float64})
	}
	for a := range of {
		if slices.ContainsFunc(columns[of:], func(c parquet.Column) bool { return c.Name == columns[a].Name }) {
			columns[a].Name = "axis." + columns[a].Name
		}
	}
	next := 0
	return columns, func(t *parquet.Table) bool {
		if next == len(s.Cells) {
			return false
		}
		c := &s.Cells[next]
		next++
		s.appendValues(t, c)
		t.AppendString(partitionAt, PartitionOf(s.Axes, c.Values))
		t.AppendString(of, c.Policy)
		t.AppendString(of+1, fmt.Sprint(c.Seed))
		t.AppendString(of+2, c.ID)
		t.AppendString(of+3, c.Digest)
		t.AppendFloat64(of+4, c.EndSeconds)
		t.AppendInt64(of+5, int64(c.Verdicts))
		values := slices.Concat(c.Metrics, c.Means)
		for _, m := range figures {
			appendNumber(t, metricAt[m.Name], values, m.Name)
		}
		return true
	}
}

func appendNumber(t *parquet.Table, column int, values metrics.Values, name string) {
	if v, ok := values.Get(name); ok {
		t.AppendFloat64(column, v)
	} else {
		t.AppendNull(column)
	}
}

// axisColumns returns one column per axis, numeric if all its values are.
func (s *Sweep) axisColumns() []parquet.Column {
	var columns []parquet.Column
	for i := range s.Axes {
		a := &s.Axes[i]
		c := parquet.Column{Name: a.Name, Unit: a.Unit, Doc: "axis of the study", Kind: parquet.String, Dict: true}
		if a.Numbers != nil {
			c.Kind, c.Dict = parquet.Float64, false
		}
		columns = append(columns, c)
	}
	return columns
}

func (s *Sweep) appendValues(t *parquet.Table, c *Cell) {
	for a, k := range c.At {
		if s.Axes[a].Numbers != nil {
			t.AppendFloat64(a, s.Axes[a].Numbers[k])
		} else {
			t.AppendString(a, c.Values[a])
		}
	}
}
