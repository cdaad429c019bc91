package answer

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

func writeLeadAndText(out *tableprint.Printer, a *Answer) {
	if a.Brief != nil {
		writeLead(out, a)
	}
	writeText(out, a)
}

// writeWide has no screen, so it opens with the legends alone.
func writeWide(out *tableprint.Printer, a *Answer) {
	if legends := a.tableLegends(); len(legends) > 0 {
		out.Lines(tableprint.Dim.Lines(withLeadMark(legends)...))
		out.Printf("\n")
	}
	writeText(out, a)
}

func writeInventory(out *tableprint.Printer, p *Part) {
	for _, line := range p.Details {
		out.Words("", line)
	}
	for _, l := range p.Lists {
		out.Section(l.Title, l.Items)
	}
}

func writeText(out *tableprint.Printer, a *Answer) {
	if a.Layout == Inventory {
		writeInventory(out, &a.Parts[0])
		return
	}
	// A compact layout has a blank line after each table, and the others before each later block.
	separate := func(block []string) {
		if len(block) > 0 && a.Layout != Compact {
			out.Printf("\n")
		}
	}
	list := func(title string, sentences []string) {
		separate(sentences)
		out.List(title, sentences)
	}
	for i := range a.Parts {
		p := &a.Parts[i]
		notices, assumed, warnings := a.notesOf(i)
		if i > 0 {
			out.Printf("\n")
		}
		if p.Title != "" {
			out.Heading(p.Title)
		}
		out.Notices(notices)
		for k, t := range p.Tables {
			if k > 0 {
				separate(t.Header)
			}
			writeTable(out, t)
			if a.Layout == Compact {
				out.Printf("\n")
			}
		}
		out.Paragraphs(a.paragraphs(p))
		if len(p.Verdicts) > 0 && a.Layout != Compact {
			out.Printf("\n")
		}
		writeVerdicts(out, p.Verdicts)
		list("notes", p.Limits)
		list("assumed", assumed)
		list("warnings", warnings)
		list("finding", a.finding(p))
	}
}

func writeVerdicts(out *tableprint.Printer, verdicts []Verdict) {
	width := 0
	for i, v := range verdicts {
		if i == 0 {
			out.Printf("verdicts\n")
		}
		width = max(width, tableprint.CellWidth(v.Policy))
	}
	for _, v := range verdicts {
		label := "  -"
		if v.Policy != "" {
			label = fmt.Sprintf("  %-*s ", width, v.Policy)
		}
		out.Hanging(label, v.Text)
	}
}

func writeTable(out *tableprint.Printer, t Table) {
	if t.Title != "" {
		out.Heading(t.Title)
	}
	if t.Dispensable > 0 && tableprint.Width(t.Header, t.Rows) > tableprint.TerminalWidth {
		t.Header, t.Rows = tableprint.Columns(&t.Grid, t.Dispensable, t.Dispensable+1, len(t.Header))
	}
	switch t.Fit {
	case Wrapped:
		out.Fitted(&t.Grid)
	case Overview:
		out.Cells(t.Header, shortened(&t), t.Words)
	case ByRun:
		writeByRun(out, &t)
	case Whole:
		out.Cells(t.Header, t.Rows, t.Words)
	}
}

// overviewRows keeps an overview to ten lines, with its header and rule.
const overviewRows = 8

// shortened returns the first rows of a table, with labels that fit a terminal.
func shortened(t *Table) (rows [][]string) {
	longest := 0
	for i, row := range t.Rows {
		row = slices.Clone(row)
		standsForTheRest := i == overviewRows-1 && len(t.Rows) > overviewRows
		if standsForTheRest {
			clear(row)
			row[0] = fmt.Sprintf("%d more below", len(t.Rows)-i)
		}
		rows, longest = append(rows, row), max(longest, tableprint.CellWidth(row[0]))
		if standsForTheRest {
			break
		}
	}
	room := max(tableprint.MinTextWidth, longest+tableprint.TerminalWidth-tableprint.Width(t.Header, rows))
	for _, row := range rows {
		// Labels of one policy differ at their ends, in the parameters.
		if label := []rune(row[0]); len(label) > room {
			row[0] = string(label[:room/3]) + "…" + string(label[len(label)-(room-room/3-1):])
		}
	}
	return rows
}

// writeByRun writes all rows for as many runs at a time as fit a terminal.
func writeByRun(out *tableprint.Printer, t *Table) {
	for i, block := range tableprint.Blocks(&t.Grid) {
		if i > 0 {
			out.Printf("\n")
		}
		// Only a block of a single run can be too wide, and then its label is wrapped.
		if over := tableprint.Width(block.Header, block.Rows) - tableprint.TerminalWidth; over > 0 {
			label := &block.Header[t.Words]
			*label = tableprint.WrapCell(*label, max(tableprint.MinTextWidth, tableprint.CellWidth(*label)-over))
		}
		out.Cells(block.Header, block.Rows, t.Words)
	}
}
