package size

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file gives the key answer its decision and its rows.

// ruling is what the opening of a policy's result words.
func (f *PolicyResult) ruling(q *Question) answer.Ruling {
	switch {
	case f.Refusal != nil:
		return answer.Ruling{Kind: answer.CannotTell, Policy: f.Policy}
	case f.Choice != nil:
		return f.purchaseRuling(q)
	case f.sufficient != nil:
		return answer.Ruling{Kind: answer.Use, Policy: f.Policy, Values: map[string]string{q.Field: f.sufficient.Label()}}
	case slices.ContainsFunc(f.Curve, func(p Point) bool { return p.MeetsAsSimulated() }), answer.RestLeads(f.logCheck): // only the simulation meets the targets
		return answer.Ruling{Kind: answer.CannotTell, Policy: f.Policy}
	}
	return answer.Ruling{Kind: answer.OutOfReach, Policy: f.Policy}
}

func (f *PolicyResult) purchaseRuling(q *Question) answer.Ruling {
	nodes := cmp.Or(f.Choice.Owned.nodes(), f.Choice.point.Nodes())
	toBuy := nodes
	if !q.isWhole && f.Today != nil {
		toBuy = max(0, nodes-f.Today.Nodes)
	}
	var changes []string
	if f.raisesFirst() {
		changes = []string{metrics.QuotasChange}
	}

	r := answer.ToDo(f.Policy, changes, toBuy > 0)
	r.Nodes, r.NodesToBuy = &nodes, &toBuy
	if f.Mix != nil {
		r.Kind = answer.Own
	} else if f.Purchase != nil && !f.buysOffer() && !f.raisesFirst() { // otherwise its headroom is that of another cluster
		r.NodesWithHeadroom = new(f.Purchase.point.Nodes())
	}
	return r
}

func (f *PolicyResult) rows(q *Question) []answer.Row {
	return lists.Map(f.markedPoints(q), func(p markedPoint) answer.Row {
		row := answer.Row{Name: p.Label(), Policy: f.Policy, Replays: p.Shown().Replays, Advised: f.advises(p.Point)}
		if q.buysNodes() {
			row.Nodes = p.Nodes()
		}
		if target := q.Targets[0]; target.BoundsTime() {
			row.ExpectedWait = answer.Range(p.Span(target.Metric)).Finite()
		}
		return row
	})
}

// advises reports whether a point is the answer.
func (f *PolicyResult) advises(p *Point) bool {
	if f.raisesFirst() {
		return p == f.Choice.point
	}
	return f.sufficient != nil && f.Refusal == nil && slices.Equal(p.Values, f.sufficient.Values)
}
