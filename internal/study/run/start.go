package run

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// CheckStart tests the choice of steps.Run with the other start of a log, and stores the result with the first step if it matters.
// isStated says that the user has given the start. The error is that of a run.
func CheckStart(s *scenario.Scenario, outcomes []study.Outcome, choice *advise.Choice, isStated bool) error {
	start := advise.DoubtedStart(s, isStated)
	if choice == nil || start == "" {
		return nil
	}
	other, err := choice.WithStart(start)
	if other == nil {
		return err
	}

	// The runs now tell what the warning could only suspect.
	s.Warnings = s.Warnings.Without(notice.LateWork)
	renewNotes(s, outcomes)

	first := steps.First(outcomes)
	matchesRecord := func(r *metrics.Run) bool {
		return record.ReferenceOf(s).Mismatch([]record.Waits{record.WaitsOf(r)}) == nil
	}
	isRuledOut := s.Today().IsKnown() && matchesRecord(first.Measure()) && !matchesRecord(&other.Today)
	if !isRuledOut {
		first.Setup.Step.OtherStart = choice.OtherStart(other, start)
	}
	return nil
}

// CheckStartOfOne is CheckStart for a scenario without steps. It does nothing unless that has one policy.
func CheckStartOfOne(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, isStated bool) error {
	if len(outcomes) != 1 {
		return nil
	}
	doubt, hasRun, err := steps.StartRange(ctx, s, outcomes[0].Measure(), isStated)
	if hasRun {
		s.Warnings = append(s.Warnings.Without(notice.LateWork), doubt...)
		renewNotes(s, outcomes)
	}
	return err
}

func renewNotes(s *scenario.Scenario, outcomes []study.Outcome) {
	for i, c := range study.Choices(s) {
		o := &outcomes[i]
		o.Doubts, o.Caveats = notice.Join(c.Doubts, o.OwnNotes().Only(notice.UncalledHook)), c.Caveats
	}
}
