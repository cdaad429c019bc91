package answer

import (
	"slices"
	"testing"
)

func TestTheMonthsOfAScheduleFollowTheOtherRows(t *testing.T) {
	own := Ruling{Kind: Buy, Nodes: new(31), NodesToBuy: new(6)}
	for leads, wantToBuy := range map[bool]int{true: 7, false: 6} {
		o := &Opening{Figures: []Row{{Name: "needed", Nodes: 31, Advised: true}}}
		o.State(Statement{Sentences: Decision.Of("Buy 6 nodes."), Ruling: own})
		o.AddSchedule(&Schedule{Leads: leads, Today: 25, Rows: []DatedPurchase{
			{By: "2026-10-01", Nodes: new(32), NodesToBuy: new(7)},
			{By: "2026-11-01", Nodes: new(32), NodesToBuy: new(0)},
			{By: "2026-12-01", MoreThan: 37},
		}}, own)

		r := (&Answer{Brief: o.Brief()}).Result()
		if got := *r.Ruling.NodesToBuy; got != wantToBuy {
			t.Errorf("leads %v: the decision buys %d nodes, want %d", leads, got, wantToBuy)
		}
		rows, fields := r.rowsWithPurchases(), r.Fields()
		advised := rows[slices.IndexFunc(rows, func(row Row) bool { return row.Advised })]
		if len(rows) != 4 || advised.Nodes != *r.Ruling.Nodes || fields[len(fields)-2].Text(rows[3]) != "2026-12-01" {
			t.Errorf("leads %v: rows = %+v, want one size and three months, of which the decided one is advised", leads, rows)
		}
		if got := len(o.Schedule.Rows); got != 4 {
			t.Errorf("the table has %d rows, want today and three months", got)
		}
	}
}

func TestAScheduleKeepsThePremisesThatItDoesNotState(t *testing.T) {
	own := Ruling{Kind: Buy, NodesToBuy: new(6)}
	o := &Opening{}
	o.State(Statement{Sentences: Decision.Of("Buy 6 nodes."), Premises: []string{"quotas grow", "pods are spread"}, Ruling: own})
	o.AddSchedule(&Schedule{Leads: true, Stated: "quotas grow", Rows: []DatedPurchase{{By: "month 1", Nodes: new(32), NodesToBuy: new(7)}}}, own)
	if want := []string{"pods are spread"}; !slices.Equal(o.Premises, want) {
		t.Errorf("premises = %q, want %q", o.Premises, want)
	}
}

func TestAScheduleNamesNoLaterDateThanItsTableNeeds(t *testing.T) {
	days := []string{"2026-10-01", "2026-11-01", "2026-12-01", "2027-01-01"}
	for want, sizes := range map[string][]int{
		"8 nodes to be running by October 1":                                                                       {33, 33},
		"8 nodes to be running by November 1, and 1 more by January 1, 2027":                                       {25, 33, 33, 34},
		"8 nodes to be running by October 1, then 8 more by November 1, and 4 more by December 1":                  {33, 41, 45},
		"8 nodes to be running by October 1, then 8 more by November 1, and another 5 in steps from December 1 on": {33, 41, 45, 46},
	} {
		s := &Schedule{Today: 25}
		for i, nodes := range sizes {
			s.Rows = append(s.Rows, DatedPurchase{By: days[i], Nodes: &nodes})
		}
		if got := s.inWords(s.orders(minimumOf)); got != want {
			t.Errorf("%v: got %q, want %q", sizes, got, want)
		}
	}
}

func TestOnlyTheLongFormatsHaveTodaysSizesBesideASchedule(t *testing.T) {
	own := Ruling{Kind: Buy, Nodes: new(31), NodesToBuy: new(6)}
	o := &Opening{}
	o.State(Statement{Sentences: Decision.Of("Buy 6 nodes."), Ruling: own})
	o.SetTable(SizeTable("nodes", []SizeRow{{Row: Row{Labels: []string{"6 more nodes"}}, Value: "31"}}))
	o.AddSchedule(&Schedule{Leads: true, Today: 25, Rows: []DatedPurchase{{By: "month 1", Nodes: new(32), NodesToBuy: new(7)}}}, own)
	for medium, want := range map[Medium]int{briefText: 0, Page: 0, Text: 1} {
		if got := len((&Answer{Brief: o.Brief()}).Screen(medium).Table.Rows); got != want {
			t.Errorf("medium %d has %d sizes for today's demand, want %d", medium, got, want)
		}
	}
}
