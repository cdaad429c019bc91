package slurm

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/topology"
)

// A requested time scales with the speed of the GPUs, as its user would change it. The site's own times do not, and
// its limits judge the request as it was given.

// requestedIn returns the time that a pending job requests on the slowest GPUs that it may get in a partition.
func (a *admitter) requestedIn(p *partition, job *pendingJob) int64 {
	estimate := a.estimateOf(job)
	if !isOwnTime(estimate) {
		return estimate
	}
	return hardware.PaceOf(a.view).Longest(a.view.Template(job.id), p.gpus, estimate)
}

// estimateOf returns the time to plan with, or 0 for the default. Limits on run minutes count the requested time.
func (a *admitter) estimateOf(job *pendingJob) int64 {
	if a.knowsRunTimes && !a.limitsRunMinutes {
		return max(1, a.view.Job(job.id).Work())
	}
	return job.requested
}

// lengthOn returns the time limit of a job on the nodes that it gets.
func (a *admitter) lengthOn(e *entry, parts []part) int64 {
	pace, spec := hardware.PaceOf(a.view), a.view.Template(e.job.id)
	if pace == nil || !isOwnTime(a.estimateOf(e.job)) {
		return e.length
	}
	slowest := int32(hardware.NoModel)
	for _, pt := range parts {
		if e.option.sets[pt.set].Request[topology.GPU] > 0 {
			slowest = pace.Slower(spec, slowest, a.view.Cluster().Nodes[pt.node].Model)
		}
	}
	return pace.On(spec, slowest, a.estimateOf(e.job))
}
