package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A ScheduleTable has the cells of a Schedule.
type ScheduleTable struct {
	Header []string      `json:"header"`
	Groups []ColumnGroup `json:"groups,omitempty"` // nil if the schedule has one size for each month
	Rows   [][]string    `json:"rows"`
	Legend []string      `json:"legend,omitempty"`

	// Leads says that the headline has its purchases, and not the one for today's demand.
	Leads bool `json:"leads,omitempty"`
	// StandsAlone says that only the long formats have the table of sizes for today's demand too.
	StandsAlone bool `json:"stands_alone,omitempty"`
}

// A ColumnGroup is the columns of one of the two sizes, up to the next group.
type ColumnGroup struct {
	From   int    `json:"from"`
	Name   string `json:"name"`
	Chance string `json:"chance,omitempty"`
}

// Title has the name and any chance.
func (g ColumnGroup) Title() string {
	if g.Chance == "" {
		return g.Name
	}
	return g.Name + " (" + g.Chance + ")"
}

// mostListedMonths is the length up to which a table also has the months that buy nothing.
const mostListedMonths = 12

func (s *Schedule) table() *ScheduleTable {
	t := &ScheduleTable{Header: []string{"running by", "demand"}, Legend: s.legend()}
	today := []string{"today", "1.00×"}
	if s.GrowsFrom != "" {
		today[1] = ""
	}
	t.Rows = append(t.Rows, today)
	for _, p := range s.Rows {
		t.Rows = append(t.Rows, []string{p.By, text.Number(p.Demand, 2) + "×"})
	}

	s.addColumns(t, minimumOf, func(p DatedPurchase) *float64 { return p.AddedCost })
	if s.hasSaferSizes() {
		t.Groups = []ColumnGroup{{2, "the minimum", s.chance().String()}, {len(t.Header), "with headroom", ""}}
		if s.Rows[0].ChanceWithHeadroom != nil {
			t.Groups[1].Chance = ChanceOfMargin(s.Headroom).String()
		}
		s.addColumns(t, headroomOf, func(p DatedPurchase) *float64 { return p.AddedCostWithHeadroom })
	}

	orders := slices.Concat(s.orders(minimumOf), s.orders(headroomOf))
	listed := t.Rows[:min(1, s.Today):min(1, s.Today)] // a new cluster has no today
	for i, p := range s.Rows {
		buys := slices.ContainsFunc(orders, func(o order) bool { return o.by == p.By })
		if buys || i == len(s.Rows)-1 || len(s.Rows) <= mostListedMonths {
			listed = append(listed, t.Rows[i+1])
		}
	}
	t.Rows = listed
	return t
}

// addColumns gives the rows of today and of all months the purchase, the nodes and any cost of one size.
func (s *Schedule) addColumns(t *ScheduleTable, sizeOf func(DatedPurchase) *int, costOf func(DatedPurchase) *float64) {
	header := []string{"buy", "nodes"}
	if costOf(s.Rows[0]) != nil {
		header = append(header, "all purchases, "+cmp.Or(s.Currency, "cost")+" a month")
	}
	t.Header = append(t.Header, header...)
	t.Rows[0] = append(t.Rows[0], []string{"", strconv.Itoa(s.Today), ""}[:len(header)]...)

	owned := s.Today
	for i, p := range s.Rows {
		toBuy, nodes, cost := tableprint.None, tableprint.None, tableprint.None
		switch size := sizeOf(p); {
		case size != nil && *size > owned:
			toBuy, nodes, owned = "+"+strconv.Itoa(*size-owned), strconv.Itoa(*size), *size
		case size != nil:
			toBuy, nodes = "0", strconv.Itoa(*size)
		case p.MoreThan > 0:
			nodes = "> " + strconv.Itoa(p.MoreThan)
		}
		if added := costOf(p); added != nil {
			cost = tableprint.Money(*added, "")
		}
		t.Rows[i+1] = append(t.Rows[i+1], []string{toBuy, nodes, cost}[:len(header)]...)
	}
}

