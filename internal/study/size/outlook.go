package size

import (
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

	// Point is that of the result's Choice, or nil, and Needed its owned nodes. With rented pools Fewest equals Needed.
	Point  *Point
	Needed int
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
func (a *Answer) Outlook() Outlook {
	f := &a.Policies[0]
	o := f.sizes()
	if f.Choice == nil {
		return o
	}
	o.Point, o.Needed = f.Choice.point, f.Choice.point.Nodes()
	switch extra := f.Choice.ExtraPerHour; {
	case f.Mix != nil:
		o.Fewest, o.Cost = o.Needed, new(f.Mix.Cheapest.CostPerHour*metrics.HoursOfMonth)
	case extra != nil:
		o.Cost = new(*extra * metrics.HoursOfMonth)
	}
	return o
}

// chooseFromCurve makes the size that the curve needs the choice, unless the offers or pools have decided.
func (s *search) chooseFromCurve(f *PolicyResult) {
	if f.Today == nil || f.Choice != nil || s.q.doubts != nil {
		return
	}
	o := f.sizes()
	if o.Point == nil {
		return
	}
	f.Choice = &Choice{Owned: s.q.LotsAt(o.Needed), point: o.Point}
	f.Choice.price(f.Today.point)
}

// sizes returns the Outlook of the curve alone, without a cost.
func (f *PolicyResult) sizes() (o Outlook) {
	today := f.Today.Nodes
	o.Suffices = f.Today.suffices()
	if f.Mix != nil {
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
	switch {
	case o.Suffices && o.Fewest > 0:
		o.Point = f.Today.point
	case larger >= 0:
		o.Point = &f.Curve[larger]
	default:
		return o
	}
	o.Needed = o.Point.Nodes()
	return o
}
