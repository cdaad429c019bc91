package plan

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// trySharing returns what to do before a purchase for jobs that held many GPUs beyond their requests, or nil. One run gives each job
// only its request.
func (s *steps) trySharing(ctx context.Context, p *Plan) (*statement, error) {
	surplus := s.today.Warnings.Only(notice.UnrequestedGPUs)
	if offersNodes := p.buys() || p.hasOnlyOptions(); !offersNodes || surplus == nil || p.leadingCause() != nil {
		return nil, nil
	}
	st := &statement{action: "before you buy, let small jobs share nodes", outcome: figuresOf(surplus[0].Text)}
	if s.asIs.options == nil || s.today.TraceFormat != "sacct" {
		return st, nil
	}

	today := s.asIs.options[0]
	trial, err := s.asIs.answer.Try(ctx, today.choice, "workload.trace.columns.gpus", "ReqTRES")
	if err != nil { // the log is read from its allocations, so a bad request must not stop the plan
		st.outcome = figuresOf(fmt.Sprintf("the gain is unknown, as the requests cannot be replayed: %v", err))
		return st, ctx.Err()
	}
	st.outcome = p.estimate(p.Metric, today.Wait.Value(), trial.Point.Range(p.Metric).Value()).Sentences(answer.Figures)
	return st, nil
}
