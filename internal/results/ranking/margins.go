package ranking

import "github.com/gangplan/gangplan/internal/results/metrics"

// Compare says whether two delays differ. This file says whether they differ by enough to act on.

const (
	clearShare = 0.75 // of a delay, below which a gain is worth naming although it may be chance
	fewMinutes = 300  // seconds
)

// HasFarLowerMean reports whether the mean work delay is a quarter below another's, whether or not the replays overlap.
func (c *Candidate) HasFarLowerMean(other *Candidate) bool {
	own, others := c.Amount(metrics.WorkDelay), other.Amount(metrics.WorkDelay)
	return FarApart(own, others) && own < clearShare*others
}

// farJobShare is the clearShare of a job delay that justifies another scheduler. It must halve, because a few starved jobs can move it.
const farJobShare = 0.5

// clearlyLowerDelay returns the metric of a delay that is clearly lower than another row's, or "". The work delay must fall by a quarter,
// and the job delay below some share.
func clearlyLowerDelay(c, other *Candidate, jobShare float64) string {
	switch sides := compared(c, other); {
	case sides.WorkDelay == A && c.Amount(metrics.WorkDelay) < clearShare*other.Amount(metrics.WorkDelay):
		return metrics.WorkDelay
	case sides.JobDelay == A && c.Amount(metrics.JobDelay) < jobShare*other.Amount(metrics.JobDelay):
		return metrics.JobDelay
	}
	return ""
}

// isAheadInSomeMeasure is false if another candidate ties with this one, or beats it without a trade-off.
func (c *Candidate) isAheadInSomeMeasure(other *Candidate) bool {
	sides := compared(c, other)
	return sides.WorkDelay == A || sides.JobDelay == A || sides.Undone == A || sides.Speed == A
}

// prevails reports whether a change beats a row, or outweighs its cost.
func prevails(change, row *Candidate) bool { return beats(change, row) || change.outweighsCost(row) }

// outweighsCost reports whether a change halves the work delay, and lengthens the job delay by so little that nobody would
// call it a trade-off.
func (c *Candidate) outweighsCost(before *Candidate) bool {
	sides := compared(c, before)
	halves := sides.WorkDelay == A && 2*c.Amount(metrics.WorkDelay) < before.Amount(metrics.WorkDelay)
	costsLittle := !c.tradesJobDelay(before) && !c.hasFarLongerJobDelay(before)
	return halves && sides.JobDelay == B && costsLittle && sides.Undone != B
}

// WaitsLong reports whether the p95 wait exceeds the default target of a plan, which would otherwise buy nothing.
func (c *Candidate) WaitsLong() bool {
	const target = 1800
	return c.Amount("wait.p95_seconds") > target
}

// DifferTwofold reports whether one of two delays, in seconds, is over twice the other, and they are FarApart.
func DifferTwofold(a, b float64) bool { return FarApart(a, b) && max(a, b) > 2*min(a, b) }

// hasOtherFaults reports whether a change could cure more than the delays.
func (c *Candidate) hasOtherFaults() bool { return c.Interventions() > 0 || c.mostUndoneJobs() > 0 }

// isNegligible reports whether some seconds of delay are a few minutes at most, and little against the candidate's completion time.
func (c *Candidate) isNegligible(seconds float64) bool {
	const mostShare = 0.05
	return seconds < fewMinutes && seconds < mostShare*c.Amount(completion)
}

// tradesJobDelay reports whether that mean rises by a twentieth, and by over a tenth of what the work delay falls. Replays
// that overlap do not show such a rise to be chance.
func (c *Candidate) tradesJobDelay(before *Candidate) bool {
	own := c.Amount(metrics.JobDelay)
	rise := own - before.Amount(metrics.JobDelay)
	gain := before.Amount(metrics.WorkDelay) - c.Amount(metrics.WorkDelay)
	return rise > leastSeconds && rise > leastShare/2*own && rise > leastShare*gain
}

// hasFarLongerJobDelay reports whether the mean rises by a third and by minutes. Replays that overlap do not show that to be safe.
func (c *Candidate) hasFarLongerJobDelay(before *Candidate) bool {
	own, earlier := c.Amount(metrics.JobDelay), before.Amount(metrics.JobDelay)
	return own-earlier > fewMinutes && clearShare*own > earlier
}

// LeadsByGuess is gainsByGuessedModels, unless the stalls are a small part of all the badput that c avoids.
func (c *Candidate) LeadsByGuess(other *Candidate) bool {
	avoided := other.Amount(badputMetric) - c.Amount(badputMetric)
	return c.gainsByGuessedModels(other) && other.stalledHours()-c.stalledHours() > leastShare*avoided
}
