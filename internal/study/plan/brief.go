package plan

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/size"
)

// brief presents the plan on one screen.
func (p *Plan) brief() *answer.Brief {
	brief := &answer.Brief{Subject: p.Subject(), Headline: []string{p.Decision}, Reasons: p.Reasons,
		Table: p.Table(), TableLeads: true, Instructions: p.MoreHistory, KeepsLeadShort: true}

	if p.BeforeBuying != "" {
		brief.Headline = []string{p.BeforeBuying, p.Decision}
	}
	switch {
	case p.LeadsWithKubeScheduler():
		brief.Headline[1] = "The rest is for backfill, since no --policy names the scheduler."
		brief.Reasons = slices.Insert(slices.Clone(p.Reasons), 0, "Under backfill, "+asClause(p.Decision))
	case p.limitsBurst(): // the remedy fills the lines above the table
		brief.Headline, brief.Reasons = brief.Headline[:1], p.conclusion()
	case p.AfterRemedy != nil && p.hasOnlyOptions() && p.Record.CannotScaleCause(): // their ranges say nothing
		brief.Headline[1] = p.AfterRemedy.Sentence
		isOption := func(row []string) bool { return strings.HasPrefix(row[0], "+") }
		brief.Table.Rows = slices.DeleteFunc(brief.Table.Rows, isOption)
	case p.AfterRemedy != nil:
		brief.Headline[1] = p.AfterRemedy.Sentence
		brief.Reasons = slices.Insert(slices.Clone(p.Reasons), 0, p.IfCauseStays())
	case p.hasRemedy(), p.sharing != "":
		brief.Headline[1] = p.IfCauseStays()
	}
	if p.restsOnStart() {
		brief.Headline[1] = "If " + ranking.StartPremise(p.steps.today.Config.Warm) + ", " + asClause(p.Decision)
	}
	if p.nodesAreTheLever() { // no doubt about the figures may displace that
		opening := "Nodes are the lever: "
		if p.nodesFallShort() {
			opening = "Nodes help, but not enough: "
		}
		brief.Headline = append(brief.Headline, opening+p.Shares())
		brief.Reasons = slices.DeleteFunc(slices.Clone(brief.Reasons), func(reason string) bool { return reason == p.Shares() })
	}
	if match := notice.List(p.Findings).Only(notice.PoorMatch); match != nil { // the headline has it
		withoutMatch := func(reason string) string { return strings.TrimSpace(strings.TrimSuffix(reason, match[0].Text)) }
		brief.Reasons = lists.Filter(lists.Map(brief.Reasons, withoutMatch), func(reason string) bool { return reason != "" })
	}

	obstacles := notice.List(p.Findings).Only(notice.Code(p.Obstacle))
	if p.Obstacle == DoubtfulLoad && obstacles == nil {
		obstacles = notice.List(p.Findings).Only(notice.AssumedUnit)
	}
	for _, n := range obstacles {
		if n.Remedy != "" { // the decision quotes the obstacle without it
			brief.Headline = slices.Insert(brief.Headline, 1, n.Remedy+".")
		}
	}
	brief.Headline = append(notice.List(p.Findings).Only(conditionalSize).Sentences(), brief.Headline...) // what the log does show
	for row := len(p.Offers) - 1; p.Mix == nil && row >= 2 && row < len(brief.Table.Rows); row-- {        // the dearest offers
		brief.SpareRows = append(brief.SpareRows, row)
	}
	if isConditional := p.AfterRemedy != nil || p.Burst != nil || p.Shift != nil || p.SlowClass != nil; !isConditional { // otherwise the size that it adds to is not the advised one
		brief.Legend = p.HeadroomFigure()
	}
	if len(p.Sizes) > 0 && slices.ContainsFunc(p.Sizes, func(o Option) bool { return o.Wait.Low > 1.02*p.Sizes[0].Wait.Expected }) {
		brief.Legend = append(brief.Legend, "A larger cluster can wait longer by chance, as other jobs then start first.")
	}
	if p.steps != nil && len(p.Sizes) > 0 && size.BacklogNotes(p.steps.today) != nil {
		brief.Legend = append(brief.Legend, "Larger sizes begin with less of today's backlog, or none; run and sweep keep it.")
	}
	if p.Mix == nil {
		brief.Legend = append(brief.Legend, p.Offers.Sources()...)
	}
	if len(brief.Table.Rows) > 0 && p.AsIs.Corrected && !p.ByOptions {
		brief.Legend = append(brief.Legend, p.Correction())
	}
	said := strings.Join(slices.Concat(brief.Headline, p.Reasons, p.Caveats), " ")
	isExplained := p.ByOptions || strings.Contains(said, p.Shares())
	onlyStartsUp := p.Record != nil && p.Record.Pair("mean").Recorded < 60 // seconds
	if p.HasWaiting() && p.AsIs != nil && !isExplained && !onlyStartsUp {
		brief.Legend = append(brief.Legend, p.Shares())
	}
	brief.Legend = append(brief.Legend, p.demandLegend()...)
	return brief
}

// nodesAreTheLever reports whether a plan without a purchase has an option that surely helps jobs which really lacked nodes, and no change does.
func (p *Plan) nodesAreTheLever() bool {
	hasOtherLever := p.BeforeBuying != "" || p.SlowClass != nil || len(p.Changes) > 0
	return p.hasOnlyOptions() && !hasOtherLever && p.Recorded().IsMostlyForNodes() && p.surelyHelps(p.Featured())
}

// restsOnStart reports whether the other start of the log spares the changes and a third of the purchase.
func (p *Plan) restsOnStart() bool {
	if p.Kind != ChangeAndBuy || p.steps == nil || p.BuysOffer() {
		return false
	}
	other := p.steps.asIs.result.OtherStart
	return other != nil && other.Nodes != nil && 3*(*other.Nodes-p.Nodes.Today) <= 2**p.Nodes.ToBuy
}

// conditionalBrief gives the sizes and waits that hold if the queues have no limits. It advises no purchase, because more
// nodes do not help the jobs that wait at a limit.
func (p *Plan) conditionalBrief() *answer.Brief {
	pooled := p.withOnePool
	brief := pooled.brief()

	outcome := pooled.Decision
	if pooled.Kind == Keep {
		outcome = "Today's cluster meets " + p.steps.target(p) + "."
	} else if *pooled.Nodes.ToBuy > 0 && !pooled.leadsWithSizes() {
		outcome = "The target takes " + text.Count(pooled.After.Nodes, "node") + " in all."
	}
	brief.Headline = []string{"If the queues share one pool, " + asClause(outcome)}
	if rest, hasCondition := strings.CutPrefix(outcome, "If "); hasCondition {
		brief.Headline[0] = "If the queues share one pool and " + rest
	}
	brief.Headline = append(brief.Headline, p.Decision)

	brief.Reasons = []string{"Confirm one pool with --quotas none, or state the limits with --quotas NAME=GPUS."}
	if pooled.MakesChanges() && !strings.Contains(outcome, actionOf(pooled.Changes)) {
		brief.Reasons = append(brief.Reasons, "These sizes need you to "+actionOf(pooled.Changes)+".")
	}
	s := pooled.steps
	brief.Reasons = slices.Concat(brief.Reasons, s.alternativeSentences(pooled), s.moveSentences(pooled), []string{pooled.matchNote().Text})
	return brief
}
