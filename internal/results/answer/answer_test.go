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

func example(layout Layout) *Answer {
	part := func(name string) Part {
		grid := tableprint.Grid{Header: []string{"nodes", "wait"}, Rows: [][]string{{"4", "1m"}}, Words: 1}
		return Part{Title: name, Headline: []string{name + " wins."}, Details: []string{"It is close."}, Tables: []Table{{Grid: grid}}}
	}
	return &Answer{Layout: layout, Parts: []Part{part("first"), part("second")},
		Assumptions: notice.List{notice.Assumption("flat", "nodes are flat")},
		Warnings:    notice.List{notice.Warning("column", "the reader ignores a column"), notice.KindGuessed.Note("gpus", "the GPUs")}}
}

func TestEachWriterShowsEverythingOnceAndInItsPlace(t *testing.T) {
	const top, notes = "guessed: the GPUs|1m|first wins.|1m|", "nodes are flat|the reader ignores a column"
	shown := regexp.MustCompile(`guessed: the GPUs|1m|\w+ wins\.|` + notes)
	for _, c := range []struct {
		layout       Layout
		format, want string
	}{
		{Paragraphs, "table", top + "second wins.|" + notes},
		{Paragraphs, "markdown", top + "second wins.|" + notes},
		{Listed, "table", top + notes + "|second wins."},
		{Listed, "markdown", top + notes + "|second wins."},
		{Compact, "table", top + notes + "|second wins."},
		{Compact, "markdown", top + "second wins.|" + notes},
	} {
		var b strings.Builder
		if err := example(c.layout).Write(&b, c.format); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(shown.FindAllString(b.String(), -1), "|"); got != c.want {
			t.Errorf("layout %d as %s has %s, want %s:\n%s", c.layout, c.format, got, c.want, &b)
		}
	}
}

func TestAWriterLeavesTheAnswerAsItIs(t *testing.T) {
	for _, fit := range []Fit{Wrapped, Overview, ByRun, Whole} {
		tooWide := func() *Answer {
			long := strings.Repeat("x", 2*tableprint.TerminalWidth)
			grid := tableprint.Grid{Header: []string{"", "", long, "b"}, Words: 2}
			for range 2 * overviewRows {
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
