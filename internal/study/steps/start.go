package steps

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

// StartRange runs the one policy of a log without steps or recorded waits with the other start. It returns a doubt if the work
// delay then differs twofold from that of own, and says whether the other start has run.
func StartRange(ctx context.Context, s *scenario.Scenario, own *metrics.Run, isStated bool) (doubt notice.List, hasRun bool, err error) {
	start := advise.DoubtedStart(s, isStated)
	if start == "" || s.TraceFormat == "" || record.Exists(s) {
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

// hasOpenStart reports whether a log has a doubted start, and no recorded waits to judge that.
func hasOpenStart(s *scenario.Scenario) bool {
	return advise.DoubtedStart(s, false) != "" && s.TraceFormat != "" && !record.Exists(s)
}

// addOtherStart runs the first step of a sweep's cell with the other start, and stores its delays if they differ twofold.
// A cell cannot tell whether the user has stated its start, since a sweep writes that into its study.
func addOtherStart(ctx context.Context, s *scenario.Scenario, first *ranking.Candidate, opts study.Options) error {
	opts.IsKept = false
	other, others, err := runWith(ctx, s, first.Label(), opts, "workload.start", advise.DoubtedStart(s, false))
	if others == nil {
		return err
	}

	step := first.Runs[0].Setup.Step
	step.TriedOtherStart = true
	if !ranking.DifferTwofold(first.Amount(metrics.WorkDelay), others.Amount(metrics.WorkDelay)) {
		return nil
	}
	step.OtherStart = &metrics.OtherStart{
		WorkDelaySeconds: others.Amount(metrics.WorkDelay),
		JobDelaySeconds:  others.Amount(metrics.JobDelay),
		IsWarm:           other.Config.Warm,
		IsOverloaded:     ranking.RunNotes([]*ranking.Candidate{others}).Has(notice.Overloaded),
	}
	return nil
}
