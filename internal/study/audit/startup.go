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
	fewestGPUs := slices.Min(lists.Map(jobs, func(j Job) int64 { return j.GPUs }))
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
		a.waits[i].least = min(wait.sum(), wait.least+a.slowStart.P95Seconds)
	}
}

// isHeldBySlowStart reports whether that explains most of the waiting with room.
func (a *Audit) isHeldBySlowStart() bool {
	if a.slowStart == nil {
		return false
	}
	var held, explained float64
	for _, wait := range a.waits {
		held += wait.Held
		explained += min(wait.Held, a.slowStart.P95Seconds)
	}
	return 2*explained > held
}
