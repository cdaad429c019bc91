package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// uncorrectedIsDetail reports whether a plan is the same without the search for the size that meets the targets as simulated. That
// search only adds points to the curve, so each step rules out one reader of such points.
func (s *search) uncorrectedIsDetail() bool {
	// 1. The purchase must be known, and the plan must not quote the uncorrected size.
	at := s.q.todaysPosition()
	if !s.q.OnlyPurchase || s.sufficient < 0 || at < 0 {
		return false
	}
	today := s.points[at]
	if s.q.QuotesUncorrected && !today.Met {
		return false
	}

	// 2. Some warnings rest on any size that was tried, or on the uncorrected one.
	tried := lists.Filter(s.points, func(p *Point) bool { return p != nil })
	if slices.ContainsFunc(tried, (*Point).mayWarnAtOtherSizes) {
		return false
	}

	// 3. A choice of hardware begins with the points of the curve.
	if s.q.rents {
		return false
	}
	if today.suffices() {
		return true
	}
	if s.q.byKind || s.q.catalogue.offers != nil {
		return false
	}

	// 4. A plan says how many nodes below its purchase may do, so the search must add no point to that part of the curve.
	if today.Met {
		target := s.q.Targets[0]
		return today.Range(target.Metric).Expected > target.Value
	}
	return s.first() > s.sufficient
}

// mayWarnAtOtherSizes reports whether a run has what a warning of the search needs: gangs that can block each other, settings that the
// policy ignores, random failures, or a load that rises.
func (p *Point) mayWarnAtOtherSizes() bool {
	return slices.ContainsFunc(p.Seeds, func(seed Seed) bool {
		mayBlockGangs := !seed.partial.placesWhole && !seed.partial.isBatch
		ignoresSettings := len(seed.notices.IgnoredSettings()) > 0
		return mayBlockGangs || ignoresSettings || seed.basis.RandomFailures || seed.steady.late.Rise >= leastRise
	})
}
