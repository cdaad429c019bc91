package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// This file has the decision and the table of a purchase, for plan, size and sweep alike. size.go words what a size gives.

// A Purchase is what a site has to do in order to meet its targets.
type Purchase struct {
	Changes string // an imperative clause on the settings that come first; "" for none
	Nodes   string // to buy, as "4 nodes" or "2 h100 nodes for 9,000 USD a month"; "" for none
	Safer   string // the purchase with headroom, as "13"; "" for none

	// Instead takes the place of the clause on the nodes, as "own 5 nodes and rent the rest" does.
	Instead string
}

// Action is the imperative clause.
func (p Purchase) Action() string {
	purchase := cmp.Or(p.Instead, "buy "+cmp.Or(p.Nodes, "no nodes"))
	if p.Instead == "" && p.Nodes != "" && p.Safer != "" {
		purchase = fmt.Sprintf("buy at least %s, or %s to be safer", p.Nodes, p.Safer)
	}
	if p.Changes == "" {
		return purchase
	}
	return p.Changes + ", and " + purchase
}

// RaiseInProportion follows a purchase whose nodes were simulated with larger quotas.
const RaiseInProportion = "Raise the quotas in proportion to the nodes."

// A Margin says how safe a purchase is. Its minimum fits the logged jobs, and next month's jobs may differ by much. The zero value
// has nothing to say.
type Margin struct {
	Nodes int // of the cluster, after the minimum

	// These are the two purchases, as "6 nodes" and "13 nodes". Each is "" if there is none.
	Minimum, Safer string
	// These are their numbers alone, if all of the nodes are of one kind.
	MinimumCount, SaferCount string

	Chance, SaferChance Chance

	Headroom    string // such as "20%"; "" if the answer has no size with headroom
	SaferQuotas string // what the safer purchase has to raise, unless that follows from the minimum
}

// Purchase returns that of both sizes.
func (m Margin) Purchase() Purchase {
	return Purchase{Nodes: m.Minimum, Safer: cmp.Or(m.SaferCount, m.Safer)}
}

// Chances returns the sentences that follow the Purchase.
func (m Margin) Chances() []Sentence {
	hasChance := m.Chance != Chance{}
	switch {
	case !hasChance && m.Headroom == "":
		return nil
	case !hasChance && m.Safer == "":
		return Figures.Of(fmt.Sprintf("A cluster of %s has at least %s headroom for a busier month.", text.Count(m.Nodes, "node"), m.Headroom))
	case !hasChance && m.Minimum == "":
		return Figures.Of(fmt.Sprintf("If you %s, the cluster has %s headroom for a busier month.", m.saferAction(), m.Headroom))
	case !hasChance:
		return Figures.Of(fmt.Sprintf("The safer size has %s headroom for a busier month.", m.Headroom))
	case m.Safer == "":
		return m.Chance.OnSize(text.Count(m.Nodes, "node"))
	}

	safer := m.SaferChance.String()
	if m.SaferChance.Low <= m.Chance.Low { // the headroom is below the first step that was measured
		safer = "only a little higher"
	}
	if m.Minimum == "" {
		return append(m.Chance.OnSize(text.Count(m.Nodes, "node")), chanceSentence("If you %s, the chance is %s.", m.saferAction(), safer)...)
	}
	return slices.Concat(
		chanceSentence("With %s, a future month has %s of meeting the target.", cmp.Or(m.MinimumCount, "the smaller purchase"), m.Chance.asObject()),
		chanceSentence("With %s, the chance is %s.", cmp.Or(m.SaferCount, "the larger purchase"), safer))
}

// Around puts the sentences on the margin around those on the quotas of the minimum and on its figures. A purchase has its chances
// first, since they are the reason for its two sizes.
func (m Margin) Around(quotas string, figures []Sentence) []Sentence {
	if m.Minimum == "" {
		return slices.Concat(Reservation.Of(quotas), figures, m.Chances())
	}
	onQuotas := Reservation.Of(quotas)
	if m.SaferQuotas != "" {
		onQuotas = append(onQuotas, Likelihood.Of(fmt.Sprintf("For the safer size, raise %s.", m.SaferQuotas))...)
	}
	return slices.Concat(m.Chances(), onQuotas, figures)
}

// saferAction is that of an answer whose minimum buys nothing.
func (m Margin) saferAction() string {
	if m.SaferQuotas == "" {
		return "buy " + m.Safer
	}
	return fmt.Sprintf("buy %s and raise %s", m.Safer, m.SaferQuotas)
}

// SizeLabel names all in which a row differs from today: some changes, and its nodes beyond today's. It is "" for neither.
func SizeLabel(changes []string, more int) string {
	switch {
	case more > 0:
		changes = append(slices.Clip(changes), text.Count(more, "more node"))
	case more < 0:
		changes = append(slices.Clip(changes), text.Count(-more, "fewer node"))
	}
	return text.List(changes)
}

// MinimumMark ends the label of the fewest nodes that meet the target, unless a chance or a headline sets that row apart.
const MinimumMark = " (the minimum)"

// HeadroomMark ends that of the size with a share of headroom, such as "20%".
func HeadroomMark(share string) string { return " (" + share + " headroom)" }

// HeadroomLegend explains the size with a share of headroom in a table. Beside a column of chances, no label has that word.
func HeadroomLegend(table BriefTable, nodes int, share string) Sentence {
	words := fmt.Sprintf("A cluster of %s has %s headroom, which means at least %[2]s more GPUs than the minimum.", text.Count(nodes, "node"), share)
	return Sentence{Text: words, IsBackground: table.Has(ChanceColumn)}
}

// QuotasRiseLegend follows a table whose larger sizes were simulated with larger quotas.
const QuotasRiseLegend = "In the rows with more nodes, the quotas grow too."

// A SizeRow is one size in the table of a purchase. Its strings are finished cells, and may be "".
type SizeRow struct {
	Row                // with one label, which says why the size is shown
	Value   string     // its nodes, or the value of another field
	Figures []SizeCell // the same columns in all rows
}

// SetChance gives the row its chance, and returns the cell for that.
func (r *SizeRow) SetChance(c Chance) SizeCell {
	r.Chance, r.ChanceText = c.Figure(), c.String()
	return SizeCell{Column{ID: ChanceColumn, Heading: ChanceHeading}, r.ChanceText}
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
	cell := SizeCell{Column: Column{ID: CostColumn, Heading: "added " + cmp.Or(currency, "cost") + " a month"}}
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
