package tableprint

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// Grid is a table of leading text columns followed by formatted numbers.
type Grid struct {
	Title  string
	Header []string
	Rows   [][]string
	Words  int // number of text columns; 0 means two

	Sentences                       []string // paragraphs between the table and the lists
	Verdicts, Assumptions, Warnings []string // lists under the table
}

// Formats returns the formats of Grid.Write.
func Formats() []string { return []string{"table", "csv", "markdown"} }

// Write renders the grid. Repeated leading text cells are shown once, except in CSV.
func (g *Grid) Write(w io.Writer, format string) error {
	out := &Printer{W: w}
	switch format {
	case "table":
		out.Heading(g.Title)
		out.Notices(g.Assumptions, g.Warnings)
		for i, part := range g.parts() {
			if i > 0 {
				out.Printf("\n")
			}
			out.Cells(part.Header, part.Rows, part.textColumns())
		}
		out.paragraphs(g.Sentences)
		for _, n := range g.notes() {
			if len(n.sentences) > 0 {
				out.Printf("\n")
			}
			out.List(n.title, n.sentences)
		}
		return out.Err
	case "csv":
		return WriteCSV(w, append([][]string{g.Header}, g.Rows...), g.textColumns())
	case "markdown":
		if g.Title != "" {
			out.Printf("**%s**\n\n", MarkdownText(g.Title))
		}
		out.MarkdownNotices(g.Assumptions, g.Warnings)
		out.MarkdownRow(g.Header)
		out.Printf("|%s%s\n", strings.Repeat(":--|", g.textColumns()), strings.Repeat("--:|", len(g.Header)-g.textColumns()))
		for _, row := range g.folded() {
			out.MarkdownRow(row)
		}
		for _, s := range g.Sentences {
			out.Printf("\n%s\n", MarkdownText(s))
		}
		for _, n := range g.notes() {
			out.MarkdownList(strings.ToUpper(n.title[:1])+n.title[1:], n.sentences)
		}
		return out.Err
	}
	return fmt.Errorf("unknown format %q, expected one of %s", format, strings.Join(Formats(), ", "))
}

type note struct {
	title     string
	sentences []string
}

func (g *Grid) notes() []note {
	return []note{{"verdicts", g.Verdicts}, {"assumed", notice.Without(g.Assumptions)},
		{"warnings", notice.Without(g.Warnings)}}
}

func (g *Grid) textColumns() int { return cmp.Or(g.Words, 2) }

// parts splits a grid to fit the terminal. Each part has all text columns and at least one other.
func (g *Grid) parts() []*Grid {
	textColumns := min(g.textColumns(), len(g.Header))
	fitted := fitText(append([][]string{g.Header}, g.folded()...), textColumns, TerminalWidth)
	// columns returns the text columns followed by the columns [from, to).
	columns := func(from, to int) (header []string, rows [][]string) {
		for _, row := range fitted {
			rows = append(rows, slices.Concat(row[:textColumns], row[from:to]))
		}
		return rows[0], rows[1:]
	}
	var parts []*Grid
	for from := textColumns; from < len(g.Header) || len(parts) == 0; {
		to := min(from+1, len(g.Header))
		for to < len(g.Header) && Width(columns(from, to+1)) <= TerminalWidth {
			to++
		}
		header, rows := columns(from, to)
		parts, from = append(parts, &Grid{Header: header, Rows: rows, Words: textColumns}), to
	}
	return parts
}

// Width returns the number of terminal columns that a table occupies.
func Width(header []string, rows [][]string) int {
	sum := -gap
	for column := range header {
		w := CellWidth(header[column])
		for _, row := range rows {
			w = max(w, CellWidth(row[column]))
		}
		sum += w + gap
	}
	return sum
}

// folded blanks the leading text cells that repeat the row above.
func (g *Grid) folded() [][]string {
	rows := make([][]string, len(g.Rows))
	for i, row := range g.Rows {
		rows[i] = slices.Clone(row)
		for k := 0; i > 0 && k < g.textColumns()-1 && row[k] == g.Rows[i-1][k]; k++ {
			rows[i][k] = ""
		}
	}
	return rows
}
