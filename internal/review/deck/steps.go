package deck

import (
	"cmp"
	"fmt"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// steps says what to do when. It is nil unless the answer has dates, a purchase or several changes, or a further result needs more nodes for more demand.
func (all Review) steps() *Slide {
	lead := all[0]
	if lead.schedule() != nil && lead.ruling().Kind != answer.CannotTell {
		return lead.scheduleSteps()
	}
	var needs []answer.Step
	for _, r := range all.alike() {
		needs = append(needs, r.Answer.Review().Needs...)
	}
	own := lead.Answer.Steps(needs...)
	if own == nil {
		return nil
	}

	t := &figure.Table{Header: []string{"when", "what to do"}, Words: 3, IsAiry: true}
	t.Rows = lists.Map(own.Steps, func(step answer.Step) []string { return []string{step.When, step.What} })
	addColumn(t, "who loses", lists.Map(own.Steps, func(step answer.Step) string { return step.Losers }))
	return &Slide{Kind: StepsSlide, Title: own.Title, Words: own.Words, Table: t, Foot: lead.subject()}
}

// scheduleSteps has a row for each month that buys, and a column for the minimum and for the size with headroom. It is nil if no month buys.
func (r Result) scheduleSteps() *Slide {
	months, table, review := r.schedule(), r.Answer.Brief.Schedule, r.Answer.Review()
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
			words += fmt.Sprintf(" All purchases so far then cost %s a month.", tableprint.Money(*cost, review.Currency))
		}
		*owned = *nodes
		return words
	}

	t := &figure.Table{Header: []string{"running by", "what to buy"}, Words: 3, IsAiry: true}
	if len(table.Groups) == 2 {
		t.Header = []string{"running by", table.Groups[0].Title(), "or, " + table.Groups[1].Title()}
	}
	least, safer := today, today
	for _, month := range months {
		minimum, withHeadroom := purchase(&least, month.Nodes, month.AddedCost), purchase(&safer, month.NodesWithHeadroom, month.AddedCostWithHeadroom)
		if month.Nodes == nil {
			minimum = "Plan again, since this log cannot size that demand."
		}
		if minimum != "" || withHeadroom != "" {
			row := []string{answer.DayInWords(month.By), cmp.Or(minimum, "Buy nothing."), cmp.Or(withHeadroom, "Buy nothing.")}
			t.Rows = append(t.Rows, row[:len(t.Header)])
		}
	}
	if t.Rows == nil {
		return nil
	}

	s := &Slide{Kind: StepsSlide, Table: t, Terms: plots.JoinSentences(table.Legend...)}
	s.Title = fmt.Sprintf("The cluster grows from %d to at least %d nodes.", today, least)
	switch {
	case review.IsNewCluster:
		s.Title = fmt.Sprintf("The cluster grows to at least %d nodes.", least)
	case least == today:
		s.Title = "Today's nodes are the minimum, and further nodes would only add headroom."
	}
	var first []string
	for _, change := range r.Answer.Changes() {
		first = append(first, change.What)
	}
	if len(table.Groups) == 2 && table.Groups[0].Chance != "" {
		first = append(first, "Choose one column. Its percentage is the chance that a month meets the target.")
	}
	if r.Log != nil {
		first = append(first, "The sizes assume that the new jobs come at other times than today's peaks. If they come at the same peaks, a month can miss the target.")
	}
	s.Words = plots.JoinSentences(append(first, r.Answer.QuotaAction(), r.onWhatIf())...)
	s.Foot = plots.JoinSentences("The schedule ends with "+monthOf(months[len(months)-1])+".", r.subject())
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

// buyAfter returns what the command's own decision puts before a purchase, even if a cause of waiting takes the headline.
func (r Result) buyAfter() answer.Precondition { return r.Answer.Brief.Ruling.BuyAfter }

func (r Result) hasEarlierStep() bool { return r.buyAfter() == answer.AfterRemedy }

// lacksTarget marks a purchase that nobody has asked for. It is false beside a schedule, whose headline has its own dates.
func (r Result) lacksTarget() bool { return r.buyAfter() == answer.AfterTarget && r.schedule() == nil }

// onWhatIf keeps a reader from taking steps for today's cluster that only a what-if calls for.
func (r Result) onWhatIf() string {
	changes := r.whatIf()
	if len(changes) == 0 {
		return ""
	}
	return "These steps hold only with " + text.Few(changes, 2) + "."
}

// schedule returns the purchases by month, if the headline has them.
func (r Result) schedule() []answer.DatedPurchase {
	if !r.Answer.Brief.Schedule.IsDecision() || len(r.Answer.Brief.Scope.Purchases) == 0 {
		return nil
	}
	return r.Answer.Brief.Scope.Purchases
}
