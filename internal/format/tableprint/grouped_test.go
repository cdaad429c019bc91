package tableprint

import (
	"slices"
	"testing"
)

func TestLabelsMoveToTheirOwnLinesUntilATableFits(t *testing.T) {
	g := &Grid{
		Header:      []string{"policy", "nodes", "slowdown", "requeues"},
		Rows:        [][]string{{"first", "8", "2", "1"}, {"first", "9", "3", "0"}, {"second", "9", "4", "5"}},
		Words:       2,
		Recommended: []int{2},
	}
	for _, c := range []struct {
		width, lines int
		lastRow      string
	}{
		{33, 4, "second  9             4         5"},
		{32, 6, "  9             4         5"},
		{26, 7, "         4         5"},
	} {
		lines := Grouped(g, c.width)
		bold := slices.IndexFunc(lines, func(l StyledLine) bool { return l.Style == Bold })
		if len(lines) != c.lines || bold != c.lines-1 || lines[bold].Text != c.lastRow {
			t.Errorf("%+v: got %+v", c, lines)
		}
	}
}

func TestALongLabelContinuesWithItsMark(t *testing.T) {
	g := &Grid{Header: []string{"", "delay"}, Words: 1, Rows: [][]string{{"today", "4.7h"}, {"packing and borrowing *", "46m"}}}
	if !WrapLabels(g, 28) || g.Rows[0][0] != "today" || g.Rows[1][0] != "packing and\n  borrowing *" {
		t.Errorf("rows = %q, want the last word and the mark on a second line", g.Rows)
	}
	if WrapLabels(g, 12) {
		t.Errorf("rows = %q, which cannot fit 12 columns", g.Rows)
	}
}
