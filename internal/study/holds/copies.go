package holds

import (
	"context"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// CopiesOverstate reports whether the users of a log fit their jobs to the free GPUs, which the copies in a grown scenario do not. It moves
// the jobs that have a copy by two weeks, and adds none. today is the logged cluster with one policy. It fails only if a run fails.
//
// The bounds were chosen on one site, whose results docs/validation.md has.
func CopiesOverstate(ctx context.Context, today, grown *scenario.Scenario) (bool, error) {
	const fewestWeeks, leastRiseSeconds = 3, 1800

	period := record.PeriodOf(today)
	if today.Parsed().Workload.Trace == nil || period.Last-period.First < fewestWeeks*demand.Week {
		return false, nil
	}
	jobs := workload.MoveCopied(today.Config.Source, grown.Config.Source, period, 2*demand.Week)
	if jobs == nil {
		return false, nil
	}

	moved := *today
	moved.Config = study.WithJobs(today.Config, jobs)
	run, err := replay(ctx, &moved)
	if err != nil {
		return false, err
	}
	after := metrics.RankedValues(run).Known(p95Wait)
	if after == nil || *after <= leastRiseSeconds {
		return false, nil
	}

	run, err = replay(ctx, today)
	if err != nil {
		return false, err
	}
	before := metrics.RankedValues(run).Known(p95Wait)
	return before != nil && *after > 2**before && *after > *before+leastRiseSeconds, nil
}
