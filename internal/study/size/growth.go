package size

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Growth is followed for at most this many months, and up to this factor of demand.
const (
	maxMonths = 60
	maxGrowth = 4
)

// Lifetime is the month in which growing demand breaks the targets on a cluster.
type Lifetime struct {
	Nodes  int     `json:"nodes"`
	Breaks bool    `json:"breaks"` // false: the targets still hold in Month, the last that was tried
	Month  int     `json:"month"`  // 0 is today
	Demand float64 `json:"demand"` // in that month, over today's
}

func (q *Question) checkGrowth() error {
	switch {
	case q.Growth == 0:
		return nil
	case !q.buysNodes():
		return errors.New("--growth needs a search for the fewest nodes: leave out --vary, or vary only nodes, upwards")
	case len(q.evaluator.Base.Rented) > 0:
		return errors.New("--growth: with rented pools more demand raises the bill first: ask again with --set scale.demand=1.5 or another factor")
	case len(q.evaluator.Base.Scale.TenantDemand) > 0:
		return errors.New("--growth applies to all tenants alike: remove scale.tenantDemand")
	}
	return nil
}

// lifetime bisects the months for the first in which a cluster misses the targets.
func (s *search) lifetime(nodes int) (Lifetime, error) {
	factors := []float64{1}
	for len(factors) <= maxMonths && factors[len(factors)-1] < maxGrowth {
		factors = append(factors, factors[len(factors)-1]*(1+s.q.Growth))
	}
	today := cmp.Or(s.q.evaluator.Base.Scale.Demand, 1)
	q := &Question{Targets: s.q.Targets, Seeds: s.q.Seeds, Parallel: s.q.Parallel,
		AllowNeverFits: s.q.AllowNeverFits, AllowOverload: s.q.AllowOverload, loadVaries: true, evaluator: s.q.evaluator}
	for _, factor := range factors {
		q.Values = append(q.Values, []string{strconv.FormatFloat(today*factor, 'g', 6, 64)})
	}
	q.Build = func(month int) (*scenario.Scenario, error) {
		demand, err := file.Set("--growth", "scale.demand", q.Values[month][0])
		if err != nil {
			return nil, err
		}
		return s.q.withNodes(nodes, demand)
	}
	months := &search{ctx: s.ctx, q: q, label: s.label, need: s.need, points: make([]*Point, len(factors)), runs: s.runs}
	defer months.ahead.Close()
	// Copies renumber the jobs, so Excluded, which compares the jobs that never fit, has no meaning here.
	breaks := func(p *Point) bool { return p.SeedsMet < s.need || p.Overloaded }

	// The steps double, because a run far beyond the breaking point is slow.
	holds, last := -1, len(factors)-1
	for month := 0; holds < last; month = min(last, 2*month+1) {
		if err := months.visitBefore(slices.Values(doubledSteps(month, last)), month); err != nil {
			return Lifetime{}, err
		}
		if !breaks(months.points[month]) {
			holds = month
			continue
		}
		if err := months.bisect(month, breaks); err != nil {
			return Lifetime{}, err
		}
		month = months.firstWith(breaks)
		return Lifetime{Nodes: nodes, Breaks: true, Month: month, Demand: factors[month]}, nil
	}
	return Lifetime{Nodes: nodes, Month: last, Demand: factors[last]}, nil
}

// doubledSteps returns the months that lifetime tries after one in which the targets hold.
func doubledSteps(month, last int) (months []int) {
	for month < last {
		month = min(last, 2*month+1)
		months = append(months, month)
	}
	return months
}

func (l Lifetime) sentence(growth float64) string {
	cluster := text.Count(l.Nodes, "node")
	if l.Breaks && l.Month == 0 {
		return "On " + cluster + " the targets are missed already."
	}
	outcome := "still hold"
	if l.Breaks {
		outcome = "break"
	}
	return fmt.Sprintf("If demand grows by %s a month, the targets %s on %s in month %d, at %.2f times today's demand.",
		PercentOf(growth), outcome, cluster, l.Month, l.Demand)
}
