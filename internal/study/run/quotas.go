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

// evidentQuotas is the code of the note of CheckQuotas.
const evidentQuotas notice.Code = "evident-quotas"

// CheckQuotas serves the steps of a log without quotas whose real waits were longer. If its queues waited at their peaks, and
// a replay with those as quotas matches, it adds the verdict of the steps from there to s and its outcomes. It then returns
// the value of --quotas, and otherwise "". e is the evaluator of s.
func CheckQuotas(ctx context.Context, e *study.Evaluator, s *scenario.Scenario, outcomes []study.Outcome, opts study.Options) (string, error) {
	// 1. The replay must lack waiting that the log shows to be at peaks.
	label := s.Today().Policy
	today := outcomeOf(outcomes, label)
	if !s.Parsed().Steps || today == nil || !record.FitOfRun(s, today.Measure()).LacksWaiting() {
		return "", nil
	}
	peaks := record.PeaksOf(s)
	if peaks == nil {
		return "", nil
	}

	// 2. One run shows whether those peaks explain it.
	compared, err := stepsWithQuotas(ctx, e, peaks.Flag(), label, opts)
	if err != nil {
		return "", err
	}
	defer renewNotes(s, outcomes)
	if compared == nil || !s.Today().IsKnown() {
		note := notice.Doubt(evidentQuotas, "the %ss seem to have quotas, since their jobs waited at %s GPUs", peaks.Kind, peaks)
		s.Warnings.Add(note.WithRemedy(". ", "Give the real ones with --quotas to see what borrowing gains"))
		return "", nil
	}
	s.Warnings.Add(notice.Doubt(evidentQuotas, "if the %ss have the quotas that the log shows (%s), %s", peaks.Kind, peaks, compared.VerdictClause()))
	return peaks.Flag(), nil
}

// stepsWithQuotas returns nil if the log is large, or its waits do not match with the quotas either.
func stepsWithQuotas(ctx context.Context, e *study.Evaluator, quotas, label string, opts study.Options) (*ranking.Steps, error) {
	limited := e.On(e.Base)
	if invalid := record.StateQuotas(limited, quotas); invalid != nil { // the flag has no room for some names
		return nil, nil
	}
	s, _, invalid := limited.Resolve(nil)
	if invalid != nil {
		return nil, nil
	}

	compared, err := steps.From(ctx, s, label, opts)
	if compared == nil || !record.FitOfRun(s, compared.All[0].Runs[0]).Matches() {
		return nil, err
	}
	return compared, nil
}
