package answer

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// withIdleHours has a row that fills a line even without its idle GPU-hours.
func withIdleHours(piped PipedFormats) *Answer {
	label := strings.Repeat("word ", 11) + "end"
	later := Table{Grid: tableprint.Grid{Header: []string{"LATER"}, Rows: [][]string{{"9"}}, Words: 1}, Legend: []string{"NOTE."}}
	return &Answer{
		Brief: &Brief{Sentences: Decision.Of("HEADLINE."), Legend: []string{"LEGEND."}, PipedIn: piped, Table: tableprint.Grid{
			Header: []string{"", FreeHeading, IdleHeading, "requeues", ""},
			Rows:   [][]string{{label, "111", "222", "333", "*"}},
			Words:  1,
		}},
		Parts:    []Part{{Headline: []string{"HEADLINE. DOUBT."}, Tables: []Table{later}}},
		Findings: notice.Findings{notice.Doubt("doubt", "DOUBT.")},
	}
}

func TestAPipedRowKeepsItsFieldsAndGainsTheIdleHours(t *testing.T) {
	for piped, want := range map[PipedFormats][]string{0: {"end", "222", "333", "*"}, InPipe: {"end", "111", "333", "222", "*"}} {
		a := withIdleHours(piped)
		lines := a.Brief.pipedTableLines(a.Screen(Text).Table)
		fields := strings.Fields(lines[len(lines)-1].Text)
		if got := fields[max(0, len(fields)-len(want)):]; !slices.Equal(got, want) {
			t.Errorf("release %d: the row ends with %q, want %q", piped, got, want)
		}
	}
}

func TestAnAddedRowComesLastUnderItsHeading(t *testing.T) {
	table := tableprint.Grid{
		Header: []string{"", "delay"},
		Rows:   [][]string{{"today", "9h"}, {"larger", "1h"}, {"Others:", ""}, {"other", "5h"}},
		Words:  1,
	}
	for heading, want := range map[string]string{
		"":      "delay today 9h Others: other 5h larger 1h",
		"Same:": "delay today 9h Others: other 5h Same: larger 1h",
	} {
		b := &Brief{AddedRows: []int{1}, AddedHeading: heading}
		var words []string
		for _, line := range b.pipedTableLines(table) {
			words = append(words, strings.Fields(line.Text)...)
		}
		if got := strings.Join(words, " "); got != want {
			t.Errorf("table = %q, want %q", got, want)
		}
	}
}

func TestTheMarkedOpeningPrecedesThePipedTables(t *testing.T) {
	for _, format := range []string{"table", "markdown"} {
		var marked string
		opening, _, _ := strings.Cut(written(t, withIdleHours(0), format), "LATER")
		for line := range strings.Lines(opening) {
			if strings.HasPrefix(line, ">") {
				marked += line
			}
		}
		for _, part := range []string{"HEADLINE", "222", "LEGEND", "DOUBT", "NOTE"} {
			if strings.Count(marked, part) != 1 {
				t.Errorf("%s: the opening is %q, want %s once", format, marked, part)
			}
		}
	}
}

func TestMarkdownSaysEachFindingOnce(t *testing.T) {
	dash := notice.Assumption("dash", "DASH")
	for _, piped := range []PipedFormats{0, InPipeAndMarkdown} {
		a := withIdleHours(piped)
		a.Findings = append(a.Findings, dash)
		a.Brief.Legend = []string{tableprint.None + " " + dash.Brief()}
		a.Parts[0].Details = []string{dash.Sentence()}

		got := written(t, a, "markdown")
		for _, finding := range []string{"HEADLINE", "DOUBT", "DASH"} {
			if strings.Count(got, finding) != 1 {
				t.Errorf("release %d: want %s once in\n%s", piped, finding, got)
			}
		}
	}
}
