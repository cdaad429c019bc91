package sweep

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file decides which of a sweep's answers is its headline. The others go under Also.

// A precedence orders the verdicts. The first one leads.
type precedence int

const (
	ofTarget       precedence = iota
	ofSteps                   // if the user has asked for them
	ofAxis                    // in the order of the dimensions, which begins with the policies
	ofUndecided               // an axis about which the log or the runs cannot tell
	ofListedPolicy            // that only a file or a dump names
	ofAdvice                  // that nobody has asked for
)

// A reply is the answer to one question of a sweep.
type reply struct {
	answer.Statement
	precedence  precedence
	role        Role          // of its axis
	sizedDemand *Dimension    // nil unless it gives the sizes that those values need
	quoted      []*Setup      // whose figures it gives
	choice      *judgedChoice // nil unless it compares the values of a choice
}

// replies returns the verdicts that the effect does not repeat, and the recommendation, in their order.
func (r *Review) replies() (all []reply) {
	verdicts := slices.DeleteFunc(slices.Clone(r.verdicts), r.isAnsweredByEffect)
	if r.steps != nil { // the first is the recommendation
		verdicts = verdicts[1:]
	}
	for _, v := range verdicts {
		isRepeated := slices.ContainsFunc(all, func(earlier reply) bool { return earlier.String() == v.Sentence })
		isBesideNeeds := v.Role == SizeRole && r.keepsDelay() // the sizes that the demands need say more
		if !isRepeated && !isBesideNeeds {
			all = append(all, r.replyOf(v))
		}
	}

	if r.steps != nil || r.recommendation().HasChanges() {
		advice := reply{Statement: r.recommendationWords(), precedence: ofAdvice, quoted: []*Setup{r.Base, r.changed(r.Base)}}
		hasSize := r.Effect == nil && slices.ContainsFunc(all, func(own reply) bool { return r.namesSize(own.role) })
		if r.grid.Question.AsksSteps && (!hasSize || r.grid.Refusal != nil) { // a size keeps the changes beside it anyway
			advice.precedence = ofSteps
		}
		all = append(all, advice)
	}

	slices.SortStableFunc(all, func(a, b reply) int { return cmp.Compare(a.precedence, b.precedence) })
	return r.withNeedsInHeadline(all)
}

// withNeedsInHeadline joins the size that meets a target with the one that another demand needs, and with those for the other
// settings of the scheduler, since they all answer one question.
func (r *Review) withNeedsInHeadline(replies []reply) []reply {
	if len(replies) == 0 || replies[0].precedence != ofTarget || replies[0].role != SizeRole {
		return replies
	}
	size, later := replies[0], replies[1:]

	var other sizesForDemands
	var needs []answer.Sentence
	for len(later) > 0 && later[0].sizedDemand != nil && !answer.RestLeads(r.check()) {
		through := r.Chosen
		if r.sizeNeedsChanges() {
			through = r.changed(through)
		} else { // otherwise the size has stated them
			size.Premises = slices.Concat(size.Premises, later[0].Premises)
		}
		sizes := r.sizesForDemands(later[0].sizedDemand, through)
		later = later[1:]

		// The title does not name today's demand, so no slide may show it without these.
		needs = append(needs, r.demandSentences(sizes)...)
		size.quoted = append(slices.Clip(size.quoted), sizes.enough)
		if other.axis == nil {
			other = sizes
		}
	}

	size.Sentences = slices.Concat(size.Sentences, needs, answer.Figures.Of(r.withOtherScheduling(other)...))
	return append([]reply{size}, later...)
}

// ChoiceLeads reports whether the headline compares the values of a choice.
func (r *Review) ChoiceLeads() bool {
	replies := r.replies()
	return len(replies) > 0 && replies[0].choice != nil && !r.effectLeads()
}

// sizeLeads reports whether the first reply says how many nodes to have.
func (r *Review) sizeLeads() bool {
	replies := r.replies()
	return len(replies) > 0 && r.namesSize(replies[0].role)
}

