package plan

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file has each statement with which a plan can answer.

// A statement says what to do and what that gives, each in one clause.
type statement struct {
	action, outcome string
	otherwise       []string // the whole purchase, if the action spares a part of it
	also            []string // sentences on the alternatives
}

// sentences begins the action with some premises, which are clauses.
func (st statement) sentences(premises ...string) []string {
	action := st.action
	if len(premises) > 0 {
		action = "if " + text.List(premises) + ", " + action
	}
	return []string{text.Sentence(action), text.Sentence(st.outcome)}
}

func (st statement) on(premises ...string) string {
	return strings.Join(st.sentences(premises...), " ")
}

// statementOf words the decision of a plan that can tell.
func (s *steps) statementOf(p *Plan, notes notice.List) statement {
	var whole statement
	switch {
	case p.ChangedToday() != nil:
		whole = p.changesStatement()
	case p.hasOnlyOptions():
		whole = p.optionsStatement()
	case p.leadsWithSizes() && p.Burst == nil:
		whole = p.sizesStatement()
		whole.also = []string{fmt.Sprintf("To meet %s, %s.", s.target(p), s.action(p, notes))}
	case p.FirstStage != nil:
		whole = p.stagesStatement()
	default:
		whole = statement{action: s.action(p, notes), outcome: s.outcome(p)}
	}

	// A smaller purchase comes first, and the whole one follows on its premise.
	for _, condition := range []func(*Plan) (statement, string){s.withoutBurst, s.withoutSlowClass, s.objection} {
		if smaller, premise := condition(p); premise != "" {
			smaller.otherwise = []string{whole.on(premise)}
			smaller.also = whole.also
			return smaller
		}
	}
	return whole
}

// action is that of a plan which decides on its nodes.
func (s *steps) action(p *Plan, notes notice.List) string {
	changes, purchase := actionOf(p.Changes), s.purchaseAction(p)
	changed := p.WithChanges.At(p.Nodes.Today)
	changesSurelyMiss := changed != nil && changed.Range != nil && changed.Range.Low > p.Bound

	switch {
	case p.Kind == Keep && len(p.Changes) == 0 && p.WhatIf == nil:
		return "change nothing and buy nothing"
	case p.Kind == Keep:
		return "buy nothing"
	case !p.MakesChanges():
		return purchase
	case !notes.Has(restsOnCorrection):
		return fmt.Sprintf("%s, and %s", changes, purchase)
	case changesSurelyMiss:
		return fmt.Sprintf("%s, measure again, and expect to %s", changes, purchase)
	}
	return fmt.Sprintf("%s; only if the real waits then still miss the target, %s", changes, purchase)
}

// purchaseAction has the nodes to buy or own, with the quotas that they need.
func (s *steps) purchaseAction(p *Plan) string {
	quotas := ""
	switch {
	case p.QuotasGrow && p.Mix != nil && p.Mix.Cheapest.Rents && !s.poolsHaveQuota:
		quotas = ", raising the quotas to cover them"
	case p.Choice.Quotas != nil:
		quotas = ", raising " + p.Choice.RaisedQuotas()
	case p.QuotasGrow:
		quotas = ", raising the quotas in proportion"
	}

	switch nodes, couldRent := *p.Nodes.ToBuy, s.rentSentence != ""; {
	case p.Mix != nil:
		return fmt.Sprintf("%s, for %s a month in all%s", p.Mix.Action(p.Mix.Cheapest), p.Cost, quotas)
	case couldRent && nodes == 0:
		return "neither buy nor rent nodes"
	case couldRent:
		return fmt.Sprintf("buy %s%s, and rent none", p.purchase(), quotas)
	case s.changesMayFallShort(p):
		return "buy no nodes yet"
	case nodes == 0:
		return "buy no nodes"
	case s.fewerWithOtherStart(p) >= 0:
		return fmt.Sprintf("buy %d to %s, depending on what ran before the log%s", s.fewerWithOtherStart(p), text.Count(nodes, "node"), quotas)
	case s.hiddenDemand() != nil:
		return fmt.Sprintf("buy about %s%s", p.purchase(), quotas)
	}
	return fmt.Sprintf("buy %s%s", p.purchase(), quotas)
}

