package site

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file says what an input leaves unstated. Only that is inferred, whatever the kind of the input.

func (r *reading) isLogAlone() bool { return r.Scenario == nil && r.Manifests == nil }

// hasSchedulersObjects reports whether the input has the configuration of a real scheduler. A field that is omitted there
// states the scheduler's default.
func (r *reading) hasSchedulersObjects() bool {
	if r.Scenario == nil {
		return r.Manifests != nil
	}
	f := r.given
	return f.Cluster.Imported || f.DescribesSlurm() || f.LocalQueues != nil
}

// leavesQueuesOpen reports whether the log may show the order, the borrowing and the preemption of the queues.
func (r *reading) leavesQueuesOpen() bool { return !r.ListsQueues && !r.hasSchedulersObjects() }

// leavesLimitsOpen reports whether the log may show the queues themselves, with their quotas and their nodes.
func (r *reading) leavesLimitsOpen() bool {
	hasOwnQueues := r.Scenario != nil && (r.given.Queues != nil || r.given.Flavors != nil)
	return r.leavesQueuesOpen() && !hasOwnQueues
}

func (r *reading) leavesOrderOpen() bool {
	return r.leavesQueuesOpen() && !slices.ContainsFunc(r.given.Queues, func(q file.Queue) bool { return q.Strategy != "" })
}

func (r *reading) leavesBorrowingOpen() bool {
	hasCohort := slices.ContainsFunc(r.given.Queues, func(q file.Queue) bool { return q.Cohort != "" })
	return r.leavesQueuesOpen() && !hasCohort && r.given.Borrowing == nil
}

func (r *reading) leavesPreemptionOpen() bool {
	isStated := r.given.Workload.Trace.Priorities != "" || r.given.Preemption != nil || r.log.PreemptsByPriority()
	wasRejected := r.given.Facts.Inferred().LacksPreemption != ""
	return r.leavesQueuesOpen() && !isStated && !wasRejected
}

// leavesPackingOpen takes today's scheduler. kube-scheduler has its configuration in a file of its own, which most dumps and
// manifests lack. That of any other scheduler says how it places pods.
func (r *reading) leavesPackingOpen(today *scenario.PolicyChoice) bool {
	isStated := r.Packing != nil || r.input.StatesPacking() || r.given.States("packing")
	if isStated || today.Placement() != "spreads" {
		return false
	}
	if r.isLogAlone() {
		return true
	}

	hasProfile := today.Params["profile"] != "" || file.Or(r.given.Seen, file.Seen{}).SchedulerName != ""
	isConfigured := hasProfile || r.placesPods
	bindsWithKubeScheduler := today.Name == "gang" || today.Name == "per-pod" || today.Name == "native-gang"
	return !isConfigured && (bindsWithKubeScheduler || !r.hasSchedulersObjects())
}

// leavesStartOpen is false for a log that has the jobs which were running, as the history of a dump does.
func (r *reading) leavesStartOpen() bool {
	w := r.given.Workload
	hasRunningJobs := w.Trace.IsHistory() || !r.isLogAlone() && w.CompleteFrom > 0
	return r.log != nil && w.Trace != nil && !hasRunningJobs
}
