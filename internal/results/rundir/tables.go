package rundir

import (
	"strings"

	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

// field is a column with the function that fills it from a row of type R.
type field[R any] struct {
	parquet.Column
	put func(t *parquet.Table, column int, row R)
}

// nullable is a field that is null in the rows for which of reports false.
func nullable[R, T any](c parquet.Column, add func(t *parquet.Table, column int, v T), of func(row R) (T, bool)) field[R] {
	return field[R]{c, func(t *parquet.Table, column int, row R) {
		if v, ok := of(row); ok {
			add(t, column, v)
		} else {
			t.AppendNull(column)
		}
	}}
}

// number declares a nullable int64 column.
func number[R any](name, unit, doc string, of func(row R) (int64, bool)) field[R] {
	return nullable(parquet.Column{Name: name, Unit: unit, Doc: doc, Kind: parquet.Int64}, (*parquet.Table).AppendInt64, of)
}

// float declares a nullable float64 column.
func float[R any](name, unit, doc string, of func(row R) (float64, bool)) field[R] {
	return nullable(parquet.Column{Name: name, Unit: unit, Doc: doc, Kind: parquet.Float64}, (*parquet.Table).AppendFloat64, of)
}

// ratio is a factor; zero is null.
func ratio[R any](name, doc string, of func(row R) float64) field[R] {
	return float(name, "ratio", doc, func(row R) (float64, bool) { v := of(row); return v, v != 0 })
}

// exact declares a column of unrounded GPU-time.
func exact[R any](name, doc string, of func(row R) ledger.Uint128) field[R] {
	return field[R]{parquet.Column{Name: name, Unit: "milli-GPU x ns", Doc: doc, Kind: parquet.Decimal38},
		func(t *parquet.Table, column int, row R) {
			v := of(row)
			t.AppendDecimal(column, parquet.Int128{Hi: int64(v.Hi), Lo: v.Lo})
		}}
}

func gpuHours[R any](name, doc string, of func(row R) ledger.Uint128) field[R] {
	return float(name, "GPU-hours", doc, func(row R) (float64, bool) { return metrics.Hours(of(row)), true })
}

// str is a string column; "" is null. Names that repeat are stored as a dictionary.
func str[R any](name, doc string, dict bool, of func(row R) string) field[R] {
	column := parquet.Column{Name: name, Unit: "name", Doc: doc, Kind: parquet.String, Dict: dict}
	return nullable(column, (*parquet.Table).AppendString, func(row R) (string, bool) {
		s := of(row)
		return s, s != ""
	})
}

func flag[R any](name, doc string, of func(row R) bool) field[R] {
	return nullable(parquet.Column{Name: name, Unit: "flag", Doc: doc, Kind: parquet.Bool}, (*parquet.Table).AppendBool, always(of))
}

// always is for values that every row has.
func always[R, T any](of func(row R) T) func(R) (T, bool) {
	return func(row R) (T, bool) { return of(row), true }
}

// Table describes a Parquet file: name, meaning of a row, condition ("" for always) and columns.
type Table struct {
	File, Row, When string
	Columns         []parquet.Column

	rows func(r *Record) int // negative if the file is not written
	put  func(t *parquet.Table, r *Record, i int)
}

// tables are the Parquet files of a run, in the order of writing.
var tables = []Table{jobsTable, ledgerTable, queuesTable, decisionsTable, seriesTable, demandTable}

func newTable[R any](file, row, when string, fields []field[R], rows func(r *Record) int, of func(r *Record, i int) R) Table {
	t := Table{File: file, Row: row, When: when, Columns: make([]parquet.Column, len(fields)), rows: rows}
	for i := range fields {
		t.Columns[i] = fields[i].Column
	}
	t.put = func(to *parquet.Table, r *Record, i int) {
		row := of(r, i)
		for column := range fields {
			fields[column].put(to, column, row)
		}
	}
	return t
}

// describe returns units and docs of the columns as a JSON object by name, in order.
func (t *Table) describe() string {
	var b strings.Builder
	for i, c := range t.Columns {
		name, _ := tableprint.JSONLine(c.Name) // strings do not fail
		about, _ := tableprint.JSONLine(struct {
			Unit string `json:"unit"`
			Doc  string `json:"doc"`
		}{c.Unit, c.Doc})
		b.WriteString([]string{"{", ","}[min(i, 1)] + name + ":" + about)
	}
	return b.String() + "}"
}

// pull returns the row source for parquet.StreamParquet.
func (t *Table) pull(r *Record) func(to *parquet.Table) bool {
	i, rows := 0, t.rows(r)
	return func(to *parquet.Table) bool {
		if i >= rows {
			return false
		}
		t.put(to, r, i)
		i++
		return true
	}
}
