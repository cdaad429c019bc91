package ranking

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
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

// FasterWhatIfs returns those that finish as many jobs as the proposed row, and lead it in one delay.
// Nobody moves to another scheduler for a few minutes, for half as much work delay again, or to one under which gangs block each other more often.
func (s *Steps) FasterWhatIfs() []*Candidate {
	if s.LittleIsAtStake() {
		return nil
	}
	proposed := s.Recommended
	return lists.Filter(s.whatIfs(), func(c *Candidate) bool {
		costsMuch := c.amount(metrics.WorkDelay) > float64(mostWorkDelayRise*proposed.amount(metrics.WorkDelay))+fewMinutes
		lead := leadOf(c, proposed)
		siteMayHaveIt := lead == metrics.JobDelay && s.facts().HasFairShare // which shortens that delay, and which today's row lacks
		return lead != "" && !siteMayHaveIt && !costsMuch && compared(c, proposed).Undone != B && c.Interventions() <= proposed.Interventions()
	})
}

// WhatIfsToReplay returns those that seem faster than the recommended row, which one replay can show by chance.
func (s *Steps) WhatIfsToReplay() []*Candidate {
	return lists.Filter(s.FasterWhatIfs(), func(c *Candidate) bool { return c.Runs[0].RanOnce() })
}

// leadOf returns the delay for which a what-if is worth naming beside a row, or "". It must be far lower, unless the
// what-if also keeps gangs from blocking each other.
func leadOf(whatIf, row *Candidate) string {
	far, c := farLowerDelay(whatIf, row), compared(whatIf, row)
	endsBlocking := c.Winner == A && row.Interventions() > 0 && whatIf.Interventions() == 0
	switch {
	case far != "" || !endsBlocking:
		return far
	case clearlyLowerDelay(whatIf, row) != "":
		return clearlyLowerDelay(whatIf, row)
	case c.WorkDelay == A:
		return metrics.WorkDelay
	case c.JobDelay == A:
		return metrics.JobDelay
	}
	return ""
}

// LacksTimeLimits reports whether the candidate's scheduler plans with time limits, and has to assume those of most jobs.
func (c *Candidate) LacksTimeLimits() bool {
	const most = 0.5
	estimates := c.setup().Estimates
	return estimates != nil && !estimates.Actual && estimates.WithoutLimit > most
}

// FasterScheduler names the best of the FasterWhatIfs, or says why its lead may not be real. It is "" if there is none.
func (s *Steps) FasterScheduler() string {
	faster, proposed := s.FasterWhatIfs(), s.Recommended
	if len(faster) == 0 {
		return ""
	}

	fastest := slices.MinFunc(faster, byAmount(metrics.WorkDelay))
	doesAsWell := func(whatIf *Candidate) bool {
		c := compared(whatIf, fastest)
		return whatIf == fastest || whatIf.isKueue() && c.WorkDelay == Neither && c.JobDelay == Neither && !c.Overlap
	}
	best := faster[slices.IndexFunc(faster, doesAsWell)] // Kueue needs no topology then
	metric := leadOf(best, cmp.Or(s.exactTimes, proposed))
	if metric == "" {
		lead := leadOf(best, proposed)
		return "Add the jobs' time limits to the log: with exact ones, " + lateBy(lead, s.exactTimes) + ", and under " + best.Name + " " + rounded(best, lead) + "."
	}
	gain := changeOf(metric, proposed, best)
	if proposed != s.All[0] && s.exactTimes == nil {
		gain += " with the change"
	}
	if s.exactTimes != nil {
		today := text.Span([]float64{proposed.amount(metric), s.exactTimes.amount(metric)}, tableprint.Rounded)
		gain = lateBy(metric, best) + " instead of " + today + " (the log lacks time limits)"
	}
	if farLowerDelay(best, proposed) == "" { // the small lead alone would be no reason
		gain = "gangs never block each other, and " + gain
	}
	gain += s.guessClauseIf(best.LeadsByGuess(proposed))
	drawback := drawbackOf(proposed, best)
	if drawback == "" && best.trades(metrics.WorkDelay, proposed) {
		drawback = "; but with it, " + changeOf(metrics.WorkDelay, proposed, best)
	}
	return "Under " + best.Name + ", " + gain + cmp.Or(drawback, starvationUnder(best, proposed)) + "."
}

// starvationUnder continues the gain of a what-if with the longest wait, if that doubles and rises by over a day. A scheduler
// without reservations gains on average by passing over the largest jobs. It returns "" otherwise.
func starvationUnder(whatIf, today *Candidate) string {
	const longest, day = "wait.max_seconds", 24 * 3600
	before, after := today.amount(longest), whatIf.amount(longest)
	if !today.has(longest) || after <= max(2*before, before+day) {
		return ""
	}
	return "; but the longest wait rises from " + rounded(today, longest) + " to " + rounded(whatIf, longest)
}
