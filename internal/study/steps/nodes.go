package steps

import (
	"cmp"
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

// addMoreNodes runs the first step on a quarter more nodes, if its jobs mainly lack GPUs and no change cures that.
// The answer can then say what that lever gives. How many to buy is for a plan to decide.
func addMoreNodes(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps, today *study.Outcome, opts study.Options) error {
	if !compared.LeavesLackOfGPUs() {
		return nil
	}
	larger, row, err := runResized(ctx, s, compared, (s.Nodes()+3)/4, opts)
	if row == nil {
		return err
	}

	more := &metrics.MoreNodes{
		Added:            larger.Nodes() - s.Nodes(),
		IsMix:            len(s.Kinds()) > 1,
		WorkDelaySeconds: row.Amount(metrics.WorkDelay),
		JobDelaySeconds:  row.Amount(metrics.JobDelay),
	}
	if s.Today().IsKnown() {
		more.RealP95 = record.RealP95(s, *today, row.Amount(record.MetricOf("p95")))
	}
	compared.All[0].Runs[0].Setup.Step.MoreNodes = more
	return nil
}

// runResized runs the first step of a log with some more nodes, and with quotas that follow them. The row is nil if
// the cluster cannot be scaled so.
func runResized(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps, added int, opts study.Options) (*scenario.Scenario, *ranking.Candidate, error) {
	scale := s.Parsed().Scale
	today := cmp.Or(scale.Cluster, 1)
	keepsQuotas := advise.HasQuotas(s) && !scale.GrowsQuotas() && (scale.Quotas != "" || today != 1)
	if s.TraceFormat == "" || s.Nodes() < 1 || scale.Nodes != nil || keepsQuotas {
		return nil, nil, nil
	}

	factor := today * float64(s.Nodes()+added) / float64(s.Nodes())
	opts = study.Options{Replays: opts.Replays, Parallel: opts.Parallel, OnlyDelays: true}
	return runWith(ctx, s, compared.All[0].Label(), opts, "scale.cluster", fmt.Sprint(factor), "scale.quotas", "proportional")
}