func (s *Schedule) legend() (legend []string) {
	ofMonths := lists.Filter(s.Rows, func(p DatedPurchase) bool { return p.RaisedQuotas != "" })
	for _, p := range ofMonths {
		legend = append(legend, fmt.Sprintf("With the minimum for %s, raise %s.", monthOf(p), p.RaisedQuotas))
	}
	if s.hasSaferSizes() {
		legend = append(legend, fmt.Sprintf("The sizes with headroom have %g%% more nodes than the minimum, in case a month is busier.", float32(100*s.Headroom)))
	}
	if s.hasSaferSizes() && ofMonths != nil {
		legend = append(legend, "With headroom, raise all quotas further, in proportion to the further nodes.")
	}
	if s.Rows[0].AddedCost != nil {
		legend = append(legend, "Each cost is the monthly total of all nodes that you have bought by that date.")
	}
	if s.Rows[0].AddedCost != nil && s.Prices != "" {
		legend = append(legend, s.Prices)
	}
	if s.GrowsFrom != "" {
		legend = append(legend, fmt.Sprintf("The demand grows from the end of the chosen period, which is %s.", s.GrowsFrom))
	}
	if s.chance() != (Chance{}) {
		legend = append(legend, ChanceLegend)
	}
	if s.orders(minimumOf) != nil || s.hasSaferSizes() {
		legend = append(legend, "Place each order earlier by the time that delivery takes.")
	}
	return legend
}

// Grid returns the cells for a writer that has one row of headings. Each heading then names its group.
func (t *ScheduleTable) Grid() tableprint.Grid {
	header := slices.Clone(t.Header)
	for _, g := range t.Groups {
		for at := max(0, g.From); at < len(header); at++ {
			header[at] = g.Name + ": " + t.Header[at]
			if at == g.From {
				header[at] = g.Title() + ": " + t.Header[at]
			}
		}
	}
	return tableprint.Grid{Header: header, Rows: t.Rows, Words: 1}
}

// Grids returns the cells as one table for each group, under its title. Each begins with the columns that precede the groups.
func (t *ScheduleTable) Grids() (grids []tableprint.Grid) {
	if len(t.Groups) == 0 {
		return []tableprint.Grid{t.Grid()}
	}
	for i, g := range t.Groups {
		end := len(t.Header)
		if i+1 < len(t.Groups) {
			end = t.Groups[i+1].From
		}
		own := func(cells []string) (kept []string) {
			for at, cell := range cells { // a stored table may have been edited
				if at < t.Groups[0].From || g.From <= at && at < end {
					kept = append(kept, cell)
				}
			}
			return kept
		}
		grids = append(grids, tableprint.Grid{Title: g.Title(), Header: own(t.Header), Rows: lists.Map(t.Rows, own), Words: 1})
	}
	return grids
}

// IsShown is false for nil.
func (t *ScheduleTable) IsShown() bool { return t != nil && len(t.Rows) > 0 }

// IsDecision is Leads, and false for nil.
func (t *ScheduleTable) IsDecision() bool { return t != nil && t.Leads }

// lines has the titles of the groups in a line above the headings.
func (t *ScheduleTable) lines() []tableprint.StyledLine {
	if !t.IsShown() {
		return nil
	}
	header := lists.Map(t.Header, func(heading string) string { return strings.Replace(heading, ", ", ",\n", 1) })
	widthUpTo := func(end int) int {
		return tableprint.Width(header[:end], lists.Map(t.Rows, func(row []string) []string { return row[:end] }))
	}

	var titles []tableprint.StyledLine
	line := ""
	for i, g := range t.Groups {
		end := len(header)
		if i+1 < len(t.Groups) {
			end = t.Groups[i+1].From
		}
		const between = 2
		for widthUpTo(end)-widthUpTo(g.From) < len(g.Title())+between {
			header[g.From] = " " + header[g.From]
		}
		line += fmt.Sprintf("%*s", widthUpTo(end)-len(line), g.Title())
		titles = plain(line)
	}

	table := tableprint.Compact(&tableprint.Grid{Header: header, Rows: t.Rows, Words: 1}, max(ScreenWidth, widthUpTo(len(header))))
	for _, entry := range t.Legend { // in their order, since some are for one month
		table = append(table, tableprint.Dim.Lines(hanging("", "", entry)...)...)
	}
	return append(titles, table...)
}
