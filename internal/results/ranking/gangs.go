package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

// This file explains the two results that contradict what gang scheduling promises: a loss and a tie.

// whyGangLoses gives the cause if gang loses to per-pod in one scenario, and else returns "".
func whyGangLoses(f *Finding) string {
	for _, gang := range f.beaten {
		for _, perPod := range f.all {
			isPair := gang.Runs[0].Policy == "gang" && perPod.Runs[0].Policy == "per-pod" && gang.Scenario == perPod.Scenario
			if !isPair || !beats(perPod, gang) {
				continue
			}
			if cause := causeOfLoss(gang, perPod); cause != "" {
				return fmt.Sprintf("%s loses to %s%s because %s.", gang.Name, perPod.Name, measureOfLoss(gang, perPod), cause)
			}
		}
	}
	return ""
}

// measureOfLoss names the job delay if that alone decides, since a reader looks at the work delay first.
func measureOfLoss(gang, perPod *Candidate) string {
	sides := compared(perPod, gang)
	if !sides.Outright && sides.JobDelay == A && sides.WorkDelay != A {
		return " in job delay"
	}
	return ""
}

const admitsMisfits = "it counts free GPUs, not free nodes, and admits jobs that cannot start yet"

// causeOfLoss completes "because", or returns "" if the measures show no cause.
func causeOfLoss(gang, perPod *Candidate) string {
	if compared(perPod, gang).Outright {
		return "it leaves more work undone"
	}
	addedWait := func(c metrics.WaitCause) float64 {
		return gang.waitingSeconds(c.Metric) - perPod.waitingSeconds(c.Metric)
	}
	grown := slices.MaxFunc(metrics.WaitCauses(), func(a, b metrics.WaitCause) int { return cmp.Compare(addedWait(a), addedWait(b)) })
	WaitsLonger := gang.waitingSeconds(metrics.WaitingTotal) > perPod.waitingSeconds(metrics.WaitingTotal)

	// Admitted pods without a node show as unused quota, beside free GPUs that do not suit them.
	free, _ := Free.Of(gang)
	free -= gang.Amount(accountMetric(ledger.BlockedBackoff)) // it follows a timeout, whatever the cause
	misfit := min(gang.Amount("window.quota_reserved_unused"), gang.Amount(accountMetric(ledger.BlockedShape)))
	badput := gang.mainCause()
	losesToIdling := badput == blockedCause || badput == badputCauses[ledger.Held]
	switch {
	case losesToIdling && misfit > free/2:
		return admitsMisfits
	case WaitsLonger:
		return "jobs spend more time in which " + grown.Label
	case gang.Amount(badputMetric) > perPod.Amount(badputMetric):
		return "it wastes more GPU-hours, above all on " + badput
	}
	return ""
}

// heldInTie says that one side of a tie holds far more GPUs idle, which would delay other jobs if there were any.
func (f *Finding) heldInTie() string {
	if f.Outcome != Tie {
		return ""
	}
	byHeld := func(a, b *Candidate) int { return cmp.Compare(a.heldHours(), b.heldHours()) }
	least, most := slices.MinFunc(f.best, byHeld), slices.MaxFunc(f.best, byHeld)
	if f.headline != nil && !slices.Contains(f.headline.Offered(), most) { // a packed row has left it behind
		return ""
	}
	excess := most.heldHours() - least.heldHours()
	if excess <= max(least.heldHours(), outrightShare*most.Amount("window.gpu_hours.capacity")) {
		return ""
	}
	return fmt.Sprintf("But %s, incomplete gangs hold %s GPU-hours idle, against %s %s.",
		most.under(), hours(most.heldHours()), hours(least.heldHours()), least.under())
}

// heldHours returns the figure Held as the table has it, which is the mean over all replays. Where the table has a
// dash, as for a run that stops early, it returns the hours of the first replay.
func (c *Candidate) heldHours() float64 {
	if mean, isKnown := Held.Of(c); isKnown {
		return mean
	}
	return c.Amount(metrics.HeldHours)
}
