package size

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file has the sentences on the size to have, under one policy.

// shortAnswer says what to have, and gives the first value that meets the targets.
func (f *PolicyResult) shortAnswer(q *Question) []string {
	c := f.Corrected
	if f.saysUnexplained(q) {
		t := c.unreachable(q)
		return []string{fmt.Sprintf("No %s is shown to meet the target: %s of the recorded %s is not explained by the simulation.",
			q.valueNoun(), shortValue(c.Unexplained, t.Metric), metrics.Title(t.Metric))}
	}
	offers := f.choiceSentences(q)
	switch {
	case f.Mix != nil:
		return append(f.Mix.sentences(), offers...)
	case f.buysOffer() && (f.Purchase != nil || q.byKind):
		return offers
	}
	sentences := []string{f.firstValueSentence(q)}
	switch {
	case f.Purchase != nil && f.Purchase.Basis == ByRecord: // it overrules the fewest nodes
		sentences = slices.Insert(sentences, 0, f.plannedSentence(q))
	case f.Purchase != nil && offers == nil:
		sentences = slices.Insert(sentences, 0, f.action(q))
	case f.Purchase != nil:
	case f.answer >= 0 && q.buysNodes() && (c == nil || c.Answer != nil):
		sentences = append(sentences, "No size is recommended, because larger clusters miss a target.")
	case f.answer >= 0 && q.buysNodes():
		sentences = append(sentences, "No size is recommended.")
	}
	return append(offers, sentences...)
}

// saysUnexplained reports whether shortAnswer already says that the simulation lacks the real waits.
func (f *PolicyResult) saysUnexplained(q *Question) bool {
	c := f.Corrected
	return c != nil && c.Answer == nil && f.Purchase == nil && c.unreachable(q) != nil
}

// action says what to do for a result with a Purchase, before any headroom.
func (f *PolicyResult) action(q *Question) string {
	action := "buy no nodes"
	if more := f.sufficient.Nodes() - f.Purchase.Today; more > 0 {
		action = "add " + text.Count(more, "node")
		if q.given != nil && q.given.Parsed().Scale.GrowsQuotas() && record.HasRealLimits(q.given) {
			action = fmt.Sprintf("add %s, with quotas to match", text.Count(more, "node"))
		}
	}

	switch {
	case q.limits == record.LimitsUnknown:
		return fmt.Sprintf("If %s, %s.", ranking.OnePool, action)
	case q.isWhatIf():
		return fmt.Sprintf("On top of your changes, %s.", action)
	case len(q.changes) > 0:
		return fmt.Sprintf("With the advised changes, %s.", action)
	}
	return text.Sentence(action)
}

func (q *Question) valueNoun() string {
	if q.buysNodes() {
		return "number of nodes"
	}
	return "value of " + q.Field
}

func (f *PolicyResult) firstValueSentence(q *Question) string {
	c := f.Corrected
	from := label(q.Values[0])
	to := label(q.Values[len(q.Values)-1])
	switch {
	case f.answer < 0 && c != nil && c.Answer != nil:
		return fmt.Sprintf("No %s from %s to %s meets the target as simulated; with corrected waits, %s does.", q.valueNoun(), from, to, label(c.Answer))
	case f.answer < 0:
		return fmt.Sprintf("No %s from %s to %s meets the target.", q.valueNoun(), from, to)
	}

	subject := fmt.Sprintf("The %s %s that meets the target is", q.Extreme, q.valueNoun())
	if q.buysNodes() {
		subject = "The fewest nodes that meet the target are"
	}
	simulated := label(f.Answer)

	switch p := f.decisive(); {
	case c != nil && c.Answer == nil && c.MostNodes > 0:
		return fmt.Sprintf("%s %s as simulated, but none up to %d does with corrected waits.", subject, simulated, c.MostNodes)
	case c != nil && c.Answer == nil:
		return fmt.Sprintf("%s %s as simulated, but none does with corrected waits.", subject, simulated)
	case c != nil && !slices.Equal(c.Answer, f.Answer):
		return fmt.Sprintf("%s %s (%s in the simulation alone).", subject, label(c.Answer), simulated)
	case p.differs():
		return fmt.Sprintf("%s %s, in %d of %d seeds.", subject, simulated, p.SeedsMet, len(p.Seeds))
	}
	return fmt.Sprintf("%s %s.", subject, simulated)
}

// shortMargins gives the headroom beside the fewest nodes, and how long they last.
func (f *PolicyResult) shortMargins(q *Question) (sentences []string) {
	p := f.Purchase
	if p == nil || f.buysOffer() {
		return nil
	}
	if p.Basis != ByRecord {
		sentences = append(sentences, f.plannedSentence(q))
	}
	for _, l := range p.Lifetimes {
		repeatsHeadline := l.Nodes == p.Today && !f.Today.suffices()
		if !repeatsHeadline {
			sentences = append(sentences, l.sentence(q.Growth))
		}
	}
	return sentences
}

// plannedSentence keeps headroom, which is the planner's choice, apart from what the targets need.
func (f *PolicyResult) plannedSentence(q *Question) string {
	p := f.Purchase
	nodes := p.plannedNodes(q)
	fewest := f.sufficient.Nodes()
	headroom := PercentOf(p.Headroom)
	hasTwoAnswers := f.Corrected != nil && !slices.Equal(f.Corrected.Answer, f.Answer)

	switch {
	case p.Basis == ByRecord:
		return fmt.Sprintf("Plan for %s: %s.", nodes, noFewerByRecord)
	case p.Headroom == 0:
		return fmt.Sprintf("Without headroom, plan for %s.", nodes)
	case p.Today+p.Difference > q.withHeadroom(fewest):
		return fmt.Sprintf("Headroom is your choice: %s on %d, raised to a size that meets the target, makes it %s.", headroom, fewest, nodes)
	case hasTwoAnswers:
		return fmt.Sprintf("Headroom is your choice: %s on %d makes it %s.", headroom, fewest, nodes)
	}
	return fmt.Sprintf("Headroom is your choice: %s makes it %s.", headroom, nodes)
}

// plannedNodes writes the size with headroom, and in parentheses what it adds.
func (p *Purchase) plannedNodes(q *Question) string {
	baseline := "today"
	if q.isWhatIf() { // which may have other nodes than today
		baseline = "the what-if"
	}
	facts := []string{against(baseline, p.Difference)}

	switch {
	case p.Cost == nil || p.Difference == 0:
	case *p.Cost < 0:
		facts = append(facts, fmt.Sprintf("saving %s in 30 days", tableprint.Money(-*p.Cost, p.Currency)))
	default:
		facts = append(facts, fmt.Sprintf("for %s in 30 days", tableprint.Money(math.Abs(*p.Cost), p.Currency)))
	}
	if !p.simulated {
		facts = append(facts, "not simulated")
	}
	return fmt.Sprintf("%s (%s)", text.Count(p.Today+p.Difference, "node"), strings.Join(facts, ", "))
}

// against words a difference in nodes.
func against(baseline string, more int) string {
	switch {
	case more > 0:
		return fmt.Sprintf("%d more than %s", more, baseline)
	case more < 0:
		return fmt.Sprintf("%d fewer than %s", -more, baseline)
	}
	return "as " + baseline
}
