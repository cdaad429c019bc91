package size

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Action words a bill as what to do, with the difference from today's nodes.
func (m *Mix) Action(b *Bill) string {
	lots, from := b.Choice.Owned, ""
	if len(b.Choice.Pools) < len(m.Today.Choice.Pools) {
		from = " from " + text.List(b.Choice.Pools) + " alone"
	}
	rent := "rent none"
	if b.Rents {
		rent = "rent the rest" + from
	}
	kept := lists.Filter(lots, func(l Lot) bool { return l.Nodes > 0 })
	switch {
	case b.Owned == 0:
		return "own no nodes and rent all" + from
	case m.Today.Owned == 0:
		return "own " + lots.Purchase() + " and " + rent
	case b.Owned > m.Today.Owned && (lots.HasOffer() || len(kept) > 1):
		return fmt.Sprintf("buy %s, to own %d, and %s", lots.Purchase(), b.Owned, rent)
	}
	owned := text.List(lists.Map(kept, func(l Lot) string { return l.words(l.Nodes) }))
	return fmt.Sprintf("own %s (%s) and %s", owned, against("today", b.Owned-m.Today.Owned), rent)
}

// Step words the cheapest mix for the steps of a review. It is "" for nil, and unless that mix rents.
func (m *Mix) Step() string {
	if m == nil || m.Cheapest == nil || !m.Cheapest.Rents {
		return ""
	}
	bill := tableprint.Money(m.Cheapest.CostPerHour*metrics.HoursOfMonth, m.Currency)
	step := fmt.Sprintf("Own %s, and rent the rest, for %s a month in all.", text.Count(m.Cheapest.Owned, "node"), bill)
	if m.Today.Owned > 0 {
		step += fmt.Sprintf(" Without any rent, today's nodes cost %s a month.", tableprint.Money(m.Today.OwnedMonthly(), m.Currency))
	}
	return step
}

// sentences returns the cheapest mix and its alternative. The conditions become notes.
func (m *Mix) sentences() []answer.Sentence {
	switch {
	case !m.Priced:
		return answer.NewStatement(nil, "how many nodes to own is unknown, because the owned nodes have no price",
			"state one, as in prices: {nodeHour: {default: 12}}").Sentences
	case m.Cheapest == nil:
		return answer.Decision.Of("No number of owned nodes that gangplan tried meets the target, with or without renting.")
	}

	sentences := answer.Decision.Of(text.Sentence(m.Action(m.Cheapest)))
	sentences = append(sentences, answer.Reservation.Of(m.Cheapest.Choice.QuotaSentence())...)
	cost := fmt.Sprintf("That has the least total cost, %s an hour.", tableprint.Money(m.Cheapest.CostPerHour, m.Currency))
	return slices.Concat(sentences, answer.Figures.Of(cost), answer.Figures.Of(m.Alternative()...))
}

// Alternative compares the cheapest mix with the best one that does, or does not, rent.
func (m *Mix) Alternative() []string {
	best := m.Cheapest
	switch {
	case m.todayLosesWork:
		return []string{"Today's mix does not count, because it leaves jobs unfinished that more owned nodes finish."}
	case !m.triedPools:
		return nil
	case best.Rents && m.OwnedAlone == nil:
		return []string{"Without renting, no size that was tried meets the target."}
	case best.Rents:
		return []string{fmt.Sprintf("This mix costs %s less than owning all, which takes %s.", shareText(best.Saving(m.OwnedAlone)), text.Count(m.OwnedAlone.Owned, "node"))}
	case m.WithPools == nil:
		return []string{"With renting, no size that was tried meets the target."}
	case best.Saving(m.WithPools) == 0:
		return []string{"Renting saves nothing."}
	}
	return []string{fmt.Sprintf("Owning all costs %s less than the best mix with rented nodes, which owns %d.", shareText(best.Saving(m.WithPools)), m.WithPools.Owned)}
}

func shareText(share float64) string {
	if share < 0.01 {
		return "under 1%"
	}
	return fmt.Sprintf("%.0f%%", 100*share)
}

// conditions returns what could reverse the cheapest mix.
func (m *Mix) conditions() (sentences []string) {
	if m.AtEdge {
		sentences = append(sentences, "That size is at an end of those that were tried, so one beyond it may cost less.")
	}
	if m.ownedLike != "" {
		sentences = append(sentences, "Only nodes like those of the pool "+m.ownedLike+" were tried as owned ones: an offer of another kind may cost less.")
	}
	if m.Cheapest.Owned < m.Today.Owned {
		sentences = append(sentences, "Owning fewer nodes saves only if their whole price stops when they go.")
	}
	if m.lowersQuotas {
		sentences = append(sentences, "Remove the quota of the nodes and pools that go, or Kueue still admits jobs to it.")
	}
	if m.Cheapest.Rents && m.Cheapest.RentPerHour > 0 && m.unlimitedStock {
		sentences = append(sentences, "This assumes that rented nodes are always in stock.")
	}
	return sentences
}

// Table has today's nodes and the best mixes, with one metric of the targets.
func (m *Mix) Table(metric string) tableprint.Grid {
	g := tableprint.Grid{Words: 1,
		Header: []string{"", "owned nodes", perHour(m.Currency), "of that, rent", metrics.Title(metric), "meets target"}}
	add := func(name string, b *Bill) {
		if b == nil {
			return
		}
		met := map[bool]string{true: "yes", false: "no"}[b.Met]
		g.Rows = append(g.Rows, []string{name, strconv.Itoa(b.Owned), tableprint.Money(b.CostPerHour, ""), tableprint.Money(b.RentPerHour, ""), b.Point.expectedText(metric), met})
	}
	if m.Priced {
		add("today's nodes, renting", &m.Today)
		add("cheapest, renting", m.WithPools)
		add("fewest, not renting", m.OwnedAlone)
	}
	return g
}
