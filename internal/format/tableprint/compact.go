package tableprint

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// headingWidth is where the heading of a column of short numbers is wrapped.
const headingWidth = 10

// shortestHeading is the least that an abbreviation leaves of a heading.
const shortestHeading = 8

// Compact returns the lines of a table without a rule, in as few lines as fit a width. To fit, it
// wraps the headings, and then the widest text column, whose heading it abbreviates if that is one word.
// It cuts no cell, so a table of very many columns stays too wide. The recommended rows are bold.
func Compact(g *Grid, width int) (lines []StyledLine) {
	table := append([][]string{slices.Clone(g.Header)}, g.folded()...)
	textColumns := min(g.textColumns(), len(g.Header))
	if excess(table, width) > 0 {
		for k := textColumns; k < len(g.Header); k++ {
			// Two lines of about equal length, or more for a long heading.
			room := min(headingWidth, CellWidth(g.Header[k])-1)
			table[0][k] = strings.Join(Wrap(g.Header[k], max(room, columnWidth(table[1:], k))), "\n")
		}
	}
	narrowHeadings := func() {
		for k := textColumns; k < len(g.Header) && excess(table, width) > 0; k++ {
			room := columnWidth(table[1:], k)
			for word := range strings.FieldsSeq(g.Header[k]) {
				room = max(room, CellWidth(word))
			}
			table[0][k] = strings.Join(Wrap(g.Header[k], room), "\n")
		}
	}
	if LeastWidth(g) <= width { // then each row keeps to one line
		narrowHeadings()
	}
	byWidth := lists.Order(textColumns, func(k int) int { return -columnWidth(table, k) })
	for _, k := range byWidth {
		over := excess(table, width)
		if over <= 0 {
			break
		}
		room := max(MinTextWidth, columnWidth(table, k)-over)
		heading := CellWidth(table[0][k])
		if heading > room && len(tokens(table[0][k])) == 1 {
			kept := min(room, max(shortestHeading, columnWidth(table[1:], k), heading-over))
			table[0][k] = terminal.Truncate(table[0][k], kept-1, "") + "…"
		}
		for _, row := range table {
			row[k] = WrapCell(row[k], room)
		}
	}
	narrowHeadings()

	for i, ofRow := range aligned(table, textColumns) {
		style := Plain
		if slices.Contains(g.Recommended, i-1) { // the header comes first
			style = Bold
		}
		lines = append(lines, style.Lines(ofRow...)...)
	}
	return lines
}

func excess(table [][]string, width int) int { return Width(table[0], table[1:]) - width }

func columnWidth(rows [][]string, column int) (width int) {
	for _, row := range rows {
		width = max(width, CellWidth(row[column]))
	}
	return width
}

// aligned puts text to the left of its column, and numbers to the right. It returns the lines of each row.
func aligned(table [][]string, textColumns int) [][]string {
	lines := make([][]string, len(table))
	for i, row := range table {
		for _, cells := range linesOf(row) {
			for k, cell := range cells {
				padding := strings.Repeat(" ", columnWidth(table, k)-CellWidth(cell))
				if k < textColumns {
					cells[k] = cell + padding
				} else {
					cells[k] = padding + cell
				}
			}
			lines[i] = append(lines[i], strings.TrimRight(strings.Join(cells, strings.Repeat(" ", gap)), " "))
		}
	}
	return lines
}

// Rounded formats seconds with two significant digits: 24s, 4.5m, 48m, 4.0h, 31h, 5.8d, 208d.
func Rounded(seconds float64) string {
	if seconds < 0 {
		return "-" + Rounded(-seconds)
	}
	const minute, hour, day = 60, 3600, 86400
	amount, unit := seconds/day, "d"
	switch {
	case seconds < 0.05:
		return "0s"
	case seconds < 59.5:
		amount, unit = seconds, "s"
	case seconds < 60.5*minute:
		amount, unit = seconds/minute, "m"
	case seconds < 47.5*hour:
		amount, unit = seconds/hour, "h"
	}
	if amount < 9.95 {
		return text.Number(amount, 1) + unit
	}
	return text.Number(amount, 0) + unit
}

// RoundedWait is Rounded for a wait, which is nil if it never ends.
func RoundedWait(seconds *float64) string {
	if seconds == nil {
		return "never"
	}
	return Rounded(*seconds)
}
