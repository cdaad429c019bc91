package answer

import (
	"io"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

func example() *Answer {
	part := func(name string) Part {
		grid := tableprint.Grid{Header: []string{"nodes", "wait"}, Rows: [][]string{{"4", "CELL"}}, Words: 1}
		return Part{Title: name, Details: []string{"DETAIL.", "HEADLINE."}, Tables: []Table{{Grid: grid}}}
	}
	a := &Answer{Parts: []Part{part("FIRST"), part("SECOND")}, Assumptions: notice.List{notice.Assumption("flat", "ASSUMED")}}
	for _, code := range []notice.Code{"A", "B", "C", "D"} {
		a.Warnings.Add(notice.Warning(code, "CAVEAT%s", code))
	}
	a.Findings = notice.Collect(notice.List{notice.Assumption("basis", "BACKGROUND")}, nil, a.Assumptions, a.Warnings)

	rows := tableprint.Grid{Header: []string{"", "wait"}, Rows: [][]string{{"ROW", "1m"}, {"OMITTED", "2m"}}, Words: 1}
	a.Brief = &Brief{Sentences: Decision.Of("HEADLINE."), Ranges: "RANGES", Table: TableOf(rows)}
	a.Brief.Table.Rows[1].IsDetail = true
	return a
}

var capitals = regexp.MustCompile(`[A-Z]{3,}`)

func TestTheLongFormatsHaveTheWholeBriefAndThenEverythingElseOnce(t *testing.T) {
	const long = "HEADLINE ROW OMITTED RANGES CAVEATA CAVEATB CAVEATC CAVEATD FIRST CELL DETAIL SECOND CELL BACKGROUND ASSUMED"
	for format, want := range map[string]string{"brief": "HEADLINE ROW CAVEATA CAVEATB CAVEATC", "table": long, "wide": long, "markdown": long} {
		if got := strings.Join(capitals.FindAllString(written(t, example(), format), -1), " "); got != want {
			t.Errorf("%s has %s, want %s", format, got, want)
		}
	}
}

func TestNoTextHasTheRowsOfUnfinishedSchedulers(t *testing.T) {
	for _, isUnfinished := range []bool{false, true} {
		a := example()
		a.Brief.Table.Rows[1].Kind = OtherSchedulerRow
		a.Brief.OtherSchedulers, a.Brief.LacksOtherSchedulers = &Omission{}, isUnfinished
		if rows := a.lengthened().Brief.Table.Rows; (len(rows) == 1) != isUnfinished {
			t.Errorf("unfinished = %t: rows = %v", isUnfinished, rows)
		}
	}
}

func TestAWriterLeavesTheAnswerAsItIs(t *testing.T) {
	for _, fit := range []Fit{Wrapped, ByRun, Whole} {
		tooWide := func() *Answer {
			long := strings.Repeat("x", 2*tableprint.TerminalWidth)
			grid := tableprint.Grid{Header: []string{"", "", long, "b"}, Words: 2}
			for range 3 {
				grid.Rows = append(grid.Rows, []string{long, "", "1", "2"})
			}
			return &Answer{Parts: []Part{{Tables: []Table{{Grid: grid, Fit: fit}, {Grid: grid, Fit: fit, Dispensable: 3}}}}}
		}
		a := tooWide()
		if err := a.Write(io.Discard, "table"); err != nil || !reflect.DeepEqual(a, tooWide()) {
			t.Errorf("fit %d: the answer has changed (%v)", fit, err)
		}
	}
}
