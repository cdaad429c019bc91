package run

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// AddBorrowing gives s and its outcomes a note, if they rank several policies on a small log, and borrowing gains much under
// the best one. The error is that of a run.
func AddBorrowing(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, opts study.Options) error {
	if s.Parsed().Steps || s.Parsed().Workload.Logged == nil || len(outcomes) < 2 {
		return nil
	}
	finding := study.Compare(s, outcomes).Finding
	if finding == nil || len(finding.Best) == 0 {
		return nil
	}
	candidates := ranking.Candidates(finding)
	best := *lists.Find(candidates, func(c **ranking.Candidate) bool { return (*c).Name == finding.Best[0] })
	if !best.WaitsForQuota() {
		return nil
	}

	compared, err := steps.From(ctx, s, best.Label(), opts)
	if compared == nil || !compared.BorrowingHelps() || !compared.Borrowing.HasFarLowerMean(compared.All[0]) {
		return err
	}
	gain := ranking.Gain(compared.All[0], compared.Borrowing)
	s.Warnings.Add(notice.Doubt(notice.LeverToday, "let the queues borrow too: under %s, %s", best.Name, gain))
	renewNotes(s, outcomes)
	return nil
}
