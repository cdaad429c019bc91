package run

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// CheckScheduler serves a conditional headline whose scheduler does not match the recorded waits, although the one that the log
// is assumed to come from does. It makes the steps from that one too, and adds their verdict to s and its outcomes. The waits
// do not choose between the two, because a wrong scheduler can match them.
func CheckScheduler(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, opts study.Options) error {
	log, assumed := record.ReferenceOf(s), outcomeOf(outcomes, s.Today().Policy)
	if log.MeanWait() == 0 || s.Today().IsKnown() || assumed == nil {
		return nil
	}
	supposed := ranking.StepsIn(study.Compare(s, outcomes).Finding)
	matches := func(waits record.Waits) bool { return log.Mismatch([]record.Waits{waits}) == nil }
	if supposed == nil || matches(record.WaitsOf(supposed.All[0].Runs[0])) || !matches(record.WaitsOf(assumed.Measure())) {
		return nil
	}

	other, err := steps.From(ctx, s, assumed.Label, opts)
	if other == nil {
		return err
	}
	name := ranking.SchedulerOf(assumed.Label)
	s.Warnings.Add(notice.Doubt(notice.FittingScheduler, "if you run %s instead, which fits the log, %s", name, other.VerdictClause()))
	renewNotes(s, outcomes)
	return nil
}
