package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file words the sizes that meet a target with the recommended changes, and with other demands.

// stateSizeWithChanges makes the recommended changes and a size with them the answer of a verdict.
func (r judging) stateSizeWithChanges(v *Verdict, named *Setup) {
	v.Chosen = r.dimensionOf(*v).value(named)
	r.named = named
	v.quoted = []*Setup{r.Chosen, named}

	// A site that misses its target is not told to give up nodes, although fewer would do with the changes.
	axes, advised := r.sizeAxes(), named
	var spared []string
	if onToday := r.changed(r.Chosen); axes.exceeds(onToday, named) && onToday.meetsTargets() && !r.Chosen.meetsTargets() {
		advised = onToday
		spared = []string{fmt.Sprintf("With these changes, even %s would meet the target.", axes.phrase(named))}
	}
	if r.mayBuyFewerThan(named) {
		spared = []string{"Fewer nodes may do, as the sweep has no smaller size."}
	}

	// The changes have run with this very setting, so of their conditions only that on the scheduler is left.
	purchase, isKnown := r.nodesToBuy(advised)
	if !isKnown {
		purchase.Instead = "use " + axes.phrase(advised)
	}
	purchase.Changes = r.recommendation().Action
	decision := purchase.Action()
	if r.isConditional() || r.guessesListedPolicy() {
		decision = answer.If(r.decision().Concerns[:1], decision)
	}
	held := lists.Filter(r.axes(), func(d *Dimension) bool { return d.Role != SizeRole })
	setup := after("with", lists.Map(r.changedOn(named, held), func(d *Dimension) string { return d.Phrase(named) }))

	words := r.sizeWords(setup, decision, r.addsNodes(named))
	words.Sentences = slices.Concat(words.Sentences, r.chanceWords(named, advised, true), r.figuresWithChanges(advised), answer.Figures.Of(spared...), named.mostWork().Sentences())
	words.Premises = slices.Concat(r.decision().Statement().Premises, words.Premises)
	v.state(words)
}

// mayBuyFewerThan reports whether a size exceeds today's, and the sweep has none below it.
func (r judging) mayBuyFewerThan(named *Setup) bool {
	isSmaller := func(s *Setup) bool { return s.gpus() < named.gpus() }
	exceedsToday := r.grid.Today != nil && float64(named.gpus()) > r.grid.Today.GPUs
	return exceedsToday && !slices.ContainsFunc(r.sizesOf(named), isSmaller)
}

// figuresWithChanges gives the wait or delay of the first target against today's, and the cost.
func (r judging) figuresWithChanges(named *Setup) []answer.Sentence {
	m, today := r.sizeMeasure(), r.Chosen
	o := m.outcome(named)
	o.Basis, o.Where = answer.Estimated, "on "+r.sizeAxes().phrase(named)
	falls := m.Values(today) != nil && metrics.ClearlyLonger(m.Mean(today), m.high(named))
	if falls && o.Fault == "" && r.MarksToday(today, r.axes()...) && r.whatIf().Changes == nil {
		o.Figures[0].Before = answer.Time(m.Mean(today))
	}
	return o.Sentences(answer.Figures)
}

// stateDemandsForTarget gives the verdict on an axis of demands the sizes that they need without any change.
func (r judging) stateDemandsForTarget(v *Verdict, d *Dimension) {
	sizes := r.sizesForDemands(d, r.Chosen)
	clauses := r.demandClauses(sizes)
	words := r.sizeWords(r.setupPhrase(), clauses[0], r.addsNodes(sizes.enough))
	words.Sentences = append(words.Sentences, answer.Reservation.Of(lists.Map(clauses[1:], text.Sentence)...)...)

	v.state(words)
	v.quoted = []*Setup{r.Chosen, sizes.enough}
	v.givesSizes = true
}

// nodesToBuy is what a site has to do in order to have a size. That is known only if the sweep has today's, and no smaller one is named.
func (r *Review) nodesToBuy(named *Setup) (p answer.Purchase, isKnown bool) {
	axes := r.sizeAxes()
	if !r.MarksToday(r.Chosen, axes...) {
		return p, false
	}
	p.Nodes, _ = axes.added(r.Chosen, named, "")
	return p, p.Nodes != "" || r.MarksToday(named, axes...)
}

// demandClauses has one for the served demand, and one for those that no size serves.
func (r *Review) demandClauses(sizes sizesForDemands) (clauses []string) {
	d, axes := sizes.axis, r.sizeAxes()
	if s := sizes.enough; s != nil {
		verb := text.Plural(axes.size(s), "meets", "meet")
		clauses = append(clauses, fmt.Sprintf("%s, %s %s the target", d.condition(s, "the "+d.Title), axes.phrase(s), verb))
	}

	switch unserved := sizes.unserved; {
	case len(unserved) == 1:
		clauses = append(clauses, fmt.Sprintf("%s, no tested size %s the target", d.condition(unserved[0], "the "+d.Title), r.meetsVerb(unserved...)))
	case len(unserved) > 1:
		clauses = append(clauses, fmt.Sprintf("with %s, no tested size %s the target", r.listOf(d, unserved), r.meetsVerb(unserved...)))
	}
	return clauses
}

