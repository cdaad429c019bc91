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
	Share        string // such as "20%"
	Size         string // such as "20 nodes"; "" if the purchase has that headroom already
	Quotas       string // a clause on the queues that need those nodes, or ""
	RowHasQuotas bool   // the label of its row says as much
	Misses       bool   // waits do not fall steadily, so that size may happen to miss a target
}

// Sentence follows the figures of the first size.
func (h Headroom) Sentence() Sentence {
	s := Sentence{Role: Figures, Text: fmt.Sprintf("With %s headroom for a busier month, it takes %s%s", h.Share, h.Size, h.Quotas)}
	switch {
	case h.Size == "":
		s.Text = fmt.Sprintf("That leaves at least %s headroom for a busier month.", h.Share)
	case h.Misses:
		s.Text += ", which happen to miss the target."
	case h.Quotas != "" && !h.RowHasQuotas:
		s.Text += "."
	default:
		s.Text, s.Row = s.Text+".", HeadroomRow
	}
	return s
}

// A SizeRow is one size in the table of a purchase. Its strings are finished cells, and may be "".
type SizeRow struct {
	Row                // with one label, which says why the size is shown
	Value   string     // its nodes, or the value of another field
	Figures []SizeCell // the same columns in all rows
}

// A SizeCell is one figure of a SizeRow.
type SizeCell struct {
	Column
	Text string
}

// PlainCell returns a figure that no writer asks for by its ColumnID.
func PlainCell(heading, text string) SizeCell {
	return SizeCell{Column{ID: ColumnID(heading), Heading: heading}, text}
}

// CostCell returns the Row.AddedCost of a size. It is empty for one that costs as much as today's cluster.
func CostCell(added *float64, currency string) SizeCell {
	cell := SizeCell{Column: Column{ID: CostColumn, Heading: cmp.Or(currency, "cost") + " a month"}}
	switch {
	case added == nil:
	case *added > 0:
		cell.Text = "+" + tableprint.Money(*added, "")
	case *added < 0:
		cell.Text = "-" + tableprint.Money(-*added, "")
	}
	return cell
}

// SizeTable lays some rows out. field is the heading of their values. It leaves out a column in which no row has a figure.
func SizeTable(field string, rows []SizeRow) BriefTable {
	t := BriefTable{Headings: []string{""}, Columns: []Column{{ID: ColumnID(field), Heading: field}}}
	for _, row := range rows {
		row.Cells = []string{row.Value}
		t.Rows = append(t.Rows, row.Row)
	}
	if len(rows) == 0 {
		return t
	}

	for at, first := range rows[0].Figures {
		if !slices.ContainsFunc(rows, func(row SizeRow) bool { return row.Figures[at].Text != "" }) {
			continue
		}
		t.Columns = append(t.Columns, first.Column)
		for i, row := range rows {
			t.Rows[i].Cells = append(t.Rows[i].Cells, row.Figures[at].Text)
		}
	}
	return t
}
