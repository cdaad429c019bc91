package steps

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file makes the runs that a sweep needs beside its cells.

// BurstNote names a burst of one user in the log of a scenario, for which nobody should buy nodes. Otherwise it is nil.
func BurstNote(ctx context.Context, s *scenario.Scenario, label string) (notice.List, error) {
	if !record.CanAudit(s) {
		return nil, nil
	}
	own, err := only(s, label)
	if err != nil {
		return nil, err
	}
	burst, err := record.FindBurst(ctx, own, label)
	if err != nil || burst == nil {
		return nil, err
	}
	return notice.List{notice.Doubt(notice.RealWait, "%s", ranking.BurstRemedy(burst))}, nil
}

// Under returns a scenario with one of its policies alone, after the changes of a choice. choice may be nil.
func Under(s *scenario.Scenario, label string, choice *advise.Choice) (*scenario.Scenario, error) {
	own, err := only(s, label)
	if err != nil || choice == nil {
		return own, err
	}
	return choice.On(own)
}

// RunChanged runs a scenario that Under has changed, as a row beside the steps.
func RunChanged(ctx context.Context, s *scenario.Scenario) (*metrics.Run, error) {
	run, err := RunAlone(ctx, s, s.Replays)
	if err != nil {
		return nil, err
	}
	run.Setup = run.Setup.AsStep(metrics.CombinedRow, s.Config, s.Oversubscription)
	return run, nil
}
