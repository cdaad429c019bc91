package steps

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// A log that is short against its jobs does not show what ran before it. An empty start then gives too short waits,
// and a warm one rests on guessed jobs. So the steps run with both, and the answer gives their range.

// OtherStart returns the value of workload.start with which to repeat a scenario, or "". A warm start
// needs no check if the user has stated it, or recorded waits have chosen it. In a small log, even a few guessed jobs
// can decide which gangs block each other.
func OtherStart(s *scenario.Scenario, isStated bool) string {
	restsOnGuess := HasMuchGuessedWork(s) || s.Assumptions.Has(workload.WarmStartFromCycles) && s.Config.NumJobs() <= quickJobs
	switch {
	case s.Warnings.Has(notice.LateWork):
		return "warm"
	case restsOnGuess && !isStated && !record.Exists(s):
		return "empty"
	}
	return ""
}

// HasMuchGuessedWork reports whether the repeated jobs of a warm start add so much that a note calls them a guess.
func HasMuchGuessedWork(s *scenario.Scenario) bool {
	return slices.ContainsFunc(s.Assumptions.Only(workload.WarmStartFromCycles), notice.Note.IsNotice)
}

// StartRange runs the one policy of a small log without steps or recorded waits with its OtherStart. It returns a doubt if the work
// delay then differs twofold from that of own, and says whether the other start has run.
func StartRange(ctx context.Context, s *scenario.Scenario, own *metrics.Run, isStated bool) (doubt notice.List, hasRun bool, err error) {
	start := OtherStart(s, isStated)
	if start == "" || s.TraceFormat == "" || s.Config.NumJobs() > quickJobs || record.Exists(s) {
		return nil, false, nil
	}
	_, other, err := runWith(ctx, s, own.Policy, study.Options{Replays: len(own.Replays), OnlyDelays: true}, "workload.start", start)
	if other == nil {
		return nil, false, err
	}

	delay, _ := own.Metrics.Get(metrics.WorkDelay)
	delays := []float64{delay, other.Amount(metrics.WorkDelay)}
	if !ranking.DifferTwofold(delays[0], delays[1]) {
		return nil, true, nil
	}
	return notice.List{notice.Doubt(notice.OtherStart, "%s", "work finishes "+ranking.StartSpan(delays, start == "warm"))}, true, nil
}

// runWith runs one policy of a scenario after some changes, which are pairs of a path and a value. The row is nil if they make
// it invalid, as when carried jobs exceed a limit.
func runWith(ctx context.Context, s *scenario.Scenario, label string, opts study.Options, pairs ...string) (*scenario.Scenario, *ranking.Candidate, error) {
	f, err := record.With(s.Parsed(), pairs...)
	if err != nil {
		return nil, nil, err
	}
	changed, invalid := s.WithFile(f)
	if invalid != nil {
		return nil, nil, nil
	}
	changed.SetPolicies(s.Policies)
	changed, err = only(changed, label)
	if err != nil {
		return nil, nil, err
	}

	outcomes, err := study.Run(ctx, changed.Config, study.Choices(changed), opts)
	if err != nil {
		return nil, nil, err
	}
	return changed, candidateOf(outcomes[0]), nil
}

// hasOpenStart reports whether a log has an OtherStart, and no recorded waits to judge that.
func hasOpenStart(s *scenario.Scenario) bool {
	return OtherStart(s, false) != "" && s.TraceFormat != "" && !record.Exists(s)
}

// addOtherStart runs the first step of a sweep's cell with the OtherStart, and stores its delays if they differ twofold.
// It then also runs what the cell's steps propose. Those are nil unless one cell has them all.
// A cell cannot tell whether the user has stated its start, since a sweep writes that into its study.
func addOtherStart(ctx context.Context, s *scenario.Scenario, first *ranking.Candidate, compared *ranking.Steps, opts study.Options) error {
	if !hasOpenStart(s) {
		return nil
	}
	opts.RunsOnce = nil
	other, others, err := runWith(ctx, s, first.Label(), opts, "workload.start", OtherStart(s, false))
	if others == nil {
		return err
	}

	step := first.Runs[0].Setup.Step
	step.TriedOtherStart = true
	if !ranking.DifferTwofold(first.Amount(metrics.WorkDelay), others.Amount(metrics.WorkDelay)) {
		return nil
	}
	facts := &metrics.OtherStart{
		WorkDelaySeconds: others.Amount(metrics.WorkDelay),
		JobDelaySeconds:  others.Amount(metrics.JobDelay),
		IsWarm:           other.Config.Warm,
		IsOverloaded:     ranking.RunNotes([]*ranking.Candidate{others}).Has(notice.Overloaded),
	}
	step.OtherStart = facts
	if compared == nil || !compared.NeedsChange() {
		return nil
	}

	changed, err := RepeatProposal(ctx, other, compared, opts)
	if changed != nil {
		facts.Changed = compared.DelaysAfter(others, changed)
		facts.IsHarmed, facts.AdvisesOtherwise = changed.Harms(others), !changed.Beats(others)
	}
	return err
}
