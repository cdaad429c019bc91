package advise

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// SitePremises returns the clauses on what some changes take for granted about the site of a scenario, or nil.
func SitePremises(changes []string, today *scenario.Scenario) []string {
	r := &metrics.Recommendation{Changes: changes}
	addDoubts(r, today)
	return r.SitePremises()
}

// addDoubts marks what the changes of a recommendation rest on, and today's log leaves open.
func addDoubts(r *metrics.Recommendation, today *scenario.Scenario) {
	if slices.Contains(r.Changes, "borrowing") {
		r.BorrowedNodes = record.BorrowedNodesOf(today)
		r.FreesGPUs = borrowsWithoutLimits(today) && quotagap.Of(today) != nil
	}
	r.MayPack = PacksPods(r.Changes) && today.Parsed().Facts.Inferred().MayPack
}

// borrowsWithoutLimits reports whether the scheduler lets queues borrow by losing their limits. Kueue lends only the other quotas.
func borrowsWithoutLimits(s *scenario.Scenario) bool {
	return slices.Contains([]string{"volcano", "yunikorn", "backfill", "slurm"}, s.Policies[0].Root())
}

// PacksPods reports whether some changes pack pods, as placement by topology does too.
func PacksPods(changes []string) bool {
	return slices.Contains(changes, "packing") || slices.Contains(changes, "topology")
}