// demandSentences has the demandClauses for a headline. A first slide counts the served demand's nodes from today's.
func (r *Review) demandSentences(sizes sizesForDemands) []answer.Sentence {
	sentences := answer.Reservation.Of(lists.Map(r.demandClauses(sizes), text.Sentence)...)
	if d, s := sizes.axis, sizes.enough; s != nil {
		if more, _ := r.sizeAxes().added(r.Chosen, s, "more "); more != "" {
			sentences[0].Everyday = text.Sentence(fmt.Sprintf("%s, you need %s than today", d.condition(s, "the "+d.Title), more))
		}
	}
	return sentences
}

// meetsVerb follows "no tested size", for some setups at whose settings no size suffices. It leaves the outcome open unless all sizes
// miss for certain, since a reader would else give up a size that may do.
func (r *Review) meetsVerb(settings ...*Setup) string {
	mayMeet := func(s *Setup) bool {
		return s.mayMeetTargets() || s.Fault == "" && s.Estimate != nil && s.Estimate.SeedsMet > 0
	}
	for _, setting := range settings {
		if r.cannotTellSizes() || slices.ContainsFunc(r.sizesOf(setting), mayMeet) {
			return "is sure to meet"
		}
	}
	return "meets"
}

// condition words a setup's value on an axis of demands. subject names that demand if it doubles.
func (d *Dimension) condition(s *Setup, subject string) string {
	if d.isFactor() && d.Number(s) == 2 {
		return "if " + subject + " doubles"
	}
	return "with " + d.Phrase(s)
}

// withOtherScheduling gives the sizes without the recommended changes if the headline has them, and otherwise any smaller size
// that the changes give another demand.
func (r *Review) withOtherScheduling(other sizesForDemands) []string {
	if r.sizeNeedsChanges() {
		return []string{r.withoutChanges(other)}
	}
	if other.axis == nil || r.changed(r.Chosen) == nil {
		return nil
	}

	axes, changed := r.sizeAxes(), r.sizesForDemands(other.axis, r.changed(r.Chosen)).enough
	if changed == nil {
		return nil
	}
	if asIs := r.enoughAsIs(changed); asIs != nil && axes.size(asIs) <= axes.size(changed) {
		return nil
	}
	condition := other.axis.condition(changed, "the "+other.axis.Title)
	return []string{fmt.Sprintf("With the recommended changes, it takes only %s %s.", axes.phrase(changed), condition)}
}

// withoutChanges gives the sizes for today's scheduler.
func (r *Review) withoutChanges(other sizesForDemands) string {
	axes, d := r.sizeAxes(), other.axis
	switch {
	case d == nil && r.namedAsIs == nil:
		return fmt.Sprintf("Without these changes, no tested size %s the target.", r.meetsVerb(r.Chosen))
	case d == nil:
		return fmt.Sprintf("Without these changes, it takes %s.", axes.phrase(r.namedAsIs))
	}

	// The sentence follows one on another demand, so it names its own.
	now := "now"
	if !r.MarksToday(r.Chosen, d) {
		now = "with " + d.Phrase(r.Chosen)
	}
	switch {
	case r.namedAsIs == nil:
		return fmt.Sprintf("Without these changes, no tested size %s the target even %s.", r.meetsVerb(r.Chosen), now)
	case other.enough == nil:
		return fmt.Sprintf("Without these changes, it takes %s %s.", axes.phrase(r.namedAsIs), now)
	}

	first, then := axes.phrase(r.namedAsIs), r.enoughAsIs(other.enough)
	condition := d.condition(other.enough, "that demand")
	if then == nil {
		verb := r.meetsVerb(r.unchanged(other.enough))
		return fmt.Sprintf("Without these changes, it takes %s %s, and no tested size %s the target %s.", first, now, verb, condition)
	}
	second := axes.phrase(then)
	if len(axes) == 1 && axes[0].counts != "" { // the first figure has the unit
		second = axes[0].Label(then)
	}
	return fmt.Sprintf("Without these changes, it takes %s %s, and %s %s.", first, now, second, condition)
}

// sizesForDemands says which sizes meet the targets with the other values of an axis of demands.
type sizesForDemands struct {
	axis     *Dimension
	enough   *Setup   // for the harshest demand that some size serves, which tells a buyer most; may be nil
	unserved []*Setup // the demands that no size serves
}

// sizesForDemands takes the demands beside that of a setup.
func (sp *Space) sizesForDemands(d *Dimension, through *Setup) sizesForDemands {
	found := sizesForDemands{axis: d}
	var served []*Setup
	for _, s := range sp.line(through, d) {
		enough := sp.firstEnough(sp.sizesOf(s), (*Setup).meetsTargets, toBuy)
		switch {
		case s == through:
		case enough == nil:
			found.unserved = append(found.unserved, s)
		default:
			served = append(served, enough)
		}
	}

	if served != nil {
		found.enough = slices.MaxFunc(served, func(a, b *Setup) int {
			return cmp.Or(cmp.Compare(d.severity(a), d.severity(b)), a.gpus()-b.gpus())
		})
	}
	return found
}

// enoughAsIs returns the size that meets the targets with the setting of a recommended setup, but without its changes, or nil.
func (sp *Space) enoughAsIs(changed *Setup) *Setup {
	return sp.firstEnough(sp.sizesOf(sp.unchanged(changed)), (*Setup).meetsTargets, toBuy)
}

// unchanged returns the setup that differs from a recommended one only in having today's scheduler.
func (sp *Space) unchanged(changed *Setup) *Setup {
	line := sp.line(changed, sp.Policy())
	return line[slices.IndexFunc(line, sp.Policy().IsToday)]
}
