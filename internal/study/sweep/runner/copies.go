package runner

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/holds"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// copyNotes says if the copied jobs of the cell with the most demand overstate the waits. It fails only if a run fails.
func (p *Plan) copyNotes(ctx context.Context, results *sweep.Sweep) (notice.List, error) {
	if p.evaluator.Base.Workload.Trace == nil {
		return nil, nil
	}
	var largest int
	var mostJobs float64
	for i := range results.Cells {
		if jobs, _ := results.Cells[i].Metrics.Get("jobs.submitted"); jobs > mostJobs {
			largest, mostJobs = i, jobs
		}
	}
	grown, err := p.cells[largest].task.variant.Load()
	if err != nil || !grown.Parsed().Scale.CopiesJobs() {
		return nil, err
	}

	logged, _, incomplete := record.AsLogged(p.evaluator)
	if incomplete != nil || record.SelectToday(logged, "") != nil { // only the axes complete the scenario
		return nil, nil
	}
	overstates, err := holds.CopiesOverstate(ctx, logged, grown)
	if !overstates {
		return nil, err
	}
	return notice.List{answer.CopiesOverstate(false)}, nil
}
