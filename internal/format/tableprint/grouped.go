package tableprint

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Grouped is Compact for a table whose labels leave too little room for its figures. As many of the first text columns as
// necessary move to a line of their own, above the rows that share them.
func Grouped(g *Grid, width int) []StyledLine {
	rest := g
	var headings []string
	for moved := 1; moved <= g.textColumns() && LeastWidth(rest) > width; moved++ {
		rest, headings = groupedBy(g, moved)
	}

	var lines []StyledLine
	for _, line := range Compact(rest, width) {
		if line.Text == "" && len(headings) > 0 {
			lines = append(lines, Plain.Lines(Wrap(headings[0], width)...)...)
			headings = headings[1:]
		} else {
			lines = append(lines, line)
		}
	}
	return lines
}

// groupedBy replaces the first columns of a table by an indentation. The result has an empty row in the place of each heading.
func groupedBy(g *Grid, moved int) (rest *Grid, headings []string) {
	indented := func(row []string) []string { return append([]string{""}, row[moved:]...) }
	rest = &Grid{Header: indented(g.Header), Words: g.textColumns() - moved + 1}

	for i, row := range g.Rows {
		if i == 0 || !slices.Equal(row[:moved], g.Rows[i-1][:moved]) {
			headings = append(headings, groupHeading(g.Header, row[:moved]))
			rest.Rows = append(rest.Rows, make([]string, len(rest.Header)))
		}
		if hasCells := strings.Join(row[moved:], "") != ""; hasCells {
			rest.Rows = append(rest.Rows, indented(row))
			RecommendLastIf(rest, slices.Contains(g.Recommended, i))
		}
	}
	return rest, headings
}

func groupHeading(header, labels []string) string {
	parts := slices.Clone(labels)
	for k, label := range labels {
		if header[k] != "" {
			parts[k] = header[k] + ": " + label
		}
	}
	return strings.Join(parts, ", ")
}

// LeastWidth is that of a table whose headings wrap, but whose rows do not.
func LeastWidth(g *Grid) (width int) {
	for k, heading := range g.Header {
		widths := append(lists.Map(strings.Fields(heading), CellWidth), columnWidth(g.Rows, k))
		width += gap + slices.Max(widths)
	}
	return width - gap
}

// WrapLabels lets a table with one column of labels fit a width, by continuing its long labels on an indented second line. It
// changes nothing, and returns false, if two lines are too few.
func WrapLabels(g *Grid, width int) bool {
	const indent = "  "
	over := LeastWidth(g) - width
	if over <= 0 {
		return true
	}

	room := columnWidth(g.Rows, 0) - over
	rows := lists.Map(g.Rows, slices.Clone)
	for _, row := range rows {
		if CellWidth(row[0]) <= room {
			continue
		}
		words := strings.Fields(row[0])
		split := len(words) - 1
		if split > 0 && CellWidth(words[split]) == 1 { // a mark must not stand alone
			split--
		}
		for split > 0 && CellWidth(strings.Join(words[:split], " ")) > room {
			split--
		}
		rest := indent + strings.Join(words[max(0, split):], " ")
		if split <= 0 || CellWidth(rest) > room {
			return false
		}
		row[0] = strings.Join(words[:split], " ") + "\n" + rest
	}
	g.Rows = rows
	return true
}
