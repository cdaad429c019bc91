package size

import (
	"context"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// An Outlook is what a search for the fewest nodes means for a purchase without headroom.
type Outlook struct {
	// Suffices says that today's nodes meet the targets: with corrected waits if there are any.
	Suffices bool
	// Fewest is the fewest nodes that the simulation and the record both support, or 0.
	Fewest int

	// Point is the cluster to have, or nil, and Needed its owned nodes. That is today's if it suffices, and
	// otherwise today's with the cheapest offer, or else with the fewest further nodes of its own kind. With rented
	// pools it is the cheapest mix, and Fewest equals Needed.
	Point  *Point
	Needed int
	Offer  *Offer // whose nodes Needed adds, or nil
	// Cost is the price, for 30 days, of the nodes that Needed adds; with pools, of all owned and rented nodes.
	// It is nil without prices.
	Cost *float64
}

// Nodes returns the value of a point in a search for the fewest nodes.
func (p *Point) Nodes() int {
	n, _ := strconv.Atoi(p.Values[0]) // Build has checked it
	return n
}

// Expected returns a metric of the targets: corrected if the point has that, and otherwise as simulated.
// ok is false if the metric is null.
func (p *Point) Expected(metric string) (value float64, ok bool) {
	if p.Corrected.Has(metric) {
		return p.Corrected.Get(metric)
	}
	return p.Metrics.Get(metric)
}

// Outlook interprets the first policy's result of a search for the fewest nodes that Find has returned.
// It fails if the scenario cannot be priced.
func (a *Answer) Outlook(ctx context.Context) (o Outlook, err error) {
	q, f := a.question, &a.Policies[0]
	o = f.sizes()
	if o.Point == nil || o.Cost != nil {
		return o, nil
	}
	given, _, err := q.evaluator.Resolve(nil)
	if err != nil {
		return o, err
	}
	purchase := &Purchase{Today: f.Today.Nodes, Difference: o.Needed - f.Today.Nodes}
	err = (&search{ctx: ctx, q: q, label: f.Policy}).price(purchase, given)
	o.Cost = purchase.Cost
	return o, err
}

// sizes returns an Outlook without the cost of more nodes of today's kind.
func (f *PolicyResult) sizes() (o Outlook) {
	today := f.Today.Nodes
	o.Suffices = f.Today.suffices()
	if f.Mix != nil {
		if best := f.Mix.Cheapest; best != nil {
			o.Point, o.Needed, o.Fewest, o.Cost = best.Point, best.Owned, best.Owned, new(best.CostPerHour*metrics.HoursOfMonth)
		}
		return o
	}

	// 1. A size counts if it meets the targets as simulated and as corrected. A record that leaves the
	// simulation alone, in either direction, decides alone.
	meets := func(p Point) bool {
		switch {
		case f.Corrected == nil || f.unconfirmed:
			return p.Met
		case f.Corrected.Answer == nil || p.Nodes() < f.Curve[f.Corrected.last].Nodes():
			return false
		}
		return p.Met || !f.Met || o.Suffices && p.Nodes() >= today
	}
	if at := slices.IndexFunc(f.Curve, meets); at >= 0 {
		o.Fewest = f.Curve[at].Nodes()
	}

	// 2. A smaller cluster can meet the targets by chance where today's misses them, so a purchase looks
	// only at larger ones.
	larger := slices.IndexFunc(f.Curve, func(p Point) bool { return p.Nodes() > today && meets(p) })
	o.Offer = f.Offers.Cheapest()
	switch {
	case o.Suffices && o.Fewest > 0:
		o.Point = f.Today.point
	case o.Offer != nil:
		o.Point, o.Needed, o.Cost = o.Offer.Point, o.Offer.Point.Nodes(), new(*o.Offer.CostPerHour*metrics.HoursOfMonth)
		return o
	case larger >= 0:
		o.Point = &f.Curve[larger]
	default:
		return o
	}
	o.Needed = o.Point.Nodes()
	return o
}
