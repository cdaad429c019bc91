package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file sets more nodes against the changes of the scheduler.

// LeavesLackOfGPUs reports whether jobs wait long, mainly for GPUs, and the headline's changes leave over half of the work delay.
func (s *Steps) LeavesLackOfGPUs() bool {
	return s.All[0].waitsLong() && s.waitsForGPUs() && !s.halvesWorkDelay()
}

// LeadsWithNodes reports whether the Headline has no other lever for jobs that lack GPUs.
func (s *Steps) LeadsWithNodes() bool {
	return s.concern() == tooFewGPUs || s.concern() == noConcern && !s.HasLever() && s.LeavesLackOfGPUs()
}

func (s *Steps) halvesWorkDelay() bool {
	return 2*s.Reached().amount(metrics.WorkDelay) < s.All[0].amount(metrics.WorkDelay)
}

func (s *Steps) waitsForGPUs() bool {
	first := s.All[0]
	forGPUs := first.waitingSeconds(capacityWait)
	if first.limitLeavesNoGPUFree() || first.Runs[0].WaitingTime != nil && first.booksCluster() || s.hasNothingToBorrow() {
		forGPUs += first.waitingSeconds(quotaWait)
	}
	isMainCause := forGPUs > first.waitingSeconds(metrics.WaitingTotal)/2
	return isMainCause && s.OtherStart() == nil // no purchase rests on a guess
}

// hasNothingToBorrow reports whether borrowing only turns the waiting for quota into waiting for GPUs.
func (s *Steps) hasNothingToBorrow() bool {
	row := s.Borrowing
	if row == nil || s.BorrowingHelps() || row.HasFarLowerMean(s.All[0]) {
		return false
	}
	return row.waitingSeconds(capacityWait) > row.waitingSeconds(metrics.WaitingTotal)/2
}

// lacksGPUs reports whether work is hours late for lack of GPUs, no row is a remedy, and the verdict would lead away from that.
// One that keeps the scheduler does not, since the cause of waiting follows it, unless the cluster is overloaded.
func (s *Steps) lacksGPUs() bool {
	const hoursLate = 2 * 3600
	first := s.All[0]
	isLate := first.amount(metrics.WorkDelay) > hoursLate && first.waitsLong() && first.mostUndoneJobs() == 0
	helpsMuch := func(row *Candidate) bool {
		canBeChosen := !s.IsOtherScheduler(row) || slices.Contains(s.FasterWhatIfs(), row)
		isLucky := row == s.Proposed() && s.facts().GainsAtOneSize
		return !isLucky && (row.HasFarLowerMean(first) || canBeChosen && farLowerDelay(row, first) != "")
	}
	staysLate := !slices.ContainsFunc(s.Rows(), helpsMuch) || s.nodesOutdoTheVerdict()
	if !isLate || !staysLate || !s.waitsForGPUs() || s.missesRealWaits() {
		return false
	}
	if s.facts().MoreNodes != nil && !s.moreNodesHelp(metrics.WorkDelay) {
		return false
	}

	switch s.verdict() {
	case nothingHelps, fasterScheduler:
		return s.isOverloaded()
	case clearChange:
		return clearlyLowerDelay(s.Proposed(), first) == "" || s.nodesOutdoTheVerdict()
	}
	return true
}

func (s *Steps) isOverloaded() bool {
	return RunNotes(s.All[:1]).Only(notice.Overloaded).OfWeight(notice.MayReverse) != nil || s.hidesOverload()
}

// StaysOverloaded reports whether today's jobs lack GPUs and ask for more than the cluster has, and no row has a quarter less work delay.
func (s *Steps) StaysOverloaded() bool {
	isCured := s.Reached().amount(metrics.WorkDelay) < clearShare*s.All[0].amount(metrics.WorkDelay)
	return s.BeginsAtToday() && s.isOverloaded() && s.waitsForGPUs() && !isCured
}

func (s *Steps) hidesOverload() bool {
	return s.facts().LacksPendingJobs && HidesOverload(s.All[0].amount(metrics.WorkDelay)) && s.waitsForGPUs()
}

// HidesOverload reports whether a work delay in seconds shows an overload, in a log that ended with many pending jobs. Without
// those, the jobs of a log never ask for much more than the cluster could run.
func HidesOverload(workDelay float64) bool { return workDelay > 24*3600 }

