package size

import (
	"context"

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
