package steps

import (
	"context"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// This file keeps the demand of the recommended setup over time. A deck draws it beside today's, but its row has no tables.

// AddDemand runs the first replay of a choice again, since its search has kept no timeline. Those of some rows that are this run
// get its demand. The error is that of the run.
func AddDemand(ctx context.Context, s *scenario.Scenario, choice *advise.Choice, rows ...*metrics.Run) error {
	changed, err := Under(s, choice.Recommendation.Policy, choice)
	if err != nil {
		return err
	}
	outcomes, err := study.Run(ctx, changed.Config, study.Choices(changed), study.Options{})
	if err != nil {
		return err
	}

	result, digest := outcomes[0].Result, outcomes[0].FirstReplay(nil).Digest
	for _, row := range rows {
		if row.Digest == digest {
			row.Demand, row.DemandByModel = metrics.DemandOf(result), metrics.DemandByModel(result)
		}
	}
	return nil
}

// AddDemandToSteps is AddDemand for the rows that are stored with some outcomes. It does nothing unless the choice, which may be
// nil, has changes.
func AddDemandToSteps(ctx context.Context, s *scenario.Scenario, choice *advise.Choice, outcomes []study.Outcome) error {
	if choice == nil || !choice.Recommendation.HasChanges() {
		return nil
	}

	var rows []*metrics.Run
	for _, o := range outcomes {
		if o.Packed != nil {
			rows = append(rows, o.Packed)
		}
		for i := range o.Further {
			rows = append(rows, &o.Further[i])
		}
	}
	return AddDemand(ctx, s, choice, rows...)
}
