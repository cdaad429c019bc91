package deck

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// A step is one row of the slide on what to do.
type step struct{ when, what, losers string }

// The times of steps. A review invents no dates.
const (
	now              = "now"
	afterFourWeeks   = "after four weeks"
	ifWaitsStay      = "if jobs still wait too long"
	ifStillMissed    = "if the target is still missed"
	forDefaultTarget = "for the default target"
	toBeSafer        = "to be safer"
)

var newLog = step{when: afterFourWeeks, what: "Export a new log, and check whether the waits have fallen as expected."}

// steps says what to do when. It is nil unless the answer has dates, a purchase or several changes, because the headline says all else.
// The headline of a new cluster has its whole purchase.
func (all Review) steps() *Slide {
	lead := all[0]
	ruling := lead.ruling()
	switch {
	case ruling.Kind == answer.CannotTell:
		return nil
	case lead.schedule() != nil:
		return lead.scheduleSteps(ruling)
	case lead.IsNewCluster:
		return nil
	case !lead.buys(ruling) && len(lead.changes(ruling)) < 2:
		return nil
	}

	steps := all.stepsFor(ruling)
	s := &Slide{Kind: StepsSlide, Title: lead.stepsTitle(ruling), Foot: lead.subject()}
	_, premises, _ := lead.divideHeadline(lead.Answer.ForSlides().Slide(plots.PremiseCodes...))
	s.Words = plots.JoinSentences(append(premises, lead.onRise())...)
	if changes := lead.whatIf(); len(changes) > 0 { // a reader of the titles alone must not take these steps for today's cluster
		s.Title = fmt.Sprintf("Given %s, %s%s", text.Few(changes, 2), strings.ToLower(s.Title[:1]), s.Title[1:])
	}
	s.Table = &figure.Table{Header: []string{"when", "what to do"}, Words: 3, IsAiry: true}
	for _, own := range steps {
		s.Table.Rows = append(s.Table.Rows, []string{own.when, own.what})
	}
	addColumn(s.Table, "who loses", lists.Map(steps, func(own step) string { return own.losers }))
	return s
}

// buys reports whether a ruling has nodes to buy or to own.
func (r Result) buys(ruling answer.Ruling) bool { return r.purchases(ruling, now) != nil }

// stepsFor lists the steps in their order. None is due earlier than the headline says.
func (all Review) stepsFor(ruling answer.Ruling) []step {
	lead := all[0]
	if lead.hasEarlierStep() {
		first := lead.Answer.Screen(answer.Page).Headline[0]
		return []step{{when: now, what: first}, newLog, {when: ifStillMissed, what: "Plan the purchase on that log."}}
	}

	steps := lead.changes(ruling)
	switch {
	case lead.lacksTarget():
		choice := step{when: now, what: "Choose the wait that the teams should be able to count on."}
		return slices.Concat(steps, []step{choice}, lead.purchases(ruling, forDefaultTarget), []step{newLog})
	case lead.buyAfter() == answer.AfterChanges && len(ruling.Changes) > 0:
		steps = slices.Concat(steps, []step{newLog}, lead.purchases(ruling, ifStillMissed), lead.saferPurchase(ruling))
	case lead.buyAfter() == answer.AfterChanges:
		steps = slices.Concat(lead.changesBesideRuling(), []step{newLog}, lead.purchases(ruling, ifWaitsStay))
	default:
		steps = slices.Concat(steps, lead.purchases(ruling, now), lead.saferPurchase(ruling), []step{newLog})
	}
	for _, r := range append([]Result{lead}, all.alike()...) {
		steps = append(steps, r.needs()...)
	}
	return lists.Distinct(steps)
}

func (r Result) stepsTitle(ruling answer.Ruling) string {
	switch changes := len(r.changes(ruling)); {
	case r.hasEarlierStep():
		return "Take the first step now, and measure again before you buy."
	case r.lacksTarget():
		return "Choose a target now, and then buy what it takes."
	case r.buyAfter() == answer.AfterChanges:
		return "Change the settings now, and measure again before you buy."
	case ruling.Kind == answer.Own || ruling.Kind == answer.ChangeAndOwn:
		return "Own some nodes, rent the rest, and measure again in four weeks."
	case !r.buys(ruling):
		return fmt.Sprintf("Make %s to the scheduler now, and measure again in four weeks.", text.Count(changes, "change"))
	case changes > 0:
		return fmt.Sprintf("Change the settings, buy %s, and measure again in four weeks.", leastOf(ruling))
	}
	return fmt.Sprintf("Buy %s now, and measure again in four weeks.", leastOf(ruling))
}

// leastOf words the nodes that a ruling buys. They are a minimum if it has a safer size too.
func leastOf(ruling answer.Ruling) string {
	nodes := text.Count(file.Or(ruling.NodesToBuy, 0), "node")
	if hasSaferSize(ruling) {
		return "at least " + nodes
	}
	return nodes
}

