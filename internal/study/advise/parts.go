package advise

import (
	"context"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/sim"
)

// splitOf cuts the measured period of a workload in two. If that is too short, or is one batch, it returns false and has all jobs
// in the first part.
func splitOf(c *sim.Config) (demand.Parts, bool) {
	jobs := scenario.MeasuredJobs(c)
	parts, canSplit := demand.Split(jobs)
	if !canSplit {
		return demand.Parts{First: len(jobs)}, false
	}
	return parts, true
}

// heldOutPart runs all jobs, so that the held-out ones meet the backlog that they really met.
func heldOutPart(s *scenario.Scenario, p demand.Parts) *scenario.Scenario {
	own := *s
	own.Config = new(*s.Config)
	own.Config.Window = sim.Window{Kind: sim.WindowFixed, From: p.Cut, To: p.To}
	return &own
}

// helpsLaterJobs reports whether a change of setup lowers the mean of the two delays in the last part of the log, or finishes
// clearly more of its work. It is false for a log that cannot be cut.
func (q *Question) helpsLaterJobs(ctx context.Context, from, to *levers.Setup, replays int) (bool, error) {
	parts, canSplit := splitOf(from.Config)
	if !canSplit {
		return false, nil
	}

	q = q.forDelays()
	replays = study.ForCheck.Of(from.Scenario, replays)
	before, err := q.measure(ctx, heldOutPart(from.Scenario, parts), replays)
	if err != nil {
		return false, err
	}
	after, err := q.measure(ctx, heldOutPart(to.Scenario, parts), replays)
	if err != nil {
		return false, err
	}

	hasLowerDelay := after.delays().MeanSeconds() < before.delays().MeanSeconds()
	return after.isRankable() && after.isBetter(before, hasLowerDelay), nil
}
