package plots

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// Plan draws the wait of a plan by the nodes or, if it has chosen a mix, the cost by the owned nodes. It returns nil if the
// plan shows no sizes. A plan whose headline is a schedule gets the nodes by month instead.
func Plan(p *plan.Plan) *Chart {
	switch {
	case leadsWithSchedule(p.Opening):
		return scheduleChart(p.Opening)
	case p.AsIs == nil || len(p.AsIs.Curve) == 0 || p.HidesOptions():
		return nil
	case p.Mix != nil && p.Mix.Cheapest != nil && p.After != nil:
		return planCost(p)
	}

	s := planPanel(p, waitOf)
	s.figure, s.isTime = metrics.Title(p.Metric), true
	s.hasSeeds = p.IsWhole && p.Log == nil
	s.levels = []level{{sweep.TargetLevel, p.Bound}}
	decided := &s.curves[0]
	if p.MakesChanges() {
		decided = &s.curves[1]
	}
	decided.isBold = true

	// The table's sizes need not be among those of the search.
	for _, o := range p.Sizes {
		if p.ByOptions || p.Decided().At(o.Nodes) == nil && !o.Owned.HasOffer() {
			decided.add(sizePoint{size: float64(o.Nodes), value: &o.Wait, replays: o.Replays, isRange: true})
		}
		decided.label(float64(o.Nodes))
	}
	if p.Nodes.AsIs != nil && p.After != nil {
		s.markSizeWithoutChanges(p, *p.Nodes.AsIs)
	}
	if p.Answer().Lead() == answer.DecisionLeads {
		s.chooseDecided(p, decided)
	}
	if p.WhatIf != nil {
		s.addLonePoint("today, without the what-if", waitOf(&p.WhatIf.Today))
	}
	s.focus()

	remark := ""
	switch {
	case p.Kind == answer.CannotTell:
		remark = noPurchase
	case answer.RestLeads(p.Check):
		remark = size.RestStays
	case p.BuysOffer():
		remark = "The curves have nodes of today's kind, and the large dot has those of the purchase."
	}

	c := s.chart(p.AsIs.Corrected, remark)
	c.holdsIfPacked = p.Kind == answer.MakeChanges && !slices.ContainsFunc(p.Changes, packsPods)
	return c
}

func packsPods(change advise.Advice) bool {
	return advise.PacksPods(append([]string{change.Name}, change.Includes...))
}

// markSizeWithoutChanges labels the fewest nodes that meet the target under today's settings. If the plan's changes spare some
// of them, a rule says what that size is, since a label alone could pass for that of a neighbour.
func (s *sizePanel) markSizeWithoutChanges(p *plan.Plan, nodes int) {
	s.curves[0].label(float64(nodes))
	if p.MakesChanges() && nodes > max(p.Nodes.Today, p.After.Nodes) {
		s.markNodes("without "+p.ChangeName(), nodes)
	}
}

// planPanel has a curve without the changes, and one with them if the plan offers any.
func planPanel(p *plan.Plan, pointOf func(*plan.Point) sizePoint) *sizePanel {
	s := &sizePanel{x: figure.Axis{Label: "nodes", Whole: true}}
	add := func(name string, style int, of *plan.Sizing) {
		c := sizeCurve{name: name, style: style}
		for i := range of.Curve {
			c.add(pointOf(&of.Curve[i]))
		}
		c.label(float64(p.Nodes.Today))
		s.curves = append(s.curves, c)
	}

	scheduler := ranking.SchedulerOf(p.Input.Policy)
	if p.IsWhole {
		add(scheduler, decidedStyle, p.AsIs)
		return s
	}
	unchanged := "today's settings"
	if p.WhatIf != nil { // which may have other settings
		unchanged = scheduler + " as it is"
	}
	add(unchanged, todayStyle, p.AsIs)
	if p.WithChanges != nil && (p.MakesChanges() || p.HasPatches()) {
		add(changedName(p), decidedStyle, p.WithChanges)
	}
	hasOtherNodes := p.WhatIf != nil && p.WhatIf.Today.Nodes != p.Nodes.Today
	s.markNodes(answer.BaseLabel(hasOtherNodes), p.Nodes.Today)
	return s
}

