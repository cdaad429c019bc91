package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A rival is a row that is better than the proposed one in some respect, and yet does not replace it.

// rivals returns the rows that might be proposed in place of the step that is enough.
func (s *Steps) rivals() []*Candidate {
	rivals := s.All[s.Enough+1:]
	if s.Enough == 0 && s.Borrowing != nil && !s.BorrowingHelps() {
		rivals = append([]*Candidate{s.Borrowing}, rivals...)
	}
	if s.Proposed() == s.All[0] && s.setting != nil {
		rivals = append(slices.Clone(rivals), s.setting)
	}

	// A small gain at a far higher cost is nothing to weigh.
	enough := s.All[s.Enough]
	return lists.Filter(rivals, func(row *Candidate) bool {
		return clearlyLowerDelay(row, enough) != "" || row.hasLessOfBothDelays(enough) || !row.hasFarLongerJobDelay(enough)
	})
}

// rivalTradeOff is a clause on the first rival that shortens one delay although it does not win, or "".
func (s *Steps) rivalTradeOff() string {
	enough := s.All[s.Enough]
	for _, row := range s.rivals() {
		if c := compared(row, enough); c.WorkDelay == A || c.JobDelay == A {
			return s.tradeOffOf(row)
		}
	}
	return ""
}

func (s *Steps) tradeOffOf(rival *Candidate) string {
	enough := s.All[s.Enough]
	subject := s.Noun(rival) + " is a trade-off"
	if rival == s.setting {
		subject = "it is a trade-off " + s.Noun(rival)
	}
	return subject + ": " + Gain(enough, rival) + s.guessClauseIf(rival.LeadsByGuess(enough))
}

// rival describes the first of the rivals that is better in some respect but does not win, or returns "".
func (s *Steps) rival() string {
	enough := s.All[s.Enough]
	for _, later := range s.rivals() {
		guess := s.guessClauseIf(later.LeadsByGuess(enough))
		c := compared(later, enough)
		if c.Winner == A && s.Enough > 0 {
			return text.Sentence("with " + s.Noun(later) + " too, " + Gain(enough, later) + guess)
		}
		if c.WorkDelay == A || c.JobDelay == A {
			return text.Sentence(s.tradeOffOf(later))
		}
		for _, metric := range []string{metrics.WorkDelay, metrics.JobDelay} {
			_, overlaps := lowerDelay(metric, later, enough)
			isWorthNaming := later.amount(metric) < clearShare*enough.amount(metric) || metric == metrics.WorkDelay && later.hasLessMeanDelay(enough)
			if overlaps && isWorthNaming {
				return s.overlapOf(later, enough, metric)
			}
		}
	}
	return ""
}

// overlapOf words a lower mean that may be chance. It asks for more replays where the command has not added them itself.
func (s *Steps) overlapOf(row, other *Candidate, metric string) string {
	sentence := "With " + s.Noun(row) + ", " + changeOf(metric, other, row) + s.guessClauseIf(row.LeadsByGuess(other)) + ", but the replays overlap"
	if row.mayBeFarAhead(other) {
		sentence += fmt.Sprintf("; try --replays %d", ManyReplays)
	}
	return sentence + "."
}

// Unsettled words the UnsettledRow of stored steps that propose no combination, or is "".
func (s *Steps) Unsettled() string {
	row := s.UnsettledRow()
	if row == nil || s.Reached() == s.combined {
		return ""
	}
	return s.overlapOf(row, s.Reached(), metrics.WorkDelay)
}

// ManyReplays is the number of replays with which a comparison is repeated if it NeedsMoreReplays.
const ManyReplays = 20

// UnsettledRow returns a row that the answer cannot propose because its few replays overlap, although it is far better than
// the proposal, or is a single step that does as well as a proposed combination. It is nil if there is none, also among the
// rows that TryLevers has tried and left out.
func (s *Steps) UnsettledRow() *Candidate {
	if s.LittleIsAtStake() {
		return nil
	}

	reached := s.Reached()
	for _, row := range slices.Concat(s.Rows(), s.tried) {
		canBeProposed := !s.IsOtherScheduler(row) && row != s.exactTimes
		maySuffice := reached == s.combined && slices.Contains(s.All, row) && row.mayBeFarAhead(s.All[0]) && !reached.HasFarLowerMean(row)
		if canBeProposed && row.mayBeFarAhead(reached) || maySuffice {
			return row
		}
	}
	return nil
}

// NeedsMoreReplays reports whether chance may decide the answer: there is an UnsettledRow, the figures of a proposal may be a
// lucky draw, or there is none although a row has a lower mean.
func (s *Steps) NeedsMoreReplays() bool {
	first := s.All[0]
	switch {
	case s.UnsettledRow() != nil:
		return true
	case s.NeedsChange():
		return s.Reached().variesWidely() || first.variesWidely() && !first.RestsOnHold() // no replay settles when somebody steps in
	}
	return !s.LittleIsAtStake() && slices.ContainsFunc(slices.Concat(s.rivals(), s.tried), func(row *Candidate) bool { return row.mayBeLower(first) })
}

// variesWidely reports whether the work delay of one of a few replays is over twice that of another, and minutes longer.
func (c *Candidate) variesWidely() bool {
	delays := observations(metrics.WorkDelay, c.Runs...)
	if len(delays) < 2 || len(delays) >= ManyReplays {
		return false
	}
	return slices.Max(delays) > max(2*slices.Min(delays), slices.Min(delays)+fewMinutes)
}

// mayBeFarAhead reports whether a row has a far lower mean work delay than another, in a few replays that overlap.
func (c *Candidate) mayBeFarAhead(other *Candidate) bool {
	return c.mayBeLower(other) && c.HasFarLowerMean(other)
}

func (c *Candidate) mayBeLower(other *Candidate) bool {
	_, overlaps := lowerDelay(metrics.WorkDelay, c, other)
	return overlaps && c.hasLessMeanDelay(other) && !c.GainsOnlyMinutes(other) && len(c.Runs[0].Replays) < ManyReplays
}
