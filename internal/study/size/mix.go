package size

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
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

	unlimitedStock bool // of some pool
	hasOffers      bool
	ownedLike      string // as in Question
}

// Bill is the cost of a number of owned nodes, and of what is rented beside them.
type Bill struct {
	Owned       int     `json:"owned_nodes"`
	Rents       bool    `json:"rents"` // false: the cluster has no pools
	CostPerHour float64 `json:"cost_per_hour"`
	RentPerHour float64 `json:"rent_per_hour"` // part of CostPerHour
	Met         bool    `json:"met"`
	Point       *Point  `json:"point"`
}

// OwnedMonthly is the cost of the owned nodes alone for metrics.HoursOfMonth.
func (b *Bill) OwnedMonthly() float64 { return (b.CostPerHour - b.RentPerHour) * metrics.HoursOfMonth }

// billMetrics are reported for each point of a scenario with pools.
var billMetrics = []string{metrics.TotalCost, metrics.CostPerHour, metrics.OwnedCost, metrics.RentedCost, metrics.RentedHours}

// costTolerance is the share of the least cost by which a size that is not evaluated may still undercut it.
const costTolerance = 0.002

func totalCost(p *Point) float64 { return number(p.Metrics, metrics.TotalCost) }

func (s *search) billOf(p *Point, rents bool) *Bill {
	b := &Bill{Owned: p.Nodes(), Rents: rents, Met: s.accepts(p), Point: p}
	b.CostPerHour, _ = p.Metrics.Get(metrics.CostPerHour)
	rent, _ := p.Metrics.Get(metrics.RentedCost)
	if total := totalCost(p); total > 0 {
		b.RentPerHour = b.CostPerHour * rent / total
	}
	return b
}

// chooseMix finds the number of owned nodes with the least total cost that meets the targets. It returns nil
// for a scenario without pools.
func (s *search) chooseMix(today *Today) (*Mix, error) {
	if !s.q.rents || today == nil || s.q.doubts != nil {
		return nil, nil
	}
	owning := s.points[s.before(len(s.points))] // today may own no node, and then needs no price
	_, isPriced := owning.Metrics.Get(metrics.TotalCost)
	m := &Mix{Today: *s.billOf(today.point, true), Priced: isPriced, Currency: s.q.currency, unlimitedStock: s.q.unlimitedStock,
		hasOffers: s.q.catalogue != nil, ownedLike: s.q.ownedLike}
	if !isPriced {
		return m, nil
	}

	// 1. Own some nodes and rent the rest. The cost first falls with the owned nodes and then rises, and may do
	// so more than once, so each gap between evaluated sizes is divided while it could hold a cheaper one.
	for round := s.promisingSizes(); len(round) > 0; round = s.promisingSizes() {
		if err := s.visit(round...); err != nil {
			return nil, err
		}
	}
	if at := s.cheapest(); at >= 0 {
		m.WithPools = s.billOf(s.points[at], true)
		m.AtEdge = len(s.points) > 1 && (at == 0 || at == len(s.points)-1)
	}
	isTodayCheaper := m.Today.Met && (m.WithPools == nil || totalCost(today.point) <= totalCost(m.WithPools.Point))
	if isTodayCheaper { // it may lie outside the range
		m.WithPools = &m.Today
		m.AtEdge = m.AtEdge && m.Today.Owned > 0
	}

	// 2. Rent everything, if one owned node is the best so far.
	if m.WithPools != nil && m.WithPools.Owned == 1 {
		none, err := s.withoutOwnedNodes(today.point)
		if err != nil {
			return nil, err
		}
		m.AtEdge = none == nil
		if none != nil && s.accepts(none) && totalCost(none) < totalCost(m.WithPools.Point) {
			m.WithPools = s.billOf(none, true)
		}
	}

	// 3. Own everything. A pool is no superset of that, because it also rents for waits that the targets allow.
	alone, err := s.fewestWithoutPools()
	if err != nil {
		return nil, err
	}
	m.Cheapest = m.WithPools
	if alone != nil {
		m.OwnedAlone = s.billOf(alone, false)
		if m.Cheapest == nil || totalCost(alone) <= totalCost(m.Cheapest.Point) {
			m.Cheapest, m.AtEdge = m.OwnedAlone, false
		}
	}
	return m, nil
}

