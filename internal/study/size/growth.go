package size

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/decide"
)

// Growth is followed for at most this many months, and up to this factor of demand.
const (
	maxMonths = 60
	maxGrowth = 4
)

// GrowthCode is that of the notes on growth.
const GrowthCode notice.Code = "growth"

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
	case !q.Growth.IsStated():
		return nil
	case !q.buysNodes():
		return errors.New("--growth needs a search for the fewest nodes: leave out --vary, or vary only nodes, upwards")
	case len(q.evaluator.Base.Rented) > 0:
		return errors.New("--growth: with rented pools more demand raises the bill first: ask again with --set demand=1.5 or another factor")
	case len(q.evaluator.Base.Scale.TenantDemand) > 0:
		return errors.New("--growth sets the demand of the teams itself: remove scale.tenantDemand")
	}
	return nil
}

// LifetimeOf finds both ends of a cluster's lifetime as demand grows. after is that of Growth.After, and holds judges one demand.
func LifetimeOf(nodes int, after func(months float64) Demand, holds func(d Demand, samePeaks bool) (bool, error)) (Lifetime, error) {
	demands := []Demand{after(0)}
	for len(demands) <= maxMonths && !demands[len(demands)-1].isTooLarge() {
		demands = append(demands, after(float64(len(demands))))
	}
	var ends []Lifetime
	for _, samePeaks := range []bool{false, true} {
		last := len(demands) - 1
		broken, err := decide.Least(0, decide.Doubling(0, last), func(month int) (bool, error) {
			ok, err := holds(demands[month], samePeaks)
			return !ok, err
		})
		if err != nil {
			return Lifetime{}, err
		}
		month := broken
		if broken == decide.None {
			month = last
		}
		ends = append(ends, Lifetime{Nodes: nodes, Breaks: broken != decide.None, Month: month, Demand: demands[month].Factor})
	}
	ends[0].SamePeaks = &ends[1]
	return ends[0], nil
}

// addLifetimes follows today's nodes and those of a purchase, if the user has stated a growth. A schedule says itself how long each
// size lasts.
func (s *search) addLifetimes(p *Purchase) error {
	if !s.q.Growth.IsStated() || s.q.Growth.Through != nil {
		return nil
	}
	var detail study.Detail
	if s.q.ForPlan && !s.q.isWhole { // the plan of a new cluster opens with the words of its size
		detail = study.LifetimesOfSteps
	}
	return detail.Make(s.ctx, func() error {
		for _, nodes := range slices.Compact([]int{cmp.Or(p.Today, p.Nodes()), p.Nodes()}) {
			l, err := s.lifetime(nodes)
			if err != nil {
				return err
			}
			p.Lifetimes = append(p.Lifetimes, l)
		}
		return nil
	})
}

func (s *search) lifetime(nodes int) (Lifetime, error) {
	return LifetimeOf(nodes, s.q.Growth.After(s.q.given), func(d Demand, samePeaks bool) (bool, error) {
		p, err := s.probe(nodes, Premise{Sets: d.Pairs(samePeaks)})
		return p != nil, err
	})
}

// Sentence words both ends under a monthly growth. holds and breaks follow a number of nodes.
func (l Lifetime) Sentence(growth Growth, holds, breaks string) string {
	outcome := holds + " in"
	if l.Breaks {
		outcome = breaks + " from"
	}
	return fmt.Sprintf("With %s, %s %s month %d%s.", growth.Words(), text.Count(l.Nodes, "node"), outcome, l.Month, l.otherEnd())
}

// OfTarget is the Sentence of nodes that last until they miss the target.
func (l Lifetime) OfTarget(growth Growth) string {
	return l.Sentence(growth, text.Plural(l.Nodes, "still meets", "still meet")+" the target", meetOrMiss(l.Nodes, false)+" the target")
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

// growthNotes says so if there is no size whose growth could be followed.
func (f *PolicyResult) growthNotes(q *Question) notice.List {
	if !q.Growth.IsStated() || f.Purchase != nil {
		return nil
	}
	return notice.List{UnfollowedGrowth()}
}

// UnfollowedGrowth is the note of an answer that was asked about growth, and has no size.
func UnfollowedGrowth() notice.Note {
	return notice.Doubt(GrowthCode, "These figures are for today's demand, because gangplan simulates the growth only once it has found a size.")
}