func (r *Review) replyOf(v Verdict) reply {
	words := v.words
	if words.Sentences == nil {
		words.Sentences = answer.Decision.Of(v.Sentence)
	}
	own := reply{Statement: words, precedence: ofAxis, role: v.Role, quoted: v.quoted}
	own.Ruling = r.rulingOn(v)
	if v.givesSizes {
		own.sizedDemand = r.dimensionOf(v)
	}
	own.choice = lists.Find(r.choices, func(c *judgedChoice) bool { return c.axes[0].Name == v.Axis })

	isAboutLoad := v.Role == SizeRole || v.Role == DemandRole
	switch {
	case isAboutLoad && len(r.targets) > 0:
		own.precedence = ofTarget
	case isAboutLoad && r.grid.Refusal != nil, v.isOpen:
		own.precedence = ofUndecided
	case r.isOnlyListed(r.dimensionOf(v)):
		own.precedence = ofListedPolicy
		own.Sentences = answer.Without(own.Sentences, answer.Figures)
	}

	doubtsSize := r.grid.Refusal == nil && answer.RestLeads(r.check())
	if r.namesSize(v.Role) && doubtsSize && v.Sentence != answer.NodesMayHelp {
		own.Sentences = append(answer.Decision.Of(answer.NodesMayHelp), own.Sentences...)
	}
	return own
}

// namesSize reports whether the verdict on an axis with a role says how many nodes to have.
func (r *Review) namesSize(role Role) bool {
	return role == SizeRole || role == DemandRole && r.keepsDelay()
}

// addHeadline gives a brief its headline, and begins its line Also with the other replies.
func (r briefing) addHeadline(b *answer.Brief) {
	if len(r.Dimensions) == 0 && r.Effect == nil {
		b.Sentences = ranking.Brief(ranking.Rank([]ranking.Candidate{r.Base.Candidate})).Sentences
		return
	}
	replies := r.replies()
	if len(replies) == 0 {
		return
	}

	statesGrowth := func(own reply) bool {
		return slices.Contains(own.Premises, ranking.QuotasGrow) && !r.onlyRetellsTable(own, replies[0])
	}
	if slices.ContainsFunc(replies, statesGrowth) {
		b.Assumed = ranking.WithoutGrowingQuotas(b.Assumed)
	}

	// 1. The first reply leads, with the warning on quotas that it advises.
	first := replies[0]
	b.State(first.Statement)
	if r.buysAfterChanges(first) {
		b.Ruling.BuyAfter = answer.AfterChanges
	}
	b.ChoiceLeads = first.choice != nil && first.precedence == ofAxis && first.choice.words.GoesByReplay
	if first.choice != nil {
		b.Topology = first.choice.words.Topology
	}
	var also []answer.Statement
	onQuotas := r.onQuotas
	if first.choice != nil && !first.choice.axes[0].IsPolicy() && onQuotas != nil {
		inHeadline := 1
		if len(first.choice.axes) > 1 { // the best of several quotas nearly always exceed the cluster
			inHeadline = len(onQuotas)
		}
		b.Sentences = slices.Concat(b.Sentences, answer.Reservation.Of(onQuotas[0]))
		if r.namedQuotasTimeOut() {
			b.Sentences = append(b.Sentences, answer.Reservation.Of(timeoutsSentence)...)
			b.Stated = append(b.Stated, notice.ExcessQuotas)
		}
		b.Sentences = append(b.Sentences, answer.Figures.Of(onQuotas[1:inHeadline]...)...)
		also = answer.Further(onQuotas[inHeadline:]...) // it refers to the end of the headline
		onQuotas = nil
	}

	// 2. Nobody should buy what a setting gives, so a size keeps the recommended changes beside it.
	// Changes that lengthen the measure of the size are no alternative to it.
	for _, later := range replies[1:] {
		isAdvice := later.precedence == ofAdvice || later.precedence == ofSteps
		if isInFirst := isAdvice && len(first.Ruling.Changes) > 0 && first.role == SizeRole; isInFirst {
			later.Ruling = answer.Ruling{}
		}
		switch {
		case isAdvice && r.lengthened() != nil:
			later.Sentences = append(later.Sentences, answer.Reservation.Of(r.lengtheningSentence())...)
		case isAdvice && r.weighsChangesAgainst(first):
			later.Statement = answer.Statement{Sentences: []answer.Sentence{r.addChanges(b)}, Ruling: later.Ruling}
		case r.onlyRetellsTable(later, first):
			later.Statement = later.AsBackground()
		}
		also = append(also, later.Statement)
	}
	b.Also = slices.Concat(also, answer.Further(onQuotas...), b.Also)
}

