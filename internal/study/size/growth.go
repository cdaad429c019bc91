package size

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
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

	// SamePeaks is the other end: there the new jobs arrive with today's, and here at other times.
	SamePeaks *Lifetime `json:"at_same_peaks,omitempty"`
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

// LifetimeOf finds both ends of a cluster's lifetime under a monthly growth. holds judges a factor of today's demand.
func LifetimeOf(nodes int, growth float64, holds func(factor float64, samePeaks bool) (bool, error)) (Lifetime, error) {
	factors := []float64{1}
	for len(factors) <= maxMonths && factors[len(factors)-1] < maxGrowth {
		factors = append(factors, factors[len(factors)-1]*(1+growth))
	}
	var ends []Lifetime
	for _, samePeaks := range []bool{false, true} {
		last := len(factors) - 1
		held, broken := -1, last+1
		for broken-held > 1 {
			month := (held + broken) / 2
			if broken > last { // the steps double, because a run far beyond the breaking point is slow
				month = min(last, max(0, 2*held+1))
			}
			ok, err := holds(factors[month], samePeaks)
			switch {
			case err != nil:
				return Lifetime{}, err
			case ok:
				held = month
			default:
				broken = month
			}
		}
		month := min(broken, last)
		ends = append(ends, Lifetime{Nodes: nodes, Breaks: broken <= last, Month: month, Demand: factors[month]})
	}
	ends[0].SamePeaks = &ends[1]
	return ends[0], nil
}

// MoreDemand returns the pairs for record.Sets that multiply the demand of a scenario by a factor.
func MoreDemand(f *file.File, factor float64, samePeaks bool) []string {
	factor *= cmp.Or(f.Scale.Demand, 1)
	return []string{"scale.demand", strconv.FormatFloat(factor, 'g', 6, 64), "scale.samePeaks", strconv.FormatBool(samePeaks)}
}

func (s *search) lifetime(nodes int) (Lifetime, error) {
	return LifetimeOf(nodes, s.q.Growth, func(factor float64, samePeaks bool) (bool, error) {
		more, err := record.Sets(MoreDemand(s.q.evaluator.Base, factor, samePeaks)...)
		if err != nil {
			return false, err
		}
		grown := s.over(nil, nil) // without the curve, which has other jobs
		return grown.probe(nodes, func() (*scenario.Scenario, error) { return s.q.withNodes(nodes, more...) })
	})
}

// Outcome words both ends, to follow a number of nodes.
func (l Lifetime) Outcome(holds, breaks string) string {
	if l.Breaks {
		return fmt.Sprintf("%s from month %d%s", breaks, l.Month, l.otherEnd())
	}
	return fmt.Sprintf("%s in month %d%s", holds, l.Month, l.otherEnd())
}

// otherEnd is a clause on SamePeaks, or "" if both ends agree.
func (l Lifetime) otherEnd() string {
	const condition = " if the new jobs come at today's peaks"
	switch other := l.SamePeaks; {
	case other == nil || other.Breaks == l.Breaks && other.Month == l.Month:
		return ""
	case !other.Breaks:
		return ", or later" + condition
	case l.Breaks:
		return fmt.Sprintf(", or month %d"+condition, other.Month)
	}
	return fmt.Sprintf(", but not from month %d"+condition, l.SamePeaks.Month)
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
	return fmt.Sprintf("If demand grows by %s a month, the targets %s on %s in month %d, at %.2f times today's demand%s.",
		PercentOf(growth), outcome, cluster, l.Month, l.Demand, l.otherEnd())
}

// growthNotes says so if there is no size whose growth could be followed.
func (f *PolicyResult) growthNotes(q *Question) notice.List {
	if q.Growth == 0 || f.Purchase != nil {
		return nil
	}
	return notice.List{UnfollowedGrowth()}
}

// UnfollowedGrowth is the note of an answer that was asked about growth, and has no size.
func UnfollowedGrowth() notice.Note {
	return notice.Doubt("growth", "These figures are for today's demand: without a size, growth is not simulated.")
}
