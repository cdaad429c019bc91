package size

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// Offers are the purchases of all offers, with the cheapest first. Their sentences name no flag, so that the
// page of a plan can have them.
type Offers []Offer

// Cheapest returns the cheapest purchase among the offers of known speed, or nil if there is none to make.
func (offers Offers) Cheapest() *Offer {
	if len(offers) == 0 || offers[0].Point == nil {
		return nil
	}
	return &offers[0]
}

// Undecided returns the offers that may cost less than the cheapest, because nobody has stated their speed.
func (offers Offers) Undecided() Offers {
	return slices.DeleteFunc(slices.Clone(offers), func(o Offer) bool {
		isNeverCheaper := o.BreakEven != nil && o.BreakEven.Speed == nil
		return o.Speed != nil || o.Nodes != nil || isNeverCheaper
	})
}

// helps reports whether some nodes of the offer are needed and meet the targets, if only at an assumed speed.
func (o Offer) helps() bool { return o.Point != nil || o.NodesAtEqualSpeed != nil }

// Help reports whether some offer helps.
func (offers Offers) Help() bool { return slices.ContainsFunc(offers, Offer.helps) }

// Purchase words the nodes of an offer that has some.
func (o *Offer) Purchase() string {
	return Lot{Name: o.Name, IsOffer: true, GPUModel: o.GPUModel}.words(*o.Nodes)
}

func perHour(currency string) string { return cmp.Or(currency, "cost") + " an hour" }

func ratioText(ratio float64) string { return strconv.FormatFloat(ratio, 'g', 3, 64) }

// choiceSentences says what to buy, unless a mix or the number of nodes says all.
func (f *PolicyResult) choiceSentences(q *Question) conclusion {
	c, cheapest := f.Choice, f.Offers.Cheapest()
	switch {
	case f.Mix != nil && f.Mix.Priced:
		return conclusion{}
	case c == nil || c.Owned.Bought() == nil || cheapest != nil && cheapest.Point == c.point:
		return f.Offers.sentences(q.currency)
	case f.Offers == nil && (len(q.kinds) == 1 || f.Purchase != nil):
		return conclusion{}
	}

	purchase := c.Owned.Purchase()
	var sentence string
	switch {
	case c.ExtraPerHour == nil:
		sentence = fmt.Sprintf("Buying %s meets the target.", purchase)
	case cheapest == nil:
		sentence = fmt.Sprintf("Buying %s meets the target for %s an hour.", purchase, tableprint.Money(*c.ExtraPerHour, q.currency))
	default:
		sentence = fmt.Sprintf("Buying %s meets the target for %s an hour, against %s for %s.",
			purchase, tableprint.Money(*c.ExtraPerHour, q.currency), tableprint.Money(*cheapest.CostPerHour, q.currency), cheapest.Purchase())
	}

	hasBreakEven := slices.ContainsFunc(f.Offers, func(o Offer) bool { return o.BreakEven != nil })
	if cheapest == nil && !c.Owned.HasOffer() && !hasBreakEven {
		return conclusion{answer.Decision.Of(sentence), f.Offers.sentences(q.currency).texts()}
	}
	return decided(sentence)
}

// sentences returns what to buy. The Conditions become notes.
func (offers Offers) sentences(currency string) conclusion {
	if len(offers) == 0 {
		return conclusion{}
	}
	if n := offers[0].Nodes; n != nil && *n == 0 {
		return decided("No offer has to be bought.")
	}

	switch cheapest, undecided := offers.Cheapest(), offers.Undecided(); {
	case cheapest == nil && !offers.Help():
		return decided("No offer meets the target by itself, at any number of nodes that gangplan tried.", answer.Figures.Of(offers.tooSmall()...)...)
	case cheapest == nil:
		return decided("The offers cannot be compared, because you have not said how fast their GPUs are against today's.", answer.Figures.Of(offers[0].unstated)...)
	case len(undecided) > 0:
		names := lists.Map(undecided, func(o Offer) string { return o.Name })
		depends := fmt.Sprintf("Which offer is cheapest depends on the speed of %s, which you have not given.", text.List(names))
		known := fmt.Sprintf("Buying %s meets the target for %s an hour.", cheapest.Purchase(), tableprint.Money(*cheapest.CostPerHour, currency))
		return decided(depends, answer.Figures.Of(known)...)
	}
	return decided(offers.cheapestSentence(currency))
}

// tooSmall names the offers that lose to the shape of the jobs, which a log often does not fix.
func (offers Offers) tooSmall() (sentences []string) {
	const matters = 0.1
	for i := range offers {
		if o := &offers[i]; o.TooSmallFor >= matters && o != offers.Cheapest() {
			sentences = append(sentences, fmt.Sprintf("The nodes of %s are too small for the pods of %.0f%% of the work, so it may do better with pods of at most %s.",
				o.Name, 100*o.TooSmallFor, text.Count(o.GPUs, "GPU")))
		}
	}
	return sentences
}

// slowerThanToday warns of a cheap offer whose slow GPUs lengthen the jobs.
func (offers Offers) slowerThanToday() (sentences []string) {
	for i := range offers {
		o, b := &offers[i], offers[i].BreakEven
		isSlower := o == offers.Cheapest() && *o.Speed < 1
		maybeSlower := o.Speed == nil && b != nil && b.Speed != nil && *b.Speed < 1
		if isSlower || maybeSlower {
			sentences = append(sentences, "Jobs run longer on slower GPUs, which a target on waits does not count.")
		}
	}
	return sentences
}

