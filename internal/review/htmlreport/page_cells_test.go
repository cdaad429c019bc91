package htmlreport

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func TestOnlyATableWithSharesSplitsThemOff(t *testing.T) {
	table := newTable("", 1)
	table.Rows = [][]string{{"name", "load  50%"}}
	if got := cells(table, 0)[1]; got != (cell{Text: "load  50%"}) {
		t.Errorf("a user's text became %+v", got)
	}
	table.Rows, table.Shares = [][]string{{"idle", "12.5  50.0%"}}, true
	if got := cells(table, 0)[1]; got != (cell{Text: "12.5", Share: "50.0%"}) {
		t.Errorf("an amount with its share became %+v", got)
	}
}

func TestOnlyALabelBetweenTwoOthersCarriesItsHeading(t *testing.T) {
	table := newTable("by queue", 3, "queue", "jobs", "figure", "Kueue")
	table.Rows = [][]string{{"llm", "218", "GPU-hours", "13,652"}}
	got := lists.Map(cells(table, 0), func(c cell) string { return c.Heading })
	if want := []string{"", "jobs", "", ""}; !slices.Equal(got, want) {
		t.Errorf("headings = %q, want %q", got, want)
	}
}
