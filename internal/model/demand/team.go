package demand

import (
	"cmp"
	"iter"

	"github.com/gangplan/gangplan/workloads"
)

// TeamRule returns the function that names the team of one of some jobs. That is its tenant or, if no job has one, the queue
// of its log. Schedulers, rankings and the gate know only the tenant.
func TeamRule(jobs iter.Seq[*workloads.Job]) func(*workloads.Job) string {
	for j := range jobs {
		if j.Tenant != "" {
			return func(j *workloads.Job) string { return j.Tenant }
		}
	}
	return func(j *workloads.Job) string { return cmp.Or(j.RecordedQueue, j.Queue) }
}
