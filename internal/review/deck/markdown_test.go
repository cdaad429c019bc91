package deck

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/review/figure"
)

var heading = regexp.MustCompile(`(?m)^# .*`)

func TestATitleInMarkdownFitsPowerPointAndLosesNoWord(t *testing.T) {
	const short, second = "Buy 11 nodes.", "That gives about a 50% chance of cutting the wait from 5.8 to 2 hours."
	long := strings.Repeat("very ", 30) + "long."
	for _, c := range []struct {
		title   string
		columns int
		want    string
	}{
		{short + " " + second, 2, short + " " + second},
		{short + " " + second + " " + second, 2, short + " " + second},
		{short + " " + second, 6, short},
		{long, 2, "The options"},
		{long, 6, "The options"},
	} {
		cells := slices.Repeat([]string{"cell"}, c.columns)
		document := Markdown([]*Slide{{Kind: OptionsSlide, Title: c.title, Table: &figure.Table{Header: cells, Rows: [][]string{cells}}}}, nil, "")
		rest := strings.TrimSpace(strings.TrimPrefix(c.title, c.want))
		if got := heading.FindAllString(document, -1); !slices.Equal(got, []string{"# " + c.want}) || !strings.Contains(document, rest) {
			t.Errorf("headings = %q, want %q above the rest of the title:\n%s", got, c.want, document)
		}
	}
}

func TestALongTableContinuesInMarkdownAndKeepsItsMarkedRow(t *testing.T) {
	for rows, want := range map[int]int{12: 1, 13: 2, 25: 3} {
		table := &figure.Table{Header: slices.Repeat([]string{"head"}, 6), Bold: []int{rows - 1}}
		for i := range rows {
			table.Rows = append(table.Rows, []string{sprint("row", i), "", "", "", "", ""})
		}
		document := Markdown([]*Slide{{Kind: OptionsSlide, Title: "Title.", Table: table}}, nil, "")
		isMarked := strings.Count(document, "**") == 2 && strings.Contains(document, "**"+table.Rows[rows-1][0])
		if got := len(heading.FindAllString(document, -1)); got != want || strings.Count(document, "row") != rows || !isMarked {
			t.Errorf("%d rows take %d slides, want %d with the last row in bold:\n%s", rows, got, want, document)
		}
	}
}
