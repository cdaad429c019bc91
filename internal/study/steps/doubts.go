package steps

import (
	"context"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// SettleDoubts makes the runs that only the comparison of some outcomes of Run calls for, and stores what they show
// with the first step. The cells of a sweep have none of them.
func SettleDoubts(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, opts study.Options) error {
	if !s.Parsed().Steps {
		return nil
	}
	compared := ranking.StepsOf(lists.Map(outcomes, candidateOf))
	if compared == nil {
		return nil
	}

	likeSteps := opts // Run may have added replays
	likeSteps.Replays = max(opts.Replays, len(compared.All[0].Runs[0].Replays))
	if whatIfs := compared.WhatIfsToReplay(); s.Config.NumJobs() <= quickJobs && len(whatIfs) > 0 {
		if err := replayWhatIfs(ctx, s, whatIfs, outcomes, likeSteps); err != nil {
			return err
		}
		compared = ranking.StepsOf(lists.Map(outcomes, candidateOf))
	}
	if compared == nil { // a later replay has jobs whose outcome is unknown
		return nil
	}

	owner := &outcomes[slices.IndexFunc(outcomes, hasFirstStep)]
	if err := addExactTimes(ctx, s, compared, owner, likeSteps); err != nil {
		return err
	}
	if err := tryChangesWithExactTimes(ctx, s, compared, opts); err != nil {
		return err
	}
	if err := checkNearbySizes(ctx, s, compared, opts); err != nil {
		return err
	}
	if err := addMoreNodes(ctx, s, compared, firstStepOf(owner), opts); err != nil {
		return err
	}
	if err := tryHigherLimit(ctx, s, compared); err != nil {
		return err
	}
	if err := addBurst(ctx, s, compared); err != nil {
		return err
	}
	return addProbes(ctx, s, compared, opts)
}

// addBurst gives the first step the result of record.FindBurst, unless a change cures its delay.
func addBurst(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps) (err error) {
	if s.Today().IsKnown() && compared.LeavesLackOfGPUs() {
		compared.All[0].Runs[0].Setup.Step.Burst, err = record.FindBurst(ctx, s, s.Today().Policy)
	}
	return err
}

// tryHigherLimit gives the first step of a small log the result of record.TryHigherLimit.
func tryHigherLimit(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps) error {
	if s.Config.NumJobs() > quickJobs {
		return nil
	}
	first := compared.All[0]
	mean := record.Pair{Recorded: record.ReferenceOf(s).MeanWait(), Predicted: first.Amount(record.MetricOf("mean"))}
	if !mean.TooShort() {
		return nil
	}

	waiting, _ := record.MissedWaiting(s, mean, record.WaitsOf(first.Runs[0]).P95())
	err := record.TryHigherLimit(ctx, s, s.Today().Policy, waiting)
	if waiting != nil && waiting.ProtectingLimit() != nil {
		first.Runs[0].Setup.Step.RaisedLimit = waiting.ProtectingLimit().Raised
	}
	return err
}

// replayWhatIfs gives some policies the later replays that they have skipped, since one alone can lead by chance.
func replayWhatIfs(ctx context.Context, s *scenario.Scenario, whatIfs []*ranking.Candidate, outcomes []study.Outcome, opts study.Options) error {
	opts.Progress = nil
	for i := range outcomes {
		o := &outcomes[i]
		isWhatIf := slices.ContainsFunc(whatIfs, func(c *ranking.Candidate) bool { return c.Label() == o.Label })
		if !isWhatIf {
			continue
		}

		study.Keep(ctx, *o) // for its first replay
		replayed, err := study.Run(ctx, s.Config, []study.Choice{o.Choice}, opts)
		if err != nil {
			return err
		}
		o.Replays = replayed[0].Replays
	}
	return nil
}

// addExactTimes runs today's scheduler with the best time limits that the jobs can have had. It has the replays of the
// what-ifs that it is compared with.
func addExactTimes(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps, owner *study.Outcome, opts study.Options) error {
	if !compared.DoubtsTimeLimits() {
		return nil
	}
	exact, err := withExactTimes(s, firstStepOf(owner).Label)
	if err != nil {
		return err
	}

	if s.Config.NumJobs() > quickJobs {
		opts.Replays = 1
	}
	return addRow(ctx, newRow(exact, metrics.ExactTimesRow, metrics.AtToday), owner, opts)
}

// withExactTimes returns a scenario with one policy, which plans with the true run times.
func withExactTimes(s *scenario.Scenario, label string) (*scenario.Scenario, error) {
	exact, err := only(s, label)
	if err != nil {
		return nil, err
	}

	policy := exact.Policies[0]
	params := map[string]string{}
	maps.Copy(params, policy.Params)
	params["estimates"] = "actual"
	policy.Params = params
	exact.SetPolicies([]scenario.PolicyChoice{policy})
	return exact, nil
}

// tryChangesWithExactTimes repeats the steps and levers of a small log with exact time limits, if none helps without them.
// One assumed limit for all jobs defeats backfill, and can hide a large gain. The first step gets such a change.
func tryChangesWithExactTimes(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps, opts study.Options) error {
	hasNoChange := !compared.NeedsChange() || compared.OffersOnlyATradeOff()
	if !compared.BeginsAtToday() || !compared.LacksTimeLimits() || !hasNoChange || compared.LittleIsAtStake() || s.Config.NumJobs() > quickJobs {
		return nil
	}
	exact, err := withExactTimes(s, compared.All[0].Label())
	if err != nil {
		return err
	}

	other, err := From(ctx, exact, compared.All[0].Label(), opts)
	if other == nil {
		return err
	}

	isClearGain := other.NeedsChange() && !other.OffersOnlyATradeOff() && other.Reached().OutweighsRisk(other.All[0])
	lengthensTail := ranking.LongerTail(other.All[0], other.Reached()) != ""
	if isClearGain && !lengthensTail && !other.RestsOnGuess() {
		compared.All[0].Runs[0].Setup.Step.WithExactLimits = other.Proposal()
	}
	return nil
}
