package demand

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/workloads"
)

// Day and Week are in ns.
const (
	Day  = int64(24 * time.Hour)
	Week = 7 * Day
)

// Arrives reports whether a job belongs to the stream of submissions. A carried job or a service is
// there from the start instead.
func Arrives(j *workloads.Job) bool { return !j.Carried && j.Duration < workloads.MaxTime }

// ArrivingWork returns the work of a job that arrives in milli-GPU x ns, or else 0.
func ArrivingWork(j *workloads.Job) float64 {
	if !Arrives(j) {
		return 0
	}
	return float64(float64(j.TotalGPUs()) * float64(j.Work()))
}

// Arrivals describes when the jobs of a workload are submitted, in ns.
type Arrivals struct {
	First, Last int64
	Instants    int64 // distinct times of submission
}

// Add counts a submission that is not before the earlier ones.
func (a *Arrivals) Add(submit int64) {
	if a.Instants == 0 {
		a.First = submit
	}
	if a.Instants == 0 || submit != a.Last {
		a.Instants++
	}
	a.Last = max(a.Last, submit) // with feedback, the rows of a run are not sorted by submission
}

// ArrivalsOf describes the jobs that arrive. They must be sorted.
func ArrivalsOf(jobs *joblist.List) (a Arrivals) {
	for _, j := range jobs.All() {
		if Arrives(j) {
			a.Add(j.Submit)
		}
	}
	return a
}

// MainArrivalsOf leaves out submissions that lie far from the rest, such as that of a job which has run
// for months when a dump is taken. Far is beyond Tukey's fences: 1.5 times the distance between the
// quartiles, outside them. The jobs must be sorted.
func MainArrivalsOf(jobs *joblist.List) Arrivals {
	const fewest = 20 // instants whose quartiles mean something
	var instants []int64
	for _, j := range jobs.All() {
		if Arrives(j) {
			instants = append(instants, j.Submit)
		}
	}
	instants = slices.Compact(instants)
	if len(instants) < fewest {
		return ArrivalsOf(jobs)
	}
	lower, upper := instants[len(instants)/4], instants[len(instants)*3/4]
	reach := 1.5 * float64(upper-lower)
	instants = slices.DeleteFunc(instants, func(at int64) bool { return float64(max(lower-at, at-upper)) > reach })
	return Arrivals{instants[0], instants[len(instants)-1], int64(len(instants))}
}

// Period returns the time after which the submissions could repeat at the same rate: their span and
// one mean gap, or 0 if all are at one instant. A period that is nearly a whole number of weeks or days
// becomes one, so that repeated jobs keep their weekday or time of day.
func (a Arrivals) Period() int64 {
	if a.Instants < 2 {
		return 0
	}
	span := a.Last - a.First
	period := span + span/(a.Instants-1)
	for _, unit := range []int64{Week, Day} {
		whole := a.SpanIn(unit)
		if max(whole-period, period-whole) <= period/50 {
			return whole
		}
	}
	return period
}

// SpanIn returns the least multiple of a unit that is longer than the span of the submissions.
func (a Arrivals) SpanIn(unit int64) int64 { return ((a.Last-a.First)/unit + 1) * unit }

// Window returns the time over which a load is measured: the span and one mean gap, but no further than
// until, unless that is 0. Unlike Period it is not rounded to days. It is 0 if all jobs arrive at once.
func (a Arrivals) Window(until int64) float64 {
	if a.Instants < 2 {
		return 0
	}
	n := float64(a.Instants)
	window := float64(a.Last-a.First) * n / (n - 1)
	if until > 0 {
		return min(window, float64(until-a.First))
	}
	return window
}

// IsBatch reports whether jobs are one batch rather than a demand that goes on: their submissions span
// less than an hour, and less than half of their mean duration. Both are in ns.
func IsBatch(span, meanDuration float64) bool { return span < min(float64(time.Hour), meanDuration/2) }
