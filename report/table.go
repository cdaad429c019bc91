package report

import (
	"fmt"
	"io"
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// writeTable writes the comparison and its notes. It splits the table to fit the terminal.
func writeTable(w io.Writer, d *Document) error {
	out := &tableprint.Printer{W: w}
	writeTitle(out, d)
	finding := d.finding()
	writeRanking(out, finding)
	writeSummary(out, d.Runs)
	lines := comparisonLines(d.Runs) // the same rows in every part
	for from := 0; from < len(d.Runs); {
		to := fitting(d.Runs, lines, from)
		out.Table(fitHeader(runHeader(d.Runs[from:to]), cut(lines, from, to)), cut(lines, from, to))
		out.Printf("\n")
		from = to
	}
	writeTrades(out, d.Trades)
	writeGroups(out, d, "table", shownTenants)
	writeNotes(out, d)
	writeFinding(out, d, finding)
	return out.Err
}

// writeWide writes every metric of every run in one table, however wide.
func writeWide(w io.Writer, d *Document) error {
	out := &tableprint.Printer{W: w}
	writeTitle(out, d)
	out.Table(runHeader(d.Runs), metricLines(d.Runs))
	out.Printf("\n")
	writeTrades(out, d.Trades)
	writeGroups(out, d, "table", math.MaxInt)
	writeNotes(out, d)
	writeFinding(out, d, d.finding())
	return out.Err
}

// fitting returns the end of the longest range of runs that fits the terminal, at least from+1.
func fitting(runs []Run, lines []tableprint.Line, from int) int {
	to := from + 1
	for to < len(runs) && width(runHeader(runs[from:to+1]), cut(lines, from, to+1)) <= tableprint.TerminalWidth {
		to++
	}
	return to
}

// fitHeader wraps the label of a single run that is too wide for the terminal.
func fitHeader(heads []string, lines []tableprint.Line) []string {
	if over := width(heads, lines) - tableprint.TerminalWidth; over > 0 && len(heads) == 3 {
		heads[2] = tableprint.WrapCell(heads[2], max(tableprint.MinTextWidth, tableprint.CellWidth(heads[2])-over))
	}
	return heads
}

// cut keeps the cells of the runs [from, to).
func cut(lines []tableprint.Line, from, to int) []tableprint.Line {
	out := make([]tableprint.Line, len(lines))
	for i, l := range lines {
		out[i] = l
		if len(l.Cells) > 0 {
			out[i].Cells = l.Cells[from:to]
		}
	}
	return out
}

func runHeader(runs []Run) []string {
	header := []string{"", ""}
	for i := range runs {
		header = append(header, runs[i].Policy)
	}
	return header
}

func writeTitle(p *tableprint.Printer, d *Document) {
	var parts []string
	if d.Scenario != "" {
		parts = append(parts, d.Scenario)
	}
	if len(d.Runs) > 0 {
		parts = append(parts, fmt.Sprintf("seed %d", d.Runs[0].Seed))
	}
	if d.EndSeconds > 0 {
		parts = append(parts, tableprint.Duration(d.EndSeconds)+" of cluster time")
	}
	if d.Version != "" {
		parts = append(parts, "gangplan "+d.Version)
	}
	if len(parts) > 0 {
		p.Heading(strings.Join(parts, tableprint.Separator))
	}
	p.Notices(d.Assumptions, d.Warnings)
}
