package plan

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
)

// trySharing returns what to do before a purchase for jobs that held many GPUs beyond their requests, or "". One run gives each job
// only its request.
func (s *steps) trySharing(ctx context.Context, p *Plan) (string, error) {
	offersNodes := p.Kind == Buy || p.Kind == ChangeAndBuy || p.hasOnlyOptions()
	notes := record.SharingNotes(s.today)
	if !offersNodes || notes == nil || p.leadingCause() != nil {
		return "", nil
	}
	if s.asIs.options == nil || s.today.TraceFormat != "sacct" {
		return notes[0].Sentence(), nil
	}

	today := s.asIs.options[0]
	trial, err := s.asIs.answer.Try(ctx, today.choice, "workload.trace.columns.gpus", "ReqTRES")
	if err != nil { // the log is read from its allocations, so a bad request must not stop the plan
		return fmt.Sprintf("%s The gain is unknown, as the requests cannot be replayed: %v.", notes[0].Sentence(), err), ctx.Err()
	}
	return fmt.Sprintf("%s The %s of %s would then be %s.", notes[0].Sentence(), metrics.Title(p.Metric), today.Wait, trial.Point.Range(p.Metric)), nil
}
