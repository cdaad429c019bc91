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
		o.AddSchedule(&Schedule{Leads: leads, Rows: []DatedPurchase{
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
		if len(rows) != 4 || advised.Nodes != *r.Ruling.Nodes || fields[len(fields)-1].Text(rows[3]) != "2026-12-01" {
			t.Errorf("leads %v: rows = %+v, want one size and three months, of which the decided one is advised", leads, rows)
		}
		if got := len(o.Schedule.Rows); got != 2 {
			t.Errorf("the table has %d months, want the one that buys and the one without a size", got)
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
