package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// This file has the decision and the table of a purchase, for plan, size and sweep alike. size.go words what a size gives.

// A Purchase is what a site has to do in order to meet its targets.
type Purchase struct {
	Changes string // an imperative clause on the settings that come first; "" for none
	Nodes   string // to buy, as "4 nodes" or "2 h100 nodes for 9,000 USD a month"; "" for none

	// Instead takes the place of the clause on the nodes, as "own 5 nodes and rent the rest" does.
	Instead string
}

// Action is the imperative clause.
func (p Purchase) Action() string {
	purchase := cmp.Or(p.Instead, "buy "+cmp.Or(p.Nodes, "no nodes"))
	if p.Changes == "" {
		return purchase
	}
	return p.Changes + ", and " + purchase
}

// RaiseInProportion follows a purchase whose nodes were simulated with larger quotas.
const RaiseInProportion = "Raise the quotas in proportion to the nodes."

// A Headroom is the second size of a purchase. The first fits the logged jobs, and next month's may differ by much.
type Headroom struct {
	Share  string // such as "20%"
	Size   string // such as "20 nodes"; "" if the purchase has that headroom already
	Misses bool   // waits do not fall steadily, so that size may happen to miss a target
}

// Sentence follows the figures of the first size.
func (h Headroom) Sentence() string {
	switch {
	case h.Size == "":
		return fmt.Sprintf("That leaves at least %s headroom for a busier month.", h.Share)
	case h.Misses:
		return fmt.Sprintf("With %s headroom for a busier month, it takes %s, which happen to miss the target.", h.Share, h.Size)
	}
	return fmt.Sprintf("With %s headroom for a busier month, it takes %s.", h.Share, h.Size)
}

// A SizeRow is one size in the table of a purchase. Its strings are finished cells, and may be "".
type SizeRow struct {
	Row                // as the key answer has it, where its Name may be another than Label
	Label   string     // why the size is shown
	Value   string     // its nodes, or the value of another field
	Figures []SizeCell // the same columns in all rows
}

// A SizeCell is one figure of a SizeRow.
type SizeCell struct{ Heading, Text string }

// SizeTable lays some rows out. field is the heading of their values. It leaves out a column in which no row has a figure.
func SizeTable(field string, rows []SizeRow) tableprint.Grid {
	g := tableprint.Grid{Header: []string{"", field}, Words: 1}
	for _, row := range rows {
		g.Rows = append(g.Rows, []string{row.Label, row.Value})
		tableprint.RecommendLastIf(&g, row.Advised)
	}
	if len(rows) == 0 {
		return g
	}

	for column, first := range rows[0].Figures {
		if !slices.ContainsFunc(rows, func(row SizeRow) bool { return row.Figures[column].Text != "" }) {
			continue
		}
		g.Header = append(g.Header, first.Heading)
		for i, row := range rows {
			g.Rows[i] = append(g.Rows[i], row.Figures[column].Text)
		}
	}
	return g
}
