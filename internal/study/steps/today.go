package steps

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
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
	compared, err := From(ctx, s, label, study.Options{Replays: max(Replays, s.Replays)})
	if compared == nil {
		return nil, err
	}

	if compared.StaysOverloaded() {
		return notice.List{notice.Doubt(notice.LeverToday, "the cluster is overloaded, and no change of the scheduler cures that")}, nil
	}
	if !isClearChange(compared) {
		return notice.List{notice.Warning(notice.LeverToday, "on today's nodes, no change of the scheduler is a clear gain").Weighing(notice.Background)}, nil
	}
	return notice.List{notice.Doubt(notice.LeverToday, "on today's nodes, %s", compared.Proposal())}, nil
}

// RealWaitNote corrects the p95 wait in seconds that a policy of a small log has on more nodes, if the log refutes it. Otherwise it is nil.
// It opens with any other cause of the real waiting, unless the answer has named that.
func RealWaitNote(ctx context.Context, s *scenario.Scenario, label string, nodes int, p95 float64, isCauseNamed bool) (notice.List, error) {
	if s.Config.NumJobs() > quickJobs || !record.CanAudit(s) {
		return nil, nil
	}
	own, err := only(s, label)
	if err != nil {
		return nil, err
	}
	today, err := study.Run(ctx, own.Config, study.Choices(own), study.Options{})
	if err != nil {
		return nil, err
	}

	wait := record.RealP95(own, today[0], p95)
	if wait == nil {
		return nil, nil
	}
	outcome := fmt.Sprintf("on %d nodes, %s", nodes, ranking.RealWait(wait))
	switch waiting := &wait.Waiting; {
	case isCauseNamed:
	case waiting.InOrder:
		outcome = "before you buy, " + waiting.Remedy() + "; " + outcome
	case waiting.Remedy() != "":
		outcome = ranking.BeforeYou("buy", waiting) + "; " + outcome
	case waiting.IsUnclear() && !waiting.RivalsNodes():
		outcome += ranking.ShareForNodes(waiting)
	case waiting.IsUnclear():
		return notice.List{notice.Doubt(notice.RealWait, "%s", outcome+ranking.ShareForNodes(waiting)),
			notice.Doubt(notice.RealWait, "before you buy, %s", waiting.OtherRemedy())}, nil
	}
	return notice.List{notice.Doubt(notice.RealWait, "%s", outcome)}, nil
}

// isClearChange reports whether some steps propose a change that needs no further run, and is worth its risk.
func isClearChange(compared *ranking.Steps) bool {
	isUnchecked := compared.RestsOnGuess() || compared.ProposesTopologyAlone() || compared.HasUntriedTimeLimits()
	return compared.NeedsChange() && !compared.OffersOnlyATradeOff() && !isUnchecked
}
