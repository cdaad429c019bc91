package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A what-if is a scheduler that the site is known not to run. It never leads, and so has one replay at first. But an
// answer must not pass over one that is far faster.

// whatIfs returns the last of Rows.
func (s *Steps) whatIfs() []*Candidate {
	if !s.BeginsAtToday() {
		return nil
	}
	return s.others
}

// FasterWhatIfs returns those that win against the recommended row, and are far ahead of it in one delay. Nobody moves to another
// scheduler for a few minutes, or to one under which gangs block each other more often or a job starves.
func (s *Steps) FasterWhatIfs() []*Candidate {
	if s.LittleIsAtStake() {
		return nil
	}
	return lists.Filter(s.whatIfs(), func(c *Candidate) bool {
		lead := farLowerDelay(c, s.Recommended)
		siteMayHaveIt := lead == metrics.JobDelay && s.facts().HasFairShare // which shortens that delay, and which today's row lacks
		hasFault := c.Interventions() > s.Recommended.Interventions() || starvesAJob(c, s.Recommended)
		return lead != "" && beats(c, s.Recommended) && !siteMayHaveIt && !hasFault
	})
}

// WhatIfsToReplay returns those that seem faster than the recommended row, which one replay can show by chance.
func (s *Steps) WhatIfsToReplay() []*Candidate {
	return lists.Filter(s.FasterWhatIfs(), func(c *Candidate) bool { return c.Runs[0].RanOnce() })
}

// LacksTimeLimits reports whether the candidate's scheduler plans with time limits, and has to assume those of most jobs.
func (c *Candidate) LacksTimeLimits() bool {
	const most = 0.5
	estimates := c.setup().Estimates
	return estimates != nil && !estimates.Actual && estimates.WithoutLimit > most
}

// FasterScheduler is a sentence on the best of the FasterWhatIfs, or "" if there is none.
func (s *Steps) FasterScheduler() string {
	faster := s.FasterWhatIfs()
	if len(faster) == 0 {
		return ""
	}

	// The what-ifs are in the order of their complexity, so the first that the fastest does not beat is enough.
	fastest := slices.MinFunc(faster, byAmount(metrics.WorkDelay))
	best := faster[slices.IndexFunc(faster, func(c *Candidate) bool { return !beats(fastest, c) })]
	delays := delaysClause(metrics.DelaysOf(best.Runs[0].Metrics))
	switch {
	case s.exactTimes != nil && farLowerDelay(best, s.exactTimes) == "":
		return fmt.Sprintf("Add the jobs' time limits to the log, as %s may lead only for lack of them.", best.Name)
	case best.LeadsByGuess(s.Recommended):
		return fmt.Sprintf("If you move to %s and your jobs use the network as guessed, %s.", best.Name, delays)
	}
	return fmt.Sprintf("If you move to %s, %s.", best.Name, delays)
}

// starvesAJob reports whether the longest wait doubles and rises by over a day. A scheduler without reservations gains on average by
// passing over the largest jobs.
func starvesAJob(whatIf, today *Candidate) bool {
	const longest, day = "wait.max_seconds", 24 * 3600
	before := today.amount(longest)
	return today.has(longest) && whatIf.amount(longest) > max(2*before, before+day)
}
