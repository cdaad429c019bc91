package steps

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// This file keeps the demand over time of a row that has no tables: that of the recommended changes, or a packed one. A deck draws
// it if the headline names that row.

// AddDemand runs the first replay of a scenario with one policy again, since no timeline was kept. Those of some rows that are this
// run get its demand. The error is that of the run.
func AddDemand(ctx context.Context, s *scenario.Scenario, rows ...*metrics.Run) error {
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{})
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

// AddDrawnDemand is AddDemand for those rows of some Stored outcomes that a deck draws. choice may be nil.
func AddDrawnDemand(ctx context.Context, s *scenario.Scenario, choice *advise.Choice, outcomes []study.Outcome) error {
	if !s.Parsed().Steps {
		return addPackedDemand(ctx, s, outcomes)
	}
	if choice == nil || !choice.Recommendation.HasChanges() {
		return nil
	}

	changed, err := Under(s, choice.Recommendation.Policy, choice)
	if err != nil {
		return err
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
	return AddDemand(ctx, changed, rows...)
}

// addPackedDemand serves a comparison of policies. Most headlines name no packed row, and then it makes no run.
func addPackedDemand(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome) error {
	if !slices.ContainsFunc(outcomes, func(o study.Outcome) bool { return o.Packed != nil }) {
		return nil
	}

	finding := ranking.Rank(ranking.ByPolicy(lists.Map(outcomes, withPackedRow)))
	drawn := lists.Map(ranking.Pair(finding), func(c *ranking.Candidate) *metrics.Run { return c.Runs[0] })

	for i, o := range outcomes {
		if !slices.Contains(drawn, o.Packed) {
			continue
		}
		if err := AddDemand(ctx, WithPacking(s, s.Policies[i]), o.Packed); err != nil {
			return err
		}
	}
	return nil
}