// cheapest returns the accepted position with the least total cost, or -1.
func (s *search) cheapest() int {
	best := -1
	for i, p := range s.points {
		if p != nil && s.accepts(p) && (best < 0 || totalCost(p) < totalCost(s.points[best])) {
			best = i
		}
	}
	return best
}

// promisingSizes returns the middles of the gaps in which a size could be cheaper than all so far, at most two
// and the most promising first. A size in a gap owns more than its lower end, and rents no less than its upper end.
func (s *search) promisingSizes() []int {
	best := s.cheapest()
	if best < 0 {
		return nil
	}
	type candidate struct {
		at    int
		least float64
	}
	var open []candidate
	for upper, p := range s.points {
		lower := s.before(upper)
		if p == nil || upper-lower < 2 || !s.accepts(p) {
			continue
		}
		perNode := number(p.Metrics, metrics.OwnedCost) / float64(p.Nodes())
		least := totalCost(p) - float64(perNode*float64(p.Nodes()-s.q.nodesAt(lower+1)))
		if least < (1-costTolerance)*totalCost(s.points[best]) {
			open = append(open, candidate{(lower + upper + 1) / 2, least})
		}
	}
	slices.SortStableFunc(open, func(a, b candidate) int { return cmp.Compare(a.least, b.least) })
	var round []int
	for _, c := range open[:min(2, len(open))] {
		round = append(round, c.at)
	}
	return round
}

// withoutOwnedNodes evaluates the pools alone. It returns nil if the scenario needs its nodes, as one does
// whose events name them or whose jobs follow their size.
func (s *search) withoutOwnedNodes(today *Point) (*Point, error) {
	overrides, err := record.Sets("cluster", "{nodes: []}", "scale.cluster", "null")
	if err != nil {
		return nil, err
	}
	empty, _, invalid := s.q.evaluator.Resolve(overrides)
	if invalid != nil {
		return nil, nil
	}
	single := s.over([][]string{{"0"}}, func(int) (*scenario.Scenario, error) { return empty, nil })
	defer single.ahead.Close()
	if err := single.visit(0); err != nil || single.points[0].Seeds[0].demand != today.Seeds[0].demand {
		return nil, err
	}
	return single.points[0], nil
}

// fewestWithoutPools returns the point of the smallest size of the range that meets the targets without
// renting, or nil.
func (s *search) fewestWithoutPools() (*Point, error) {
	at, point, err := s.firstAccepted(len(s.q.Values), func(at int) ([]file.Override, error) {
		return record.Sets(append(WithoutPools(s.q.evaluator.Base), "scale.cluster", scaleFor(s.q.nodesAt(at), s.q.baseNodes))...)
	})
	if point != nil {
		point.Values = []string{strconv.Itoa(s.q.nodesAt(at))}
	}
	return point, err
}

// WithoutPools returns the paths and values that keep a scenario from renting. A cluster that lists no nodes
// takes its owned ones and the size of its jobs from its pools, so these stay, without stock.
func WithoutPools(f *file.File) (pairs []string) {
	if !f.Cluster.ListsNoNodes() {
		return []string{"rented", "null"}
	}
	for i := range f.Rented {
		pairs = append(pairs, fmt.Sprintf("rented[%d].stock", i), "[{at: 0s, nodes: 0}]")
	}
	return pairs
}

// Saving returns the share of another bill that b saves.
func (b *Bill) Saving(other *Bill) float64 {
	return 1 - totalCost(b.Point)/math.Max(totalCost(other.Point), math.SmallestNonzeroFloat64)
}
