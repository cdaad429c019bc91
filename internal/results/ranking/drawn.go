package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has what only the charts of a comparison need.

// DrawnRows returns the row that a headline names first, and then those against which a chart may set it: today's, the baseline
// and the other offered ones. The row that matches the log stands for today's, since a reader takes the difference for the gain of
// their cluster.
func (h *Headline) DrawnRows() []*Candidate {
	first := h.rowToUse()
	if first == NoRow {
		first = h.named[0]
	}
	positions := lists.Filter([]int{first, h.contest.startingRow(), h.baseline}, func(row int) bool { return row != NoRow })
	return slices.Concat(lists.Map(positions, h.contest.row), h.Offered())
}

// Pair returns the first two of the DrawnRows of a comparison, or else its best rows. A row that ignores the site's limits is never
// the next best, since the site cannot have its figures. A finding without a further row has only the first.
func Pair(f *Finding) []*Candidate {
	rows := lists.Filter(Ordered(f), func(c *Candidate) bool { return !slices.Contains(f.ineligible, c) })
	if f.headline != nil {
		rows = append(f.headline.DrawnRows(), rows...)
	}

	other := slices.IndexFunc(rows, func(c *Candidate) bool { return c.Runs[0] != rows[0].Runs[0] })
	if other < 0 {
		return rows[:1]
	}
	return []*Candidate{rows[0], rows[other]}
}

// Choice returns the one row that the headline of a comparison advises, or nil.
func Choice(f *Finding) *Candidate {
	if !f.offersChoice() {
		return nil
	}
	return f.headline.Choice()
}

// ClosestToLog returns the row of a comparison whose replay matches the log, if the site's scheduler is not known. It may be nil.
func ClosestToLog(f *Finding) *Candidate {
	if !f.offersChoice() || f.headline.contest.closest == NoRow {
		return nil
	}
	return f.headline.contest.row(f.headline.contest.closest)
}

// QuotesJobDelay reports whether the answer to a comparison speaks of the job delay, as it does if only that differs clearly.
func QuotesJobDelay(f *Finding) bool {
	return f.offersChoice() && f.headline.Words("", nil).QuotesJobDelay
}

// TopologyGainsLittle reports whether the recommended changes lack topology, and its step shortens neither delay clearly.
func (s *Steps) TopologyGainsLittle() bool {
	at := slices.IndexFunc(s.All, func(c *Candidate) bool { return c.Step() == metrics.TopologyStep })
	if at < 1 || !s.NeedsChange() || s.Recommended == s.All[at] || s.advisesTopology() {
		return false
	}
	for _, delay := range []string{metrics.WorkDelay, metrics.JobDelay} {
		before, after := s.All[at-1].Observations(delay), s.All[at].Observations(delay)
		if before == nil || after == nil || metrics.ClearlyLonger(stats.Mean(before), stats.Mean(after)) {
			return false
		}
	}
	return true
}

// Shows reports whether some candidate has enough of a figure to deserve a panel of a chart.
func (f *Figure) Shows(all []*Candidate) bool {
	if f == Slowdown {
		return SlowdownMatters(all)
	}
	for _, c := range all {
		value, isKnown := f.Of(c)
		isPetty := f != Requeues && value < leastIdleShare*c.Amount(submittedWork)
		if isKnown && !isPetty && f.Format(value) != f.Format(f.floor) {
			return true
		}
	}
	return false
}

// FirstRunOf returns the first run of today's cluster with its demand, which a baseline stores beside the runs.
func FirstRunOf(b *metrics.Baseline) *metrics.Run {
	run := *b.Runs[0]
	run.Demand, run.DemandByModel = b.Demand, b.DemandByModel
	return &run
}
