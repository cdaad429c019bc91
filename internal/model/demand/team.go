package demand

import (
	"cmp"
	"iter"
	"slices"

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
	return loggedQueue
}

// TeamRuleFor is TeamRule for a user who names some teams. The teams are the queues if one of the names is a queue, and none is a tenant.
func TeamRuleFor(names []string, jobs iter.Seq[*workloads.Job]) func(*workloads.Job) string {
	namesQueue := false
	for j := range jobs {
		if j.Tenant != "" && slices.Contains(names, j.Tenant) {
			return TeamRule(jobs)
		}
		namesQueue = namesQueue || slices.Contains(names, loggedQueue(j))
	}
	if namesQueue {
		return loggedQueue
	}
	return TeamRule(jobs)
}

func loggedQueue(j *workloads.Job) string { return cmp.Or(j.RecordedQueue, j.Queue) }
