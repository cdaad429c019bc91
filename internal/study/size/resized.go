package size

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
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

// A Trial is a choice under other assumptions.
type Trial struct {
	Point       *Point
	Met         bool
	CostPerHour float64 // of all owned and rented nodes that have a price
}

// Try evaluates a choice of the first policy with the changes of record.Sets. The evaluator must have the base that it
// had in Find.
func (a *Answer) Try(ctx context.Context, c *Choice, pairs ...string) (Trial, error) {
	s := a.first.over(nil, nil)
	s.ctx = ctx
	s.runs.searches.Add(1)
	defer s.runs.searches.Add(-1)
	p, err := s.single(c.point.Nodes(), func() (*scenario.Scenario, error) { return s.q.with(slices.Concat(pairs, s.q.pairsOf(c))) })
	if err != nil {
		return Trial{}, err
	}
	t := Trial{Point: p, Met: p.Met, CostPerHour: p.billOver(a.Policies[0].Today.point).PerHour()}
	if p.Corrected != nil {
		t.Met = p.meetsCorrected()
	}
	return t, nil
}

// Slower returns the GPU models that the first policy's choice buys or rents at a stated speed, and the changes for
// Try that multiply their speeds by a factor.
func (a *Answer) Slower(factor float64) (models, pairs []string) {
	c, choice := a.question.catalogue, a.Policies[0].Choice
	models = lists.Map(choice.Owned.Bought(), func(l Lot) string { return l.GPUModel })
	for _, p := range c.pools {
		if slices.Contains(choice.Pools, p.Name) {
			models = append(models, p.model)
		}
	}
	models = lists.Filter(lists.Distinct(models), func(model string) bool { return model != c.base && c.file.Speeds[model] > 0 })
	speeds := map[string]float64{}
	for _, model := range models {
		speeds[model] = factor * c.speedOf(model)
	}
	return models, c.atSpeed(speeds)
}
