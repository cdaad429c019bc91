package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

func gridOfTwoPolicies() *Grid {
	return &Grid{
		Figure: "work delay", ColumnAxis: "nodes", Columns: []string{"8", "12"}, RowAxes: []string{"policy"},
		Rows: []GridRow{
			{Labels: []string{"a"}, Cells: []GridCell{{Text: "19h", IsToday: true}, {Text: "2.0h"}}},
			{Labels: []string{"b"}, Cells: []GridCell{{Text: "9.1h"}, {Text: "1.0h", Marks: "*!"}}},
			{Labels: []string{"c"}, Cells: []GridCell{{}, {Text: "30m"}}},
		},
	}
}

func TestTheFiguresOfAGridEndTogetherWhateverTheirMarks(t *testing.T) {
	got := lists.Map(gridOfTwoPolicies().lines(), func(line tableprint.StyledLine) string { return line.Text })
	want := []string{
		"work delay, by nodes",
		"policy     8     12",
		"a       [19h]  2.0h",
		"b       9.1h   1.0h*!",
		"c               30m",
	}
	if !slices.Equal(got, want) {
		t.Errorf("lines = %q, want %q", got, want)
	}
}

func TestAGridHasFlagsOnlyBesideACaveatThatPointsToThem(t *testing.T) {
	flagging, other := notice.Doubt(notice.EngineVerdict, "In 3 cells, a job starves."), notice.Doubt(notice.Chance, "This may be chance.")
	g := gridOfTwoPolicies()
	g.FlaggedBy, g.Unflagged = notice.List{flagging}, &Grid{}
	if g.besideCaveats(notice.List{other, flagging}) != g {
		t.Error("the grid lacks its flags beside the caveat that points to them")
	}
	if g.besideCaveats(notice.List{other}) != g.Unflagged {
		t.Error("the grid has flags to which no caveat points")
	}
}
