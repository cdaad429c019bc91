package advise

import (
	"context"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// A split cuts the measured period of a workload in two. Times are in ns. The first part is submitted
// before cut, and the held-out part from then on.
type split struct {
	cut, to        int64
	first, heldOut int // jobs
}

// splitOf returns false if the workload is too short to be cut, or is one batch.
func splitOf(c *sim.Config) (split, bool) {
	jobs := scenario.MeasuredJobs(c)
	p, canSplit := demand.Split(jobs)
	if !canSplit {
		return split{first: len(jobs)}, false
	}
	return split{cut: p.Cut, to: p.To, first: p.First, heldOut: p.HeldOut}, true
}

// heldOutPart runs all jobs, so that the held-out ones meet the backlog that they really met.
func (p split) heldOutPart(s *scenario.Scenario) *scenario.Scenario {
	own := *s
	own.Config = new(*s.Config)
	own.Config.Window = sim.Window{Kind: sim.WindowFixed, From: p.cut, To: p.to}
	return &own
}

// helpsLaterJobs reports whether a change of setup lowers the mean of the two delays in the last part of the log, or finishes
// clearly more of its work. It is false for a log that cannot be cut.
func (q *Question) helpsLaterJobs(ctx context.Context, from, to *setup, replays int) (bool, error) {
	parts, canSplit := splitOf(from.Config)
	if !canSplit {
		return false, nil
	}

	q = q.forDelays()
	replays = study.ForCheck.Of(from.Scenario, replays)
	before, err := q.measure(ctx, parts.heldOutPart(from.Scenario), replays)
	if err != nil {
		return false, err
	}
	after, err := q.measure(ctx, parts.heldOutPart(to.Scenario), replays)
	if err != nil {
		return false, err
	}

	hasLowerDelay := after.delays().MeanSeconds() < before.delays().MeanSeconds()
	return after.isRankable() && after.isBetter(before, hasLowerDelay), nil
}