// saferToBuy returns the whole purchase that gives the size with headroom. The ruling must have that size, and nodes to buy.
func saferToBuy(ruling answer.Ruling) int {
	return *ruling.NodesToBuy + *ruling.NodesWithHeadroom - *ruling.Nodes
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
		for _, change := range ruling.Changes {
			what := "Run " + ranking.SchedulerOf(ruling.Policy) + withChanges([]string{change}) + "."
			steps = append(steps, step{when: now, what: plots.JoinSentences(what, changeTerms[change].meaning)})
		}
		for _, axis := range slices.Sorted(maps.Keys(ruling.Values)) {
			if ruling.Kind == answer.Use && axis != "policy" {
				steps = append(steps, step{when: now, what: "Set " + axis + " to " + ruling.Values[axis] + "."})
			}
		}
	}
	return steps
}

// changesBesideRuling has the changes of a sweep whose ruling is a purchase without them. The recommended row has those
// changes, or else a further decision does.
func (r Result) changesBesideRuling() []step {
	result := r.Answer.Result()
	if advised := answer.AdvisedRow(result.Rows, result.Ruling); advised != nil && len(advised.Changes) > 0 {
		return r.changes(answer.ToDo(advised.Policy, advised.Changes, false))
	}
	if further := lists.Find(result.Also, func(own *answer.Ruling) bool { return own.Kind == answer.MakeChanges }); further != nil {
		return r.changes(*further)
	}
	return nil
}

// purchases has those for today's demand.
func (r Result) purchases(ruling answer.Ruling, when string) []step {
	p, quotas := r.Plan, r.quotaAction()
	switch {
	case p != nil && p.Mix != nil && p.Mix.Cheapest != nil && p.Mix.Cheapest.Rents && p.After != nil && p.Cost != nil:
		what := fmt.Sprintf("Own %s, and rent the rest, for %s a month in all.", text.Count(p.After.Nodes, "node"), p.Cost)
		return []step{{when: when, what: plots.JoinSentences(what, quotas)}}
	case ruling.NodesToBuy == nil || *ruling.NodesToBuy == 0:
		return nil
	}

	nodes := text.Count(*ruling.NodesToBuy, "node")
	if p != nil && p.Choice != nil {
		nodes = cmp.Or(p.Choice.Owned.Purchase(), nodes)
	}
	what := "Buy " + nodes + "."
	if ruling.Nodes != nil {
		what = fmt.Sprintf("Buy %s, for %d in all.", nodes, *ruling.Nodes)
	}
	if p != nil && p.Cost != nil {
		what += " The purchase costs " + p.Cost.String() + " a month."
	}
	steps := []step{{when: when, what: plots.JoinSentences(what, quotas)}}
	if p != nil && p.FirstStage != nil {
		steps = append(steps, step{when: "or at first", what: "Buy " + text.Count(p.FirstStage.Nodes-p.Nodes.Today, "node") + ", which may do."})
	}
	return steps
}

// saferPurchase has the size with headroom. That is a margin, and no need that a simulation has shown.
func (r Result) saferPurchase(ruling answer.Ruling) []step {
	if !hasSaferSize(ruling) || ruling.NodesToBuy == nil || saferToBuy(ruling) <= 0 {
		return nil
	}
	what := fmt.Sprintf("Buy %s instead, for %d in all", text.Count(saferToBuy(ruling), "node"), *ruling.NodesWithHeadroom)
	if *ruling.NodesToBuy == 0 {
		what = fmt.Sprintf("Also buy %s, for %d in all", text.Count(saferToBuy(ruling), "node"), *ruling.NodesWithHeadroom)
	}
	if r.Plan != nil {
		what += r.Plan.HeadroomQuotas.Clause()
	}
	return []step{{when: toBeSafer, what: what + "."}}
}

// needs has what a sweep has found for more demand.
func (r Result) needs() (steps []step) {
	if r.Sweep == nil {
		return nil
	}
	for _, need := range r.Sweep.DemandSizes() {
		steps = append(steps, step{when: need.Condition, what: "Have " + need.Size + " in all" + withChanges(need.Changes) + "."})
	}
	return steps
}

