package metrics

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// This file has the views of undone work beside the metric UndoneWork, which covers the window's jobs
// and follows them past `until`.

// Remaining is the submitted work that a run had not done when it ended.
type Remaining struct {
	Unfinished Work `json:"unfinished"` // for any reason
	NeverFits  Work `json:"never_fits"` // the part that does not fit the idle cluster or its quota

	NeverFit []int `json:"-"` // the positions of the jobs of NeverFits, ascending
	Arrived  int   `json:"-"` // the jobs submitted before the run ended
}

// Work is the remaining work of some jobs, at ideal speed.
type Work struct {
	Jobs     int     `json:"jobs"`
	GPUHours float64 `json:"gpu_hours"`
	Share    float64 `json:"share"` // of the GPU-hours of all submitted jobs
}

func (w *Work) add(hours float64) { w.Jobs, w.GPUHours = w.Jobs+1, w.GPUHours+hours }

// RaiseTo makes each figure the greater of its own and that of o.
func (w *Work) RaiseTo(o Work) {
	*w = Work{max(w.Jobs, o.Jobs), max(w.GPUHours, o.GPUHours), max(w.Share, o.Share)}
}

// RemainingOf counts the jobs of the whole run, and credits them with their progress.
func RemainingOf(r *sim.Result) (u Remaining) {
	const gpuHour = topology.Milli * 3600e9
	total := 0.0
	for j, row := range r.Rows() {
		if row.State == sim.Future {
			continue
		}
		u.Arrived = j + 1
		hours := float64(row.GPUs) * float64(row.Work) / gpuHour
		total += hours
		if row.State == sim.Finished || row.State == sim.Cancelled {
			continue
		}
		u.Unfinished.add(max(0, hours-row.Spent.Useful.Float64()/gpuHour))
		if row.NeverFits {
			u.NeverFits.add(hours)
			u.NeverFit = append(u.NeverFit, j)
		}
	}
	if total > 0 {
		u.Unfinished.Share, u.NeverFits.Share = u.Unfinished.GPUHours/total, u.NeverFits.GPUHours/total
	}
	return u
}

// NeverFinished returns the ideal GPU-hours of all jobs that end without finishing or can never
// finish. Unlike UndoneWork, it includes cancelled jobs and those outside the window.
func NeverFinished(r *sim.Result) (hours float64) {
	for j, row := range r.Rows() {
		if row.State == sim.Future || row.State == sim.Finished || isEndless(row) {
			continue
		}
		if outcome, final := r.Outcome(j); final && outcome.Finish < 0 {
			hours += idealGPUHours(row)
		}
	}
	return hours
}

// namedUndone is how many of the jobs that can never finish a Run names.
const namedUndone = 3

// largestUndone returns the ids of the window's largest jobs that can never finish.
func largestUndone(r *sim.Result) (ids []string) {
	if !hasJobs(r) {
		return nil
	}
	type job struct {
		index int
		work  float64
	}
	window, _ := windowOf(r)
	var largest []job
	for j, row := range r.Rows() {
		if row.Finish >= 0 || !inWindow(row, window) || isEndless(row) {
			continue
		}
		if outcome, final := r.Outcome(j); final && outcome.Finish < 0 && outcome.State != sim.Cancelled {
			largest = append(largest, job{j, idealGPUHours(row)})
		}
	}
	slices.SortStableFunc(largest, func(a, b job) int { return cmp.Compare(b.work, a.work) })
	for _, j := range largest[:min(len(largest), namedUndone)] {
		ids = append(ids, r.Config.Job(j.index).ID)
	}
	return ids
}
