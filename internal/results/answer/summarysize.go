package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file sums up a decision on the number of nodes, and a schedule of purchases.

// sides returns the option that the decision is set against, and the decided one. Either may be nil.
func (s *summing) sides() (before, after *Row) {
	options := s.review.Options
	// The gain of a plan for a what-if is over that what-if, and today's wait may be far shorter than both.
	before = lists.Find(options, func(row *Row) bool { return row.Kind == WhatIfRow && !row.Advised })
	return cmp.Or(before, lists.Find(options, func(row *Row) bool { return row.IsBase })), AdvisedRow(options, s.ruling)
}

// gain words the fall of the chart's figure by the decision, as "the wait from 18 to 2.8 hours". It is "" if the slide cannot show one.
func (s *summing) gain() string {
	before, after := s.sides()
	from, to := s.figureOf(before), s.figureOf(after)
	if from == nil || to == nil || s.metric == "" || s.matchesPoorly() || *to >= *from || timeInWords(*from) == timeInWords(*to) {
		return ""
	}
	if s.boundOf(after) != "" {
		return fmt.Sprintf("the %s from %s to at most %s", nounOf(s.metric), timeInWords(*from), timeInWords(*to))
	}
	return fmt.Sprintf("the %s %s", nounOf(s.metric), fromTo(*from, *to))
}

// goal follows "a chance of". It names today's figure if that misses the target.
func (s *summing) goal() string {
	before, _ := s.sides()
	today, bound := s.figureOf(before), s.review.BoundSeconds
	switch {
	case s.hangsOnOtherTarget():
		return "meeting all targets"
	case bound == 0:
		return "meeting the target"
	case today == nil || *today <= bound || s.boundOf(before) != "" || s.matchesPoorly():
		return fmt.Sprintf("keeping the %s within %s", nounOf(s.metric), TargetInWords(bound))
	}
	return fmt.Sprintf("cutting the %s %s", nounOf(s.metric), fromToWords(timeInWords(*today), TargetInWords(bound)))
}

// chance returns the chance of the ruling's size. A size that buys nothing may have spare nodes, so only its low end is known.
func (s *summing) chance(buys bool) Chance {
	switch low := s.ruling.Chance; {
	case low == nil:
		return Chance{}
	case s.review.Chance.Low == *low:
		return s.review.Chance
	case buys:
		return Chance{*low, *low}
	default:
		return Chance{Low: *low}
	}
}

const busierMonth = "A busier month can miss the target."

func (s *summing) ofSize() Summary {
	toBuy, action := *s.ruling.NodesToBuy, ""
	makesChanges := s.ruling.Kind == MakeChanges || s.ruling.Kind == ChangeAndBuy
	if makesChanges {
		action = s.action()
	}
	if makesChanges && action == "" || toBuy == 0 && !makesChanges && s.ruling.Kind != Keep {
		return s.ofHeadline()
	}

	sum := Summary{Title: s.title(s.sizeTitle(action)), Chart: s.chart()}
	chance := s.chance(toBuy > 0)
	var onChance, onSafer string
	switch {
	case chance == (Chance{}):
	case s.buysNow(): // the title has the chance
		onChance = busierMonth
	default:
		onChance = fmt.Sprintf("A future month has %s of meeting the target.", chance.asObject())
	}
	if r := s.ruling; r.HasSaferSize() {
		onSafer = s.onSafer(r.SaferToBuy(), s.review.SaferCost, r.ChanceWithHeadroom)
	}

	first := s.preparations()
	if stage := s.review.FirstStage; stage > 0 && s.buysNow() {
		first = slices.Insert(first, 0, fmt.Sprintf("You may buy %d of the nodes as a first stage, and then measure again.", stage))
	}

	switch {
	case s.ruling.Kind == Keep:
		sum.add(WhyPoint, s.onKeptWait(), s.onRise())
	case toBuy == 0:
		why := s.onCause()
		if hung := s.onHangs(); hung != "" {
			why = []string{hung}
		}
		sum.add(WhyPoint, append(why, s.onChanges()...)...)
		sum.add(CostPoint, s.onSettingsCost(), s.onSparedPurchase())
	case !s.buysNow():
		sum.add(WhyPoint, s.reasonsToBuy()...)
		sum.add(CostPoint, "Changing the settings needs no new nodes.", s.onPurchaseCost())
	case s.review.Declined != "":
		sum.add(WhyPoint, s.reasonsToBuy()...)
		sum.add(CostPoint, cmp.Or(s.onPurchaseCost(), "No price was given for the nodes."), s.review.Declined)
	default:
		sum.add(WhyPoint, s.reasonsToBuy()...)
		sum.add(CostPoint, s.onTotal(), cmp.Or(s.onPurchaseCost(), "No price was given for the nodes."))
	}
	s.addRisks(&sum, risksOf(ChanceRisk, BusierMonth, joined(onChance, onSafer))...)
	sum.add(FirstPoint, first...)
	return sum
}