// scheduleSteps has a row for each month that buys, and a column for the minimum and for the size with headroom. It is nil if no month buys.
func (r Result) scheduleSteps(ruling answer.Ruling) *Slide {
	months, table := r.schedule(), r.Answer.Brief.Schedule
	if months[0].Nodes == nil || months[0].NodesToBuy == nil { // a stored result may have been edited
		return nil
	}
	today := *months[0].Nodes - *months[0].NodesToBuy

	// purchase words what a month adds to the nodes of the month before, which it updates.
	purchase := func(owned *int, nodes *int, cost *float64) string {
		if nodes == nil || *nodes <= *owned {
			return ""
		}
		words := fmt.Sprintf("Buy %s, for %d in all.", text.Count(*nodes-*owned, "node"), *nodes)
		if cost != nil {
			words += fmt.Sprintf(" All purchases so far then cost %s a month.", tableprint.Money(*cost, r.Currency))
		}
		*owned = *nodes
		return words
	}

	t := &figure.Table{Header: []string{"buy by", "what to buy"}, Words: 3, IsAiry: true}
	if len(table.Groups) == 2 {
		t.Header = []string{"buy by", table.Groups[0].Title(), "or, " + table.Groups[1].Title()}
	}
	least, safer := today, today
	for _, month := range months {
		minimum, withHeadroom := purchase(&least, month.Nodes, month.AddedCost), purchase(&safer, month.NodesWithHeadroom, month.AddedCostWithHeadroom)
		if month.Nodes == nil {
			minimum = "Plan again, since this log cannot size that demand."
		}
		if minimum != "" || withHeadroom != "" {
			row := []string{dayOf(month.By), cmp.Or(minimum, "Buy nothing."), cmp.Or(withHeadroom, "Buy nothing.")}
			t.Rows = append(t.Rows, row[:len(t.Header)])
		}
	}
	if t.Rows == nil {
		return nil
	}

	s := &Slide{Kind: StepsSlide, Table: t, Terms: plots.JoinSentences(table.Legend...)}
	s.Title = fmt.Sprintf("The cluster grows from %d to at least %d nodes.", today, least)
	switch {
	case r.IsNewCluster:
		s.Title = fmt.Sprintf("The cluster grows to at least %d nodes.", least)
	case least == today:
		s.Title = "Today's nodes are the minimum, and further nodes would only add headroom."
	}
	var first []string
	for _, change := range r.changes(ruling) {
		first = append(first, change.what)
	}
	if len(table.Groups) == 2 && table.Groups[0].Chance != "" {
		first = append(first, "Choose one column. Its percentage is the chance that a month meets the target.")
	}
	if r.Log != nil {
		first = append(first, "The sizes assume that the new jobs come at other times than today's peaks. If they come at the same peaks, a month can miss the target.")
	}
	s.Words = plots.JoinSentences(append(first, r.quotaAction(), r.onWhatIf())...)
	s.Foot = plots.JoinSentences(r.onPrice(), "The schedule ends with "+monthOf(months[len(months)-1])+".", r.subject())
	return s
}

// monthOf names the month of a purchase, such as "December 2026" or "month 3".
func monthOf(p answer.DatedPurchase) string {
	first, isNumbered := time.Parse(time.DateOnly, p.By)
	if isNumbered != nil {
		return p.By
	}
	return first.Format("January 2006")
}

// onPrice states the price of a GPU-hour. It is "" unless all GPUs have one price.
func (r Result) onPrice() string {
	if r.LookBack == nil {
		return ""
	}
	priced := lists.Find(r.LookBack.Months, func(row *lookback.Row) bool { return row.Cost != nil && row.GPUHours > 0 })
	if priced == nil {
		return ""
	}
	price := strings.TrimSpace(text.Number(*priced.Cost/priced.GPUHours, 2) + " " + r.LookBack.Currency)
	return "The costs are for 30 days, at " + price + " for a GPU-hour."
}

// buyAfter returns what the command's own decision puts before a purchase, even if a cause of waiting takes the headline.
func (r Result) buyAfter() answer.Precondition { return r.Answer.Brief.Ruling.BuyAfter }

func (r Result) hasEarlierStep() bool { return r.buyAfter() == answer.AfterRemedy }

// lacksTarget marks a purchase that nobody has asked for. It is false beside a schedule, whose headline has its own dates.
func (r Result) lacksTarget() bool { return r.buyAfter() == answer.AfterTarget && r.schedule() == nil }

// advisedRowMayWait reports whether a plan's recommended row has nodes that the changes alone may spare. That can hold
// beside a missing target too, and buyAfter then names only the target.
func (r Result) advisedRowMayWait() bool {
	return r.Plan != nil && r.Plan.TriesChangesFirst() && r.schedule() == nil
}

func hasSaferSize(ruling answer.Ruling) bool {
	return ruling.NodesWithHeadroom != nil && ruling.Nodes != nil && *ruling.NodesWithHeadroom > *ruling.Nodes
}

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
	if !r.Answer.Brief.Schedule.IsDecision() || len(r.Answer.Brief.Scope.Purchases) == 0 {
		return nil
	}
	return r.Answer.Brief.Scope.Purchases
}

func withChanges(changes []string) string {
	if len(changes) == 0 {
		return ""
	}
	return " with " + text.List(advise.InWords(changes))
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
