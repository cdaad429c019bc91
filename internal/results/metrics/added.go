package metrics

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/sim"
)

// AddedJobs has the figures of the jobs that a what-if adds to a log, as means over any replays. A time is nil if jobs that
// never run would decide it.
type AddedJobs struct {
	Jobs             int      `json:"jobs"`
	P95WaitSeconds   *float64 `json:"wait_p95_seconds"`
	WorkDelaySeconds *float64 `json:"work_delay_seconds"`

	// P95Waits has the p95 wait in each replay. It is nil for a single replay, and if P95WaitSeconds is.
	P95Waits []float64 `json:"wait_p95_seconds_by_replay,omitempty"`
}

// An AddedJob is the only one that a what-if adds to a log.
type AddedJob struct {
	ID            string  `json:"id"`
	SubmitSeconds float64 `json:"submit_seconds"`   // from time 0
	Submit        string  `json:"submit,omitempty"` // as RFC 3339 has it, if the log has dates
	// IsOutside says that the log has no other jobs at that time, so that the job's wait means nothing.
	IsOutside bool `json:"outside_log,omitempty"`
	// IsInUTC says that the job's dates are in UTC, although the log's dates have another offset.
	IsInUTC bool `json:"in_utc,omitempty"`
}

// addedJobsOf returns Run.Added for one replay.
func addedJobsOf(r *sim.Result) *AddedJobs {
	isAdded := addedIn(r.Config)
	if isAdded == nil {
		return nil
	}
	added := &AddedJobs{}
	for j, row := range r.Rows() {
		if isAdded[j] && !row.Carried {
			added.Jobs++
		}
	}
	if added.Jobs == 0 {
		return nil
	}

	times := timesOf(r, lists.Map(isAdded, func(is bool) bool { return !is })).Metrics
	added.P95WaitSeconds, added.WorkDelaySeconds = times.Known("wait.p95_seconds"), times.Known(WorkDelay)
	return added
}

// MeanOfAdded returns the means over some replays or seeds. It skips those that are nil, and returns nil if all are.
func MeanOfAdded(all []*AddedJobs) *AddedJobs {
	all = lists.Filter(all, func(a *AddedJobs) bool { return a != nil })
	switch len(all) {
	case 0:
		return nil
	case 1:
		return all[0]
	}

	mean := &AddedJobs{
		Jobs:             all[0].Jobs,
		P95WaitSeconds:   meanOfAll(lists.Map(all, func(a *AddedJobs) *float64 { return a.P95WaitSeconds })),
		WorkDelaySeconds: meanOfAll(lists.Map(all, func(a *AddedJobs) *float64 { return a.WorkDelaySeconds })),
	}
	if mean.P95WaitSeconds != nil {
		for _, a := range all {
			mean.P95Waits = append(mean.P95Waits, a.EachP95Wait()...)
		}
	}
	return mean
}

// EachP95Wait returns the p95 wait in each replay, also of a single one. It is nil if P95WaitSeconds is.
func (a *AddedJobs) EachP95Wait() []float64 {
	if a.P95Waits == nil && a.P95WaitSeconds != nil {
		return []float64{*a.P95WaitSeconds}
	}
	return a.P95Waits
}

func addedIn(c *sim.Config) []bool {
	if c == nil {
		return nil
	}
	return joblist.AddedIn(c.Source)
}
