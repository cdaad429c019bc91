package workload

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// The priority in a table is often a batch scheduler's number, which is no PriorityClass. If it made kube-scheduler
// preempt, a comparison with Kueue would credit gang admission with ending those evictions.

// PrioritiesOrder is the code of the note that says so. Its remedy depends on the policies, so the scenario adds that.
const PrioritiesOrder notice.Code = "priorities-order"

// hasBarePriorities is false for a log that has the terms of Kubernetes, because that means what it says.
func hasBarePriorities(jobs *joblist.List) bool {
	if jobs.Len() == 0 {
		return false
	}
	first := jobs.Job(0).Priority
	differs := func(j *workloads.Job) bool { return j.Priority != first }
	statesPreemption := func(j *workloads.Job) bool { return j.PodPriority != nil || j.NoPreempt }
	return someTemplate(jobs, differs) && !someTemplate(jobs, statesPreemption)
}

// forbidPreemption gives every job the preemptionPolicy Never.
func forbidPreemption(jobs *joblist.List, r *stage.Report) {
	for _, j := range jobs.Edit() {
		j.NoPreempt = true
	}
	n := notice.Assumption(PrioritiesOrder, "the log's priorities order the jobs and evict none")
	r.Assumptions.Add(n.Weighing(notice.MayChange))
}
