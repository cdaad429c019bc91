package scenario

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

const (
	dayNanos  = int64(24 * time.Hour)
	weekNanos = 7 * dayNanos
)

// arrives reports whether a job belongs to the stream of submissions. A carried job or a service is
// there from the start instead.
func arrives(j *workloads.Job) bool { return !j.Carried && j.Duration < workloads.MaxTime }

// arrivingWork returns the work of a job that arrives in milli-GPU x ns, or else 0.
func arrivingWork(j *workloads.Job) float64 {
	if !arrives(j) {
		return 0
	}
	return float64(float64(j.TotalGPUs()) * float64(j.Work()))
}

// arrivals describes when the jobs of a workload are submitted, in ns.
type arrivals struct {
	first, last int64
	instants    int64
}

// arrivalsOf needs sorted jobs.
func arrivalsOf(jobs *joblist.List) (a arrivals) {
	for _, j := range jobs.All() {
		if !arrives(j) {
			continue
		}
		if a.instants == 0 {
			a.first = j.Submit
		}
		if a.instants == 0 || j.Submit != a.last {
			a.instants++
		}
		a.last = j.Submit
	}
	return a
}

// mainArrivalsOf leaves out submissions that lie far from the rest, such as that of a job which has run
// for months when a dump is taken. Far is beyond Tukey's fences: 1.5 times the distance between the
// quartiles, outside them. The jobs must be sorted.
func mainArrivalsOf(jobs *joblist.List) arrivals {
	const fewest = 20 // instants whose quartiles mean something
	var instants []int64
	for _, j := range jobs.All() {
		if arrives(j) {
			instants = append(instants, j.Submit)
		}
	}
	instants = slices.Compact(instants)
	if len(instants) < fewest {
		return arrivalsOf(jobs)
	}
	lower, upper := instants[len(instants)/4], instants[len(instants)*3/4]
	reach := 1.5 * float64(upper-lower)
	instants = slices.DeleteFunc(instants, func(at int64) bool { return float64(max(lower-at, at-upper)) > reach })
	return arrivals{instants[0], instants[len(instants)-1], int64(len(instants))}
}

// period returns the time after which the submissions could repeat at the same rate: their span and
// one mean gap, or 0 if all are at one instant. A period that is nearly a whole number of weeks or days
// becomes one, so that repeated jobs keep their weekday or time of day.
func (a arrivals) period() int64 {
	if a.instants < 2 {
		return 0
	}
	span := a.last - a.first
	period := span + span/(a.instants-1)
	for _, unit := range []int64{weekNanos, dayNanos} {
		whole := a.spanIn(unit)
		if max(whole-period, period-whole) <= period/50 {
			return whole
		}
	}
	return period
}

// spanIn returns the least multiple of a unit that is longer than the span of the submissions.
func (a arrivals) spanIn(unit int64) int64 { return ((a.last-a.first)/unit + 1) * unit }

// IsMeasured reports whether a submission, in ns, lies in a scenario's own window and before its end.
func IsMeasured(c *sim.Config, submit int64) bool {
	if c.Until > 0 && submit > c.Until {
		return false
	}
	w := c.Window
	return w.Kind != sim.WindowFixed || submit >= w.From && (w.To == 0 || submit <= w.To)
}
