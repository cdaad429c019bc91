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
