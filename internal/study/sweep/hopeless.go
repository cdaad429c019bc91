package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file explains the cells with a readiness timeout that nearly no gang can meet. Kueue would requeue each such gang once
// an hour for as long as any other job runs, which takes a million requeues on a small cluster. So that this does not stall
// the sweep, the runner gives such a cell scenario.OneAttempt.

// stoppedWord stands in place of the figures of such a cell, which describe the limit and not the timeout.
const stoppedWord = "too short"

const stoppedCells notice.Code = "stopped-cells"

// DeactivatesJobs reports whether a run with some metrics gave up on jobs after their readiness timeouts. A policy without
// such a timeout never does.
func DeactivatesJobs(values metrics.Values) bool {
	jobs, _ := values.Get("jobs.deactivated")
	return jobs > 0
}

// HasStoppedCellOfToday reports whether a cell with today's scenario was stopped. Its waits then say nothing of how well it matches a log.
func (s *Sweep) HasStoppedCellOfToday() bool {
	return slices.ContainsFunc(s.AllCells(), func(c *Cell) bool { return c.Stopped && s.IsToday(c) })
}

// isStopped also serves the rows of the steps, which have the setting of a cell but runs of their own.
func (sp *Space) isStopped(s *Setup) bool {
	if !slices.ContainsFunc(s.Runs, func(run *metrics.Run) bool { return DeactivatesJobs(run.Metrics) }) {
		return false
	}
	return slices.ContainsFunc(sp.grid.Cells, func(c Cell) bool { return c.Stopped && SameSetting(sp.grid.Axes, c.At, s.Cells[0].At) })
}

func (s *Setup) wasStopped() bool { return s.Fault == stoppedWord }

// DivideByFault returns the setups that leave jobs unfinished, and those that the sweep has stopped for too short a timeout.
func DivideByFault(setups []*Setup) (unfinished, stopped []*Setup) {
	for _, s := range setups {
		if s.wasStopped() {
			stopped = append(stopped, s)
		} else if s.Fault != "" {
			unfinished = append(unfinished, s)
		}
	}
	return unfinished, stopped
}

// withFeasibleTimeout returns a setup or, if its timeout stops any policy, the same with the longest timeout that stops none.
// Otherwise the verdicts on the other axes would rank the stops. The steps keep today's setting, for which they recommend.
func (r judging) withFeasibleTimeout(s *Setup) *Setup {
	timeout := r.dimension((*Dimension).isTimeout)
	if timeout == nil || len(r.axes()) < 2 || r.advises() {
		return s
	}

	stopsNone := func(own *Setup) bool {
		isStopped := func(other *Setup) bool { return other.wasStopped() && other.Agrees(own, r.Except(r.Policy())...) }
		return !slices.ContainsFunc(r.Setups, isStopped)
	}
	feasible := lists.Filter(r.line(s, timeout), stopsNone)
	if stopsNone(s) || feasible == nil {
		return s
	}
	return feasible[len(feasible)-1]
}

// stoppedWords takes the place of a verdict on cells that were all stopped. Their figures would only rank the stops.
func (r judging) stoppedWords() answer.Statement {
	return answer.NewStatement(nil, withComma(r.whereStopped())+"the timeout is too short for the pods' start-up, so try a longer one")
}

// stoppedNotes names the cause.
func (r caveats) stoppedNotes() notice.List {
	stopped := lists.Filter(r.Shown(), (*Setup).wasStopped)
	if stopped == nil {
		return nil
	}

	const fact = "under 1% of the gangs can be ready before the timeout, so the sweep gave each job only one attempt"
	where := cmp.Or(r.whereStopped(), "in every case")
	return notice.List{notice.Doubt(stoppedCells, "%s", text.Sentence(where+", "+fact))}
}

// whereStopped names the stopped cells. It is "" if there are no others.
func (r *Review) whereStopped() string {
	stopped := lists.Filter(r.Shown(), (*Setup).wasStopped)
	if len(stopped) == len(r.Shown()) {
		return ""
	}
	return cmp.Or(r.sharedBy(stopped, r.Shown()), fmt.Sprintf("in the cells that say %q", stoppedWord))
}
