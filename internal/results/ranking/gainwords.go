package ranking

import (
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func lateBy(metric string, c *Candidate) string {
	return fmt.Sprintf("%s finishes %s late", lateSubjects[metric], rounded(c, metric))
}

// changeOf words one delay before and after a step, with a further unit if they would round alike.
func changeOf(metric string, before, after *Candidate) string {
	format := tableprint.Rounded
	if rounded(before, metric) == rounded(after, metric) {
		format = tableprint.Duration
	}
	return fmt.Sprintf("%s finishes %s late instead of %s", lateSubjects[metric], after.meanText(metric, format), before.meanText(metric, format))
}

// HasDrawback reports whether a change loses in some measure.
func HasDrawback(before, after *Candidate) bool { return drawbackOf(before, after) != "" }

// drawbackOf continues a clause on a gain with the measure in which the change loses. It returns "" if there is none.
func drawbackOf(before, after *Candidate) string {
	const but = "; but with it, "
	switch c := compared(after, before); {
	case c.Undone == B: // the delays leave those jobs out, and so look better than they are
		return but + jobs(after.mostUndoneJobs()) + " can never finish"
	case c.WorkDelay == B, c.JobDelay == A && before.hasLessMeanDelay(after) && after.trades(metrics.WorkDelay, before):
		return but + changeOf(metrics.WorkDelay, before, after)
	case c.JobDelay == B, after.hasFarLongerJobDelay(before):
		return but + changeOf(metrics.JobDelay, before, after)
	}
	return ""
}

// Blocking is a clause on a candidate with Interventions.
func (c *Candidate) Blocking() string {
	counts := observations(metrics.Interventions, c.Runs...)
	affected := len(lists.Filter(counts, func(n float64) bool { return n > 0 }))
	if affected < len(counts) {
		return fmt.Sprintf("gangs block each other in %d of %d replays", affected, len(counts))
	}
	if c.Interventions() == 1 {
		return "gangs block each other once"
	}
	return "gangs block each other " + text.Count(c.Interventions(), "time")
}

// saving prices the badput that a step avoids. It returns "" without prices or without a saving. Only the first replay
// measures badput, so beside a small gain in work delay the difference is mostly chance, and gets no price either.
func saving(before, after *Candidate) string {
	const cost = "cost.badput"
	saved := before.amount(cost) - after.amount(cost)
	isClearGain := clearlyLowerDelay(after, before) == metrics.WorkDelay || compared(after, before).Outright
	if saved < 1 || !isClearGain || before.stopsEarly() || after.stopsEarly() || before.RestsOnHold() {
		return ""
	}
	currency := Currency(after.Runs[0])
	worth := tableprint.Money(math.Round(saved), currency)
	if currency == "" {
		worth += " at your price"
	}
	return fmt.Sprintf("the changes avoid %s idle or stalled GPU-hours, worth %s", hours(before.amount(badputMetric)-after.amount(badputMetric)), worth)
}
