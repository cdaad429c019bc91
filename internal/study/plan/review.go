package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// review returns what the slides need of a plan, beyond its brief.
func (p *Plan) review() answer.Review {
	r := answer.Review{Log: p.Log, IsNewCluster: p.IsWhole, Currency: p.Currency, Metric: p.Metric, BoundSeconds: p.Bound}
	r.RecordedSeconds, r.Action, r.Options = p.Today.Recorded, cmp.Or(p.Action, actionOf(p.Changes)), p.options()
	r.IsPlain = p.Mix == nil && p.AfterRemedy == nil && !p.hasRemedy()
	r.HasOtherTargets, r.Headroom = len(p.Targets) > 1, p.Headroom
	r.MayFallShort = p.Kind == answer.MakeChanges && file.Or(p.Nodes.AsIs, 0) > p.Nodes.Today && p.meetsNarrowly()
	if p.LookBack != nil {
		r.Burst, r.TodaysGPUs = p.LookBack.Burst, p.LookBack.GPUs
	}
	if p.WhatIf != nil {
		r.WhatIf.Changes, r.MainWhatIf.Changes = lists.Map(p.WhatIf.Changes, file.InWords), p.WhatIf.main()
	}

	if len(p.Changes) > 0 && (p.MakesChanges() || p.ChangedToday() != nil) {
		r.Changes = lists.Map(p.Changes, func(c advise.Advice) answer.Step { return answer.Step{When: answer.Now, What: c.Text} })
		r.Changes[len(r.Changes)-1].Losers = p.losersInWords()
	}
	if p.MakesChanges() {
		r.Losses, r.Requeues = p.losses()
	}

	r.GrowsQuotas, r.SaferQuotas, r.MayWait, r.Savings = p.QuotasGrow, p.HeadroomQuotas.Clause(), p.TriesChangesFirst(), p.savingsInWords()
	r.Declined = p.declinedOnSlide()
	if p.After != nil {
		r.Chance = p.Odds.Of(p.After.Nodes)
	}
	if p.Choice != nil {
		r.Purchase, r.ShortPurchase = p.Choice.Owned.Purchase(), p.Choice.Owned.ShortPurchase()
	}
	toBuy, hasSaferSize := file.Or(p.Nodes.ToBuy, 0), p.After != nil && file.Or(p.Nodes.WithHeadroom, 0) > p.After.Nodes
	if toBuy > 0 && !hasSaferSize && len(p.Warnings.Only(hiddenDemandCodes...)) > 0 {
		nodes := text.Count(toBuy, "node")
		r.Purchase, r.ShortPurchase = "about "+cmp.Or(r.Purchase, nodes), "about "+cmp.Or(r.ShortPurchase, nodes)
	}
	if p.Cost != nil && p.Mix == nil { // the cost of a mix is the whole bill
		r.Cost = &p.Cost.Amount
	}
	if p.OwnedWithHeadroom != nil { // a stored plan may have the cost of other nodes
		r.SaferPurchase = p.OwnedWithHeadroom.Purchase()
	} else if p.HeadroomCost != nil && p.Mix == nil {
		r.SaferCost = &p.HeadroomCost.Amount
	}
	if p.FirstStage != nil {
		r.FirstStage = p.FirstStage.Nodes - p.Nodes.Today
	}
	if p.After != nil {
		r.Mix = p.Mix.Step()
	}
	return r
}

// main words the changes that a title names. Beside another change, the network only describes the site, and is left to the appendix.
func (w *WhatIf) main() []string {
	main := lists.Filter(w.Changes, func(change string) bool {
		path, _, _ := strings.Cut(change, "=")
		return !strings.HasPrefix(path, "fabric")
	})
	if main == nil {
		main = w.Changes
	}
	return lists.Map(main, file.InWords)
}

// name returns the main change if there is only one, and if it is short enough for the label of a row. Otherwise it returns "".
func (w *WhatIf) name() string {
	const mostLetters = 30
	if main := w.main(); len(main) == 1 && len(main[0]) <= mostLetters {
		return main[0]
	}
	return ""
}

// options returns today's cluster, the decided one, the safer one and the purchase that the changes spare. A plan that decides on no size
// has its other rows instead.
func (p *Plan) options() []answer.Row {
	if p.IsWhole {
		return nil
	}
	rows := lists.Map(p.sizeRows(p.withHeadroomRow(p.shownSizes())), func(row answer.SizeRow) answer.Row { return row.Row })
	rows = lists.Filter(rows, func(row answer.Row) bool { return row.Kind != answer.DeclinedRow }) // a bar has no room for its reason
	decides := slices.ContainsFunc(rows, func(row answer.Row) bool { return row.Advised })
	kinds := []answer.RowKind{answer.WhatIfRow, answer.HeadroomRow, answer.PurchaseRow, answer.RecommendedRow}
	if p.Offers.Help() { // the curve without the changes has only today's kinds of nodes, and the answer quotes an offer
		rows = lists.Filter(rows, func(row answer.Row) bool { return row.Advised || row.Kind != answer.PurchaseRow })
	}
	options := answer.KeyRows(lists.Filter(rows, func(row answer.Row) bool {
		return row.IsBase || row.Advised || row.Nodes >= p.Nodes.Today && (!decides || slices.Contains(kinds, row.Kind))
	}))

	for i, row := range options {
		switch {
		case row.Kind == answer.WhatIfRow:
			options[i].Name = "With " + cmp.Or(p.WhatIf.name(), "the what-if") + ", and nothing else"
		case row.IsBase:
			options[i].Name = strings.TrimSuffix(text.Sentence(row.Name), ".")
		case row.Kind == answer.PurchaseRow && p.MakesChanges():
			options[i].Name = "With " + text.Count(row.Nodes-p.Nodes.Today, "more node") + " instead"
		case row.Kind == answer.HeadroomRow && !row.Advised:
			options[i].Name = "With " + row.Name + ", to be safer"
		default:
			options[i].Name = "With " + strings.TrimSuffix(row.Name, planMark)
		}
	}
	return options
}

// savingsInWords says for which jobs a plan mainly buys its nodes, if those are few.
func (p *Plan) savingsInWords() []string {
	switch class := p.SlowClass; {
	case p.Burst != nil:
		return []string{fmt.Sprintf("Without one burst of %s, you would need %s.", text.Count(p.Burst.Jobs, "job"), newNodes(p.Burst.ToBuy))}
	case class != nil && !class.IsUnsized:
		return []string{fmt.Sprintf("If %s need not meet the target, you need %s.", class.Name, newNodes(class.ToBuy))}
	}
	return nil
}

func (p *Plan) losersInWords() string { return text.Few(lists.Map(p.Losers, metrics.Loser.Label), 2) }

// losses says what the changes cost beside the waits of the teams. Either sentence may be "".
func (p *Plan) losses() (ofGroups, ofRequeues string) {
	if len(p.Losers) > 0 {
		ofGroups = "On today's nodes, some groups of jobs still get slower: " + p.losersInWords() + "."
	}
	if q := p.Requeues; q != nil && q.After >= q.Before+1 && ranking.DifferByATenth(q.Before, q.After) {
		const format = "With the change, jobs are sent back to the queue %s times on today's nodes, instead of %s."
		ofRequeues = fmt.Sprintf(format, text.Number(q.After, 0), text.Number(q.Before, 0))
	}
	return ofGroups, ofRequeues
}
