package ranking

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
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

// LeadsWithNodes reports whether the Headline has no other lever for jobs that lack GPUs.
func (s *Steps) LeadsWithNodes() bool {
	return s.concern() == tooFewGPUs || s.concern() == noConcern && !s.NeedsChange() && s.LeavesLackOfGPUs()
}

func (s *Steps) halvesWorkDelay() bool {
	return 2*s.Recommended.amount(metrics.WorkDelay) < s.All[0].amount(metrics.WorkDelay)
}

// StaysOverloaded reports whether the jobs ask for more than the cluster has, and still lack GPUs with the recommendation.
func (s *Steps) StaysOverloaded() bool {
	isOverloaded := RunNotes([]*Candidate{s.Recommended}).Only(notice.Overloaded).OfWeight(notice.MayReverse) != nil
	return (isOverloaded || s.hidesOverload()) && s.LeavesLackOfGPUs()
}

// hidesOverload reports whether work is over a day late in a log that ended with many pending jobs. Without those, the jobs of a
// log never ask for much more than the cluster could run.
func (s *Steps) hidesOverload() bool {
	const day = 24 * 3600
	return s.facts().LacksPendingJobs && s.Recommended.amount(metrics.WorkDelay) > day && s.LeavesLackOfGPUs()
}

// missesRealWaits reports whether the log refutes the waits of the first step, or those that it has on more nodes.
func (s *Steps) missesRealWaits() bool {
	more := s.facts().MoreNodes
	return s.facts().MissedWaitSeconds > 0 || more != nil && more.RealP95 != nil
}

func surelyFalls(p95 *metrics.RealWait) bool {
	return p95.HighSeconds < (1-leastShare)*p95.RecordedSeconds
}

// RealLever is RealWait on a larger cluster, which a phrase such as "on 20 nodes" names. It begins with what that means for a purchase.
func RealLever(onMoreNodes string, p95 *metrics.RealWait) string {
	waiting, outcome := &p95.Waiting, onMoreNodes+", "+RealWait(p95)
	share := text.Number(100*waiting.NodesShare, 0) + "% of the real waiting"
	switch {
	case !surelyFalls(p95):
		return "do not count on more GPUs: " + outcome
	case waiting.IsMostlyForNodes():
		return "more GPUs are the largest lever (" + share + "): " + outcome
	case waiting.Leading() == nil && waiting.NodesShare > waiting.QuotaShare:
		return "more GPUs are the largest known lever (" + share + "): " + outcome
	}
	return outcome
}

// RealWait is a clause on the range of a recorded p95 wait after a change.
func RealWait(p95 *metrics.RealWait) string {
	recorded, span := tableprint.Rounded(p95.RecordedSeconds), text.Span([]float64{p95.LowSeconds, p95.HighSeconds}, tableprint.Rounded)
	if span == recorded {
		return "the real p95 wait would stay at " + recorded
	}
	return "the real p95 wait of " + recorded + " would be " + span
}

// moreNodes names the nodes that the run on a larger cluster has added.
func (s *Steps) moreNodes() string {
	nodes := text.CountOf(s.facts().MoreNodes.Added, "more node", "more nodes")
	if s.facts().MoreNodes.IsMix {
		nodes += " in today's mix"
	}
	if s.facts().HasQuotas {
		return nodes + " and quotas to match"
	}
	return nodes
}

// onMoreNodes says what a larger cluster gives today's scheduler. It gives the range of the real wait if the log refutes the run, and
// is "" if there is no such run, or no figure to trust.
func (s *Steps) onMoreNodes() string {
	more := s.facts().MoreNodes
	switch {
	case more == nil, s.OtherStart() != nil:
		return ""
	case more.RealP95 != nil:
		return "With " + s.moreNodes() + ", " + RealWait(more.RealP95) + "."
	case s.missesRealWaits():
		return ""
	}
	delays := metrics.Delays{WorkSeconds: more.WorkDelaySeconds, JobSeconds: more.JobDelaySeconds}
	return "With " + s.moreNodes() + " and no other change, " + delaysClause(delays) + "."
}
