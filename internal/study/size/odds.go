package size

import (
	"strconv"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file finds the two sizes of a purchase, and whether those have a chance. It makes no run.

// HasChance reports whether the chances of package answer were measured for questions like this one: a single bound on the p95 wait
// of all jobs, the latest three weeks or more of a log, no made-up jobs and no rented pools. log may be nil.
func HasChance(f *file.File, log *metrics.Log, targets []Target) bool {
	const threeWeeks = float64(3*demand.Week-demand.Day/2) / 1e9 // the first and the last job are some hours within them
	w := &f.Workload
	isLogAlone := w.Trace != nil && len(w.Jobs) == 0 && w.Synthetic == nil && w.Resample != "days"
	boundsP95 := len(targets) == 1 && targets[0].Metric == record.MetricOf("p95") && targets[0].BoundsTime()
	if !isLogAlone || !boundsP95 || len(f.Rented) > 0 || log == nil {
		return false
	}
	isOutdated := log.Period != nil && log.Period.IsOutdated
	return log.Seconds-log.StraySeconds >= threeWeeks && !isOutdated
}

// weighMargin gives a result with a choice its Odds and its Margin.
func (s *search) weighMargin(f *PolicyResult) {
	q, p := s.q, f.Purchase
	if f.Choice == nil || f.Refusal != nil || f.Mix != nil || q.isWhole {
		return
	}

	// 1. Find the size with headroom. That of the curve does not serve a choice with an offer or with raised quotas.
	nodes := f.Choice.point.Nodes()
	odds := &answer.Odds{Today: q.todaysNodes, Fewest: nodes, Headroom: q.Headroom}
	var safer Lots
	switch {
	case f.ownedWithHeadroom != nil:
		safer, odds.WithHeadroom = f.ownedWithHeadroom, f.ownedWithHeadroom.nodes()
	case f.chosenHardware() != nil:
		odds.MayBeFewer = nodes == q.todaysNodes
	case p != nil && p.hasHeadroom():
		safer, odds.WithHeadroom, odds.Fewest = q.lotsAt(p.margin.nodes), p.margin.nodes, p.Fewest
	case p != nil:
		odds.Fewest = p.Fewest
	}

	// 2. If real waits are longer than the simulated ones and nothing corrects for that, spare nodes in the simulation say nothing.
	// Sizes for today's demand say nothing about a future month of a site that grows. Only a schedule sizes that month.
	ignoresGrowth := q.Growth.IsStated() && q.Growth.Through == nil
	if p != nil && p.Basis == ByRecord && f.Today.point.Corrected == nil {
		odds.WithHeadroom = 0
	} else if HasChance(q.given.Parsed(), q.log, q.Targets) && !ignoresGrowth {
		f.Odds = odds
	}

	// 3. Word both purchases.
	m := answer.Margin{Nodes: nodes, Chance: f.Odds.Of(nodes)}
	inWords := func(lots Lots, nodes int) string {
		if lots == nil {
			return text.Count(nodes-q.todaysNodes, "node")
		}
		return lots.Purchase()
	}
	if nodes > q.todaysNodes || f.buysOffer() {
		m.Minimum = inWords(f.Choice.Owned, nodes)
	}
	if odds.WithHeadroom > 0 && q.Headroom > 0 {
		m.Headroom = PercentOf(q.Headroom)
	}
	if m.Headroom != "" && odds.WithHeadroom > nodes {
		m.Safer, m.SaferChance = inWords(safer, odds.WithHeadroom), f.Odds.Of(odds.WithHeadroom)
		if isOfOneKind := len(safer.Bought()) <= 1; isOfOneKind {
			m.MinimumCount, m.SaferCount = strconv.Itoa(nodes-q.todaysNodes), strconv.Itoa(odds.WithHeadroom-q.todaysNodes)
		}
		if quotas := f.HeadroomQuotas(); quotas != nil && !f.buysOffer() {
			m.SaferQuotas = quotas.inWords()
		}
	}
	f.Margin = m
}

// inWords follows the verb "raise".
func (h *HeadroomQuotas) inWords() string {
	if h.Raised == nil {
		return "the quotas in proportion"
	}
	return quotagap.QuotasInWords(h.Raised)
}
