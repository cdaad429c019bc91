package demand

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/topology"
)

const (
	recentWeeks = 4    // the end of a log, which a Trend sets against at least as many earlier weeks
	leastRatio  = 1.15 // of the recent demand to the earlier one
	leastErrors = 2    // the slope over its standard error
)

// A Trend describes the submitted work of a log. It forecasts nothing, since a fitted line predicts worse than the mean does.
type Trend struct {
	Direction Direction `json:"direction"`
	Change
	Teams []Change `json:"teams"` // the largest rise first
	From  int64    `json:"-"`     // ns at which the last four weeks begin
}

// A Direction says whether demand has clearly risen. A fall is none, because no purchase should follow it.
type Direction string

// The directions.
const (
	Rising Direction = "rising"
	NoRise Direction = "none"
)

// A Change has the mean demand before the last four weeks, and in them.
type Change struct {
	Team    string  `json:"team,omitempty"`
	Earlier float64 `json:"earlier_gpus"`
	Recent  float64 `json:"recent_gpus"`
}

// Rise is in GPUs.
func (c Change) Rise() float64 { return c.Recent - c.Earlier }

// IsRising is false for nil.
func (t *Trend) IsRising() bool { return t != nil && t.Direction == Rising }

// TrendOf tests for a rise. It takes the jobs of each team, in any order, and returns nil unless eight full weeks have jobs.
//
// A week has the work that was submitted in it. The GPUs that were busy would rise in any log, as long jobs fill them slowly.
func (a Arrivals) TrendOf(teams map[string][]Job) *Trend {
	weeks := a.fullWeeks(teams)
	if len(weeks) < 2*recentWeeks {
		return nil
	}

	firstRecent := weeks[len(weeks)-recentWeeks]
	t := &Trend{Direction: NoRise, Teams: []Change{}, From: a.Last - int64(a.Weeks()-firstRecent)*Week}
	var all []Job
	for team, jobs := range teams {
		all = append(all, jobs...)
		if team != "" {
			t.Teams = append(t.Teams, changeOf(team, a.submittedGPUs(jobs, weeks)))
		}
	}
	slices.SortFunc(t.Teams, func(x, y Change) int { return cmp.Or(cmp.Compare(y.Rise(), x.Rise()), cmp.Compare(x.Team, y.Team)) })

	gpus := a.submittedGPUs(all, weeks)
	t.Change = changeOf("", gpus)
	if t.Recent >= leastRatio*t.Earlier && slopeInErrors(gpus) >= leastErrors {
		t.Direction = Rising
	}
	return t
}

// fullWeeks returns the positions of the Weeks with at least half the mean number of jobs. After a hole in a log, or a real
// outage, ordinary weeks would look like a rise.
func (a Arrivals) fullWeeks(teams map[string][]Job) (weeks []int) {
	counts, all := make([]int, a.Weeks()), 0
	for _, jobs := range teams {
		for _, j := range jobs {
			if week := a.WeekOf(j.Submit); week >= 0 {
				counts[week]++
				all++
			}
		}
	}
	for week, jobs := range counts {
		if 2*jobs*len(counts) >= all {
			weeks = append(weeks, week)
		}
	}
	return weeks
}

// submittedGPUs returns the GPUs that would do the work of each of some weeks within a week. Its sums are exact.
func (a Arrivals) submittedGPUs(jobs []Job, weeks []int) []float64 {
	work := make([]uint128.Uint128, a.Weeks())
	for _, j := range jobs {
		if week := a.WeekOf(j.Submit); week >= 0 {
			work[week].AddProduct(uint64(j.GPUs), uint64(j.Duration))
		}
	}
	return lists.Map(weeks, func(week int) float64 { return work[week].Float64() / float64(Week) / topology.Milli })
}

func changeOf(team string, gpus []float64) Change {
	earlier := len(gpus) - recentWeeks
	return Change{Team: team, Earlier: meanOf(gpus[:earlier]), Recent: meanOf(gpus[earlier:])}
}

func meanOf(values []float64) (sum float64) {
	for _, v := range values {
		sum += v
	}
	return sum / float64(len(values))
}

// slopeInErrors returns the least-squares slope of a series over its standard error.
func slopeInErrors(ys []float64) float64 {
	const leastResidual = 1e-12 // a straight line has none
	n, mean := float64(len(ys)), meanOf(ys)
	var xx, xy, yy float64
	for i, y := range ys {
		dx, dy := float64(i)-float64((n-1)/2), y-mean
		xx += float64(dx * dx)
		xy += float64(dx * dy)
		yy += float64(dy * dy)
	}
	return xy / math.Sqrt(max(leastResidual, float64(xx*yy)-float64(xy*xy))/(n-2))
}

// A Shift has the GPUs that some jobs asked for before a time, and since then.
type Shift struct {
	Change
	standardError float64 // of the difference, if each job is a draw of its own
}

// ShiftAt takes the time in ns. It leaves out any jobs from before the arrivals.
func (a Arrivals) ShiftAt(at int64, jobs []Job) Shift {
	var shift Shift
	var variance float64
	for _, j := range jobs {
		if j.Submit < a.First {
			continue
		}
		sum, span := &shift.Earlier, at-a.First
		if j.Submit >= at {
			sum, span = &shift.Recent, a.Last-at
		}
		gpus := float64(j.GPUs) / topology.Milli * float64(j.Duration) / float64(max(1, span))
		*sum += gpus
		variance += float64(gpus * gpus)
	}
	shift.standardError = math.Sqrt(variance)
	return shift
}

// Rises reports whether the jobs ask for much more than before.
func (s Shift) Rises() bool { return s.Recent > leastRatio*s.Earlier }

// Falls reports whether they ask for much less.
func (s Shift) Falls() bool { return s.Earlier > leastRatio*s.Recent }

// IsClear reports whether the difference is more than a few large jobs make by chance.
func (s Shift) IsClear() bool { return math.Abs(s.Rise()) > leastErrors*s.standardError }