// cheapestSentence sets the cheapest purchase against the next one.
func (offers Offers) cheapestSentence(currency string) string {
	purchase := offers[0].Purchase()
	cost := tableprint.Money(*offers[0].CostPerHour, currency)
	if len(offers) < 2 || offers[1].Point == nil {
		return fmt.Sprintf("The cheapest purchase is %s, for %s an hour.", purchase, cost)
	}

	next := &offers[1]
	if *next.CostPerHour == *offers[0].CostPerHour {
		return fmt.Sprintf("The cheapest purchase is %s, for %s an hour; %s cost as much.", purchase, cost, next.Purchase())
	}
	return fmt.Sprintf("The cheapest purchase is %s, for %s an hour, against %s for %s.",
		purchase, cost, tableprint.Money(*next.CostPerHour, currency), next.Purchase())
}

// Conditions says when the cheapest purchase would be another. Of the break-evens, which the table has all,
// it gives those of the two cheapest offers, of the undecided ones, and any that a published ratio reaches.
// An offer that has neither a speed nor a break-even is left out if another note asks for the speeds.
func (offers Offers) Conditions(areSpeedsAskedFor bool) (sentences []string) {
	for i := range offers {
		o, b := &offers[i], offers[i].BreakEven
		switch {
		case b == nil && o.Speed == nil && o.Nodes == nil && !areSpeedsAskedFor:
			sentences = append(sentences, "Some speeds are unknown. "+o.unstated)
		case b == nil:
		case b.Speed == nil:
			if o.Speed == nil && o.TooSmallFor == 0 {
				sentences = append(sentences, fmt.Sprintf("The offer %s is no cheaper than %s, even at %d times its speed.", o.Name, b.Rival, fastestTried))
			}
		case i <= 1 || o.Speed == nil || b.Published != nil && *b.Speed <= b.Published.Most:
			sentences = append(sentences, b.sentence(o))
		}
	}
	return lists.Distinct(slices.Concat(sentences, offers.slowerThanToday(), offers.tooSmall()))
}

func (b *BreakEven) sentence(o *Offer) string {
	if *b.Speed == speedStep {
		return fmt.Sprintf("The offer %s is cheaper than %s at any speed.", o.Name, b.Rival)
	}
	s := fmt.Sprintf("The offer %s is cheaper than %s if your jobs run at least %s times as fast on it", o.Name, b.Rival, ratioText(*b.Speed))
	if b.Stated != nil {
		s += "; the scenario says " + ratioText(*b.Stated)
	}
	if b.Published != nil {
		s += "; published ratios are " + b.Published.span()
	}
	return s + "."
}

func (p *Published) span() string {
	return fmt.Sprintf("%.2g to %.2g", p.Least+1e-9, p.Most) // 1.45 rounds up
}

// Sources credits the published ratios, or is nil without any.
func (offers Offers) Sources() []string {
	var sources []string
	for i := range offers {
		if b := offers[i].BreakEven; b != nil && b.Published != nil {
			sources = append(sources, strings.Split(b.Published.Source, " and ")...)
		}
	}
	if sources == nil {
		return nil
	}
	return []string{"The speeds come from the training benchmarks in " + text.List(lists.Distinct(sources)) + "."}
}

// Table has a row for each offer, with one metric of the targets. It has none if nothing has to be bought,
// or nothing helps.
func (offers Offers) Table(metric, currency string) tableprint.Grid {
	if !offers.Help() {
		return tableprint.Grid{}
	}
	g := tableprint.Grid{Words: 1,
		Header: []string{"offer", "nodes", perHour(currency), metrics.Title(metric), "speed", "break-even", "published"}}
	for i := range offers {
		o := &offers[i]
		nodes, cost, wait, speed := "none", tableprint.None, tableprint.None, "unknown"
		switch {
		case o.Point != nil:
			nodes, cost, wait = strconv.Itoa(*o.Nodes), tableprint.Money(*o.CostPerHour, ""), o.Point.expectedText(metric)
		case o.NodesAtEqualSpeed != nil:
			nodes = strconv.Itoa(*o.NodesAtEqualSpeed) + " at speed 1"
		}
		if o.Speed != nil {
			speed = ratioText(*o.Speed)
		}
		breakEven, published := tableprint.None, tableprint.None
		if b := o.BreakEven; b != nil {
			breakEven = "never"
			if b.Speed != nil {
				breakEven = ratioText(*b.Speed) + " × " + b.Rival
			}
			if b.Published != nil {
				published = b.Published.span()
			}
		}
		g.Rows = append(g.Rows, []string{o.Name, nodes, cost, wait, speed, breakEven, published})
	}
	return g
}

// Replays returns those behind the wait in each row of Table. It has 0 for a row without a wait.
func (offers Offers) Replays() ranking.WaitReplays {
	return lists.Map(offers, func(o Offer) int {
		if o.Point == nil {
			return 0
		}
		return o.Point.Shown().Replays
	})
}

// expectedText writes the range of a corrected metric, or else the simulated value.
func (p *Point) expectedText(metric string) string {
	if p.CorrectedHigh.Has(metric) {
		return strings.Join(slices.Compact([]string{shortValue(p.CorrectedLow, metric), shortValue(p.CorrectedHigh, metric)}), " to ")
	}
	return shortValue(p.Corrected.With(p.Shown().Metrics), metric) // a stored correction may have no range
}
