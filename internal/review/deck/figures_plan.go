package deck

import (
	"fmt"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/plan"
)

// This file has the large figures of a plan.

// unknown is the value of a figure that the log cannot tell.
const unknown = "unknown"

// wholeFigures are those of a new cluster. There are none without a size.
func wholeFigures(p *plan.Plan) []figure.Tile {
	if p.After == nil || p.Nodes.WithHeadroom == nil {
		return nil
	}
	fewest := tile("nodes without headroom", strconv.Itoa(p.After.Nodes), "for the made-up jobs")
	if p.Cost != nil {
		fewest.Note = p.Cost.String() + " for 30 days"
	}
	return []figure.Tile{
		tile("nodes that you need", strconv.Itoa(*p.Nodes.WithHeadroom), fmt.Sprintf("with %.0f%% headroom", 100*p.Headroom)),
		fewest,
		tile(metrics.Title(p.Metric), tableprint.RoundedWait(p.After.Wait), "on "+text.Count(p.After.Nodes, "node")+"; the target is "+plan.BoundText(p.Bound)),
	}
}

// planFigures names a number of nodes to buy only if the decision of the headline has one.
func planFigures(p *plan.Plan, ruling answer.Ruling) []figure.Tile {
	hasSchedule := p.Opening != nil && p.Opening.Schedule.IsDecision()
	if p.IsWhole && hasSchedule {
		return scheduleFigures(p.Opening.Scope.Purchases, p.Currency)
	}
	if p.IsWhole {
		return wholeFigures(p)
	}

	wait, nodes := metrics.Title(p.Metric), text.Count(p.Nodes.Today, "node")
	rentsAll := p.Nodes.Today == 0
	if rentsAll {
		nodes = "rented nodes"
	}
	today := tile(wait+" today", unknown, "on "+nodes)
	after := tile(wait+" after the change", unknown, "this log cannot tell")
	buy := tile("nodes to buy", unknown, "this log cannot tell")
	switch unchanged := p.AsIs.At(p.Nodes.Today); {
	case p.WhatIf != nil && p.WhatIf.Today.LacksJobs && unchanged != nil:
		today = tile(wait+" with the what-if", unchanged.WaitText(), "on "+nodes)
	case p.WhatIf != nil && p.Kind != answer.Keep && unchanged != nil: // the plan's gain is over the what-if
		today = tile(wait+" with the what-if", unchanged.WaitText(), "against "+tableprint.RoundedWait(p.WhatIf.Today.Wait)+" today")
	case p.WhatIf != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.WhatIf.Today.Wait), "without the what-if, on "+text.Count(p.WhatIf.Today.Nodes, "node")
	case p.Today.Recorded != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.Today.Recorded), "as recorded on "+nodes
		if p.Opening != nil && p.Opening.Scope.Period != nil { // single weeks of the log may be far from it
			today.Label = wait + " of " + p.Opening.Scope.Period.JobsInWords()
		}
	case p.AsIs.At(p.Nodes.Today) != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.AsIs.At(p.Nodes.Today).Wait), "as simulated on "+nodes
	case rentsAll && p.AsIs != nil: // the curve begins at one node
		today.Value, today.Note = tableprint.RoundedWait(p.Today.Simulated), "as simulated on "+nodes
	}
	withoutTarget := today.Note
	today.Note += "; the target is " + plan.BoundText(p.Bound)
	if today.Value == unknown {
		today = tile("target", plan.BoundText(p.Bound), "for the "+wait+" on "+nodes)
	}
	showsOptions := p.Kind == answer.Options || p.Kind == answer.OutOfReach
	if ruling.NodesToBuy == nil && !showsOptions {
		if changed := p.WithChanges.At(p.Nodes.Today); changed != nil && p.HasPatches() {
			after.Value, after.Note = tableprint.RoundedWait(changed.Wait), "for the same jobs on "+nodes
		}
		return []figure.Tile{today, after, buy}
	}

	if showsOptions {
		o := p.Featured()
		larger := tile(wait+" on "+text.Count(o.Nodes, "node"), o.Wait.String(), "for the same jobs")
		if p.HidesOptions() {
			larger = buy
		}
		if remedied := p.AfterRemedy; remedied != nil {
			after = tile(wait+" without the cause", remedied.WaitText(), "for the same jobs on "+text.Count(remedied.Nodes, "node"))
			if remedied.WithChanges {
				after.Note += ", with " + p.ChangeName()
			}
			larger.Note = "if the cause stays"
			return []figure.Tile{today, after, larger}
		}
		if changed := p.ChangedToday(); changed != nil {
			after.Value, after.Note, larger.Note = changed.Range.String(), "for the same jobs on "+nodes, "without the change"
			return []figure.Tile{today, after, larger}
		}
		return []figure.Tile{today, larger, tile("waiting for nodes", fmt.Sprintf("%.0f%%", 100*(p.Waiting.Nodes-p.BacklogShare)), "of all recorded waiting")}
	}

	if hasSchedule {
		return append([]figure.Tile{today}, scheduleFigures(p.Opening.Scope.Purchases, p.Currency)...)
	}

	toBuy := *ruling.NodesToBuy
	all := text.Count(p.After.Nodes, "node")
	after.Value, after.Note = tableprint.RoundedWait(p.After.Wait), "for the same jobs on "+all
	if p.Mix != nil && p.Mix.Cheapest.Rents {
		after.Note += " and the rented ones"
	}
	switch {
	case p.After.Range != nil:
		after.Value = p.After.Range.String()
	}
	switch {
	case p.Kind == answer.Keep && p.WhatIf != nil: // today's wait may miss the target that the what-if meets
		after.Label, after.Note = wait+" with the what-if", "nothing else has to change"
	case p.Kind == answer.Keep:
		after = tile("target", plan.BoundText(p.Bound), "nothing has to change")
		today.Note = withoutTarget
	}
	buy.Value = strconv.Itoa(toBuy)
	if p.Offer != "" {
		buy.Label += " of " + p.Offer
	}
	switch {
	case p.Mix != nil:
		buy = tile("nodes to own", strconv.Itoa(p.After.Nodes), p.Cost.String()+" for 30 days, with any rent")
		if !rentsAll {
			buy.Note += "; today's " + nodes + " alone cost " + tableprint.Money(p.Mix.Today.OwnedMonthly(), p.Currency)
		}
	case toBuy == 0:
		buy.Note = "no cost for hardware"
	case p.Cost == nil:
		buy.Note = all + " in all; no price was given"
	default:
		buy.Note = p.Cost.String() + " for 30 days; " + all + " in all"
	}
	if p.DefaultTarget && toBuy > 0 && p.Mix == nil { // nobody has asked for this purchase
		buy.Label += " for the default target"
	}
	switch {
	case p.Burst != nil:
		buy.Value += fmt.Sprintf(" or %d", p.Burst.ToBuy)
		buy.Note = "with or without one burst. With it: " + buy.Note
	case p.SlowClass != nil && !p.SlowClass.IsUnsized:
		buy.Value += fmt.Sprintf(" or %d", p.SlowClass.ToBuy)
		buy.Note = "with or without a target for " + p.SlowClass.Name + ". With it: " + buy.Note
	}
	if isPlainPurchase := p.Mix == nil && p.Burst == nil && p.SlowClass == nil && !p.DefaultTarget; isPlainPurchase && p.Cost != nil {
		buy = costFigure(p, toBuy)
	}

	if changed := p.WithChanges.At(p.Nodes.Today); p.TriesChangesFirst() && changed != nil && changed.Range != nil {
		after.Value, after.Note = changed.Range.String(), "for the same jobs on today's "+nodes
	}
	if p.HasEarlierStep() && toBuy > 0 {
		after.Label = wait + " after a purchase"
	}
	if isPutOff := p.TriesChangesFirst() || p.HasEarlierStep(); isPutOff && toBuy > 0 {
		buy.Note = "only if the target is still missed: " + buy.Note
	}
	return []figure.Tile{today, after, buy}
}

