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

// OtherStart returns the value of workload.start with which to repeat the steps of a scenario, or "". A warm start
// needs no check if the user has stated it, or recorded waits have chosen it. In a small log, even a few guessed jobs
// can decide which gangs block each other.
func OtherStart(s *scenario.Scenario, isStated bool) string {
	restsOnGuess := HasMuchGuessedWork(s) || s.Assumptions.Has(workload.WarmStartFromCycles) && s.Config.NumJobs() <= quickJobs
	switch {
	case !s.Parsed().Steps:
		return ""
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

// addOtherStart runs the first step of a sweep's cell with the OtherStart, and stores its delay if that differs twofold.
// A cell cannot tell whether the user has stated its start, since a sweep writes that into its study.
func addOtherStart(ctx context.Context, s *scenario.Scenario, first *study.Outcome, opts study.Options) error {
	start := OtherStart(s, false)
	if start == "" || s.TraceFormat == "" || record.Exists(s) {
		return nil
	}
	f, err := record.With(s.Parsed(), "workload.start", start)
	if err != nil {
		return err
	}
	other, invalid := s.WithFile(f)
	if invalid != nil { // the carried jobs can exceed a limit, which leaves the answer with its warning
		return nil
	}
	other.SetPolicies(s.Policies)
	other, err = only(other, first.Label)
	if err != nil {
		return err
	}

	opts.RunsOnce = nil
	outcomes, err := study.Run(ctx, other.Config, study.Choices(other), opts)
	if err != nil {
		return err
	}

	own, others := candidateOf(*first), candidateOf(outcomes[0])
	if delay := others.Amount(metrics.WorkDelay); ranking.DifferTwofold(own.Amount(metrics.WorkDelay), delay) {
		isOverloaded := ranking.RunNotes([]*ranking.Candidate{others}).Has(notice.Overloaded)
		first.Setup.Step.OtherStart = &metrics.OtherStart{WorkDelaySeconds: delay, IsWarm: other.Config.Warm, IsOverloaded: isOverloaded}
	}
	return nil
}
