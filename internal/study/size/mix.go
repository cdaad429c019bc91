package size

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Mix is the answer for a cluster with rented pools: how many nodes to own.
type Mix struct {
	// Cheapest has the least total cost of all that meet the targets. It is null if none does, or without prices.
	Cheapest *Bill `json:"cheapest"`

	Today      Bill  `json:"today"`
	WithPools  *Bill `json:"cheapest_with_pools"`
	OwnedAlone *Bill `json:"fewest_without_pools"` // null if no size meets the targets without renting

	Priced   bool   `json:"owned_nodes_have_prices"`
	Currency string `json:"currency,omitempty"`

	// AtEdge says that the cheapest is the first or last value of the range, so that one beyond may cost less.
	AtEdge bool `json:"at_edge_of_range"`

	unlimitedStock bool   // of some pool
	lowersQuotas   bool   // of the flavors whose nodes or pools are given up
	triedPools     bool   // none is if its speed is unknown
	todayLosesWork bool   // although it meets the targets
	ownedLike      string // the pool that stands for the owned nodes, if none is listed and there are other kinds
}

// Bill is the cost of a number of owned nodes, and of what is rented beside them.
type Bill struct {
	Owned       int     `json:"owned_nodes"`
	Rents       bool    `json:"rents"` // false: the cluster has no pools
	CostPerHour float64 `json:"cost_per_hour"`
	RentPerHour float64 `json:"rent_per_hour"` // part of CostPerHour
	Met         bool    `json:"met"`
	Point       *Point  `json:"point"`
	Choice      *Choice `json:"choice,omitempty"` // nil if not measured
}

// OwnedMonthly is the cost of the owned nodes alone for metrics.HoursOfMonth.
func (b *Bill) OwnedMonthly() float64 { return (b.CostPerHour - b.RentPerHour) * metrics.HoursOfMonth }

// billMetrics are reported for each point of a scenario with pools.
var billMetrics = []string{metrics.TotalCost, metrics.CostPerHour, metrics.OwnedCost, metrics.RentedCost, metrics.RentedHours}

// mix sets the cheapest candidate, which may be nil, beside today's cluster and the best that does or does not rent.
func (h *chooser) mix(best *candidate) *Mix {
	q, c := h.q, h.q.catalogue
	today := &candidate{Choice: Choice{Owned: h.lotsAt(h.todays), Pools: namesOf(c.pools), point: h.today}, at: h.todays}
	h.judge(today)
	m := &Mix{Cheapest: billOf(best), Today: *billOf(today), WithPools: billOf(h.cheapest(renting(true))),
		OwnedAlone: billOf(h.cheapest(renting(false))), Priced: true, Currency: q.currency}
	m.triedPools = slices.ContainsFunc(h.tried, renting(true))
	m.todayLosesWork = h.today.Met && h.finishesLess(h.today)
	if best == nil {
		return m
	}
	nodes, first, last := m.Cheapest.Owned, q.nodesAt(0), q.lastNodes()
	keepsToRange := len(q.kinds) == 1 && !best.Owned.HasOffer() && first < last
	m.AtEdge = keepsToRange && m.Cheapest.Rents && nodes > 0 && (nodes <= first && first > 1 || nodes >= last)
	quotasFollow := len(c.flavorPools) > 0 && c.file.Scale.GrowsQuotas()
	m.lowersQuotas = quotasFollow && nodes < m.Today.Owned || c.closingFlavors(&best.Choice) != nil
	m.unlimitedStock = slices.ContainsFunc(c.pools, func(p pool) bool { return len(p.Stock) == 0 && slices.Contains(best.Pools, p.Name) })
	if c.file.Cluster.ListsNoNodes() && c.offers == nil && isMixed(c.today, c.today.Cluster.Nodes) {
		m.ownedLike = c.file.Rented[0].Name
	}
	return m
}

func billOf(c *candidate) *Bill {
	if c == nil {
		return nil
	}
	return &Bill{Owned: c.Owned.nodes(), Rents: c.Pools != nil, CostPerHour: c.bill.PerHour(), RentPerHour: c.rent(), Met: c.accepted,
		Point: c.point, Choice: &c.Choice}
}

// RunnerUp returns the best bill without renting if the cheapest rents, and otherwise the best with. It may be nil.
func (m *Mix) RunnerUp() *Bill {
	if m.Cheapest.Rents {
		return m.OwnedAlone
	}
	return m.WithPools
}

// Saving returns the share of another bill that b saves.
func (b *Bill) Saving(other *Bill) float64 {
	return 1 - b.CostPerHour/math.Max(other.CostPerHour, math.SmallestNonzeroFloat64)
}
