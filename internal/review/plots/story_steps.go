package plots

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// A step is one row of the slide on what to do.
type step struct{ when, what, losers string }

// The times of steps. A review invents no dates.
const now, afterFourWeeks = "now", "after four weeks"

// steps says what to do when. It is nil for an answer that decides nothing.
func (all Review) steps() *Section {
	lead := all[0]
	ruling := lead.Answer.Result().Ruling
	if lead.isOfNewCluster() && ruling.NodesWithHeadroom != nil { // its headline asks for the headroom at once
		ruling.Nodes, ruling.NodesToBuy = ruling.NodesWithHeadroom, ruling.NodesWithHeadroom
	}
	s := &Section{Title: lead.stepsTitle(ruling), Words: sentences(lead.onWhatIf(), lead.onRise())}
	if s.Title == "" {
		return nil
	}

	var steps []step
	if ruling.Kind == answer.CannotTell {
		steps = append(lead.remedies(), step{when: "then", what: "Ask again, with that settled."})
	} else {
		steps = slices.Concat(lead.changes(ruling), lead.purchases(ruling), []step{{when: afterFourWeeks, what: "Check the waits by a new log."}})
		steps = append(steps, lead.laterPurchases(ruling)...)
		for _, r := range append([]Result{lead}, all.alike()...) {
			steps = append(steps, r.needs()...)
		}
	}

	s.Table = &figure.Table{Header: []string{"when", "what"}, Words: 3, IsAiry: true}
	steps = lists.Distinct(steps)
	for _, own := range steps {
		s.Table.Rows = append(s.Table.Rows, []string{own.when, own.what})
	}
	addColumn(s.Table, "who loses", lists.Map(steps, func(own step) string { return own.losers }))
	return s
}

func (r Result) stepsTitle(ruling answer.Ruling) string {
	const check = ", and measure again in four weeks."
	buys := ruling.NodesToBuy != nil && *ruling.NodesToBuy > 0
	makesChanges := r.changes(ruling) != nil
	sized := lists.Filter(r.schedule(), func(p answer.DatedPurchase) bool { return p.NodesToBuy != nil && *p.NodesToBuy > 0 })

	switch {
	case ruling.Kind == answer.CannotTell:
		return "Settle what the log leaves open, and then ask again."
	case len(sized) > 0:
		last := sized[len(sized)-1]
		return fmt.Sprintf("Grow to %s by %s, and measure as demand grows.", text.Count(*last.Nodes, "node"), last.By)
	case buys && makesChanges:
		return "Change the settings, buy " + text.Count(*ruling.NodesToBuy, "node") + check
	case buys:
		return "Buy " + text.Count(*ruling.NodesToBuy, "node") + " now" + check
	case makesChanges:
		return r.changeAction() + " now" + check
	case ruling.Kind == answer.Keep:
		return "Change nothing now" + check
	case ruling.Kind == answer.Own || ruling.Kind == answer.ChangeAndOwn:
		return "Own some nodes, rent the rest" + check
	}
	return ""
}

// changeAction names the changes if a title has room for that.
func (r Result) changeAction() string {
	const mostWords = 9
	if r.Plan == nil || r.Plan.Action == "" || wordCount(r.Plan.Action) > mostWords {
		return "Change the settings"
	}
	return strings.TrimSuffix(text.Sentence(r.Plan.Action), ".")
}

func (r Result) isOfNewCluster() bool { return r.Plan != nil && r.Plan.IsWhole }

// onWhatIf keeps a reader from taking steps for today's cluster that only a what-if calls for.
func (r Result) onWhatIf() string {
	changes := r.whatIf()
	if len(changes) == 0 {
		return ""
	}
	return "These steps hold only with " + text.Few(changes, 2) + "."
}

func (r Result) onRise() string {
	if !r.Answer.Brief.Scope.Trend.IsRising() || r.Answer.Brief.Scope.Purchases != nil {
		return ""
	}
	return "Demand rose in the last four weeks, and these steps assume no further rise."
}

// schedule returns the purchases by month, if the headline has them.
func (r Result) schedule() []answer.DatedPurchase {
	if !r.Answer.Brief.Schedule.IsDecision() {
		return nil
	}
	return r.Answer.Brief.Scope.Purchases
}

// remedies has what would let the answer tell.
func (r Result) remedies() (steps []step) {
	remedies := answer.Texts(answer.Only(r.Answer.Brief.Sentences, answer.Remedy))
	for _, n := range notice.List(r.Answer.Findings).OfWeight(notice.StopsAnswer) {
		remedies = append(remedies, text.Sentence(cmp.Or(n.Remedy, n.Text)))
	}
	if r.Answer.Lead() == answer.CauseLeads {
		remedies = append(remedies, answer.CauseHeadline(r.Answer.Brief.Check)[0].Text)
	}
	for _, remedy := range lists.Distinct(remedies) {
		steps = append(steps, step{when: now, what: remedy})
	}
	if steps == nil {
		return []step{{when: now, what: "Settle the doubts of the next slide."}}
	}
	return steps
}

