package slurm

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/policies/internal/obstacle"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// The reasons that squeue shows, apart from those of limits.
const (
	reasonResources        = "Resources"
	reasonPriority         = "Priority"
	reasonReservation      = "Reservation"
	reasonNodeNotAvailable = "ReqNodeNotAvail"
	reasonBeginTime        = "BeginTime"
	reasonConfig           = "PartitionConfig"
)

var holdNames = [...]string{sim.HoldDependency: "Dependency", sim.HoldBeginTime: reasonBeginTime, sim.HoldArrayLimit: "JobArrayTaskLimit"}

// refuses returns the reason for which a job with a requested time never starts in a partition, or "".
func (o *option) refuses(requested int64) string {
	if o.refusal == "" && o.maxTime > 0 && requested > o.maxTime && isOwnTime(requested) {
		return o.timeReason
	}
	return o.refusal
}

// refusalOf returns "" unless every partition refuses a job, and then the reason of the first.
func (a *admitter) refusalOf(c *class, requested int64) string {
	for _, o := range c.options {
		if o.refuses(requested) == "" {
			return ""
		}
	}
	return c.options[0].refuses(requested)
}

// CanEver implements sim.Admitter.
func (a *admitter) CanEver(v sim.View, j int32) bool { return a.Diagnose(v, j) == "" }

// Diagnose says why a job can never start, for the engine's verdict, or returns "".
func (a *admitter) Diagnose(v sim.View, j int32) string {
	if a.quotas != nil {
		if why := a.quotas.Obstacle(v, j); why != "" {
			return why
		}
	}
	c := a.classOf(j, 0)
	switch refusal := a.refusalOf(c, slurmcore.Requested(v.Template(j))); refusal {
	case "":
		return ""
	case reasonConfig:
		return a.describeMisfit(c.options[0].demand)
	default:
		return "Slurm keeps it pending for ever with the reason " + refusal
	}
}

func (a *admitter) describeMisfit(d *demand) string {
	pods := 0
	for i := range d.sets {
		s := &d.sets[i]
		pods += int(s.Count)
		if s.Required < 0 {
			continue
		}
		if why := obstacle.Domain(a.view, s.Shape, s.Request[topology.GPU], s.Count, s.Required); why != "" {
			return why
		}
	}
	nodes := "the nodes that it may use"
	if d.partition.Name != "" {
		nodes += " in partition " + d.partition.Name
	}
	if d.shape.within >= 0 {
		nodes += " within one " + a.view.Cluster().Levels[d.shape.within]
	}
	return fmt.Sprintf("Slurm allocates %s at once, and %s have too little room", text.Count(pods, "pod"), nodes)
}

// Why implements sim.Controller.
func (a *admitter) Why(v sim.View, j int32) sim.Reason {
	switch job := a.jobs.At(j).pending; {
	case v.NeverFits(j):
		return sim.ReasonShape
	case job == nil:
		return sim.ReasonLatency
	case job.preemption != nil:
		return sim.ReasonPreemption
	case !a.hasQuota(job):
		return sim.ReasonQuota
	default:
		return a.classReason(job.class)
	}
}

// ReasonClass implements sim.ReasonClassifier. Class 0 holds the jobs that wait for their victims.
func (a *admitter) ReasonClass(_ sim.View, j int32) int32 {
	switch job := a.jobs.At(j).pending; {
	case job == nil:
		return -1
	case job.preemption != nil:
		return 0
	default:
		return job.class.id
	}
}

// ClassReason implements sim.ReasonClassifier.
func (a *admitter) ClassReason(v sim.View, id int32) (sim.Reason, bool) {
	if id == 0 {
		return sim.ReasonPreemption, true
	}
	c := a.classes.byID[id-1]
	why := a.classReason(c)
	if a.lacksQuota(v, c) {
		why = sim.ReasonQuota
	}
	return why, !c.chargesDiffer
}

// lacksQuota reports whether the quota of its queue refuses a job with the charges of a class.
func (a *admitter) lacksQuota(v sim.View, c *class) bool {
	return c.quotaBinds && !a.quotas.AllowCharges(v, &c.charges)
}

// ReasonScope tells the engine that a class which lacks quota does so until its cohort tree changes. The limits of
// associations have the same reason, but end at other times.
//
// A class with a topology is left out. Its obstacle is that of the first question in an epoch, and would differ if that
// question came only after a release which the scheduler has yet to see.
func (a *admitter) ReasonScope(id int32, why sim.Reason) (int32, bool) {
	if why != sim.ReasonQuota {
		return 0, false
	}
	c := a.classes.byID[id-1]
	if !a.lacksQuota(a.view, c) || slices.ContainsFunc(c.options, (*option).constrained) {
		return 0, false
	}
	return a.scopes.Watch(c.charges.Queue), true
}

// ChangedScopes returns the cohort trees that have changed.
func (a *admitter) ChangedScopes(undelivered []sim.Signal) []int32 {
	return a.scopes.Changed(undelivered)
}

// classReason returns the reason in the partition in which a class is closest to a start.
func (a *admitter) classReason(c *class) sim.Reason {
	if c.reasonIn != a.epoch {
		c.reason, c.reasonIn = a.obstacleOf(c), a.epoch
	}
	if c.reason != sim.ReasonOrder || a.clock.next() == sim.Never {
		return c.reason
	}
	// A scheduler is due. It will change nothing for a job that had free nodes in the last cycle too.
	for _, o := range c.options {
		if o.cycle == a.planner.cycles && o.hadNodes {
			return sim.ReasonOrder
		}
	}
	return sim.ReasonLatency
}

// obstacleOf returns ReasonOrder if only other jobs and reservations keep a class waiting.
func (a *admitter) obstacleOf(c *class) sim.Reason {
	reason := sim.ReasonQuota
	for _, o := range c.options {
		if o.refusal != "" || a.exceeded(o) != "" {
			continue
		}
		allowed, usable := a.work.allowed, a.work.usable
		allowed.setToBoth(a.nodes.up, o.partition.nodes)
		enough := usable.setToBoth(allowed, a.current(o.free).free) >= o.need && a.hasTotalRoom(o.demand)
		onlyNumberMatters := len(o.sets) == 1 && o.sets[0].single && !o.constrained()
		switch {
		case enough && (onlyNumberMatters || a.place(o.demand, allowed, usable, moment{}) != nil):
			return sim.ReasonOrder
		case enough && o.constrained():
			reason = sim.ReasonTopology
		case reason == sim.ReasonQuota:
			reason = sim.ReasonShape
		}
	}
	return reason
}

// ReasonName returns what squeue would show as the reason of a job, or "" if it is not pending.
func (a *admitter) ReasonName(v sim.View, j int32) string {
	job := a.jobs.At(j).pending
	switch {
	case v.State(j) == sim.Held:
		return holdNames[v.HoldCause(j)]
	case v.State(j) == sim.Backoff:
		return reasonBeginTime
	case v.State(j) == sim.Queued && v.NeverFits(j):
		return a.refusalOf(a.classOf(j, 0), slurmcore.Requested(v.Template(j)))
	case job == nil, !a.hasQuota(job):
		return ""
	case job.preemption != nil:
		return reasonResources
	}
	limit := ""
	for _, o := range job.class.options {
		if o.refuses(job.requested) != "" {
			continue
		}
		limit = a.exceeded(o)
		if limit == "" {
			break
		}
	}
	switch {
	case limit != "":
		return limit
	case job.refusedIn == a.planner.mainPasses && job.refusal != "":
		return job.refusal
	}
	return reasonPriority
}
