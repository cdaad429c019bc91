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

// RealWaitNote corrects the p95 wait in seconds that a policy of a log has on more nodes, if the log refutes it. Otherwise it is nil.
// It opens with any other cause of the real waiting, unless the answer has named that. A burst is such a cause.
func RealWaitNote(ctx context.Context, s *scenario.Scenario, label string, nodes int, p95 float64, isCauseNamed bool) (notice.List, error) {
	if !record.CanAudit(s) {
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
		return []string{ranking.OtherCause(waiting)}
	case isCauseNamed:
		return []string{outcome}
	case waiting.InOrder:
		return []string{"before you buy, " + metrics.LetJobsPass + "; " + outcome}
	case waiting.Leading() != nil:
		return []string{ranking.OtherCause(waiting), outcome}
	case !s.Today().IsKnown(): // it shares its lines with the headline of another scheduler
		return []string{outcome}
	}
	return []string{ranking.RealLever(onMoreNodes, wait)}
}
