package ranking

import (
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file sets more nodes against the changes of the scheduler.

// LacksGPUs reports whether the candidate's jobs wait long, and mainly for GPUs.
func (c *Candidate) LacksGPUs() bool {
	forGPUs := c.waitingSeconds(capacityWait)
	if c.limitLeavesNoGPUFree() || c.Runs[0].WaitingTime != nil && c.booksCluster() {
		forGPUs += c.waitingSeconds(quotaWait)
	}
	return c.waitsLong() && forGPUs > c.waitingSeconds(metrics.WaitingTotal)/2
}

// LeavesLackOfGPUs reports whether jobs lack GPUs, with their quotas or once they borrow, and the recommendation leaves over half
// of the work delay. It is false if a guessed start decides that, since no purchase may rest on a guess.
func (s *Steps) LeavesLackOfGPUs() bool {
	lacksGPUs := s.All[0].LacksGPUs() || s.Borrowing != nil && s.Borrowing.LacksGPUs()
	return lacksGPUs && !s.halvesWorkDelay() && s.OtherStart() == nil
}

// Overload returns nil unless the candidate's jobs ask for more than the cluster has, and keep it busy.
func (c *Candidate) Overload() *answer.Overload {
	if c.steadyLoad() <= 1 || !c.hasBacklog() || c.rents() {
		return nil
	}
	gpus := c.amount("gpus.capacity")
	return &answer.Overload{DemandGPUs: c.steadyLoad() * gpus, GPUs: gpus, MayPass: !c.showsLastingOverload()}
}

func (s *Steps) halvesWorkDelay() bool {
	return 2*s.Recommended.amount(metrics.WorkDelay) < s.All[0].amount(metrics.WorkDelay)
}

// hidesOverload reports whether work is over a day late in a log that ended with many pending jobs. Without those, the jobs of a
// log never ask for much more than the cluster could run.
func (s *Steps) hidesOverload() bool {
	const day = 24 * 3600
	return s.facts().LacksPendingJobs && s.Recommended.amount(metrics.WorkDelay) > day && s.LeavesLackOfGPUs()
}

// RealWait is a clause on the range of a recorded p95 wait after a change.
func RealWait(p95 *metrics.RealWait) string {
	recorded, span := tableprint.Rounded(p95.RecordedSeconds), text.Span([]float64{p95.LowSeconds, p95.HighSeconds}, tableprint.Rounded)
	if span == recorded {
		return "the real p95 wait would stay at " + recorded
	}
	return "the real p95 wait of " + recorded + " would be " + span
}
