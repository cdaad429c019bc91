package tableprint

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Grid is a table of leading text columns followed by formatted numbers.
type Grid struct {
	Title  string
	Header []string
	Rows   [][]string
	Words  int // number of text columns; 0 means two

	Recommended []int `json:"-"` // positions of the rows that a terminal shows in bold
}

// RecommendLastIf marks the last row of a grid as recommended, if a condition holds.
func RecommendLastIf(g *Grid, holds bool) {
	if holds {
		g.Recommended = append(g.Recommended, len(g.Rows)-1)
	}
}

// Formats returns the formats of Grid.Write.
func Formats() []string { return []string{"table", "csv", "markdown"} }

// Write renders the grid. Repeated leading text cells are shown once, except in CSV.
func (g *Grid) Write(w io.Writer, format string) error {
	out := &Printer{W: w}
	switch format {
	case "table":
		out.Heading(g.Title)
		out.Fitted(g)
		return out.Err
	case "csv":
		return WriteCSV(w, append([][]string{g.Header}, g.Rows...), g.textColumns())
	case "markdown":
		out.MarkdownTitle(g.Title)
		out.MarkdownTable(g)
		return out.Err
	}
	return fmt.Errorf("unknown format %q, expected one of %s", format, strings.Join(Formats(), ", "))
}

func (g *Grid) textColumns() int { return cmp.Or(g.Words, 2) }

// Fitted writes the table of a grid, wrapped and split to fit the terminal.
func (p *Printer) Fitted(g *Grid) {
	textColumns := min(g.textColumns(), len(g.Header))
	wrapped := fitText(append([][]string{g.Header}, g.folded()...), textColumns, TerminalWidth)
	for i, block := range Blocks(&Grid{Header: wrapped[0], Rows: wrapped[1:], Words: textColumns}) {
		if i > 0 {
			p.Printf("\n")
		}
		p.Cells(block.Header, block.Rows, textColumns)
	}
}

// MarkdownTable writes the table of a grid.
func (p *Printer) MarkdownTable(g *Grid) {
	p.MarkdownRow(g.Header)
	p.Printf("|%s%s\n", strings.Repeat(":--|", g.textColumns()), strings.Repeat("--:|", len(g.Header)-g.textColumns()))
	for _, row := range g.folded() {
		p.MarkdownRow(row)
	}
}

// Blocks splits a grid to fit the terminal. Each block has the first Words columns and at least one other.
func Blocks(g *Grid) (blocks []*Grid) {
	for from := g.Words; from < len(g.Header) || len(blocks) == 0; {
		to := min(from+1, len(g.Header))
		for to < len(g.Header) && Width(Columns(g, g.Words, from, to+1)) <= TerminalWidth {
			to++
		}
		header, rows := Columns(g, g.Words, from, to)
		blocks, from = append(blocks, &Grid{Header: header, Rows: rows}), to
	}
	return blocks
}

// Columns returns a copy of some leading columns of a grid, followed by the columns [from, to).
func Columns(g *Grid, leading, from, to int) (header []string, rows [][]string) {
	for _, row := range g.Rows {
		rows = append(rows, slices.Concat(row[:leading], row[from:to]))
	}
	return slices.Concat(g.Header[:leading], g.Header[from:to]), rows
}

// Width returns the number of terminal columns that a table occupies.
func Width(header []string, rows [][]string) int {
	sum := -gap
	for column := range header {
		sum += max(CellWidth(header[column]), columnWidth(rows, column)) + gap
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