// sizeTitle is a clause with the action and what it brings. action has the changes of the scheduler, and may be "".
func (s *summing) sizeTitle(action string) string {
	toBuy := *s.ruling.NodesToBuy
	purchase := "buy " + cmp.Or(s.review.ShortPurchase, text.Count(toBuy, "node"))
	noNodes := "buy no nodes"
	if s.review.MayFallShort {
		noNodes = "buy no nodes yet"
	}
	failing := lists.Find(s.holds.InHeadline(), func(t *Held) bool { return t.Outcome == metrics.Fails })

	switch {
	case s.ruling.Kind == Keep && failing != nil && failing.Code == notice.LastWeeks:
		return "buy nothing yet, but watch the waits: the last four weeks missed the target"
	case s.ruling.Kind == Keep && failing != nil:
		return "buy nothing yet: the cluster meets the target, but not " + failing.Clause
	case s.ruling.Kind == Keep:
		return "buy nothing, because the cluster meets the target as it is"
	case toBuy == 0 && failing != nil:
		return fmt.Sprintf("%s. That meets the target without new nodes, but not %s", action, failing.Clause)
	case toBuy == 0 && s.isUnchecked(): // its figures would look more exact than they are
		return fmt.Sprintf("%s, and %s. In a simulation, that is enough to meet the target", action, noNodes)
	case toBuy == 0 && s.gain() != "" && s.review.Log != nil:
		return fmt.Sprintf("%s, and %s. That would have cut %s", action, noNodes, s.gain())
	case toBuy == 0 && s.gain() != "":
		return fmt.Sprintf("%s, and %s. In a simulation, that cuts %s", action, noNodes, s.gain())
	case toBuy == 0:
		return action + ", and " + noNodes
	case s.ruling.BuyAfter == AfterChanges:
		return fmt.Sprintf("first %s. %s only if jobs then still wait too long", cmp.Or(action, s.review.Action, "change the scheduler's settings"), capital(purchase))
	}

	if action != "" {
		purchase = action + ", and " + purchase
	}
	if chance := s.chance(true); chance != (Chance{}) {
		return fmt.Sprintf("%s. That gives %s of %s", purchase, chance.asObject(), s.goal())
	}
	if gain := s.gain(); gain != "" {
		return fmt.Sprintf("%s. That would have cut %s", purchase, gain)
	}
	return purchase
}

// onKeptWait sets the wait of a cluster that stays as it is against its target. It may be "".
func (s *summing) onKeptWait() string {
	_, kept := s.sides()
	wait, verb := s.figureOf(kept), "is"
	if s.WhatIfChanges() == nil && s.review.RecordedSeconds != nil {
		wait, verb = s.review.RecordedSeconds, "was"
	} else if s.matchesPoorly() {
		return ""
	}
	if wait == nil || s.review.BoundSeconds == 0 {
		return ""
	}
	return fmt.Sprintf("Over the whole period the %s %s %s, and the target is %s.", nounOf(s.metric), verb, timeInWords(*wait), TargetInWords(s.review.BoundSeconds))
}

func (s *summing) reasonsToBuy() []string {
	reasons := []string{s.onHangs(), s.onRise()}
	if !s.isMostlyUnexplained() && s.WhatIfChanges() == nil { // the point First has that
		reasons = append(reasons, s.onWaiting()...)
	}
	if gain := s.gain(); gain != "" && s.ruling.Kind == Buy {
		reasons = append(reasons, fmt.Sprintf("In the simulation, the purchase cuts %s.", gain))
	}

	// A reader may prefer to make the changes, and to put off the purchase.
	alone := lists.Find(s.Brief.Rows, func(row *Row) bool { return row.Kind == RecommendedRow && !row.Advised })
	if wait := s.figureOf(alone); wait != nil && s.ruling.Kind == ChangeAndBuy && s.metric != "" && !s.matchesPoorly() {
		reasons = append(reasons, fmt.Sprintf("With the changes alone, the %s would be %s%s.", nounOf(s.metric), s.boundOf(alone), timeInWords(*wait)))
	}
	return reasons
}

func (s *summing) onTotal() string {
	if s.ruling.Nodes == nil {
		return ""
	}
	return fmt.Sprintf("The cluster grows to %s.", text.Count(*s.ruling.Nodes, "node"))
}

// onSparedPurchase says what today's settings would need. It may be "".
func (s *summing) onSparedPurchase() string {
	row := lists.Find(s.review.Options, func(row *Row) bool { return row.Kind == PurchaseRow })
	if row == nil || s.ruling.Nodes == nil || row.Nodes <= *s.ruling.Nodes || s.matchesPoorly() {
		return ""
	}
	nodes := text.Count(row.Nodes-*s.ruling.Nodes, "more node")
	if row.AddedCost != nil {
		nodes += ", for " + s.money(*row.AddedCost) + " a month"
	}
	if s.review.MayFallShort {
		return fmt.Sprintf("If the real waits still miss the target, buy up to %s.", nodes)
	}
	return fmt.Sprintf("The alternative is %s.", nodes)
}

