package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file decides what the headline of the steps says, and stepwords.go words it. A headline has a verdict on the
// rows. A concern takes its place if something else matters more, and the verdict then comes second.

type verdict int

const (
	// A row beats the first step.
	clearChange         verdict = iota
	costlyChange                // it lengthens the other delay
	littleGain                  // it is not worth its trouble
	harmsWithOtherStart         // of the log

	// No row does.
	onlyTradeOff // a row shortens one delay and lengthens the other
	startDecides // a row does with the other start of the log
	unclearGain  // a row has a lower mean, which may be chance
	gangsStayBlocked
	fasterScheduler // a what-if does
	nothingHelps
)

// verdict returns the first that applies.
func (s *Steps) verdict() verdict {
	first := s.All[0]
	if s.Proposed() != first {
		return s.verdictOnChange()
	}

	hasFaster := s.hasFasterScheduler()
	gainsMore := func(whatIf *Candidate) bool {
		return whatIf.HasFarLowerMean(first) || s.setting != nil && whatIf.Beats(s.setting) && compared(whatIf, s.setting).JobDelay == A
	}
	moveGainsMore := hasFaster && slices.ContainsFunc(s.FasterWhatIfs(), gainsMore)
	switch {
	case s.rivalTradeOff() != "" && !moveGainsMore && !s.hasLittleDelay():
		return onlyTradeOff
	case s.otherStartNeedsChange():
		return startDecides
	case s.rival() != "" && !hasFaster && !s.LittleIsAtStake():
		return unclearGain
	case first.Interventions() > 0:
		return gangsStayBlocked
	case hasFaster:
		return fasterScheduler
	}
	return nothingHelps
}

// verdictOnChange must not ask for Reached, which asks for the verdict if there is a combined row. Such a row is always a change.
func (s *Steps) verdictOnChange() verdict {
	switch other := s.OtherStart(); {
	case s.lengthenedDelay() != "":
		return costlyChange
	case !s.NeedsChange():
		return littleGain
	case other != nil && other.IsHarmed:
		return harmsWithOtherStart
	}
	return clearChange
}

// OffersOnlyATradeOff reports whether the Verdict names a change that shortens one delay and lengthens the other.
func (s *Steps) OffersOnlyATradeOff() bool {
	return s.verdict() == onlyTradeOff || s.verdict() == costlyChange
}

type concern int

const (
	noConcern             concern = iota
	missedWaits                   // the replay lacks most of the recorded waiting, or its main cause
	unknownTimeLimits             // exact ones would gain as much as the proposed setting
	changeNeedsTimeLimits         // a row would win with exact ones
	tooFewGPUs
)

// concern returns the first that applies.
func (s *Steps) concern() concern {
	halvesDelay := 2*s.Proposed().amount(metrics.WorkDelay) < s.All[0].amount(metrics.WorkDelay)
	switch {
	case (s.lacksRecordedWaits() || s.facts().MissedCause != "") && !halvesDelay:
		return missedWaits
	case s.RestsOnTimeLimits():
		return unknownTimeLimits
	case s.facts().WithExactLimits != "":
		return changeNeedsTimeLimits
	case s.lacksGPUs():
		return tooFewGPUs
	}
	return noConcern
}

// lacksRecordedWaits reports whether the first step has under a fifth of the real mean wait. That no step helps then
// says little about the real scheduler.
func (s *Steps) lacksRecordedWaits() bool {
	const share = 0.2
	return s.All[0].amount("wait.mean_seconds") < share*s.facts().MissedWaitSeconds
}

// NeedsNodes reports whether the steps help little or not at all, although jobs are late, and a lack of GPUs causes most of
// their waiting.
func (s *Steps) NeedsNodes() bool {
	noStepHelps := s.Proposed() == s.All[0] && !s.LittleIsAtStake()
	return noStepHelps && s.waitsForGPUs() || s.lacksGPUs()
}

func (s *Steps) waitsForGPUs() bool {
	first := s.All[0]
	forGPUs := first.waitingSeconds(capacityWait)
	if first.limitLeavesNoGPUFree() || first.Runs[0].WaitingTime != nil && first.booksCluster() {
		forGPUs += first.waitingSeconds(quotaWait)
	}
	isMainCause := forGPUs > first.waitingSeconds(metrics.WaitingTotal)/2
	return isMainCause && s.OtherStart() == nil // no purchase rests on a guess
}

