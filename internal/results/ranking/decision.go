package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file decides what the headline of the steps says, and stepwords.go words it. A headline has a verdict on the
// rows, unless a concern (concerns.go) comes first.

type verdict int

const (
	// A row beats the first step.
	clearChange         verdict = iota
	costlyChange                // it lengthens the other delay
	littleGain                  // it is not worth its trouble
	luckyGain                   // only on today's number of nodes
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
	case s.facts().GainsAtOneSize:
		return luckyGain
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

// NeedsChange reports whether the headline proposes a change with more than a little to gain.
func (s *Steps) NeedsChange() bool {
	isWorthIt := !s.LittleIsAtStake() && !s.facts().GainsAtOneSize
	return s.Proposed() != s.All[0] && isWorthIt && (s.combined != nil || !s.gainsLittle())
}

// ProposesTopologyAlone reports whether a known scheduler needs topology for its delays, although that avoids hardly any stall, and no
// lever that can be undone gains.
func (s *Steps) ProposesTopologyAlone() bool {
	first := s.All[0]
	isTopology := s.Proposed().Step() == metrics.TopologyStep && s.combined == nil && s.topologyOnlyFits()
	return isTopology && s.BeginsAtToday() && s.NeedsChange() && !first.hasOtherFaults() && !s.gainsWithoutTopology()
}

func (s *Steps) gainsWithoutTopology() bool {
	helps := func(row *Candidate) bool { return row.Step() != metrics.TopologyStep && s.All[0].yieldsTo(row) }
	return s.BorrowingHelps() || slices.ContainsFunc(s.All[1:], helps)
}

// HasLever reports whether the Headline offers a change, a trade-off or a move, and no concern comes before it.
func (s *Steps) HasLever() bool {
	return s.concern() == noConcern && (s.NeedsChange() || s.OffersOnlyATradeOff() || s.pointsToOtherScheduler())
}

// LeadsWithChange reports whether the headline needs a change, and no concern about the GPUs or the recorded waits comes before it.
func (s *Steps) LeadsWithChange() bool {
	return s.NeedsChange() && !slices.Contains([]concern{oneBurst, tooFewGPUs, missedWaits, unclearWaits, noRealWaits}, s.concern())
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

// GainsOnlyByGuess reports whether the headline RestsOnGuess, and no row before topology beats the first step.
func (s *Steps) GainsOnlyByGuess() bool {
	return s.NeedsChange() && s.RestsOnGuess() && !s.gainsWithoutTopology()
}

// stepsWithoutGain returns the steps after the one that is enough, but for topology if the probes say more about that.
func (s *Steps) stepsWithoutGain() []*Candidate {
	return lists.Filter(s.All[s.Enough+1:], func(c *Candidate) bool { return c.Step() != metrics.TopologyStep || len(s.Probes()) == 0 })
}
