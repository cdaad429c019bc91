package run

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

// This file serves a cluster that changed during its log. The rows of the answer have today's cluster, so they cannot be checked against the log.

// ReplayPast gives each outcome that may stand for the site its run on the cluster as it was. Call it before Complete. The error is that of a run.
func ReplayPast(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome) error {
	was := s.AsItWas()
	if was == s || !record.Exists(s) {
		return nil
	}

	var own []*study.Outcome
	if steps := ranking.StepsIn(study.Compare(s, outcomes).Finding); steps != nil {
		own = slices.Compact([]*study.Outcome{outcomeOf(outcomes, steps.All[0].Label()), outcomeOf(outcomes, s.Today().Policy)})
	} else {
		for i := range outcomes {
			own = append(own, &outcomes[i])
		}
	}

	for _, o := range own {
		if o == nil || !o.HasFigures() {
			continue
		}
		replayed, err := study.Run(ctx, was.Config, []study.Choice{o.Choice}, study.Options{Replays: 1 + len(o.Replays), NoTimeline: true})
		if err != nil {
			return err
		}
		o.AsItWas = &replayed[0]
		o.AsItWas.Setup, o.AsItWas.Packed, o.AsItWas.Further = o.Setup, o.Packed, o.Further // the check is stored in the setup
	}
	return nil
}

// asItWas returns the scenario, the outcomes and the document that can be compared with the log. Without ReplayPast, those are its
// arguments. It gives the document of today the table of the recorded waits beside the replayed ones.
func asItWas(s *scenario.Scenario, outcomes []study.Outcome, d *report.Document) (*scenario.Scenario, []study.Outcome, *report.Document) {
	replayed, hasPast := slices.Clone(outcomes), false
	for i, o := range outcomes {
		if o.AsItWas != nil {
			replayed[i], hasPast = *o.AsItWas, true
			replayed[i].Today = o.Today
		}
		if o.Today != nil && o.Today.AsItWas != nil {
			replayed[i].Today, hasPast = o.Today.AsItWas, true
		}
	}
	if !hasPast {
		return s, outcomes, d
	}

	was := s.AsItWas()
	checked := study.Compare(was, replayed)
	d.Backtest, d.BacktestOfGPUJobs = checked.Backtest, checked.BacktestOfGPUJobs
	return was, replayed, checked
}
