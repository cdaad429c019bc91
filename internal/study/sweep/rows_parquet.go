package sweep

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// writeRows writes the table that the format rows has as CSV.
func (s *Sweep) writeRows(path string, result answer.Result) error {
	fields, left := result.Fields(), result.Rows
	return s.writeTable(path, lists.Map(fields, columnOfField), func(t *parquet.Table) bool {
		if len(left) == 0 {
			return false
		}
		for column, field := range fields {
			appendField(t, column, field, left[0])
		}
		left = left[1:]
		return true
	})
}

func columnOfField(f answer.Field) parquet.Column {
	switch {
	case f.Text != nil:
		return parquet.Column{Name: f.Name, Kind: parquet.String}
	case f.Switch != nil:
		return parquet.Column{Name: f.Name, Kind: parquet.Bool}
	}
	return parquet.Column{Name: f.Name, Kind: parquet.Float64}
}

func appendField(t *parquet.Table, column int, f answer.Field, row answer.Row) {
	switch {
	case f.Text != nil:
		t.AppendString(column, f.Text(row))
	case f.Switch != nil:
		t.AppendBool(column, f.Switch(row))
	case f.Number(row) == nil:
		t.AppendNull(column)
	default:
		t.AppendFloat64(column, *f.Number(row))
	}
}