// changes has those of the scheduler that the ruling asks for. Any of a plan that keeps its cluster are optional, and no step.
func (r Result) changes(ruling answer.Ruling) (steps []step) {
	switch p := r.Plan; {
	case ruling.Kind == answer.Keep:
	case p != nil && len(p.Changes) > 0 && (p.MakesChanges() || p.ChangedToday() != nil):
		for _, change := range p.Changes {
			steps = append(steps, step{when: now, what: change.Text})
		}
		steps[len(steps)-1].losers = losersInWords(p.Losers)
	case p == nil:
		isChoice := ruling.Kind == answer.Use
		if namesScheduler := len(ruling.Changes) > 0 || isChoice && len(ruling.Values) == 0; namesScheduler && ruling.Policy != "" {
			steps = append(steps, step{when: now, what: "Run " + ranking.SchedulerOf(ruling.Policy) + withChanges(ruling.Changes) + "."})
		}
		for _, axis := range slices.Sorted(maps.Keys(ruling.Values)) {
			if isNamed := axis == "policy" && len(ruling.Changes) > 0; isChoice && !isNamed {
				steps = append(steps, step{when: now, what: "Set " + axis + " to " + ruling.Values[axis] + "."})
			}
		}
	}
	return steps
}

func withChanges(changes []string) string {
	if len(changes) == 0 {
		return ""
	}
	return " with " + text.List(advise.InWords(changes))
}

func losersInWords(losers []metrics.Loser) string {
	if len(losers) == 0 {
		return "no team or size of job"
	}
	return text.Few(lists.Map(losers, metrics.Loser.Label), 2)
}

// purchases has those that are due now.
func (r Result) purchases(ruling answer.Ruling) []step {
	p := r.Plan
	switch {
	case p != nil && p.Mix != nil && p.Mix.Cheapest.Rents && p.After != nil && p.Cost != nil:
		return []step{{when: now, what: fmt.Sprintf("Own %s, and rent the rest, for %s a month in all.", text.Count(p.After.Nodes, "node"), p.Cost)}}
	case ruling.NodesToBuy == nil || *ruling.NodesToBuy == 0:
		return nil
	case p == nil || p.Choice == nil || r.schedule() != nil || r.isOfNewCluster() && ruling.NodesWithHeadroom != nil:
		return []step{{when: now, what: "Buy " + text.Count(*ruling.NodesToBuy, "node") + "."}}
	}

	what := "Buy " + cmp.Or(p.Choice.Owned.Purchase(), text.Count(*ruling.NodesToBuy, "node"))
	if p.Cost != nil {
		what += " for " + p.Cost.String() + " a month"
	}
	quotas := p.Choice.QuotaSentence()
	if quotas == "" && p.QuotasGrow { // a stored choice does not know that
		quotas = answer.RaiseInProportion
	}
	steps := []step{{when: now, what: sentences(what+".", quotas)}}
	if stage := p.FirstStage; stage != nil {
		steps = append(steps, step{when: "or at first", what: "Buy " + text.Count(stage.Nodes-p.Nodes.Today, "node") + ", which may do."})
	}
	return steps
}

// laterPurchases has the further months of a schedule, or else the size for a busier month.
func (r Result) laterPurchases(ruling answer.Ruling) (steps []step) {
	for _, month := range r.schedule()[min(1, len(r.schedule())):] {
		switch {
		case month.Nodes == nil:
			steps = append(steps, step{when: "by " + month.By, what: "Plan again, since this log cannot size that demand."})
		case *month.NodesToBuy > 0:
			what := fmt.Sprintf("Buy %s, for %d in all", text.CountOf(*month.NodesToBuy, "more node", "more nodes"), *month.Nodes)
			if month.AddedCost != nil {
				what += " at " + tableprint.Money(*month.AddedCost, r.Currency) + " a month over today's"
			}
			steps = append(steps, step{when: "by " + month.By, what: what + "."})
		}
	}

	p, larger := r.Plan, ruling.NodesWithHeadroom
	if p != nil && larger != nil && ruling.Nodes != nil && *larger > *ruling.Nodes {
		when := "if demand grows by " + percent(p.Headroom)
		steps = append(steps, step{when: when, what: "Have " + text.Count(*larger, "node") + " in all" + p.HeadroomQuotas.Clause() + "."})
	}
	return steps
}

// needs has what a sweep has found for more demand.
func (r Result) needs() (steps []step) {
	for _, need := range r.DemandSizes {
		steps = append(steps, step{when: need.Condition, what: "Have " + need.Size + withChanges(need.Changes) + "."})
	}
	return steps
}