// outcome has the wait before and after the action, for the first target that today's setup misses.
func (s *steps) outcome(p *Plan) string {
	today, wait := s.asIs.at(p.Nodes.Today), metrics.Title(p.Metric)
	switch {
	case p.Kind == Keep && p.ShowsRecord():
		return fmt.Sprintf("the %s was %s, which meets the target", wait, tableprint.RoundedWait(p.Today.Recorded))
	case p.Kind == Keep:
		return fmt.Sprintf("the %s would be %s, which meets the target", wait, p.After.waitText())
	case today == nil || p.Mix != nil:
		return fmt.Sprintf("the %s would then be %s", wait, p.After.waitText())
	}

	missed := lists.Find(s.targets, func(t *size.Target) bool {
		seconds, isFinite := today.Expected(t.Metric)
		return isFinite && seconds > t.Value
	})
	switch {
	case missed != nil:
		return fmt.Sprintf("the %s of %s would then be %s", metrics.Title(missed.Metric), today.Range(missed.Metric), p.Choice.Point().Range(missed.Metric))
	case today.Overloaded:
		return "the backlog would then stop growing"
	case today.Excluded:
		return "jobs that are too large today would then fit"
	}
	return fmt.Sprintf("the %s would then be %s", wait, p.After.waitText())
}

func (p *Plan) stagesStatement() statement {
	first := p.FirstStage
	st := statement{
		action:  fmt.Sprintf("buy %s first, and %d more if the target is still missed", text.Count(first.Nodes-p.Nodes.Today, "node"), p.Purchase.Nodes-first.Nodes),
		outcome: fmt.Sprintf("on %d nodes, the %s of %s would be %s", first.Nodes, metrics.Title(p.Metric), p.Sizes[0].Wait, first.Wait),
	}
	if p.Purchase.Wait.High > clearGain*first.Wait.High {
		st.also = []string{"Plan again before the second stage, which may add little."}
	}
	return st
}

// changesStatement is that of a plan that has ChangedToday.
func (p *Plan) changesStatement() statement {
	wait, o := metrics.Title(p.Metric), p.Featured()
	return statement{
		action:  "first " + actionOf(p.Changes),
		outcome: fmt.Sprintf("without new nodes, the %s of %s would then be %s", wait, p.Sizes[0].Wait, p.ChangedToday().Range),
		also:    []string{fmt.Sprintf("With %s more nodes instead, the %s would be %s.", p.increase(o), wait, o.Wait)},
	}
}

// optionsStatement is that of a plan in which no size is sure to meet the target.
func (p *Plan) optionsStatement() statement {
	wait, o := metrics.Title(p.Metric), p.Featured()
	st := statement{outcome: fmt.Sprintf("with %s more nodes, the %s of %s would be %s", p.increase(o), wait, p.Sizes[0].Wait, o.Wait)}
	if len(o.Owned) > 1 {
		st.also = []string{fmt.Sprintf("Adding %s means %s.", p.increase(o), o.Owned.Purchase())}
	}

	switch {
	case o.Overloaded:
		st.action = fmt.Sprintf("cut the demand, as even %s more nodes would be overloaded", p.increase(o))
	case !p.surelyHelps(o) && o.Wait.Low <= clearGain*p.Sizes[0].Wait.Expected:
		st.action = "the log cannot tell whether more nodes would help"
	case !p.surelyHelps(o):
		st.action = "do not count on more nodes"
	case p.DefaultTarget:
		st.action = "choose a target before you buy, as no size shown is sure to reach " + BoundText(p.Bound)
	case p.Kind == OutOfReach && p.Recorded().IsMostlyForNodes():
		st.action = "loosen the target, and add nodes in stages"
	case p.Kind == OutOfReach:
		st.action = "loosen the target, which no size shown meets"
	case p.Recorded().IsMostlyForNodes():
		st.action = "buy in stages and measure again, as no size shown is sure to meet the target"
	default:
		st.action = "do not count on nodes alone to meet the target"
	}
	return st
}

// sizesStatement is that of a plan that would buy nodes for a target which nobody has chosen.
func (p *Plan) sizesStatement() statement {
	wait, first, last := metrics.Title(p.Metric), p.Sizes[0], p.Purchase
	st := statement{
		action:  "choose a target before you buy",
		outcome: fmt.Sprintf("the %s is %s on %s, and would be %s on %d", wait, first.Wait, text.Count(first.Nodes, "node"), last.Wait, last.Nodes),
	}

	switch {
	case p.MakesChanges():
		st.action = fmt.Sprintf("first %s, and choose a target before you buy", actionOf(p.Changes))
		st.outcome = fmt.Sprintf("the %s would then be %s on %s, and %s on %d", wait, first.Wait, text.Count(first.Nodes, "node"), last.Wait, last.Nodes)
	case first.Overloaded:
		st.action = "add nodes, as the cluster is overloaded"
	}
	return st
}

