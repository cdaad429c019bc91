package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// This file opens the format table with the screen, without moving a figure that a script may read.

// PipedFormats names the formats in which the table of a brief has the free GPU-hours in place of the idle ones.
// The zero value is none.
type PipedFormats int

// The values of PipedFormats. Markdown has such a table outside a block quote.
const (
	InPipe PipedFormats = iota + 1
	InPipeAndMarkdown
)

// writeLead begins the format table. All that follows the subject has the leadMark.
func writeLead(out *tableprint.Printer, a *Answer) {
	s := a.Screen(Text)
	s.add(Evidence, "Ranges", a.Brief.Ranges)
	s.Caveats = append(s.Caveats, unexplainedRemedy(a.Brief.Check)...)

	table := a.Brief.pipedTableLines(s.Table)
	for i := range table {
		table[i].Text = leadMark + table[i].Text
	}

	// An empty line ends the rows, since a sentence of the legend can begin with the name of one.
	legend := tableprint.Dim.Lines(withLeadMark(s.Legend)...)
	onLaterTables := tableprint.Dim.Lines(withLeadMark(a.tableLegends())...)

	lines := paragraphs(strings.TrimSpace(leadMark),
		s.opening(a.Brief.Instructions), s.Grid.lines(gridMark), table, legend, s.labelledLines(leadMark), s.caveatLines(leadMark), onLaterTables)
	out.Lines(append(lines, plain("")...))
}

// tableLegends says how the tables of the parts relate to that of the screen.
func (a *Answer) tableLegends() (sentences []string) {
	for _, p := range a.Parts {
		for _, t := range p.Tables {
			sentences = append(sentences, t.Legend...)
		}
	}
	return lists.Distinct(sentences)
}

// pipedTableLines lays out the table of the screen. It keeps the labels in their rows for scripts, and takes more columns where a
// brief would group them.
func (b *Brief) pipedTableLines(table tableprint.Grid) []tableprint.StyledLine {
	if len(table.Rows) == 0 {
		return nil
	}
	if b.PipedIn != 0 {
		table = b.withFreeHours(table)
	}
	table = withRowsLast(table, b.AddedRows)

	piped := withOneIdleColumn(table, IdleHeading)
	width := tableWidth
	if b.GroupsRows {
		width = max(width, min(tableprint.LeastWidth(&piped), tableprint.TerminalWidth-len(leadMark)))
	}

	// The added column and rows get room of their own, because a wrapped label would move the fields of its row.
	piped.Rows = piped.Rows[:len(piped.Rows)-len(b.AddedRows)]
	width += widthOfFigures(table) - widthOfFigures(piped)

	if b.AddedHeading != "" {
		heading := make([]string, len(table.Header))
		heading[0] = b.AddedHeading
		table.Rows = slices.Insert(table.Rows, len(piped.Rows), heading)
	}
	return tableprint.Compact(&table, width)
}

func widthOfFigures(g tableprint.Grid) int {
	g.Header, g.Rows = tableprint.Columns(&g, 0, g.Words, len(g.Header))
	return tableprint.LeastWidth(&g)
}

// withFreeHours gives the table of the screen the piped columns. The idle GPU-hours, which a headline quotes, follow the
// last of their figures.
func (b *Brief) withFreeHours(table tableprint.Grid) tableprint.Grid {
	header := b.Table.Header
	idle := slices.Index(header, IdleHeading)
	if idle < 0 || !slices.Contains(header, FreeHeading) {
		return table
	}

	end := len(header)
	if header[end-1] == "" { // the mark of the recommended row still ends its line
		end--
	}
	reorder := func(cells []string) []string {
		return slices.Concat(cells[:idle], cells[idle+1:end], cells[idle:idle+1], cells[end:])
	}
	table.Header = reorder(header)
	table.Rows = lists.Map(b.Table.Rows, reorder)
	return table
}

// withRowsLast moves the rows at some positions to the end of a table.
func withRowsLast(g tableprint.Grid, last []int) tableprint.Grid {
	var order []int
	for at := range g.Rows {
		if !slices.Contains(last, at) {
			order = append(order, at)
		}
	}
	order = append(order, last...)

	g.Rows = lists.Map(order, func(at int) []string { return g.Rows[at] })
	g.Recommended = lists.Map(g.Recommended, func(at int) int { return slices.Index(order, at) })
	return g
}
