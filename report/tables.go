package report

import (
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// TextTable is a formatted part of a Document, for programs that lay it out themselves.
type TextTable struct {
	Title  string
	Header []string
	Rows   [][]string // leading spaces mark a row that is part of the one above
	Labels int        // leading columns that hold text
}

// Tables returns what the format table shows, the summary first, with up to a number of tenants.
// Titles and rows are meant for people, and may change between releases.
func (d *Document) Tables(tenants int) (tables []TextTable) {
	add := func(g *tableprint.Grid) {
		if g != nil && len(g.Rows) > 0 {
			tables = append(tables, TextTable{g.Title, g.Header, g.Rows, g.Words})
		}
	}
	g := summaryGrid(d.Runs)
	g.Title, g.Header[0] = "summary", "policy"
	header, lines := runHeader(d.Runs)[1:], comparisonLines(d.Runs)
	for _, l := range lines[:len(lines)-len(identityLines(d.Runs))] {
		if l.Cells == nil {
			add(g)
			g = &tableprint.Grid{Title: l.Label, Header: header, Words: 1}
		} else {
			g.Rows = append(g.Rows, append([]string{strings.TrimPrefix(l.Label, "  ")}, l.Cells...))
		}
	}
	add(g)
	for i := range d.Trades {
		add(&tableprint.Grid{Title: d.Trades[i].title(), Header: d.Trades[i].header(), Rows: d.Trades[i].rows(), Words: 1})
	}
	for _, g := range groupGrids(d, tenants) {
		add(g)
	}
	verdicts, notes := &tableprint.Grid{Title: "verdicts", Words: 2}, &tableprint.Grid{Title: "notes", Words: 1}
	for i := range d.Runs {
		for _, s := range summarise(d.Runs[i].Verdicts) {
			verdicts.Rows = append(verdicts.Rows, []string{d.Runs[i].Policy, s.text()})
		}
	}
	for _, note := range readingNotes(d.Runs) {
		notes.Rows = append(notes.Rows, []string{note})
	}
	add(verdicts)
	add(notes)
	return tables
}
