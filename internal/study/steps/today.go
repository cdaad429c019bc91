package steps

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file makes the runs on today's cluster that a sweep of sizes needs beside its cells.

// Replays is the number that a comparison takes without being asked, so that chance does not decide it.
const Replays = 5

// LeverNote compares the steps from one policy of a small log, for an answer that is about more nodes and has no steps itself.
// Nobody should buy what a setting gives. The note names that setting, or says that there is none. It is nil for a large log.
func LeverNote(ctx context.Context, s *scenario.Scenario, label string) (notice.List, error) {
	if s.TraceFormat == "" {
		return nil, nil
	}
	opts := study.Options{Replays: max(Replays, s.Replays)}
	compared, err := From(ctx, s, label, opts)
	if compared == nil {
		return nil, err
	}

	if compared.StaysOverloaded() {
		return notice.List{notice.Doubt(notice.LeverToday, "the cluster is overloaded, and no change of the scheduler cures that")}, nil
	}
	if !isClearChange(compared) {
		return notice.List{notice.Warning(notice.LeverToday, "on today's nodes, no change of the scheduler is a clear gain").Weighing(notice.Background)}, nil
	}
	if record.LacksMainCause(s) { // that leads, and may be all that the change seems to cure
		return notice.List{notice.Warning(notice.LeverToday, "once the real cause is gone, %s", compared.Proposal())}, nil
	}

	today, reached := compared.All[0], compared.Reached()
	if err := addOtherStart(ctx, s, today, compared, opts); err != nil {
		return nil, err
	}
	if other := compared.OtherStart(); other != nil && other.IsHarmed {
		return notice.List{notice.Doubt(notice.LeverToday, "%s", compared.VerdictClause())}, nil
	}

	gainsAThird := func(metric string) bool { return 3*reached.Amount(metric) < 2*today.Amount(metric) }
	costsNoWork := reached.Amount(metrics.WorkDelay) <= today.Amount(metrics.WorkDelay)
	if gainsAThird(metrics.WorkDelay) || gainsAThird(metrics.JobDelay) && costsNoWork {
		return notice.List{notice.Doubt(notice.LargeLeverToday, "before you buy, %s", compared.VerdictClause())}, nil
	}
	return notice.List{notice.Doubt(notice.LeverToday, "on today's nodes, %s", compared.VerdictClause())}, nil
}

// RealWaitNote corrects the p95 wait in seconds that a policy of a small log has on more nodes, if the log refutes it. Otherwise it is nil.
// It opens with any other cause of the real waiting, unless the answer has named that. A burst is such a cause.
func RealWaitNote(ctx context.Context, s *scenario.Scenario, label string, nodes int, p95 float64, isCauseNamed bool) (notice.List, error) {
	if s.Config.NumJobs() > resizedJobs || !record.CanAudit(s) {
		return nil, nil
	}
	own, err := only(s, label)
	if err != nil {
		return nil, err
	}
	burst, err := record.FindBurst(ctx, own, label)
	if err != nil {
		return nil, err
	}
	var sentences []string
	if burst != nil && !isCauseNamed {
		sentences, isCauseNamed = []string{ranking.BurstRemedy(burst)}, true
	}

	today, err := study.Run(ctx, own.Config, study.Choices(own), study.Options{})
	if err != nil {
		return nil, err
	}

	if wait := record.RealP95(own, today[0], p95); wait != nil {
		sentences = append(sentences, realWaitClauses(s, nodes, wait, isCauseNamed)...)
	}
	return lists.Map(sentences, func(sentence string) notice.Note { return notice.Doubt(notice.RealWait, "%s", sentence) }), nil
}

// realWaitClauses puts the larger lever first: more nodes, or the other cause of the real waiting.
func realWaitClauses(s *scenario.Scenario, nodes int, wait *metrics.RealWait, isCauseNamed bool) []string {
	onMoreNodes := fmt.Sprintf("on %d nodes", nodes)
	outcome := onMoreNodes + ", " + ranking.RealWait(wait)
	switch waiting := &wait.Waiting; {
	case waiting.Detail.Recovery() != nil && isCauseNamed: // the wait of the whole log is no longer today's
		return nil
	case waiting.Detail.Recovery() != nil:
		return []string{ranking.BeforeYou("buy", waiting)}
	case isCauseNamed:
		return []string{outcome}
	case waiting.InOrder:
		return []string{"before you buy, " + waiting.Remedy() + "; " + outcome}
	case waiting.Remedy() != "", waiting.IsUnclear() && waiting.DwarfsNodes() && waiting.Detail.FewJobs() == nil:
		return []string{ranking.BeforeYou("buy", waiting), outcome}
	case waiting.IsUnclear() && waiting.RivalsNodes():
		return []string{"before you buy, " + waiting.BriefRemedy() + "; " + outcome, waiting.OtherRemedy()}
	case !s.Today().IsKnown(): // it shares its lines with the headline of another scheduler
		return []string{outcome}
	}
	return []string{ranking.RealLever(onMoreNodes, wait)}
}

// isClearChange reports whether some steps propose a change that needs no further run, and is worth its risk.
func isClearChange(compared *ranking.Steps) bool {
	isUnchecked := compared.RestsOnGuess() || compared.ProposesTopologyAlone() || compared.HasUntriedTimeLimits()
	return compared.NeedsChange() && !compared.OffersOnlyATradeOff() && !isUnchecked
}
