package plan

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file has the setups that meet the targets for less than the decision, and that a plan still does not recommend. A site may
// weigh their drawbacks otherwise, so each has a row in the table, and its reason under the table.

// Declined is the least purchase with some changes that the plan does not make.
type Declined struct {
	Because answer.Drawback `json:"because"`
	Changes []string        `json:"changes"`            // all in which its settings differ from today's
	Implied []string        `json:"includes,omitempty"` // the further changes that those bring with them
	Refused []string        `json:"declined_changes"`   // the changes that have the drawback

	Point Point     `json:"point"`
	Owned size.Lots `json:"owned,omitempty"`
	Cost  *Cost     `json:"cost"` // of the nodes to buy; null without prices, and with pools, where the Point has the whole bill
	// RentPerHour is a part of the Point's CostPerHour. It is nil without rented pools.
	RentPerHour *float64 `json:"rent_per_hour,omitempty"`
}

// A declinedProposal has been sized, and was not chosen because of some of its changes.
type declinedProposal struct {
	*proposal
	because answer.Drawback
	refused []string
}

// decline remembers a sized proposal, unless an earlier one with the same drawback needs no more.
func (s *steps) decline(p *proposal, because answer.Drawback, refused ...string) {
	declined := declinedProposal{p, because, refused}
	earlier := lists.Find(s.declined, func(d *declinedProposal) bool { return d.because == because })
	switch {
	case earlier == nil:
		s.declined = append(s.declined, declined)
	case p.sizing.need().isBelow(earlier.sizing.need()):
		*earlier = declined
	}
}

// cheaperSetups returns the declined proposals that need less than the decision of a plan.
func (s *steps) cheaperSetups(p *Plan) (cheaper []Declined) {
	for _, other := range s.declined {
		sized := other.sizing
		if !sized.need().isBelow(s.decided(p).need()) {
			continue
		}

		d := Declined{Because: other.because, Changes: advise.NamesOf(other.advice.Changes), Refused: other.refused,
			Point: pointOf(sized.Point, p.Metric), Owned: sized.result.Choice.Owned}
		for _, c := range other.advice.Changes {
			d.Implied = append(d.Implied, c.Includes...)
		}
		if mix := sized.result.Mix; mix != nil {
			d.RentPerHour = &mix.Cheapest.RentPerHour
		} else if sized.Cost != nil {
			d.Cost = &Cost{Amount: *sized.Cost, Currency: p.Currency}
		}
		cheaper = append(cheaper, d)
	}
	return cheaper
}

// declinedMark ends the label of a declined row.
const declinedMark = " (not recommended)"

func (d Declined) allChanges() []string { return lists.Distinct(slices.Concat(d.Implied, d.Changes)) }

func nounsOf(changes []string) string { return text.List(lists.Map(changes, ranking.ChangeNoun)) }

// labelWithoutNodes is the label in a table of offers or mixes, whose other labels count no nodes either.
func (d Declined) labelWithoutNodes() string { return nounsOf(d.allChanges()) + declinedMark }

// declinedSizes returns the rows of the declined setups for a table of sizes.
func (p *Plan) declinedSizes() []shownSize {
	return lists.Map(p.Declined, func(d Declined) shownSize {
		label := p.labelOf(d.allChanges(), d.Point.Nodes) + declinedMark
		return shownSize{Point: d.Point, label: label, kind: answer.DeclinedRow, cost: d.Cost, isApart: true, declined: &d}
	})
}

// addDeclinedMixes adds the rows of the declined setups to a table with the columns of size.Mix.Table.
func (p *Plan) addDeclinedMixes(table *answer.BriefTable) {
	for _, d := range p.Declined {
		bill, rent := tableprint.Money(file.Or(d.Point.CostPerHour, 0), ""), tableprint.Money(file.Or(d.RentPerHour, 0), "")
		table.Rows = append(table.Rows, answer.Row{Kind: answer.DeclinedRow, Labels: []string{d.labelWithoutNodes()},
			Cells: []string{strconv.Itoa(d.Point.Nodes), bill, rent, d.Point.WaitText(), "yes"}})
	}
}

// reason says why the plan does not make the refused changes. It follows a sentence that names them.
func (d Declined) reason() string {
	if d.Because == answer.Irreversible { // see savesMuch
		return "That change cannot be undone, so it would have to save over a tenth of the whole cluster."
	}
	return "On today's nodes, that change makes some jobs finish clearly later."
}

// declinedLegend says why the declined rows are not recommended.
func (p *Plan) declinedLegend() (legend []answer.Sentence) {
	for _, d := range p.Declined {
		words := fmt.Sprintf("The row with %s costs less, but gangplan does not recommend it. %s", nounsOf(d.Refused), d.reason())
		if len(d.Owned) > 1 && d.Owned.Purchase() != "" { // the table has only the number of its nodes
			words += fmt.Sprintf(" That row buys %s.", d.Owned.Purchase())
		}
		legend = append(legend, answer.Plain(words)...)
	}
	return legend
}

// declinedBesideSchedule names the declined setups for a brief in which a schedule takes the place of the table.
func (p *Plan) declinedBesideSchedule() []answer.Statement {
	return answer.Further(lists.Map(p.Declined, func(d Declined) string {
		const format = "With %s, you would need %s if demand did not grow, but gangplan does not recommend %s. %s"
		return fmt.Sprintf(format, nounsOf(d.allChanges()), p.purchaseWith(d), nounsOf(d.Refused), d.reason())
	})...)
}

// declinedOnSlide is the sentence of the first slide on the first declined setup, or "".
func (p *Plan) declinedOnSlide() string {
	if len(p.Declined) == 0 {
		return ""
	}
	d, format := p.Declined[0], ""
	switch grows := p.Opening.Schedule.IsDecision(); {
	case d.Because == answer.Irreversible && grows:
		format = "With %s and without growth, you would need %s, but that change cannot be undone."
	case d.Because == answer.Irreversible:
		format = "With %s, you would need %s, but that change cannot be undone."
	case grows:
		format = "With %s and without growth, you would need %s, but that change delays some jobs on today's nodes."
	default:
		format = "With %s, you would need %s, but that change delays some jobs on today's nodes."
	}
	return fmt.Sprintf(format, nounsOf(d.Refused), p.purchaseWith(d))
}

// purchaseWith words the nodes that a declined setup has to buy.
func (p *Plan) purchaseWith(d Declined) string {
	if len(d.Owned) > 1 && d.Owned.Purchase() != "" {
		return "to buy " + d.Owned.Purchase()
	}
	return newNodes(d.Point.Nodes - p.Nodes.Today)
}

// newNodes words a purchase that is smaller than the decided one.
func newNodes(toBuy int) string {
	if toBuy <= 0 {
		return "no new nodes"
	}
	return "only " + text.Count(toBuy, "new node")
}
