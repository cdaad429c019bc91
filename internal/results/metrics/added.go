package metrics

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/sim"
)

// AddedJobs has the figures of the jobs that a what-if adds to a log. A time is nil if jobs that never run would decide it.
type AddedJobs struct {
	Jobs             int      `json:"jobs"`
	P95WaitSeconds   *float64 `json:"wait_p95_seconds"`
	WorkDelaySeconds *float64 `json:"work_delay_seconds"`
}

// addedJobsOf returns Run.Added.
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

func addedIn(c *sim.Config) []bool {
	if c == nil {
		return nil
	}
	return joblist.AddedIn(c.Source)
}
