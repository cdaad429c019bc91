package answer

import (
	"slices"
	"testing"
)

func TestASizeTableLeavesOutAColumnWithoutFigures(t *testing.T) {
	rowOf := func(nodes, recorded string) SizeRow {
		return SizeRow{Row: Row{Labels: []string{""}}, Value: nodes, Figures: []SizeCell{{Column{ID: "recorded", Heading: "recorded"}, recorded}, {Column{ID: "cost"}, ""}}}
	}
	got := SizeTable("nodes", []SizeRow{rowOf("12", "18h"), rowOf("16", "")}).Grid()
	if want := []string{"", "nodes", "recorded"}; !slices.Equal(got.Header, want) || len(got.Rows[1]) != len(want) {
		t.Errorf("table = %+v, want the columns %q", got, want)
	}
}
