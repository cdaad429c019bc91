package steps

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

// SettleDoubts makes the runs that qualify the Choice, and adds what they show to the Facts.
// The cells of a sweep have none of these runs. Without steps, it completes the comparison, and checks a lead of topology.
func (c *Comparison) SettleDoubts(ctx context.Context, opts study.Options) error {
	s, choice := c.scenario, c.Choice
	if !s.Parsed().Steps {
		if err := CompleteComparison(ctx, s, c.Policies, opts.Replays); err != nil {
			return err
		}
		return checkUplinks(ctx, s, c.Policies, opts.Replays)
	}
	if choice == nil {
		return nil
	}
	opts.Replays = study.ForCheck.Of(s, opts.Replays)

	compared := c.steps()
	if whatIfs := compared.WhatIfsToReplay(); opts.Replays > 1 && len(whatIfs) > 0 {
		if err := replayWhatIfs(ctx, s, whatIfs, c.Policies, opts); err != nil {
			return err
		}
		compared = c.steps()
	}
	if compared == nil { // a later replay has jobs whose outcome is unknown
		return nil
	}

	if record.OtherStart(s, false) != "" { // no purchase may rest on a guessed start, so the tests of the choice cannot wait for its answer
		tested, err := choice.Test(ctx, advise.Testing{})
		if err != nil {
			return err
		}
		compared.All[0].Runs[0].Setup.Holds = tested
	}
	if err := c.addExactTimes(ctx, compared); err != nil {
		return err
	}
	if compared.LeavesLongWaits() && !compared.Recommended.Loop().IsLasting() { // nobody should buy nodes for a loop of evictions
		more, err := choice.OnMoreNodes()
		if err != nil {
			return err
		}
		compared.Facts().MoreNodes = more
	}
	if err := tryHigherLimit(ctx, s, compared); err != nil {
		return err
	}
	if err := addBurst(ctx, s, compared); err != nil {
		return err
	}
	return addProbes(s, compared, choice, opts.Replays)
}

// addBurst gives the first step the result of record.FindBurst, unless a change cures its delay.
func addBurst(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps) (err error) {
	if s.Today().IsKnown() && compared.LeavesLongWaits() {
		compared.Facts().Burst, err = record.FindBurst(ctx, s, s.Today().Policy)
	}
	return err
}

// tryHigherLimit gives the first step the result of record.TryHigherLimit.
func tryHigherLimit(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps) error {
	s, run, err := record.RunAsItWas(ctx, s, compared.All[0].Runs[0])
	if err != nil {
		return err
	}
	first := *compared.All[0]
	if run != first.Runs[0] {
		first = ranking.Candidate{Runs: []*metrics.Run{run}}
	}
	mean := record.Pair{Recorded: record.ReferenceOf(s).MeanWait(), Predicted: first.Amount(record.MetricOf("mean"))}
	if !mean.TooShort() {
		return nil
	}

	waiting, _ := record.MissedWaiting(s, mean, record.WaitsOf(run).P95())
	err = record.TryHigherLimit(ctx, s, s.Today().Policy, waiting)
	if waiting != nil && waiting.ProtectingLimit() != nil {
		compared.Facts().RaisedLimit = waiting.ProtectingLimit().Raised
	}
	return err
}

// replayWhatIfs gives some policies the later replays that they have skipped, since one alone can lead by chance.
func replayWhatIfs(ctx context.Context, s *scenario.Scenario, whatIfs []*ranking.Candidate, outcomes []study.Outcome, opts study.Options) error {
	for i := range outcomes {
		o := &outcomes[i]
		isWhatIf := slices.ContainsFunc(whatIfs, func(c *ranking.Candidate) bool { return c.Label() == o.Label })
		if !isWhatIf {
			continue
		}

		later, err := study.LaterReplays(ctx, s.Config, o.Choice, nil, opts)
		if err != nil {
			return err
		}
		o.Replays = later
	}
	return nil
}

// addExactTimes gives today's scheduler a row with the best time limits that the jobs can have had, if their lack may explain the lead
// of a change or of another scheduler.
func (c *Comparison) addExactTimes(ctx context.Context, compared *ranking.Steps) error {
	if !compared.NeedsChange() && len(compared.FasterWhatIfs()) == 0 {
		return nil
	}
	row, err := c.Choice.TodayWithExactLimits(ctx)
	if row == nil {
		return err
	}
	row.Setup = asStep(row.Setup, c.scenario, metrics.ExactTimesRow, metrics.AtToday)
	c.added = append(c.added, *row)
	return nil
}