// lacksGPUs reports whether work is hours late for lack of GPUs under every row, and the verdict would lead away from that.
// One that keeps the scheduler does not, since the cause of waiting follows it, unless the cluster is overloaded.
func (s *Steps) lacksGPUs() bool {
	const hoursLate, longWait = 2 * 3600, 1800 // with a shorter p95 wait, a plan would buy nothing
	first := s.All[0]
	isLate := first.amount(metrics.WorkDelay) > hoursLate && first.amount("wait.p95_seconds") > longWait && first.mostUndoneJobs() == 0
	helpsMuch := func(row *Candidate) bool {
		canBeChosen := !s.IsOtherScheduler(row) || slices.Contains(s.FasterWhatIfs(), row)
		return row.HasFarLowerMean(first) || canBeChosen && farLowerDelay(row, first) != ""
	}
	staysLate := !slices.ContainsFunc(s.Rows(), helpsMuch)
	if !isLate || !staysLate || !s.waitsForGPUs() || s.facts().MissedWaitSeconds > 0 {
		return false
	}

	switch s.verdict() {
	case nothingHelps, fasterScheduler:
		return RunNotes([]*Candidate{first}).Only(notice.Overloaded).OfWeight(notice.MayReverse) != nil
	case clearChange:
		return clearlyLowerDelay(s.Proposed(), first) == ""
	}
	return true
}

// pointsToOtherScheduler reports whether a move is the only large lever, or gains more than the proposal does. No doubt may
// then push it under the table.
func (s *Steps) pointsToOtherScheduler() bool {
	first, reached := s.All[0].amount(metrics.WorkDelay), s.Reached().amount(metrics.WorkDelay)
	gainsMore := func(whatIf *Candidate) bool { return reached-whatIf.amount(metrics.WorkDelay) > first-reached }
	isLargest := s.Proposed() == s.All[0] || slices.ContainsFunc(s.FasterWhatIfs(), gainsMore)
	return isLargest && s.hasFasterScheduler() && s.concern() == noConcern
}

// LittleIsAtStake reports whether the first step finishes all jobs unaided, and within minutes of their ideal. No
// site changes its scheduler for that, however large a share of the delay would go.
func (s *Steps) LittleIsAtStake() bool { return s.hasLittleDelay() && !s.otherStartNeedsChange() }

func (s *Steps) hasLittleDelay() bool {
	first := s.All[0]
	return first.isNegligible(max(first.amount(metrics.WorkDelay), first.amount(metrics.JobDelay))) && !first.hasOtherFaults()
}

func (s *Steps) otherStartNeedsChange() bool {
	return s.OtherStart() != nil && s.OtherStart().NeedsChange
}

// NeedsChange reports whether the headline proposes a change with more than a little to gain.
func (s *Steps) NeedsChange() bool {
	return s.Proposed() != s.All[0] && !s.LittleIsAtStake() && (s.combined != nil || !s.gainsLittle())
}

// gainsLittle reports whether the proposed row is not worth its trouble.
func (s *Steps) gainsLittle() bool {
	first, proposed := s.All[0], s.Proposed()
	isTopology := proposed.Step() == metrics.TopologyStep // which is hard to undo
	switch {
	case isTopology && s.BeginsAtToday():
		return !proposed.OutweighsRisk(first)
	case first.hasOtherFaults():
		return false
	case isTopology && s.IsConditional():
		return proposed.GainsOnlyMinutes(first)
	case clearlyLowerDelay(proposed, first) != "":
		return first.isNegligible(proposed.largerGain(first)) && !s.otherStartNeedsChange()
	}

	// Five replays can part by chance, so a gain of under a quarter must show in the work delay.
	return proposed.GainsOnlyMinutes(first) || s.BeginsAtToday() && compared(proposed, first).WorkDelay != A
}

// lengthenedDelay returns the metric of a delay that the proposed row lengthens, if it only ends the blockings of the first, or
// pays for its gain with that delay. Otherwise it is "".
func (s *Steps) lengthenedDelay() string {
	first, proposed := s.All[0], s.Proposed()
	c := compared(proposed, first)
	winsByDelay, onlyEndsBlocking := c.Winner == A && !c.Outright, c.Winner != A && first.Interventions() > 0
	switch {
	case winsByDelay && proposed.trades(metrics.JobDelay, first):
		return metrics.JobDelay
	case winsByDelay && proposed.trades(metrics.WorkDelay, first), onlyEndsBlocking && c.WorkDelay == B:
		return metrics.WorkDelay
	case onlyEndsBlocking && c.JobDelay == B:
		return metrics.JobDelay
	}
	return ""
}

// RestsOnGuess reports whether the headline proposes a step that beats an earlier one with the help of guessed models.
func (s *Steps) RestsOnGuess() bool {
	switch s.Proposed() {
	case s.Borrowing, s.setting:
		return false
	case s.combined:
		return s.combinedRestsOnGuess()
	}
	enough := s.All[s.Enough]
	return slices.ContainsFunc(s.All[:s.Enough], func(c *Candidate) bool { return beats(enough, c) && enough.LeadsByGuess(c) })
}

// stepsWithoutGain returns the steps after the one that is enough, but for topology if the probes say more about that.
func (s *Steps) stepsWithoutGain() []*Candidate {
	return lists.Filter(s.All[s.Enough+1:], func(c *Candidate) bool { return c.Step() != metrics.TopologyStep || len(s.Probes()) == 0 })
}
