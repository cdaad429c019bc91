package tableread

import (
	"slices"
	"strings"
)

// checkJoinedRows refuses a quoted cell that has swallowed rows.
//
// In a file without quoting, a cell that happens to begin with a quote runs until another one ends with a quote, or to the
// end of the file. Unlike the lines of a comment or a script in valid CSV, most of those lines are as wide as the header.
func (r *Reader) checkJoinedRows(record *row) error {
	first := slices.IndexFunc(record.cells, hasLineBreak)
	if first < 0 {
		return nil
	}

	var lines, rows, last int
	for i, width := range r.widthsOfLines(record.cells) {
		if width == 0 {
			continue
		}
		lines++
		last = record.line + i
		if width == len(r.Header) {
			rows++
		}
	}
	if areMostlyRows := rows > 1 && 2*rows > lines; !areMostlyRows {
		return nil
	}
	at := record.at[first]
	return r.Errorf(at.line, at.column, "", "this quote makes one row of lines %d to %d, which look like rows of their own: "+
		"remove it, or export the table with quoted cells", record.line, last)
}

func hasLineBreak(cell string) bool { return strings.Contains(cell, "\n") }

// widthsOfLines returns the number of cells that each line of a record would have alone. A blank line has none.
func (r *Reader) widthsOfLines(cells []string) []int {
	widths := []int{0}
	for _, cell := range cells {
		if !hasLineBreak(cell) {
			widths[len(widths)-1]++
			continue
		}
		for i, part := range strings.Split(cell, "\n") {
			if i == 0 {
				widths[len(widths)-1] += max(1, r.widthOf(part)) // the quote itself is a cell
			} else {
				widths = append(widths, r.widthOf(part))
			}
		}
	}
	return widths
}

func (r *Reader) widthOf(line string) int {
	if line == "" {
		return 0
	}
	if !strings.Contains(line, `"`) {
		return strings.Count(line, string(r.comma)) + 1
	}
	cells, _ := newCSV(strings.NewReader(line), r.comma).Read() // with lazy quotes, no text is invalid
	return len(cells)
}
