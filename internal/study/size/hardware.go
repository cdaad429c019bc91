package size

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/study"
)

// chooseHardware fills in what to get, where there is more to choose than the number of today's only kind of node.
func (s *search) chooseHardware(f *PolicyResult) error {
	q, c := s.q, s.q.catalogue
	if f.Today == nil || q.doubts != nil {
		return nil
	}
	hasPrices := c.file.Prices != nil || q.todaysNodes == 0 && c.offers != nil
	switch {
	case q.rents && !hasPrices:
		rent, _ := f.Today.point.Metrics.Get(metrics.CostPerHour) // null unless no node is owned
		f.Mix = &Mix{Today: Bill{Owned: f.Today.Nodes, Rents: true, CostPerHour: rent, RentPerHour: rent, Met: f.Today.suffices(), Point: f.Today.point}}
		if f.Today.suffices() || c.offers == nil {
			return nil
		}
	case q.rents:
	case f.Today.suffices():
		f.Offers = c.unneededOffers()
		return nil
	case c.offers == nil && !q.byKind:
		return nil
	}

	h, err := s.choose(f.Today.point)
	if err != nil {
		return err
	}
	for _, c := range h.tried { // only now, because the search takes it that more nodes never do worse
		if c.point != nil {
			c.accepted = c.accepted && s.isSupported(c.point)
			s.others = append(s.others, c.point)
		}
	}
	best := h.cheapest(anyCandidate)
	buysOffer := best != nil && best.Owned.HasOffer()
	if !f.Today.suffices() || buysOffer {
		f.Offers, err = h.offers()
	}
	if err != nil || f.Mix != nil {
		return err
	}
	if q.rents {
		f.Mix = h.mix(best)
	}
	if best == nil {
		return nil
	}
	f.choiceNotes = h.notes(best)
	if q.rents || c.offers != nil {
		f.Choice = &best.Choice
	}
	if q.byKind && !q.rents {
		return s.redraw(best)
	}
	if q.rents && buysOffer { // the curve shows what today's kinds would cost up to that size
		return s.visit(scan(q.positionOf(best.Owned.nodes())+1, scanPoints)...)
	}
	return nil
}

// redraw searches the range again, with further nodes of the kinds that a candidate buys. Headroom, growth and the
// chart then concern those kinds.
func (s *search) redraw(best *candidate) error {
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
		return nil
	}
	s.ahead.Close()
	s.ahead = study.Ahead[int, []*Point]{}
	s.q = s.q.adding(inProportion(added, lists.Sum(added)))
	for i := range s.points {
		if s.q.nodesAt(i) > s.q.todaysNodes {
			s.points[i] = nil
		}
	}
	if err := s.visit(s.q.positionOf(best.Owned.nodes())); err != nil {
		return err
	}
	return s.searchRange()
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

// notes says what the search had to leave open.
func (h *chooser) notes(best *candidate) (notes notice.List) {
	if models := h.unknownSpeeds(); models != nil {
		effect := "another choice may cost less"
		if !h.isStrict && best.Pools != nil {
			effect = "the cost may differ"
		}
		notes.Add(notice.Doubt(UnknownSpeed, "Nobody has stated the speed of %s, so %s.", text.List(models), effect).
			WithRemedy(". ", "%s", strings.TrimSuffix(h.q.catalogue.howToState(), ".")))
	}
	if c := h.q.catalogue; len(c.flavorPools) > 0 && best.Pools != nil && c.file.Scale.Quotas == "" { // the scenario scales its cluster
		notes.Add(notice.Doubt(OtherHardware, "Bought nodes get no more quota here, so owning more may cost less; --set scale.quotas=proportional tries that."))
	}
	mayCostLess := func(c *candidate) bool { return c.invalid != nil && h.leastCost(c.at) < best.cost }
	if at := slices.IndexFunc(h.tried, mayCostLess); at >= 0 {
		reason, _, _ := strings.Cut(h.tried[at].invalid.Error(), "\n")
		notes.Add(notice.Doubt(OtherHardware, "Fewer nodes or pools may cost less, but the scenario fails when %s.", reason))
	}
	if h.isPartial {
		notes.Add(notice.Warning(CombinationsLeft, "The search simulated %d clusters. Another combination of nodes may cost less.", len(h.tried)))
	}
	return notes
}
