package deck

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
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// A step is one row of the slide on what to do.
type step struct{ when, what, losers string }

// The times of steps. A review invents no dates.
const (
	now              = "now"
	afterFourWeeks   = "after four weeks"
	ifStillMissed    = "if the target is still missed"
	forDefaultTarget = "for the default target"
)

var newLog = step{when: afterFourWeeks, what: "Check the waits by a new log."}

// steps says what to do when. It is nil for an answer that decides nothing.
func (all Review) steps() *Section {
	lead := all[0]
	ruling := lead.Answer.Result().Ruling
	if lead.isOfNewCluster() && ruling.NodesWithHeadroom != nil && lead.schedule() == nil { // its headline asks for the headroom at once
		ruling.Nodes, ruling.NodesToBuy = ruling.NodesWithHeadroom, ruling.NodesWithHeadroom
	}
	s := &Section{Title: lead.stepsTitle(ruling), Words: plots.JoinSentences(lead.onWhatIf(), lead.onRise())}
	if s.Title == "" {
		return nil
	}

	steps := all.stepsFor(ruling)
	s.Table = &figure.Table{Header: []string{"when", "what"}, Words: 3, IsAiry: true}
	for _, own := range steps {
		s.Table.Rows = append(s.Table.Rows, []string{own.when, own.what})
	}
	addColumn(s.Table, "who loses", lists.Map(steps, func(own step) string { return own.losers }))
	return s
}

// stepsFor lists the steps in their order. None is due earlier than the headline says.
func (all Review) stepsFor(ruling answer.Ruling) []step {
	lead := all[0]
	switch {
	case ruling.Kind == answer.CannotTell:
		return append(lead.remedies(), step{when: "then", what: "Ask again, with that settled."})
	case lead.hasEarlierStep():
		first := lead.Answer.Screen(answer.Page).Headline[0]
		return []step{{when: now, what: first}, newLog, {when: ifStillMissed, what: "Plan the purchase on that log."}}
	}

	steps := lead.changes(ruling)
	switch {
	case lead.lacksTarget():
		choice := step{when: now, what: "Choose the wait that the teams should be able to count on."}
		return slices.Concat(steps, []step{choice}, lead.purchases(ruling, forDefaultTarget), []step{newLog})
	case lead.triesChangesFirst():
		steps = slices.Concat(steps, []step{newLog}, lead.purchases(ruling, ifStillMissed), lead.saferPurchase(ruling))
	case steps == nil && ruling.Kind == answer.Options:
		steps = []step{{when: now, what: "Weigh the wait of each option against its size."}, newLog}
	case steps == nil && ruling.Kind == answer.OutOfReach:
		steps = []step{{when: now, what: "Choose a looser target, or test more nodes."}, newLog}
	default:
		steps = slices.Concat(steps, lead.purchases(ruling, now), lead.saferPurchase(ruling), []step{newLog})
	}
	steps = append(steps, lead.laterPurchases()...)
	for _, r := range append([]Result{lead}, all.alike()...) {
		steps = append(steps, r.needs()...)
	}
	return lists.Distinct(steps)
}

func (r Result) hasEarlierStep() bool { return r.Plan != nil && r.Plan.HasEarlierStep() }

// lacksTarget marks a purchase that nobody has asked for. It is false beside a schedule too.
func (r Result) lacksTarget() bool {
	return r.Plan != nil && r.Plan.LeadsWithSizes() && r.schedule() == nil
}

// triesChangesFirst reports whether a plan advises its changes before any purchase. A plan with a schedule does not count,
// because its headline has its own dates.
func (r Result) triesChangesFirst() bool {
	return r.Plan != nil && r.Plan.TriesChangesFirst() && r.schedule() == nil
}

func (r Result) stepsTitle(ruling answer.Ruling) string {
	const check = ", and measure again in four weeks."
	buys := ruling.NodesToBuy != nil && *ruling.NodesToBuy > 0
	makesChanges := r.changes(ruling) != nil
	sized := lists.Filter(r.schedule(), func(p answer.DatedPurchase) bool { return p.NodesToBuy != nil && *p.NodesToBuy > 0 })

	switch {
	case r.loopRemedy() != nil:
		return "End the loop of evictions first, and then ask again."
	case r.Answer.Lead() == answer.CauseLeads && ruling.Kind == answer.CannotTell:
		return "Deal with the cause of the waiting first, and then ask again."
	case ruling.Kind == answer.CannotTell:
		return "Settle what the log leaves open, and then ask again."
	case r.hasEarlierStep():
		return "Take the first step now, and measure again before you buy."
	case r.lacksTarget():
		return "Choose a target now, and then buy what it takes."
	case r.triesChangesFirst():
		return r.changeAction() + " now, and measure again before you buy."
	case len(sized) > 0:
		return fmt.Sprintf("Buy the first %s by %s, and measure as demand grows.", text.Count(*sized[0].NodesToBuy, "node"), sized[0].By)
	case buys && makesChanges:
		return "Change the settings, buy " + leastOf(ruling) + check
	case buys:
		return "Buy " + leastOf(ruling) + " now" + check
	case makesChanges:
		return r.changeAction() + " now" + check
	case ruling.Kind == answer.Keep:
		return "Change nothing now" + check
	case ruling.Kind == answer.Own || ruling.Kind == answer.ChangeAndOwn:
		return "Own some nodes, rent the rest" + check
	case ruling.Kind == answer.Options:
		return "Weigh the options now" + check
	case ruling.Kind == answer.OutOfReach:
		return "Reconsider the target now" + check
	}
	return ""
}

