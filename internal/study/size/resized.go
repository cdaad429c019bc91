package size

import (
	"context"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// WithNodes returns the scenario of a search for the fewest nodes at any size, with further overrides.
func (q *Question) WithNodes(nodes int, more ...file.Override) (*scenario.Scenario, error) {
	return q.withNodes(nodes, more...)
}

// ExtraCost returns what a cluster of some nodes costs more than today's in 30 days, or nil without prices.
func (q *Question) ExtraCost(ctx context.Context, today *scenario.Scenario, nodes int) (*float64, error) {
	purchase := &Purchase{Today: today.Nodes(), Difference: nodes - today.Nodes()}
	err := (&search{ctx: ctx, q: q, label: today.Policies[0].Label}).price(purchase, today)
	return purchase.Cost, err
}

// Try evaluates the cluster of the answer's Outlook, which must have a Point and no pools, with the changes of
// record.Sets. The evaluator must have the base that it had in Find.
func (a *Answer) Try(ctx context.Context, pairs ...string) (p *Point, met bool, err error) {
	overrides, err := record.Sets(pairs...)
	if err != nil {
		return nil, false, err
	}
	q, outlook := a.question, a.Policies[0].sizes()
	single := a.first.over([][]string{outlook.Point.Values}, func(int) (*scenario.Scenario, error) {
		offer := outlook.Offer
		if offer == nil {
			return q.withNodes(outlook.Needed, overrides...)
		}
		c := q.catalogue
		bought, err := c.overrides(offer.position, *offer.Nodes/c.offers[offer.position].Unit(), c.speeds[offer.GPUModel])
		if err != nil {
			return nil, err
		}
		s, _, err := q.evaluator.Resolve(append(bought, overrides...))
		return s, err
	})
	single.ctx = ctx
	single.runs.searches.Add(1)
	defer single.runs.searches.Add(-1)
	defer single.ahead.Close()
	if err := single.visit(0); err != nil {
		return nil, false, err
	}
	p = single.points[0]
	if p.Corrected != nil {
		return p, p.meetsCorrected(), nil
	}
	return p, p.Met, nil
}