// onSafer words the whole purchase with headroom. Its cost and its chance may be nil.
func (s *summing) onSafer(toBuy int, cost, chance *float64) string {
	if toBuy <= 0 {
		return ""
	}
	purchase := cmp.Or(s.review.SaferPurchase, text.Count(toBuy, "node"))
	if cost != nil {
		purchase += ", for " + s.money(*cost) + " a month"
	}
	if s.review.SaferQuotas != "" {
		purchase += ", and raise the quotas"
	}
	if chance == nil || s.ruling.Chance == nil || *chance <= *s.ruling.Chance {
		return fmt.Sprintf("To be safer in a busier month, buy %s.", purchase)
	}
	return fmt.Sprintf("For %s, buy %s.", Chance{*chance, *chance}.asObject(), purchase)
}

func (s *summing) ofSchedule() Summary {
	months := lists.Filter(s.Brief.Scope.Purchases, func(p DatedPurchase) bool { return p.Nodes != nil && p.NodesToBuy != nil })
	action := ""
	makesChanges := s.ruling.Kind == MakeChanges || s.ruling.Kind == ChangeAndBuy
	if makesChanges {
		action = s.action()
	}
	if len(months) == 0 || makesChanges && action == "" { // a stored result may have been edited
		return s.ofHeadline()
	}

	schedule := &Schedule{Rows: months, Today: *months[0].Nodes - *months[0].NodesToBuy, Headroom: s.review.Headroom}
	orders, last := schedule.orders(minimumOf), months[len(months)-1]
	total, chance := *last.Nodes-schedule.Today, schedule.chance()

	// 1. The title has the whole purchase, and the date by which it begins.
	purchase := "buy no nodes up to and including " + monthOf(last)
	switch {
	case len(orders) == 1:
		purchase = "buy " + schedule.inWords(orders)
	case len(orders) > 1 && orders[0].by == months[0].By: // that month begins as the log ends
		purchase = fmt.Sprintf("buy %s in steps, %d of them as soon as you can", text.Count(total, "node"), orders[0].nodes)
	case len(orders) > 1:
		purchase = fmt.Sprintf("buy %s in steps, %d of them by %s", text.Count(total, "node"), orders[0].nodes, schedule.dayOf(orders[0].by))
	}
	if chance != (Chance{}) {
		purchase += fmt.Sprintf(". That gives %s of %s", chance.asObject(), s.goal())
	}
	if action != "" {
		purchase = action + ", and " + purchase
	}
	sum := Summary{Title: s.title(purchase)}

	// 2. The chart has the two sizes of the last month.
	withChance := func(label string, c Chance) string {
		if c == (Chance{}) {
			return label
		}
		return label + ", with " + c.asObject()
	}
	sum.Chart = BarChart{Heading: "Nodes needed in " + monthOf(last), Basis: Simulated, Bars: []Bar{
		nodesBar("Today", TodayBar, schedule.Today), nodesBar(withChance("The minimum", chance), AdvisedBar, *last.Nodes),
	}}
	var onSafer string
	if safer := last.NodesWithHeadroom; safer != nil && *safer > *last.Nodes {
		label := "The safer size"
		if c := last.ChanceWithHeadroom; c != nil {
			label = withChance(label, Chance{*c, *c})
		}
		sum.Chart.Bars = append(sum.Chart.Bars, nodesBar(label, OptionBar, *safer))
		onSafer = joined(busierMonth, s.onSafer(*safer-schedule.Today, last.AddedCostWithHeadroom, last.ChanceWithHeadroom))
	}

	// 3. The points have the growth, which no log shows.
	growth := fmt.Sprintf("The plan assumes that demand reaches %s times today's by the end of %s.", text.Number(last.Demand, 2), monthOf(last))
	sum.add(WhyPoint, cmp.Or(s.onHangs(), s.onRise()), growth)
	if total > 0 && last.AddedCost != nil {
		sum.add(CostPoint, fmt.Sprintf("Once you have bought all of them, the new nodes cost %s a month.", s.money(*last.AddedCost)), s.review.Declined)
	} else {
		sum.add(CostPoint, s.review.Declined)
	}
	risks := risksOf(ChanceRisk, BusierMonth, onSafer)
	if total > 0 && s.review.Savings == nil {
		risks = append(risks, risksOf(GraveRisk, "", s.onBurst())...)
	}
	s.addRisks(&sum, risks...)
	first := s.preparations()
	if len(orders) > 1 && orders[0].by == months[0].By {
		first = append(first, "Order at once, because each month may miss the target until its nodes run. You need "+schedule.inWords(orders)+".")
	} else if len(orders) > 1 {
		first = append(first, "Allow for the time of delivery, since you need "+schedule.inWords(orders)+".")
	}
	sum.add(FirstPoint, first...)
	return sum
}