// leastOf words the nodes that a ruling buys. They are a minimum if it has a safer size too.
func leastOf(ruling answer.Ruling) string {
	if hasSaferSize(ruling) {
		return "at least " + text.Count(*ruling.NodesToBuy, "node")
	}
	return text.Count(*ruling.NodesToBuy, "node")
}

func hasSaferSize(ruling answer.Ruling) bool {
	return ruling.NodesWithHeadroom != nil && ruling.Nodes != nil && *ruling.NodesWithHeadroom > *ruling.Nodes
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

// loopRemedy returns the notes on what ends a loop of evictions, with the setting first. It is nil unless that loop stops the answer.
func (r Result) loopRemedy() notice.List {
	findings := notice.List(r.Answer.Findings)
	if !findings.OfWeight(notice.StopsAnswer).Has(notice.LastingLoop) {
		return nil
	}
	return findings.Only(notice.LoopRemedy)
}

// remedies has what would let the answer tell.
func (r Result) remedies() (steps []step) {
	if loop := r.loopRemedy(); loop != nil {
		return []step{{when: now, what: loop[0].Text}}
	}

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

// purchases has those for today's demand, or the first of a schedule.
func (r Result) purchases(ruling answer.Ruling, when string) []step {
	p, quotas := r.Plan, r.quotaAction()
	switch {
	case p != nil && p.Mix != nil && p.Mix.Cheapest.Rents && p.After != nil && p.Cost != nil:
		what := fmt.Sprintf("Own %s, and rent the rest, for %s a month in all.", text.Count(p.After.Nodes, "node"), p.Cost)
		return []step{{when: when, what: plots.JoinSentences(what, quotas)}}
	case ruling.NodesToBuy == nil || *ruling.NodesToBuy == 0:
		return nil
	case r.schedule() != nil:
		return []step{{when: when, what: r.purchaseOfMonth(r.schedule()[0])}}
	case p == nil || p.Choice == nil || r.isOfNewCluster() && ruling.NodesWithHeadroom != nil:
		return []step{{when: when, what: plots.JoinSentences("Buy "+text.Count(*ruling.NodesToBuy, "node")+".", quotas)}}
	}

	what := "Buy " + cmp.Or(p.Choice.Owned.Purchase(), text.Count(*ruling.NodesToBuy, "node"))
	if p.Cost != nil {
		what += " for " + p.Cost.String() + " a month"
	}
	steps := []step{{when: when, what: plots.JoinSentences(what+".", quotas)}}
	if stage := p.FirstStage; stage != nil {
		steps = append(steps, step{when: "or at first", what: "Buy " + text.Count(stage.Nodes-p.Nodes.Today, "node") + ", which may do."})
	}
	return steps
}

// quotaAction says what the quotas must do with the new nodes, without which no queue could use those. It may be "".
func (r Result) quotaAction() string {
	switch b := r.Answer.Brief; {
	case b.QuotaAction != "":
		return b.QuotaAction
	case slices.Contains(b.Premises, ranking.QuotasGrow):
		return answer.RaiseInProportion
	case r.Plan != nil && r.Plan.QuotasGrow: // an older plan has not stored how
		return "Raise the quotas too."
	}
	return ""
}

// purchaseOfMonth takes one that buys.
func (r Result) purchaseOfMonth(month answer.DatedPurchase) string {
	words := fmt.Sprintf("Buy %s, for %d in all.", text.Count(*month.NodesToBuy, "node"), *month.Nodes)
	if safer := month.NodesWithHeadroom; safer != nil && *safer > *month.Nodes {
		words = fmt.Sprintf("Buy at least %s, for %d in all, or have %d to be safer.", text.Count(*month.NodesToBuy, "node"), *month.Nodes, *safer)
	} else if month.AddedCost != nil {
		words += fmt.Sprintf(" All purchases then cost %s a month.", tableprint.Money(*month.AddedCost, r.Currency))
	}
	if month.RaisedQuotas != "" {
		words += fmt.Sprintf(" With %d, raise %s.", *month.Nodes, month.RaisedQuotas)
	}
	return words
}

// saferPurchase has the size with headroom, unless a schedule has one for each month.
func (r Result) saferPurchase(ruling answer.Ruling) []step {
	if !hasSaferSize(ruling) || r.schedule() != nil {
		return nil
	}
	what := "Have " + text.Count(*ruling.NodesWithHeadroom, "node") + " in all"
	if r.Plan != nil {
		what += r.Plan.HeadroomQuotas.Clause()
	}
	return []step{{when: "to be safer", what: what + "."}}
}

// laterPurchases has the further months of a schedule.
func (r Result) laterPurchases() (steps []step) {
	for _, month := range r.schedule()[min(1, len(r.schedule())):] {
		switch {
		case month.Nodes == nil:
			steps = append(steps, step{when: "by " + month.By, what: "Plan again, since this log cannot size that demand."})
		case *month.NodesToBuy > 0:
			steps = append(steps, step{when: "by " + month.By, what: r.purchaseOfMonth(month)})
		}
	}

	if quotas := r.quotaAction(); r.schedule() != nil && quotas != "" {
		steps = append(steps, step{when: "with the purchases", what: quotas})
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
