package steps

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// WithOtherStart runs one policy with record.OtherStart. other is nil unless the work delay then differs twofold from that of
// its own run. The error is that of a run.
func WithOtherStart(ctx context.Context, s *scenario.Scenario, own *metrics.Run, isStated bool, opts study.Options) (other *metrics.OtherStart, isTested bool, err error) {
	restarted := record.OtherStart(s, isStated)
	if restarted == nil {
		return nil, false, nil
	}
	if err := restarted.Select([]string{own.Policy}); err != nil {
		return nil, false, err
	}

	outcomes, err := study.Run(ctx, restarted.Config, study.Choices(restarted), opts)
	if err != nil {
		return nil, false, err
	}
	row := candidateOf(outcomes[0])

	delay, _ := own.Metrics.Get(metrics.WorkDelay)
	if !ranking.DifferTwofold(delay, row.Amount(metrics.WorkDelay)) {
		return nil, true, nil
	}
	return &metrics.OtherStart{
		WorkDelaySeconds: row.Amount(metrics.WorkDelay),
		JobDelaySeconds:  row.Amount(metrics.JobDelay),
		IsWarm:           restarted.Config.Warm,
		IsOverloaded:     ranking.RunNotes([]*ranking.Candidate{row}).Has(notice.Overloaded),
	}, true, nil
}
