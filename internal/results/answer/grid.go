package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A Grid has one figure of each cell of a sweep. One axis may run along its columns, and the others make its rows.
type Grid struct {
	Figure     string   // the title of the figure
	ColumnAxis string   // "" if all axes make rows, so that there is one column
	Columns    []string // the values of that axis
	RowAxes    []string
	Rows       []GridRow
	Legend     []string // explains the marks and the words

	// StandsAlone says that the grid bears the headline out, so that the format brief has no table under it.
	StandsAlone bool

	// FlaggedBy has the notes that point to Flagged cells, and Unflagged is the grid for a screen without those notes. Both are nil
	// if no cell is flagged.
	FlaggedBy notice.List
	Unflagged *Grid
	// WithoutFlags has each note of FlaggedBy as it reads where no cell has a mark.
	WithoutFlags notice.List
}

// CitesFlags reports whether a caveat of a page points to the marked cells. g may be nil.
func (g *Grid) CitesFlags(caveat string) bool { return g.flaggingNote(caveat) >= 0 }

// CaveatWithoutFlags returns a caveat of a page as it reads where no cell has a mark. g may be nil.
func (g *Grid) CaveatWithoutFlags(caveat string) string {
	if at := g.flaggingNote(caveat); at >= 0 {
		return g.WithoutFlags[at].ForPage()
	}
	return caveat
}

// flaggingNote returns the position in FlaggedBy of the note that a caveat words, or -1.
func (g *Grid) flaggingNote(caveat string) int {
	if g == nil {
		return -1
	}
	return slices.IndexFunc(g.FlaggedBy, func(n notice.Note) bool { return n.ForPage() == caveat })
}

// A GridRow has a label for each of the RowAxes, and a cell for each of the Columns.
type GridRow struct {
	Labels []string
	Cells  []GridCell
}

// A GridCell is blank for a combination that the study excludes.
type GridCell struct {
	Text    string // the figure, or a word in its place
	IsToday bool
	Marks   string
}

// TodayLegend explains the brackets around today's cell.
const TodayLegend = "[ ] today"

// A caveat that cannot name its cells in words points to them as Flagged. They have the tableprint.CaveatMark, and the legend
// gives that the FlagMeaning.
const (
	Flagged     = "marked " + tableprint.CaveatMark
	FlagMeaning = "has a caveat"
)

// besideCaveats returns a grid, which may be nil, without its flags unless one of the notes on a screen points to them.
func (g *Grid) besideCaveats(shown notice.List) *Grid {
	if g == nil || g.Unflagged == nil {
		return g
	}
	for _, n := range shown {
		if slices.ContainsFunc(g.FlaggedBy, func(flagging notice.Note) bool { return flagging.Code == n.Code && flagging.Text == n.Text }) {
			return g
		}
	}
	return g.Unflagged
}

// parts returns the text up to the end of the figure, and what follows it.
func (c GridCell) parts() (figure, suffix string) {
	if c.IsToday {
		return "[" + c.Text, "]" + c.Marks
	}
	return c.Text, c.Marks
}

// String writes the figure with its marks.
func (c GridCell) String() string {
	figure, suffix := c.parts()
	return figure + suffix
}

// Title names the figure, and the axis of the columns.
func (g *Grid) Title() string {
	if g.ColumnAxis == "" {
		return g.Figure
	}
	return g.Figure + ", by " + g.ColumnAxis
}

// table returns the grid with the text of each cell.
func (g *Grid) table() tableprint.Grid {
	t := tableprint.Grid{Header: slices.Concat(g.RowAxes, g.Columns), Words: len(g.RowAxes)}
	for _, row := range g.Rows {
		t.Rows = append(t.Rows, slices.Concat(row.Labels, lists.Map(row.Cells, GridCell.String)))
	}
	return t
}

// alignedTable is table with spaces in the place of missing marks, so that the figures of a column end together.
func (g *Grid) alignedTable() tableprint.Grid {
	t := g.table()
	for column := range g.Columns {
		suffixWidths := lists.Map(g.Rows, func(row GridRow) int {
			_, suffix := row.Cells[column].parts()
			return tableprint.CellWidth(suffix)
		})
		widest := slices.Max(suffixWidths)

		at := t.Words + column
		t.Header[at] += strings.Repeat(" ", widest)
		for i, row := range t.Rows {
			row[at] += strings.Repeat(" ", widest-suffixWidths[i])
		}
	}
	return t
}

// gridWidth leaves a margin on the screen.
const gridWidth = 76

// Fits reports whether each row of the grid takes one line of a screen.
func (g *Grid) Fits() bool {
	t := g.alignedTable()
	return tableprint.Width(t.Header, t.Rows) <= gridWidth
}

// lines lays out a grid, which may be nil, after a prefix.
func (g *Grid) lines() []tableprint.StyledLine {
	if g == nil {
		return nil
	}

	t := g.alignedTable()
	lines := slices.Concat(plain(tableprint.Wrap(g.Title(), gridWidth)...), tableprint.Compact(&t, gridWidth))
	for _, line := range sharingLines(g.Legend, "   ", gridWidth) {
		wrapped := []string{line}
		if tableprint.CellWidth(line) > gridWidth { // wrapping would also close the gaps between the entries
			wrapped = tableprint.Wrap(line, gridWidth)
		}
		lines = append(lines, tableprint.Dim.Lines(wrapped...)...)
	}
	return lines
}

// writeMarkdown writes a grid, which may be nil, after an empty line.
func (g *Grid) writeMarkdown(out *tableprint.Printer) {
	if g == nil {
		return
	}
	out.MarkdownParagraphs([]string{g.Title() + ":"})
	out.Printf("\n")
	out.MarkdownTable(new(g.table()))
	if len(g.Legend) > 0 {
		out.MarkdownParagraphs([]string{strings.Join(g.Legend, "; ")})
	}
}