// costFigure is that of a plan with a price. A smaller cluster is no part of the decision, so it saves nothing.
func costFigure(p *plan.Plan, toBuy int) figure.Tile {
	if toBuy == 0 {
		return tile(addedCostLabel, tableprint.Money(0, p.Currency), "no nodes to buy")
	}
	return tile(addedCostLabel, p.Cost.String(), fmt.Sprintf("%s to buy; %d in all", text.Count(toBuy, "node"), p.After.Nodes))
}

// scheduleFigures have the first purchase of a schedule, and the size after its last one, or else in its last month.
func scheduleFigures(months []answer.DatedPurchase, currency string) []figure.Tile {
	sized := lists.Filter(months, func(month answer.DatedPurchase) bool { return month.Nodes != nil })
	if len(sized) == 0 || sized[0].NodesToBuy == nil { // a stored plan may have been edited
		return nil
	}
	first, last := sized[len(sized)-1], sized[len(sized)-1]
	if buying := lists.Filter(sized, func(month answer.DatedPurchase) bool { return file.Or(month.NodesToBuy, 0) > 0 }); buying != nil {
		first, last = buying[0], buying[len(buying)-1]
	}
	inAll := func(month answer.DatedPurchase) string {
		return "for " + text.Count(*month.Nodes, "node") + " in all, by " + dayOf(month.By)
	}
	now := tile("nodes to buy first", strconv.Itoa(file.Or(first.NodesToBuy, 0)), inAll(first))
	if file.Or(first.NodesToBuy, 0) == 0 {
		now.Label = "nodes to buy"
	}
	if last.AddedCost == nil {
		return []figure.Tile{now, tile("nodes in all by "+dayOf(last.By), strconv.Itoa(*last.Nodes), "no price was given")}
	}
	cost := tile("monthly cost of all purchases", tableprint.Money(*last.AddedCost, currency), inAll(last))
	if end := sized[len(sized)-1]; end.AddedCostWithHeadroom != nil && file.Or(end.NodesWithHeadroom, 0) > *last.Nodes {
		cost.Note += fmt.Sprintf("; %s for the safer %d", tableprint.Money(*end.AddedCostWithHeadroom, currency), *end.NodesWithHeadroom)
	}
	return []figure.Tile{now, cost}
}
