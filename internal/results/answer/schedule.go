package answer

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A Schedule says how many nodes to buy by which month.
type Schedule struct {
	Rows     []DatedPurchase // one for each month; only the last may lack its nodes
	Growth   string          // in words that follow "with"
	Currency string
	Terms    []string // sentences on the kinds of all new nodes, and on their quotas
	Quotas   string   // the one of them on the quotas, or ""
	Stated   string   // a premise that the Terms make needless; may be ""

	Changes string // of the scheduler that the rows have, as an imperative clause; may be ""
	WhatIf  WhatIf
	Leads   bool // otherwise the answer asks for something before any purchase
}

// A DatedPurchase is one month of a Schedule.
type DatedPurchase struct {
	By     string  `json:"by"`     // the first day of the month, or its number as "month 2"
	Demand float64 `json:"demand"` // at its end, over today's

	// Nodes is nil beyond what the log can tell. MoreThan is then a size that is too small, or 0 if none was tried.
	Nodes    *int `json:"nodes"`
	MoreThan int  `json:"more_than_nodes,omitempty"`

	NodesToBuy *int     `json:"nodes_to_buy"`                    // beyond those of the month before
	AddedCost  *float64 `json:"added_cost_of_30_days,omitempty"` // of all nodes beyond today's
}

func (p DatedPurchase) buys() bool { return p.NodesToBuy != nil && *p.NodesToBuy > 0 }

// AddSchedule gives an opening its schedule. If that leads, it takes the place of the decision for today's demand, whose ruling is own.
func (o *Opening) AddSchedule(s *Schedule, own Ruling) {
	o.Scope.Purchases = s.Rows
	o.Schedule = s.table()
	statement := s.statement()

	first := s.Rows[0]
	if !s.Leads || first.Nodes == nil || own.NodesToBuy == nil {
		o.Also = slices.Insert(slices.Clone(o.Also), 0, statement)
		return
	}
	statement.Premises = lists.Filter(o.Premises, func(premise string) bool { return premise != s.Stated })
	statement.WhatIf = s.WhatIf
	statement.Ruling = ToDo(own.Policy, own.Changes, first.buys())
	if s.Changes == "" { // any changes are optional
		statement.Ruling = ToDo(own.Policy, nil, first.buys())
	}
	statement.Ruling.Nodes, statement.Ruling.NodesToBuy = first.Nodes, first.NodesToBuy

	withoutGrowth := NewStatement(nil, "without growth, it takes "+furtherNodes(own))
	withoutGrowth.Ruling = own
	o.Also = slices.Insert(slices.Clone(o.Also), 0, withoutGrowth)
	o.State(statement)
	o.Schedule.Leads = true
	o.QuotaAction = s.Quotas
	o.Legend = append(slices.Clip(o.Legend), Plain("These sizes are for today's demand.")...)
}

func (s *Schedule) statement() Statement {
	last := s.Rows[len(s.Rows)-1]
	var beyond string
	switch {
	case last.Nodes != nil:
	case last.MoreThan > 0:
		beyond = fmt.Sprintf("from %s, it takes more than %s, and this log cannot tell how many", last.By, text.Count(last.MoreThan, "node"))
	default:
		beyond = fmt.Sprintf("from %s, the demand is too far beyond the log's to be sized", last.By)
	}
	if s.Rows[0].Nodes == nil {
		return NewStatement(nil, "with "+s.Growth+", "+beyond)
	}

	action := s.purchases()
	if s.Changes != "" {
		action = s.Changes + ", and " + action
	}
	statement := NewStatement(nil, "with "+s.Growth+", "+action)
	if beyond != "" {
		statement.Sentences = append(statement.Sentences, Reservation.Of(text.Sentence(beyond))...)
	}
	statement.Sentences = append(statement.Sentences, Reservation.Of(s.Terms...)...)
	return statement
}

// purchases is a clause with the first one, and the sum of the others.
func (s *Schedule) purchases() string {
	buying := lists.Filter(s.Rows, DatedPurchase.buys)
	if len(buying) == 0 {
		sized := lists.Filter(s.Rows, func(p DatedPurchase) bool { return p.Nodes != nil })
		return "buy no nodes up to and including " + monthOf(sized[len(sized)-1])
	}

	first, last := buying[0], buying[len(buying)-1]
	clause := "buy " + text.Count(*first.NodesToBuy, "node") + " by " + first.By
	if first.By == s.Rows[0].By {
		clause = "buy " + text.Count(*first.NodesToBuy, "node") + " now"
	}
	if len(buying) > 1 {
		clause += fmt.Sprintf(", and %d more by %s", *last.Nodes-*first.Nodes, last.By)
	}
	return clause
}

func monthOf(p DatedPurchase) string {
	first, isNumbered := time.Parse(time.DateOnly, p.By)
	if isNumbered != nil {
		return p.By
	}
	return first.Format("January 2006")
}

// rowsWithPurchases returns the Rows, and after them one for each month of a schedule.
func (r Result) rowsWithPurchases() []Row {
	rows := slices.Clone(r.Rows)
	for i, p := range r.Purchases {
		row := Row{Name: "buy by " + p.By, Policy: r.Ruling.Policy, AddedCost: p.AddedCost, by: p.By}
		if p.Nodes != nil {
			row.Nodes = *p.Nodes
		}
		row.Advised = i == 0 && r.scheduleLeads
		rows = append(rows, row)
	}
	return rows
}

// table has the months that buy, and one that cannot be sized.
func (s *Schedule) table() *ScheduleTable {
	t := &ScheduleTable{Header: []string{"buy by", "demand", "nodes", "to buy"}}
	hasPrice := s.Rows[0].AddedCost != nil
	if hasPrice {
		t.Header = append(t.Header, "added cost a month")
	}

	for _, p := range s.Rows {
		nodes, toBuy, cost := tableprint.None, tableprint.None, tableprint.None
		switch {
		case p.buys():
			nodes, toBuy = strconv.Itoa(*p.Nodes), "+"+strconv.Itoa(*p.NodesToBuy)
		case p.Nodes != nil:
			continue
		case p.MoreThan > 0:
			nodes = "more than " + strconv.Itoa(p.MoreThan)
		}
		if p.AddedCost != nil {
			cost = tableprint.Money(*p.AddedCost, s.Currency)
		}
		t.Rows = append(t.Rows, []string{p.By, text.Number(p.Demand, 2) + "×", nodes, toBuy, cost}[:len(t.Header)])
	}
	return t
}

// A ScheduleTable has the cells of a Schedule. It has no rows if no month buys.
type ScheduleTable struct {
	Header []string   `json:"header"`
	Rows   [][]string `json:"rows"`
	Leads  bool       `json:"leads,omitempty"` // the headline has its purchases, and not the one for today's demand
}

// Grid returns the cells as the writers take them.
func (t *ScheduleTable) Grid() tableprint.Grid {
	return tableprint.Grid{Header: t.Header, Rows: t.Rows, Words: 1}
}

// IsShown is false for nil.
func (t *ScheduleTable) IsShown() bool { return t != nil && len(t.Rows) > 0 }

// IsDecision is Leads, and false for nil.
func (t *ScheduleTable) IsDecision() bool { return t != nil && t.Leads }

// Legend follows the table.
func (*ScheduleTable) Legend() string {
	return "The months have no headroom. Order earlier by your delivery time."
}

func (t *ScheduleTable) lines() []tableprint.StyledLine {
	if !t.IsShown() {
		return nil
	}
	return append(tableprint.Compact(new(t.Grid()), ScreenWidth), tableprint.Dim.Lines(legendLines([]string{t.Legend()})...)...)
}
