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
// A note on a burst, for which nobody should buy nodes, comes first.
func RealWaitNote(ctx context.Context, s *scenario.Scenario, label string, nodes int, p95 float64) (notice.List, error) {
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
	if burst != nil {
		sentences = []string{ranking.BurstRemedy(burst)}
	}

	today, err := study.Run(ctx, own.Config, study.Choices(own), study.Options{})
	if err != nil {
		return nil, err
	}

	sentences = append(sentences, realWaitClauses(nodes, record.RealP95(own, today[0], p95))...)
	return lists.Map(sentences, func(sentence string) notice.Note { return notice.Doubt(notice.RealWait, "%s", sentence) }), nil
}

// realWaitClauses is empty for nil, and after a recovery, when the wait of the whole log is no longer today's.
func realWaitClauses(nodes int, wait *metrics.RealWait) []string {
	if wait == nil || wait.Waiting.Detail.Recovery() != nil {
		return nil
	}
	return []string{fmt.Sprintf("on %d nodes, %s", nodes, ranking.RealWait(wait))}
}
