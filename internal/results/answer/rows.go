package answer

import (
	"cmp"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// RowsFormat is the CSV with the rows of a Result.
const RowsFormat = "rows"

// A Field is one column of the rows as data. Exactly one of its functions is set.
type Field struct {
	Name   string
	Text   func(Row) string
	Switch func(Row) bool
	Number func(Row) *float64 // nil for a row that lacks the figure
}

// Fields returns the columns of CSV and Parquet. Scripts read them, so a new one goes last.
func (r Result) Fields() []Field {
	own := []Field{
		{Name: "nodes", Number: func(row Row) *float64 { return countOf(row.Nodes) }},
		{Name: "policy", Text: func(row Row) string { return row.Policy }},
		{Name: "changes", Text: func(row Row) string { return strings.Join(row.Changes, ",") }},
		{Name: "advised", Switch: func(row Row) bool { return row.Advised }},
		{Name: "replays", Number: func(row Row) *float64 { return countOf(row.Replays) }},
	}
	for _, name := range metrics.MeanNames() {
		own = append(own, Field{Name: name, Number: func(row Row) *float64 { return row.Means.Known(name) }})
	}
	own = append(own,
		expectedWaitField("expected_wait_low_seconds", func(wait *Range) *float64 { return &wait.Low }),
		expectedWaitField("expected_wait_high_seconds", func(wait *Range) *float64 { return &wait.High }),
		Field{Name: "added_cost_of_30_days", Number: func(row Row) *float64 { return row.AddedCost }})
	if r.Purchases != nil {
		own = append(own, Field{Name: "by", Text: func(row Row) string { return row.By }},
			Field{Name: "nodes_with_headroom", Number: func(row Row) *float64 { return countOf(*cmp.Or(row.month.NodesWithHeadroom, new(0))) }})
	}
	if slices.ContainsFunc(r.Rows, func(row Row) bool { return row.Chance != nil }) {
		own = append(own, Field{Name: "chance", Number: func(row Row) *float64 { return row.Chance }})
	}
	if step := r.Ruling.BuyAfter; step != "" {
		own = append(own, Field{Name: "buy_after", Text: func(Row) string { return string(step) }})
	}
	if slices.ContainsFunc(r.Rows, func(row Row) bool { return row.Declined != "" }) {
		own = append(own, Field{Name: "declined", Text: func(row Row) string { return string(row.Declined) }})
	}

	name := Field{Name: "name", Text: func(row Row) string { return row.Name }}
	return slices.Concat([]Field{name}, r.axisFields(append(slices.Clip(own), name)), own)
}

// axisFields has the axes in the order of their names. One that is named like another field gets a prefix, since its value
// need not be that field's: the axis nodes may name a shape.
func (r Result) axisFields(others []Field) (fields []Field) {
	axes := map[string]string{}
	for _, row := range r.Rows {
		maps.Copy(axes, row.Values)
	}
	for _, axis := range slices.Sorted(maps.Keys(axes)) {
		field := Field{Name: axis, Text: func(row Row) string { return row.Values[axis] }}
		if slices.ContainsFunc(others, func(other Field) bool { return other.Name == axis }) {
			field.Name = "axis." + axis
		}
		fields = append(fields, field)
	}
	return fields
}

// countOf returns nil for 0, which a Row has for a count that does not apply.
func countOf(n int) *float64 {
	if n == 0 {
		return nil
	}
	return new(float64(n))
}

func expectedWaitField(name string, end func(*Range) *float64) Field {
	return Field{Name: name, Number: func(row Row) *float64 {
		if row.ExpectedWait == nil {
			return nil
		}
		return end(row.ExpectedWait)
	}}
}

func (f Field) cell(row Row) string {
	switch {
	case f.Text != nil:
		return f.Text(row)
	case f.Switch != nil:
		return strconv.FormatBool(f.Switch(row))
	case f.Number(row) == nil:
		return ""
	}
	return metrics.Value{Number: *f.Number(row)}.Text()
}

func (r Result) writeRows(w io.Writer) error {
	fields := r.Fields()
	records := [][]string{lists.Map(fields, func(f Field) string { return f.Name })}
	for _, row := range r.rowsWithPurchases() {
		records = append(records, lists.Map(fields, func(f Field) string { return f.cell(row) }))
	}
	return tableprint.WriteCSV(w, records, len(fields))
}

// AdvisesChanges reports whether an advised row has recommended changes. A CSV of the runs that were asked for lacks that row.
func (r Result) AdvisesChanges() bool {
	return slices.ContainsFunc(r.Rows, func(row Row) bool { return row.Advised && len(row.Changes) > 0 })
}
