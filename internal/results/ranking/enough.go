package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file fills the keys enough and probes. Its rules choose a recommendation only for runs that have none, such as the cells of a sweep.

// FirstEnough returns the position of the first of some steps that no later one beats. Only the steps that beat the
// very first take part: a step may be too noisy to lose, and still gain nothing. An earlier step with most of the
// winner's gain takes its place, even if its own replays overlap those of the first.
func FirstEnough(steps []*Candidate) int {
	offersGangs := slices.ContainsFunc(steps, func(c *Candidate) bool { return c.Step() == metrics.GangStep })
	isRival := func(later *Candidate) bool {
		c := compared(later, steps[0])
		costsDelay := !prevails(later, steps[0]) && (c.WorkDelay == B || c.JobDelay == B)
		gainsNothing := c.Winner != A && !later.hasLessMeanDelay(steps[0])
		isPoorCure := later.Step() == metrics.PackingStep && (offersGangs && costsDelay || gainsNothing) // gangs can still block each other
		return steps[0].yieldsTo(later) && !isPoorCure
	}
	rivals := append(steps[:1:1], lists.Filter(steps[1:], isRival)...)
	for slices.ContainsFunc(rivals[1:], rivals[0].yieldsTo) {
		rivals = rivals[1:]
	}

	winner := rivals[0]
	return slices.IndexFunc(steps, func(step *Candidate) bool { return step == winner || step.comesCloseTo(winner, steps[0]) })
}

// comesCloseTo reports whether a step has most of the gain in work delay that a later one has over the first, and no drawback.
func (c *Candidate) comesCloseTo(later, first *Candidate) bool {
	gainOf := func(step *Candidate) float64 { return first.amount(metrics.WorkDelay) - step.amount(metrics.WorkDelay) }
	hasMostOfTheGain := c.hasLessMeanDelay(first) && gainOf(c) > clearShare*gainOf(later)
	againstFirst := compared(c, first)
	if againstFirst.JobDelay == B || againstFirst.Undone == B {
		return false
	}
	if hasMostOfTheGain && c.needsNoKueue(later) {
		return true
	}
	if c.leavesLittleTo(later) {
		return hasMostOfTheGain || prevails(c, first)
	}
	return hasMostOfTheGain && (!c.yieldsTo(later) || c.lacksOnlySomeJobDelay(later, first) || c.isTheLeverBefore(later, first))
}

// needsNoKueue reports whether a site without gangs would install Kueue for a later step, and get a longer p95 wait than with packing alone.
func (c *Candidate) needsNoKueue(later *Candidate) bool {
	const p95 = "wait.p95_seconds"
	addsKueue := !c.isKueue() && later.isKueue() && later.step().Start != ""
	return addsKueue && !later.step().HasGangs && later.amount(p95) > c.amount(p95) && compared(later, c).Undone != A
}

// isTheLeverBefore reports whether a site gets nearly all that topology would gain, in both delays, from this earlier step.
func (c *Candidate) isTheLeverBefore(later, first *Candidate) bool {
	const nearlyAll = 0.85
	hasNearlyAll := func(metric string) bool {
		return first.amount(metric)-c.amount(metric) > nearlyAll*(first.amount(metric)-later.amount(metric))
	}
	isTopology := later.Step() == metrics.TopologyStep && later.step().Start == metrics.AtToday
	hasOtherFaults := c.Interventions() > 0 || compared(later, c).Undone == A
	return isTopology && !hasOtherFaults && hasNearlyAll(metrics.WorkDelay) && hasNearlyAll(metrics.JobDelay)
}

// leavesLittleTo reports whether a later step is topology, and adds too little to this one for a change that is hard to undo.
// Jobs that come from no cluster have nothing to undo, and the best step stands.
func (c *Candidate) leavesLittleTo(later *Candidate) bool {
	hasOtherFaults := c.Interventions() > 0 || compared(later, c).Undone == A
	isTopology := later.Step() == metrics.TopologyStep && later.step().Start != ""
	return isTopology && !later.OutweighsRisk(c) && !hasOtherFaults
}

// lacksOnlySomeJobDelay reports whether a later step is better in nothing but the job delay, and this one has most of
// that gain over the first too.
func (c *Candidate) lacksOnlySomeJobDelay(later, first *Candidate) bool {
	gainOf := func(step *Candidate) float64 { return first.amount(metrics.JobDelay) - step.amount(metrics.JobDelay) }
	sides := compared(later, c)
	isLateInMore := slices.Contains([]Side{sides.WorkDelay, sides.Undone, sides.Speed}, A)
	return !isLateInMore && c.Interventions() == 0 && gainOf(later) > 0 && gainOf(c) > clearShare*gainOf(later)
}

// yieldsTo reports whether a step is not enough beside a later one. The delays of a step with interventions rest
// on how soon the operator comes, which is an assumption. Jobs that never finish are no cure for that.
func (c *Candidate) yieldsTo(later *Candidate) bool {
	endsBlocking := c.Interventions() > 0 && later.Interventions() == 0
	return prevails(later, c) || endsBlocking && compared(later, c).Undone != B
}