// withoutBurst returns what to do if the Burst need not meet the target, and the opposite premise. That is "" without a burst.
func (s *steps) withoutBurst(p *Plan) (st statement, otherwise string) {
	b := p.Burst
	if b == nil || !p.buys() || p.FirstStage != nil {
		return st, ""
	}

	st.action = fmt.Sprintf("%s, unless one burst of %s must meet the target too", s.smallerAction(p, b.ToBuy), text.Count(b.Jobs, "job"))
	st.outcome = "without the burst, the other jobs would meet it"
	if b.User != "" {
		st.outcome = fmt.Sprintf("without the burst, which is mainly of user %s, the other jobs would meet it", b.User)
	}
	return st, "the burst must meet it"
}

// withoutSlowClass is withoutBurst for the SlowClass.
func (s *steps) withoutSlowClass(p *Plan) (st statement, otherwise string) {
	class := p.SlowClass
	if class == nil {
		return st, ""
	}

	st.action = fmt.Sprintf("%s, unless %s must meet the target too", s.smallerAction(p, class.ToBuy), class.Name)
	if class.IsUnsized {
		st.action = fmt.Sprintf("first decide whether %s must wait less", class.Name)
	}
	st.outcome = "the other jobs have a real p95 wait of " + tableprint.Rounded(class.OthersP95)
	return st, "all jobs must meet the target"
}

func (s *steps) smallerAction(p *Plan, nodes int) string {
	purchase := "buy nothing"
	if nodes > 0 {
		purchase = "buy about " + text.Count(nodes, "node") + s.asIs.quotaClause()
	}
	if p.MakesChanges() {
		return fmt.Sprintf("%s, and %s", actionOf(p.Changes), purchase)
	}
	return purchase
}

// firstStep returns what may spare the nodes that a plan offers, and costs less. It is nil if there is nothing of that kind.
func (s *steps) firstStep(p *Plan) *statement {
	const day = 24 * 3600
	switch waiting := p.recordedWaiting(); {
	case !p.buys() && !p.hasOnlyOptions():
		return nil
	case p.buys() && s.today.TraceFormat != "" && p.Input.Seconds < day:
		return &statement{action: "before you buy, get a log of some weeks", outcome: "this one lacks even a whole day"}
	case p.sharing != nil:
		return p.sharing
	case p.FirstDays.HaveMost():
		return &statement{action: "before you buy, export the log with its earlier jobs", outcome: "without them, it cannot explain most of its waiting"}
	case p.userBurst != nil && p.userBurst.Limit != nil:
		action, outcome := ranking.BurstClauses(p.userBurst)
		return &statement{action: action, outcome: outcome}
	case p.restsOnStart():
		other := s.asIs.result.OtherStart
		nodes := text.Count(max(*other.Nodes, p.Nodes.Today), "node")
		outcome := fmt.Sprintf("if %s, %s%s would do without any change", ranking.StartPremise(other.Start == "warm"), nodes, s.asIs.quotaClause())
		return &statement{action: "before you buy, get a log that begins weeks earlier", outcome: outcome}
	case waiting != nil && waiting.InOrder: // the simulation has that remedy
		p95 := p.Record.Pair("p95")
		outcome := fmt.Sprintf("the p95 wait of %s would then be %s", tableprint.Rounded(p95.Recorded), tableprint.Rounded(p95.Predicted))
		return &statement{action: "before you buy, " + metrics.LetJobsPass, outcome: outcome}
	}
	return nil
}

func (p *Plan) buys() bool { return p.Kind == Buy || p.Kind == ChangeAndBuy }

// restsOnStart reports whether the other start of the log spares the changes and a third of the purchase.
func (p *Plan) restsOnStart() bool {
	if p.Kind != ChangeAndBuy || p.steps == nil || p.BuysOffer() {
		return false
	}
	other := p.steps.asIs.result.OtherStart
	return other != nil && other.Nodes != nil && 3*(*other.Nodes-p.Nodes.Today) <= 2**p.Nodes.ToBuy
}