func waitOf(p *plan.Point) sizePoint {
	point := sizePoint{size: float64(p.Nodes), replays: p.Replays, isRange: p.Range != nil}
	if p.Wait != nil {
		point.value = cmp.Or(p.Range, p.Span, exactly(*p.Wait))
	}
	return point
}

// chooseDecided marks the size of the plan's headline.
func (s *sizePanel) chooseDecided(p *plan.Plan, decided *sizeCurve) {
	today := p.Nodes.Today
	switch {
	case p.HasEarlierStep(): // the headline has another step, and no size
	case p.AfterRemedy != nil:
		s.chooseNodes(sizePoint{size: float64(p.AfterRemedy.Nodes), value: exactly(p.AfterRemedy.Wait)}, today, " without the cause")
	case p.ChangedToday() != nil:
		s.chooseNodes(waitOf(p.ChangedToday()), today, "")
	case p.Kind == answer.Options, p.Kind == answer.OutOfReach:
		o := p.Featured()
		s.chooseNodes(sizePoint{size: float64(o.Nodes), value: &o.Wait, isRange: true}, today, "")
	case p.After == nil:
	case p.IsWhole && p.Nodes.WithHeadroom != nil && p.Headroom > 0:
		planned := sizePoint{size: float64(*p.Nodes.WithHeadroom), value: p.HeadroomWait}
		s.choosePlanned(decided, waitOf(p.After), planned, withoutHeadroom, " with headroom")
	default:
		s.chooseNodes(waitOf(p.After), today, s.markSmallerPurchase(p))
		safer := file.Or(p.Nodes.WithHeadroom, 0)
		isNamed := file.Or(p.Nodes.ToBuy, 0) > 0 || p.Odds != nil // by the headline
		if safer > max(p.After.Nodes, today) && isNamed && !p.BuysOffer() && !p.DefaultTarget {
			s.markNodes(saferName, safer)
		}
	}
}

// markSmallerPurchase marks the other size of a headline that has two, and returns what the larger one is for, or "".
func (s *sizePanel) markSmallerPurchase(p *plan.Plan) string {
	switch {
	case p.Burst != nil:
		s.markNodes("without the burst", p.Nodes.Today+p.Burst.ToBuy)
		return " for the burst"
	case p.SlowClass != nil && !p.SlowClass.IsUnsized:
		s.markNodes("without "+p.SlowClass.Name, p.Nodes.Today+p.SlowClass.ToBuy)
		return " for " + p.SlowClass.Name
	case p.FirstStage != nil:
		s.markNodes("first stage", p.FirstStage.Nodes)
	}
	return ""
}

// planCost serves a cluster that rents, whose waits hardly depend on the nodes that it owns.
func planCost(p *plan.Plan) *Chart {
	s := planPanel(p, func(point *plan.Point) sizePoint {
		at := sizePoint{size: float64(point.Nodes)}
		if meetsTarget := point.Wait != nil && *point.Wait <= p.Bound; meetsTarget && point.CostPerHour != nil {
			at.value = exactly(*point.CostPerHour)
		}
		return at
	})
	s.x.Label, s.figure = "owned nodes", cmp.Or(p.Currency, "cost")+" an hour"

	remark := ", renting none"
	if p.Mix.Cheapest.Rents {
		remark = " and rented ones"
	}
	s.chooseNodes(sizePoint{size: float64(p.After.Nodes), value: exactly(p.Mix.Cheapest.CostPerHour)}, 0, remark)
	s.focus()
	return NewChart("The total cost by the number of owned nodes", "Owned and rented nodes together. Sizes that miss the target are left out.", s.panel())
}
