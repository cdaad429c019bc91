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
// without the guess, which is at 1:1 with adaptive routes. Package advise does the same for a recommendation.

// MayRestOnUplinks reports whether some policies offer topology to a site that lacks it, and whose uplinks are a bare guess.
func MayRestOnUplinks(s *scenario.Scenario, labels []string) bool {
	offersTopology := slices.ContainsFunc(labels, s.NamesTopology)
	offersOther := slices.ContainsFunc(labels, func(label string) bool { return !s.NamesTopology(label) })
	runsTopology := s.Today().IsKnown() && s.NamesTopology(s.Today().Policy)
	return s.Racks.IsUnfounded && offersTopology && offersOther && !runsTopology
}

// UplinksForTopology compares the policies of a scenario without its guessed uplinks, and returns their metrics.Setup.NeedsUplinks.
// That is 0 if topology wins there. The error is that of a run.
//
// rival is the best row without topology, and may be nil. Topology usually loses to that row alone, which saves the runs of the others.
func UplinksForTopology(ctx context.Context, s *scenario.Scenario, rival *ranking.Rival, replays int) (float64, error) {
	field, value := s.Racks.WithoutGuess()
	full, err := record.ScenarioWith(s, field, value)
	if err != nil {
		return 0, err
	}
	opts := study.Options{Replays: study.ForCheck.Of(s, replays), NoTimeline: true}

	if rival != nil {
		choices := lists.Filter(study.Choices(full), func(c study.Choice) bool { return full.NamesTopology(c.Label) })
		policy := *lists.Find(full.Policies, func(p *scenario.PolicyChoice) bool { return p.Label == rival.Label })
		alone := new(*full)
		alone.Policies = []scenario.PolicyChoice{policy}
		if rival.IsPacked {
			alone = WithPacking(full, policy)
		}
		other := study.Choices(alone)[0]
		other.Config = alone.Config

		// A command writes the usual replays into the scenario, where they look like a stated number.
		few := opts
		if few.Replays == study.UsualReplays {
			few.Replays = study.ForCheck.Replays(s.Config.NumJobs())
		}
		outcomes, err := study.Run(ctx, full.Config, append(choices, other), few)
		if err != nil {
			return 0, err
		}
		if !ranking.AdvisesTopology(ranking.Rank(ranking.ByPolicy(lists.Map(outcomes, withPackedRow)))) {
			return s.Racks.Oversubscription, nil
		}
	}

	outcomes, err := study.Run(ctx, full.Config, study.Choices(full), opts)
	if err != nil {
		return 0, err
	}
	if err := CompleteComparison(ctx, full, outcomes, opts.Replays); err != nil {
		return 0, err
	}
	if ranking.AdvisesTopology(rankAsAnswer(full, outcomes)) {
		return 0, nil
	}
	return s.Racks.Oversubscription, nil
}

// checkUplinks marks the outcomes with topology, if only the guessed uplinks make one of them the advised one.
func checkUplinks(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, replays int) error {
	if !MayRestOnUplinks(s, study.Labels(study.Choices(s))) {
		return nil
	}
	finding := rankAsAnswer(s, outcomes)
	if !ranking.AdvisesTopology(finding) {
		return nil
	}
	ratio, err := UplinksForTopology(ctx, s, ranking.RivalOfTopology(finding), replays)
	for i := range s.Policies {
		if s.Policies[i].HasTopology() {
			outcomes[i].Setup.NeedsUplinks = ratio
		}
	}
	return err
}

// rankAsAnswer ranks some complete outcomes as their answer will.
func rankAsAnswer(s *scenario.Scenario, outcomes []study.Outcome) *ranking.Finding {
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
	return ranking.Rank(ranking.ByPolicy(runs))
}
