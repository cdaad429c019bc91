package traces

import (
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A spreadsheet evaluates a cell such as =1+1. A CSV file with such a cell gets the column
// escapedColumn, and in it a leading apostrophe is no part of a value. Without that column, it is.
const escapedColumn = "escaped_text"

func escapeCells(cells []string) {
	for i, cell := range cells {
		if tableprint.IsFormula(cell) || strings.HasPrefix(cell, "'") {
			cells[i] = "'" + cell
		}
	}
}

func unescapeCells(cells []string) {
	for i, cell := range cells {
		cells[i] = strings.TrimPrefix(cell, "'")
	}
}
