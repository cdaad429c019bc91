package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
)

// chooseHardware fills in what to get, where there is more to choose than the number of today's only kind of node. It
// returns the search whose curve has the chosen kinds, or nil if that is s.
func (s *search) chooseHardware(f *PolicyResult) (*search, error) {
	q, c := s.q, s.q.catalogue
	if f.Today == nil || q.doubts != nil {
		return nil, nil
	}
	hasPrices := c.file.Prices != nil || q.todaysNodes == 0 && c.offers != nil
	switch {
	case q.rents && !hasPrices:
		rent, _ := f.Today.point.Metrics.Get(metrics.CostPerHour) // null unless no node is owned
		f.Mix = &Mix{Today: Bill{Owned: f.Today.Nodes, Rents: true, CostPerHour: rent, RentPerHour: rent, Met: f.Today.suffices(), Point: f.Today.point}}
		if f.Today.suffices() || c.offers == nil {
			return nil, nil
		}
	case q.rents:
	case f.Today.suffices():
		f.Offers = c.unneededOffers()
		return nil, nil
	case c.offers == nil && !q.byKind:
		return nil, nil
	}

	h, err := s.choose(f.Today.point)
	if err != nil {
		return nil, err
	}
	for _, c := range h.tried { // only now, because the search takes it that more nodes never do worse
		if c.point != nil {
			c.accepted = c.accepted && c.point.isSupported()
			s.others = append(s.others, c.point)
		}
	}
	best := h.cheapest(anyCandidate)
	buysOffer := best != nil && best.Owned.HasOffer()
	if !f.Today.suffices() || buysOffer {
		f.Offers, err = h.offers()
	}
	if err != nil || f.Mix != nil {
		return nil, err
	}
	if q.rents {
		f.Mix = h.mix(best)
	}
	if best == nil {
		return nil, nil
	}
	f.choiceNotes = h.notes(best)
	if q.rents || c.offers != nil {
		f.Choice = &best.Choice
	}
	if q.byKind && !q.rents {
		return s.redraw(best)
	}
	if q.rents && buysOffer { // the curve shows what today's kinds would cost up to that size
		return nil, s.visit(evenlySpaced(q.positionOf(best.Owned.nodes())+1, scanPoints)...)
	}
	return nil, nil
}

// redraw searches the range again, with further nodes of the kinds that a candidate buys. Headroom, growth and the
// chart then concern those kinds.
func (s *search) redraw(best *candidate) (*search, error) {
	added := make([]int, len(s.q.kinds))
	for kind, l := range best.Owned {
		if l.IsOffer {
			kind = slices.IndexFunc(s.q.kinds, func(k clusters.Kind) bool { return k.Model == l.GPUModel })
		}
		if kind >= 0 {
			added[kind] += l.added()
		}
	}
	if lists.Sum(added) == 0 {
		return nil, nil
	}

	q := s.q.adding(clusters.InProportion(added, lists.Sum(added)))
	points := slices.Clone(s.points)
	for i := range points {
		if q.nodesAt(i) > q.todaysNodes {
			points[i] = nil
		}
	}
	return s.along(q, points, q.positionOf(best.Owned.nodes()))
}

// unknownSpeeds returns the models that the search could not weigh by their prices. Without pools, Offers names its own.
func (h *chooser) unknownSpeeds() []string {
	c := h.q.catalogue
	switch hasPrices := c.file.Prices != nil || c.offers != nil; {
	case h.q.rents:
		offered := lists.Map(h.supplies, func(s supply) string { return s.GPUModel })
		models := lists.Distinct(append(offered, lists.Map(c.pools, func(p pool) string { return p.model })...))
		return lists.Filter(models, func(model string) bool { return model != "" && !c.knowsSpeed(model) })
	case c.guessesSpeeds() && hasPrices:
		return lists.Filter(c.models, func(model string) bool { return model != c.base })
	}
	return nil
}
