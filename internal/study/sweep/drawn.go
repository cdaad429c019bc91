package sweep

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/decide"
)

// This file has what only the charts of a review need.

// TargetLevel is the name that Level gives a target.
const TargetLevel = "target"

// ChangedName is that of the setups that are IsRecommended.
func (sp *Space) ChangedName() string {
	return ranking.SetupName(sp.recommendation().Policy, sp.recommendation().Changes)
}

// RowsWithSettingOf returns the rows of the table that differ from a cell in their policy at most.
func (sp *Space) RowsWithSettingOf(c *Cell) []*ranking.Candidate {
	own := &Setup{Cells: []*Cell{c}}
	return candidatesOf(lists.Filter(sp.Setups, func(s *Setup) bool { return s.Agrees(own, sp.Except(sp.Policy())...) }))
}

// IsOverloaded reports whether the jobs of a setup ask for more GPUs than their nodes or their quota have.
func (s *Setup) IsOverloaded() bool {
	return !s.KeepsUp() || s.verdict() == decide.Overloaded
}

// DifferInGPUs reports whether some setups have clusters of several sizes.
func DifferInGPUs(setups []*Setup) bool {
	return slices.ContainsFunc(setups, func(s *Setup) bool { return s.gpus() != setups[0].gpus() })
}

// Named returns the setup whose size or demand the headline names, or nil.
func (r *Review) Named() *Setup {
	isUnderAlso := r.ComparesPolicies() && r.ChoiceLeads()
	if isUnderAlso || r.keepsDelay() || r.isRefused() || answer.RestLeads(r.check()) {
		return nil
	}
	return r.named
}

// Pair is Contrast, but has today's setup alone if the headline keeps that, unless the sweep compares policies.
func (r *Review) Pair() []*Setup {
	pair := r.Contrast()
	if r.IsToday(pair[0]) && !r.ComparesPolicies() {
		return pair[:1]
	}
	return pair
}

// PairOfDemands returns two setups that differ only in their demand, if the headline is about the demand and Pair differs in more.
// The first has the demand of the chosen setup. The second is the one that the headline names, or else the next one. Otherwise it is nil.
func (r *Review) PairOfDemands() []*Setup {
	replies, pair := r.replies(), r.Pair()
	if len(replies) == 0 || replies[0].role != DemandRole || r.effectLeads() || r.sizeLeads() || len(pair) < 2 {
		return nil
	}
	held := r.Except(r.WithRole(DemandRole)...)
	named := cmp.Or(r.named, r.Chosen)
	if named == nil || pair[0].Agrees(pair[1], held...) {
		return nil
	}

	line := lists.Filter(r.Shown(), func(s *Setup) bool { return s.Agrees(named, held...) })
	at := slices.IndexFunc(line, func(s *Setup) bool { return s.Agrees(r.Chosen, r.WithRole(DemandRole)...) })
	switch {
	case at >= 0 && line[at] != named:
		return []*Setup{line[at], named}
	case at >= 0 && at+1 < len(line):
		return line[at : at+2]
	}
	return []*Setup{named}
}

// TopTierWait returns the p95 wait of the highest tier. It is nil unless the setups differ in their preemption, which trades that
// wait for the delay of all work.
func (r *Review) TopTierWait() *Measure {
	preemptionOf := func(s *Setup) string { return file.Or(s.Runs[0].Setup, metrics.Setup{}).Preemption }
	tiers := r.Base.TierFigures().List()
	if tiers == nil || len(lists.Distinct(lists.Map(r.Shown(), preemptionOf))) < 2 {
		return nil
	}

	m := &Measure{Title: "p95 wait of the highest tier (" + text.OneLine(tiers[0].String()) + ")", Format: tableprint.Rounded, IsTime: true}
	m.Values = func(s *Setup) []float64 {
		wait := s.TierFigures().WaitOf(tiers[0])
		if s.Fault != "" || wait == nil || wait.P95 == nil {
			return nil
		}
		return []float64{*wait.P95}
	}
	return m
}

// HidesLeading reports whether the table calls that measure unknown on other sizes than today's.
func (r *Review) HidesLeading() bool { return r.Leading().IsReal && r.cannotTellSizes() }

// PhraseWithChange names a setup by one dimension, and says whether it has the recommended change. Under a headline that
// recommends one, a bare size would read as a further purchase.
func (r *Review) PhraseWithChange(d *Dimension, s *Setup) string {
	switch {
	case r.IsRecommended(s):
		return "with the change, " + d.Phrase(s)
	case r.recommendation().HasChanges() && r.lengthened() == nil:
		return "without the change, " + d.Phrase(s)
	}
	return d.Phrase(s)
}

// AddedCost returns what the size of the headline costs for 30 days beyond today's, as "46,080 USD". It is "" without prices or
// a purchase.
func (r *Review) AddedCost() string {
	pair := r.Pair()
	if len(pair) < 2 || !r.sizeLeads() || r.Named() == nil || !r.IsToday(pair[1]) {
		return ""
	}
	hasPrices := monthlyCost.Values(pair[0]) != nil && monthlyCost.Values(pair[1]) != nil
	if !hasPrices || pair[0].gpus() <= pair[1].gpus() {
		return ""
	}
	return tableprint.Money(monthlyCost.Mean(pair[0])-monthlyCost.Mean(pair[1]), ranking.Currency(pair[0].Runs[0]))
}