// nodesOutdoTheVerdict reports whether more nodes lengthen no delay and halve the work delay of any row, while the verdict is
// a trade-off or leaves an overload. They beat most changes on any busy cluster, so a change that is a cure still leads. In an
// overload a quarter is enough, since the backlog hides much of their gain.
func (s *Steps) nodesOutdoTheVerdict() bool {
	isNoCure := s.OffersOnlyATradeOff() || s.isOverloaded()
	if !isNoCure || !s.moreNodesHelp(metrics.WorkDelay) {
		return false
	}
	share := 0.5
	if s.isOverloaded() {
		share = clearShare
	}
	comesClose := func(row *Candidate) bool {
		return share*row.amount(metrics.WorkDelay) < s.delayOnMoreNodes(metrics.WorkDelay)
	}
	return !slices.ContainsFunc(s.Rows(), comesClose) && s.delayOnMoreNodes(metrics.JobDelay) <= s.All[0].amount(metrics.JobDelay)
}

// moreNodesHelp reports whether the run on more nodes has a quarter less of a delay than the first step. It counts for
// nothing if that delay rests on a guessed start, or is not the recorded one.
func (s *Steps) moreNodesHelp(metric string) bool {
	isInDoubt := s.OtherStart() != nil || s.missesRealWaits()
	if s.facts().MoreNodes == nil || isInDoubt || !s.All[0].waitsLong() {
		return false
	}
	own, today := s.delayOnMoreNodes(metric), s.All[0].amount(metric)
	return FarApart(own, today) && own < clearShare*today
}

// moreNodesHelpWithBothStarts reports whether more nodes, after the table's busy start, beat even today's work delay after an empty one.
func (s *Steps) moreNodesHelpWithBothStarts() bool {
	other := s.OtherStart()
	if s.facts().MoreNodes == nil || other == nil || other.IsWarm || s.lateMetric() != metrics.WorkDelay {
		return false
	}
	own, today := s.delayOnMoreNodes(metrics.WorkDelay), min(other.WorkDelaySeconds, s.All[0].amount(metrics.WorkDelay))
	return FarApart(own, today) && own < clearShare*today
}

func (s *Steps) delayOnMoreNodes(metric string) (seconds float64) {
	if metric == metrics.JobDelay {
		return s.facts().MoreNodes.JobDelaySeconds
	}
	return s.facts().MoreNodes.WorkDelaySeconds
}

// moreNodesClause continues a clause on a delay of the first step with that on more nodes. It is "" unless they help.
func (s *Steps) moreNodesClause(metric string) string {
	if !s.moreNodesHelp(metric) {
		return ""
	}
	return ", or " + tableprint.Rounded(s.delayOnMoreNodes(metric)) + " with " + s.moreNodes()
}

// missesRealWaits reports whether the log refutes the waits of the first step, or those that it has on more nodes.
func (s *Steps) missesRealWaits() bool {
	more := s.facts().MoreNodes
	return s.facts().MissedWaitSeconds > 0 || more != nil && more.RealP95 != nil
}

// reallyLacksGPUs is lacksGPUs for steps that missesRealWaits. The log itself must then show the lack, and the verdict would lead
// away from that with no more than a trade-off, a small gain or another scheduler.
func (s *Steps) reallyLacksGPUs() bool {
	if !s.shortensRealWait() || !s.facts().MoreNodes.RealP95.Waiting.IsMostlyForNodes() {
		return false
	}
	return slices.Contains([]verdict{costlyChange, onlyTradeOff, littleGain, unclearGain, fasterScheduler}, s.verdict())
}

// isReallyOverloaded reports whether jobs ask for more than the cluster has and really lacked nodes, while their waits refute the
// supposed scheduler. The site may then have the changes already.
func (s *Steps) isReallyOverloaded() bool {
	return s.IsConditional() && s.isOverloaded() && s.facts().RecordedWaiting.IsMostlyForNodes()
}

// leadsWithRealSize reports whether the headline gives the real wait on more nodes, for a replay that lacks the real waiting,
// whose largest cause they were.
func (s *Steps) leadsWithRealSize() bool {
	waiting := s.facts().RecordedWaiting
	if s.concern() != missedWaits || waiting == nil || !s.shortensRealWait() {
		return false
	}
	return waiting.NodesShare > max(waiting.CauseShare, waiting.QuotaShare) && waiting.Remedy() == ""
}

