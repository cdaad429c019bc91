package demand

import (
	"cmp"
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/workloads"
)

// Job is the demand of one job.
type Job struct {
	Submit   int64
	Duration int64 // workloads.MaxTime or more for a service, which never ends
	GPUs     int64
}

// JobOf returns the demand of a job of a workload.
func JobOf(j *workloads.Job) Job {
	return Job{Submit: j.Submit, Duration: j.Work(), GPUs: j.TotalGPUs()}
}

// WorkWithin returns the part of the job's work that lies between two times if it starts at its submission.
func (j Job) WorkWithin(from, to int64) float64 {
	end := j.Submit + min(j.Duration, to-j.Submit)
	length := max(0, end-max(j.Submit, from))
	return float64(float64(j.GPUs) * float64(length))
}

// Arriving yields the jobs of a list that arrive.
func Arriving(jobs *joblist.List) iter.Seq[Job] {
	return func(yield func(Job) bool) {
		for _, j := range jobs.All() {
			if Arrives(j) && !yield(JobOf(j)) {
				return
			}
		}
	}
}

// Work sums the work of some jobs, as if each started at its submission.
type Work struct {
	span, window float64

	total, squares  float64 // of the jobs that end
	late            float64 // the part of total that lies after the window
	services        float64 // of the jobs that never end, within the window
	durations, jobs float64 // of the jobs that end
}

// WorkOf sums the jobs over a window that begins with the first of the arrivals.
func WorkOf(jobs iter.Seq[Job], a Arrivals, window float64) Work {
	w := Work{span: float64(a.Last - a.First), window: window}
	for j := range jobs {
		gpus, duration := float64(j.GPUs), float64(j.Duration)
		left := window - float64(j.Submit-a.First)
		if j.Duration >= workloads.MaxTime {
			w.services += float64(gpus * max(0, left))
			continue
		}
		own := float64(gpus * duration)
		w.total += own
		w.squares += float64(own * own)
		w.late += float64(gpus * max(0, duration-left))
		w.durations += duration
		w.jobs++
	}
	return w
}

// MeanDuration returns the mean duration of the jobs that end, or 0 if there are none.
func (w Work) MeanDuration() float64 { return w.durations / max(1, w.jobs) }

// IsBatch applies the function IsBatch to the jobs that end.
func (w Work) IsBatch() bool { return IsBatch(w.span, w.MeanDuration()) }

// hasRate reports whether work arrives over some time, so that it could go on arriving.
func (w Work) hasRate() bool { return w.total > 0 && w.span > 0 && w.window > 0 && !w.IsBatch() }

// SteadyLoad returns the work over what some milli-GPUs can do in the window. Above 1, a queue grows for as
// long as the demand lasts. It is 0 for a batch.
func (w Work) SteadyLoad(capacity float64) float64 {
	if !w.hasRate() || capacity == 0 {
		return 0
	}
	return (w.total + w.services) / float64(capacity*w.window)
}

// IsSustained is false for a batch, and if about two jobs or fewer hold the work. They are events, and show
// no rate.
func (w Work) IsSustained() bool {
	const fewest = 2.9 // effective jobs, (Σ work)² / Σ work²
	return w.hasRate() && w.total*w.total/w.squares >= fewest
}

// LateShare returns the share of the work that is left at the end of the window, even if no job waits. About
// as much is missing at the start of a run on an empty cluster. It is 0 for a batch.
func (w Work) LateShare() float64 {
	if !w.hasRate() {
		return 0
	}
	return w.late / w.total
}

// EmptyStartMatters is the LateShare from which an empty start gets a warning.
const EmptyStartMatters = 0.1

// Offered sums the requests of a run exactly, so that two runs had the same demand if their sums are equal.
type Offered struct {
	Arrivals
	Jobs int
	Work uint128.Uint128
}

// Add counts a job that is not submitted before the earlier ones.
func (o *Offered) Add(j Job) {
	o.Arrivals.Add(j.Submit)
	o.Jobs++
	o.Work.AddProduct(uint64(j.GPUs), uint64(j.Duration))
}

// Load returns the offered load on some milli-GPUs in the Window up to until. Unlike Work.SteadyLoad it counts
// every job in full, and holds for a batch too. ok is false without GPUs, and if all jobs arrive at once.
func (o *Offered) Load(capacity float64, until int64) (load float64, ok bool) {
	if o.Instants < 2 || capacity == 0 {
		return 0, false
	}
	return o.Work.Float64() / float64(capacity*o.Window(until)), true
}

// A Step is a change in the use of a cluster.
type Step struct {
	Time, GPUs int64
	Waiting    int // eligible jobs
}

// EachStretch sorts the steps, and calls f with the use and the queue from each step to the next.
func EachStretch(steps []Step, f func(from, to, gpus int64, waiting int)) {
	slices.SortFunc(steps, func(a, b Step) int { return cmp.Compare(a.Time, b.Time) })
	var gpus int64
	waiting := 0
	for i := 0; i+1 < len(steps); i++ {
		gpus, waiting = gpus+steps[i].GPUs, waiting+steps[i].Waiting
		if from, to := steps[i].Time, steps[i+1].Time; from < to {
			f(from, to, gpus, waiting)
		}
	}
}

// Hold appends the steps of a job that uses some GPUs for a time.
func Hold(steps []Step, start, duration, gpus int64) []Step {
	return append(steps, Step{Time: start, GPUs: gpus}, Step{Time: start + duration, GPUs: -gpus})
}

// Peak returns the most GPUs in use at once. It sorts the steps.
func Peak(steps []Step) (peak int64) {
	EachStretch(steps, func(_, _, gpus int64, _ int) { peak = max(peak, gpus) })
	return peak
}
