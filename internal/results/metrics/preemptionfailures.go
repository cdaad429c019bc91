package metrics

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// PreemptionFailures are the jobs of one replay that fail because they are preempted more often than their limit allows. They include
// the jobs outside the measurement window, because their missing work makes room for the measured jobs too.
type PreemptionFailures struct {
	Jobs    int      `json:"jobs"`
	Share   float64  `json:"work_share"`   // of the ideal GPU-hours of all submitted jobs
	Largest []string `json:"largest_jobs"` // the IDs of a few
}

// preemptionFailuresOf returns nil if a run has none.
func preemptionFailuresOf(r *sim.Result) *PreemptionFailures {
	if !hasJobs(r) || !someJobCanFail(r.Config) {
		return nil
	}
	type job struct {
		index int
		hours float64
	}
	var failed []job
	var all, lost float64
	for j, row := range r.Rows() {
		if row.State == sim.Future {
			continue
		}
		var hours float64
		if !isEndless(row) {
			hours = idealGPUHours(row)
		}
		all += hours
		if row.State == sim.Finished {
			continue
		}
		if outcome, _ := r.Outcome(j); outcome.EndedByPreemption {
			failed, lost = append(failed, job{j, hours}), lost+hours
		}
	}
	if failed == nil {
		return nil
	}

	f := &PreemptionFailures{Jobs: len(failed)}
	if all > 0 {
		f.Share = lost / all
	}
	slices.SortStableFunc(failed, func(a, b job) int { return cmp.Compare(b.hours, a.hours) })
	for _, j := range failed[:min(len(failed), namedUndone)] {
		f.Largest = append(f.Largest, r.Config.Job(j.index).ID)
	}
	return f
}

// someJobCanFail spares most runs a pass over their jobs, since a job of a table has no limit unless it states one.
func someJobCanFail(c *sim.Config) bool {
	for j := range c.DistinctTemplates() {
		if j.BackoffLimit != nil || j.Policies != nil {
			return true
		}
	}
	return false
}

// WorseFailures returns the failures with more work, or else with more jobs. Either may be nil.
func WorseFailures(a, b *PreemptionFailures) *PreemptionFailures {
	if a == nil || b != nil && cmp.Or(cmp.Compare(b.Share, a.Share), cmp.Compare(b.Jobs, a.Jobs)) > 0 {
		return b
	}
	return a
}