// shortensRealWait reports whether more nodes surely do, although the steps missesRealWaits.
func (s *Steps) shortensRealWait() bool {
	more := s.facts().MoreNodes
	return more != nil && more.RealP95 != nil && surelyFalls(more.RealP95)
}

func surelyFalls(p95 *metrics.RealWait) bool {
	return p95.HighSeconds < (1-leastShare)*p95.RecordedSeconds
}

// unclearWaiting returns the recorded waiting if it refutes the run on more nodes, and was not mainly for nodes. Otherwise it is nil.
func (s *Steps) unclearWaiting() *metrics.RecordedWaiting {
	more := s.facts().MoreNodes
	if more == nil || more.RealP95 == nil || !more.RealP95.Waiting.IsUnclear() {
		return nil
	}
	return &more.RealP95.Waiting
}

func (s *Steps) realWaitClause() string {
	return "with " + s.moreNodes() + ", " + RealWait(s.facts().MoreNodes.RealP95)
}

func (s *Steps) realLeverClause() string {
	if s.sharesHeadline {
		return s.realWaitClause()
	}
	return RealLever("with "+s.moreNodes(), s.facts().MoreNodes.RealP95)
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
	case waiting.NodesLead():
		return "more GPUs are the largest known lever (" + share + "): " + outcome
	}
	return outcome
}

// LeverBeside is a sentence on the lever of real waiting without a main cause, beside a change that only shortens the job delay. It leads
// if it has the larger share. For any other change or waiting, which may be nil, it is "".
func LeverBeside(today, changed *Candidate, waiting *metrics.RecordedWaiting) (sentence string, leads bool) {
	const halfHour = 1800
	gainIn := func(metric string) float64 { return 1 - changed.amount(metric)/max(1, today.amount(metric)) }
	hasRealLever := waiting.IsUnclear() && waiting.Detail != nil && waiting.Detail.P95Seconds > halfHour
	changesWhoWaits := gainIn(metrics.WorkDelay) <= leastShare && !today.hasOtherFaults()
	if !hasRealLever || !changesWhoWaits {
		return "", false
	}

	switch gain := gainIn(metrics.JobDelay); {
	case waiting.NodesLead() && waiting.NodesShare > gain:
		return "More nodes are the largest known lever.", true
	case waiting.NodesLead():
		return "For the work delay, more nodes are the largest known lever.", false
	case waiting.CauseShare > gain:
		return "First " + waiting.BriefRemedy() + ".", true
	}
	return "Also " + waiting.BriefRemedy() + ".", false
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

// poolClause ends a sentence on more nodes, which do not help jobs that wait at a limit.
func (s *Steps) poolClause() string {
	if !s.facts().PoolsQueues {
		return ""
	}
	return ", if the queues share one pool"
}

// nodesInstead gives the work delay on more nodes, if they gain far more than the row of the headline, which has not named them.
func (s *Steps) nodesInstead() string {
	if s.leadsWithRealSize() {
		return ""
	}
	isNamed := s.concern() == tooFewGPUs || s.verdict() == nothingHelps && s.concern() != oneBurst
	if waiting := s.secondCause(); waiting != nil {
		return text.Sentence(BeforeYou("buy", waiting))
	}
	if s.shortensRealWait() && !isNamed || s.unclearWaiting() != nil {
		return text.Sentence(s.realWaitClause())
	}
	if isNamed || !s.moreNodesHelp(metrics.WorkDelay) {
		return ""
	}
	delay := s.delayOnMoreNodes(metrics.WorkDelay)
	if delay > clearShare*s.Reached().amount(metrics.WorkDelay) {
		return ""
	}
	return "With " + s.moreNodes() + " instead, work finishes " + tableprint.Rounded(delay) + " late" + s.poolClause() + "."
}

// secondCause returns the recorded waiting if another cause than nodes has much of it, and the headline has not named that. Otherwise it is nil.
func (s *Steps) secondCause() *metrics.RecordedWaiting {
	unclear := s.unclearWaiting()
	if s.concern() == unclearWaits && !precedesNodes(unclear) || s.concern() == noConcern && unclear != nil && precedesNodes(unclear) {
		return unclear
	}
	namesRange := s.concern() == tooFewGPUs || s.concern() == noConcern && s.verdict() == nothingHelps
	if !namesRange || !s.shortensRealWait() {
		return nil
	}
	if waiting := &s.facts().MoreNodes.RealP95.Waiting; waiting.CauseShare >= secondCauseShare {
		return waiting
	}
	return nil
}
