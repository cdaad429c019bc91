package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Proposed returns the row that the headline proposes, which is the first step if nothing helps. The largest gain leads.
func (s *Steps) Proposed() *Candidate {
	single := s.singleLever()
	if s.combined == nil {
		return single
	}

	first := s.All[0]
	gainOf := func(c *Candidate) float64 { return first.amount(metrics.WorkDelay) - c.amount(metrics.WorkDelay) }
	addsMuch := s.combined.HasFarLowerMean(single) && gainOf(single) < (1-leastShare)*gainOf(s.combined)
	fallsShort := needsBoth(s.combined, single, first) || curesJobDelay(s.combined, single, first)
	if single == first || s.leversDisagree() || fallsShort || addsMuch && s.combinedAddsSeveral(single) {
		return s.combined
	}
	return single
}

// curesJobDelay reports whether one change lengthens today's job delay, and two together clearly shorten it and keep most of the gain in work delay.
func curesJobDelay(both, one, today *Candidate) bool {
	gainOf := func(c *Candidate) float64 { return today.amount(metrics.WorkDelay) - c.amount(metrics.WorkDelay) }
	jobDelay := today.amount(metrics.JobDelay)
	isCured := one.amount(metrics.JobDelay) > jobDelay && both.amount(metrics.JobDelay) < clearShare*jobDelay
	return isCured && gainOf(both) > clearShare*gainOf(one)
}

// combinedAddsSeveral reports whether the combined row adds a setting and a further change to a row. A headline has no room
// for those after that row's gain.
func (s *Steps) combinedAddsSeveral(row *Candidate) bool {
	return row != s.setting && s.combined.step().Setting != "" && len(s.Changes(s.combined)) > len(s.Changes(row))+1
}

// Reached returns the row of the headline's last figure. That is the combined row if the headline continues with it, and
// otherwise the proposed one. The rest of the answer is about this row.
func (s *Steps) Reached() *Candidate {
	if s.combinedClause() != "" {
		return s.combined
	}
	return s.Proposed()
}

// singleLever returns the best of the rows that combine nothing. A setting counts only if a combination has it too, so
// that the combination always adds to the result.
func (s *Steps) singleLever() *Candidate {
	lever := s.largerLever()
	if s.setting == nil || !beats(s.setting, lever) {
		return lever
	}
	if s.combined != nil && s.combined.step().Setting != s.setting.step().Setting {
		return lever
	}
	return s.setting
}

// leversDisagree reports whether borrowing and the steps both help, and each is the better in one delay.
func (s *Steps) leversDisagree() bool {
	if !s.BorrowingHelps() || s.chosen() == s.All[0] {
		return false
	}
	c := compared(s.Borrowing, s.chosen())
	return c.WorkDelay != Neither && c.JobDelay == -c.WorkDelay
}

// needsBoth reports whether two changes together beat today's work delay, and one alone has under half of that gain.
func needsBoth(both, one, today *Candidate) bool {
	gainOf := func(c *Candidate) float64 { return today.amount(metrics.WorkDelay) - c.amount(metrics.WorkDelay) }
	c := compared(both, today)
	return c.Winner == A && c.WorkDelay == A && !both.trades(metrics.JobDelay, today) && gainOf(both) > 2*gainOf(one)
}

// largerLever returns the chosen step or borrowing.
func (s *Steps) largerLever() *Candidate {
	chosen := s.chosen()
	if !s.BorrowingHelps() {
		return chosen
	}
	c := compared(s.Borrowing, chosen)
	if c.Winner == A || c.Winner == Neither && s.Borrowing.hasLessOfBothDelays(chosen) {
		return s.Borrowing
	}
	return chosen
}

// hasLessOfBothDelays compares the sums of the two delays. If those are close, their products tell which has lost the
// larger share.
func (c *Candidate) hasLessOfBothDelays(other *Candidate) bool {
	work, job := c.amount(metrics.WorkDelay), c.amount(metrics.JobDelay)
	otherWork, otherJob := other.amount(metrics.WorkDelay), other.amount(metrics.JobDelay)
	if FarApart(work+job, otherWork+otherJob) {
		return work+job < otherWork+otherJob
	}
	return work*job < otherWork*otherJob
}

// BorrowingHelps reports whether the row of borrowing beats the first step.
func (s *Steps) BorrowingHelps() bool { return s.Borrowing != nil && prevails(s.Borrowing, s.All[0]) }

// chosen returns the step that is enough, or Kueue alone if that does as well without packing.
func (s *Steps) chosen() *Candidate {
	enough, alone := s.All[s.Enough], s.kueueAlone
	if enough.Step() != metrics.GangStep || alone == nil || alone.Interventions() > 0 {
		return enough
	}
	mayBeBetter := func(step *Candidate) bool {
		c := compared(step, alone)
		mayLead := c.Overlap && step.hasLessOfBothDelays(alone)
		return mayLead || slices.Contains([]Side{c.JobDelay, c.WorkDelay, c.Undone}, A)
	}
	if slices.ContainsFunc(s.All[s.Enough:], mayBeBetter) {
		return enough
	}
	return alone
}
