package steps

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Topology is hard to undo, and nothing in a log shows the uplinks. So a comparison of policies advises it only if it also wins
// at 1:1. Package advise does the same for a recommendation.

// MayRestOnUplinks reports whether some policies offer topology to a site that lacks it, and whose uplinks are a bare guess.
func MayRestOnUplinks(s *scenario.Scenario, labels []string) bool {
	offersTopology := slices.ContainsFunc(labels, s.NamesTopology)
	offersOther := slices.ContainsFunc(labels, func(label string) bool { return !s.NamesTopology(label) })
	runsTopology := s.Today().IsKnown() && s.NamesTopology(s.Today().Policy)
	return s.Racks.IsUnfounded && offersTopology && offersOther && !runsTopology
}

// UplinksForTopology compares the policies of a scenario at 1:1, and returns their metrics.Setup.NeedsUplinks. That is 0 if
// topology wins there. The error is that of a run.
func UplinksForTopology(ctx context.Context, s *scenario.Scenario, replays int) (float64, error) {
	full, err := WithUplinks(s, 1)
	if err != nil {
		return 0, err
	}

	replays = study.ForCheck.Of(s, replays)
	outcomes, err := study.Run(ctx, full.Config, study.Choices(full), study.Options{Replays: replays, NoTimeline: true})
	if err != nil {
		return 0, err
	}
	if err := CompleteComparison(ctx, full, outcomes, replays); err != nil {
		return 0, err
	}
	if advisesTopology(full, outcomes) {
		return 0, nil
	}
	return s.Racks.Oversubscription, nil
}

// checkUplinks marks the outcomes with topology, if only the guessed uplinks make one of them the advised one.
func checkUplinks(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, replays int) error {
	labels := study.Labels(study.Choices(s))
	if !MayRestOnUplinks(s, labels) || !advisesTopology(s, outcomes) {
		return nil
	}
	ratio, err := UplinksForTopology(ctx, s, replays)
	for i := range s.Policies {
		if s.Policies[i].HasTopology() {
			outcomes[i].Setup.NeedsUplinks = ratio
		}
	}
	return err
}

// advisesTopology ranks some complete outcomes as their answer will.
func advisesTopology(s *scenario.Scenario, outcomes []study.Outcome) bool {
	runs := lists.Map(outcomes, withPackedRow)

	// The advice starts from the row that matches the log.
	if log := record.ReferenceOf(s); record.Exists(s) && !s.Today().IsKnown() {
		closest := &runs[log.Closest(runs, s.Today().Policy)]
		if check := log.Grade(record.WaitsOf(closest)); check != nil {
			check.Scheduler = ranking.SchedulerOf(closest.Policy)
			closest.Setup = new(*closest.Setup)
			closest.Setup.Check = check
		}
	}
	return ranking.AdvisesTopology(ranking.Rank(ranking.ByPolicy(runs)))
}
