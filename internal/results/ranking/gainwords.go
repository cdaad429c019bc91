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

// lateBetween gives the range of a candidate's work delay and another.
func lateBetween(c *Candidate, otherSeconds float64) string {
	return "work finishes " + text.Span([]float64{c.amount(metrics.WorkDelay), otherSeconds}, tableprint.Rounded) + " late"
}

// changeOf words one delay before and after a step, with a further unit if they would round alike.
func changeOf(metric string, before, after *Candidate) string {
	format := tableprint.Rounded
	if rounded(before, metric) == rounded(after, metric) {
		format = tableprint.Duration
	}
	return fmt.Sprintf("%s finishes %s late instead of %s", lateSubjects[metric], after.meanText(metric, format), before.meanText(metric, format))
}

// Gain is a clause on the measure in which a change gains most clearly, and on any in which it loses.
func Gain(before, after *Candidate) (gain string) {
	c := compared(after, before)
	switch {
	case c.Outright && c.Undone == A && after.mostUndoneJobs() == 0 && before.mostUndoneJobs() > 0:
		return fmt.Sprintf("all jobs then finish, while %s (%s GPU-hours) never can now", jobs(before.mostUndoneJobs()), hours(before.amount(metrics.UndoneWork)))
	case c.Outright && c.Undone == A:
		return fmt.Sprintf("%s GPU-hours stay undone instead of %s", hours(after.amount(metrics.UndoneWork)), hours(before.amount(metrics.UndoneWork)))
	case c.WorkDelay == A:
		gain = changeOf(metrics.WorkDelay, before, after)
	case c.JobDelay == A:
		gain = changeOf(metrics.JobDelay, before, after)
	case before.Interventions() > after.Interventions():
		gain = "without that, " + before.Blocking()
		if after.HasFarLowerMean(before) {
			gain += ", and " + changeOf(metrics.WorkDelay, after, before)
		}
	case after.hasLessMeanDelay(before):
		gain = changeOf(metrics.WorkDelay, before, after)
	case after.HasLowerMean(before):
		gain = changeOf(metrics.JobDelay, before, after)
	default:
		return lateness([]*Candidate{after})
	}
	return gain + drawbackOf(before, after)
}

// Harm is a clause on the delay by which a change Harms today's row.
func Harm(today, change *Candidate) string { return changeOf(change.harmedDelay(today), today, change) }

// HasDrawback reports whether the Gain of a change names a measure in which it loses.
func HasDrawback(before, after *Candidate) bool { return drawbackOf(before, after) != "" }

// HasLargeDrawback reports whether a change HasDrawback, and that is more than a few minutes of delay. A third more
// job delay is not large for half the work delay.
func HasLargeDrawback(before, after *Candidate) bool {
	halvesWorkDelay := 2*after.amount(metrics.WorkDelay) < before.amount(metrics.WorkDelay)
	isOutweighed := halvesWorkDelay && clearShare*after.amount(metrics.JobDelay) < before.amount(metrics.JobDelay)
	costsDelay := before.largerGain(after) > fewMinutes && !isOutweighed
	return HasDrawback(before, after) && (costsDelay || compared(after, before).Undone == B)
}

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

// UnnamedCost continues the Gain of a change with a mean delay that rises, although too little to lose. It returns "" if there is none.
func UnnamedCost(before, after *Candidate) string {
	for _, metric := range []string{metrics.JobDelay, metrics.WorkDelay} {
		if after.trades(metric, before) && drawbackOf(before, after) == "" {
			return "; but with it, " + changeOf(metric, before, after)
		}
	}
	return ""
}

// LongerTail continues the Gain of a change with the p95 wait, if that doubles and rises by over an hour. Both mean delays can hide
// that. It returns "" otherwise, and if the gain has a cost already.
func LongerTail(before, after *Candidate) string {
	const p95, hour = "wait.p95_seconds", 3600
	isFarLonger := after.amount(p95) > max(2*before.amount(p95), before.amount(p95)+hour)
	if !isFarLonger || !before.has(p95) || drawbackOf(before, after)+UnnamedCost(before, after) != "" {
		return ""
	}
	return "; but the p95 wait rises from " + rounded(before, p95) + " to " + rounded(after, p95)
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
func saving(subject string, before, after *Candidate) string {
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
	return fmt.Sprintf("%s avoids %s idle or stalled GPU-hours, worth %s.", subject, hours(before.amount(badputMetric)-after.amount(badputMetric)), worth)
}
