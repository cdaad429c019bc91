package audit

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// adoptSlowStart sets slowStart if nearly every job had a delay that looks like a slow admission or start-up.
func (a *Audit) adoptSlowStart() {
	const fiveMinutes, hour = 300, 3600
	waits := slices.Sorted(slices.Values(lists.Map(a.waits, Causes.sum)))
	shortest := waits[len(waits)/100]
	if shortest <= fiveMinutes || shortest >= hour {
		return
	}

	// The smallest jobs fit any free GPU, so those that always had room waited for nothing else.
	jobs := a.measuredJobs()
	fewestGPUs := slices.Min(lists.Map(jobs, func(j *Job) int64 { return j.GPUs }))
	var delays []float64
	for i, wait := range a.waits {
		if jobs[i].GPUs == fewestGPUs && wait.Held == wait.sum() {
			delays = append(delays, wait.Held)
		}
	}
	if restsOnFewJobs := 50*len(delays) < len(jobs); restsOnFewJobs { // behind a lasting backlog, all jobs wait too
		return
	}

	// A few of those may have had a hold too.
	slices.Sort(delays)
	median := delays[(len(delays)-1)/2]
	delays = lists.Filter(delays, func(seconds float64) bool { return seconds <= 3*median })

	a.slowStart = &metrics.SlowStart{LeastSeconds: shortest, P95Seconds: max(shortest, p95Of(delays))}
	for i, wait := range a.waits {
		a.waits[i].least = min(wait.sum(), a.slowStart.P95Seconds)
	}
}

// slowStartUp explains as much of each job's waiting with room as nearly every job had.
func (q *inquiry) slowStartUp() *finding {
	if q.slowStart == nil {
		return nil
	}

	held := q.sweep.longestHeld()
	held.SlowStart = q.slowStart
	explains := func(_ *job, open Causes) Causes { return Causes{Held: min(open.Held, q.slowStart.P95Seconds)} }
	return &finding{metrics.CauseDetail{Held: held}, explains}
}