// onlyRetellsTable reports whether a reply on the sizes, under a headline on a choice, only quotes the corrected waits that the table has.
func (r briefing) onlyRetellsTable(own, first reply) bool {
	quotesSizes := own.role == SizeRole && own.precedence == ofAxis && answer.Only(own.Sentences, answer.Reservation, answer.Likelihood) == nil
	tableHasWaits := !r.hasGrid && r.realWait() != nil && !r.cannotTellSizes() && !answer.RestLeads(r.check())
	return first.choice != nil && quotesSizes && tableHasWaits
}

// shownByGrid returns the sentences under Also that a reader can do without, since the grid has their figures or marks. Those
// on a choice stay, for they are advice with premises.
func (r briefing) shownByGrid() []string {
	if !r.hasGrid {
		return nil
	}

	sentences := slices.Clone(r.inGrid)
	showsDelays := r.GridMeasure() == WorkDelay && r.Layout().Held == nil

	// The headline gives the needs along one axis of demands only, and those of another may be far larger.
	marksNeeds := r.sizeMark().setups != nil && r.Layout().Held == nil && len(r.WithRole(DemandRole)) == 1
	for _, v := range r.verdicts {
		switch {
		case v.Role == NetworkRole && showsDelays,
			v.givesSizes && marksNeeds,
			v.Role == SizeRole && r.keepsDelay() && showsDelays:
			sentences = append(sentences, v.Sentence)
		}
	}
	return sentences
}

// addChanges ends a headline on a size with the recommended changes and their premises, unless it begins with them. It returns a
// sentence on their gain.
func (r briefing) addChanges(b *answer.Brief) answer.Sentence {
	d := r.decision()
	gain := answer.Sentence{Role: answer.Figures, Text: text.Sentence(withChanges + ", " + d.Gain())}
	if !r.recommendsForBase() { // no cell has these figures
		gain.Text = text.Sentence("on today's cluster " + withChanges + ", " + d.Gain())
	}
	if r.sizeNeedsChanges() {
		// The table has the work delays of today's row and the advised one. It has no job delay, so a rise of that must stay.
		isAdvisedRow := r.recommendsForBase() && r.named == r.changed(r.Base)
		if isAdvisedRow && d.After.JobSeconds <= d.Before.JobSeconds {
			gain.Of = answer.WorkDelayColumn
		}
		return gain
	}

	if r.recommendsForBase() && !r.hasGrid && slices.Contains(r.briefRows(), r.changed(r.Base)) && d.After.JobSeconds <= d.Before.JobSeconds {
		gain.Of = answer.WorkDelayColumn
	}

	d.Recommendation = new(*d.Recommendation)
	addsNodes := r.keepsDelay() || r.addsNodes(r.named)
	if addsNodes && d.Concerns == nil {
		d.Action = "before you buy, " + d.Action
	}

	// The size and the changes are two answers, and each is followed by its own premises.
	words := d.Statement()
	advice := answer.Reservation.Of(answer.Texts(answer.Only(words.Sentences, answer.Decision))...) // no slide may show the purchase alone
	b.Sentences = slices.Concat(answer.Statement{Sentences: b.Sentences, Premises: b.Premises}.InOrder(), advice)
	b.Premises = words.Premises
	return gain
}
