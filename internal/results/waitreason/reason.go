package waitreason

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// A Reason is why a live job does not run.
type Reason struct {
	Name        string // a key of Meanings; "" while the job runs
	OfScheduler string // the real scheduler's name for it, such as Slurm's AssocGrpGRES; may be ""
	// LacksGPUs says that a wait for quota is one for GPUs, since that quota is the whole cluster.
	LacksGPUs bool
}

// Meanings has a clause for the name of each reason.
var Meanings = map[string]string{
	"backoff":      "it may not return to its queue yet",
	"gate":         "other pods must be ready first",
	"order":        "other jobs go first",
	"latency":      "the scheduler or a controller has yet to act",
	"preemption":   "its victims are terminating",
	"insufficient": "too few GPUs are free",
	"quota":        "its queue lacks quota",
	"user_limit":   "it would take its user beyond the limit of GPUs",
	"shape":        "its pods do not fit on the nodes that have room",
	"topology":     "no topology domain has room for it",
	"starting":     "its pods are bound and not all ready",
	"never_fits":   "it could not run on the empty cluster",
	"deactivated":  "it is in no queue",
	"dependency":   "it is on hold for another job",
	"begin_time":   "it is on hold until its begin time",
	"array_limit":  "it is on hold while its array is at its limit",
}

// Meaning returns a clause about the job.
func (r Reason) Meaning() string {
	switch {
	case r.Name == "quota" && r.OfScheduler != "":
		return "it would exceed a limit"
	case r.LacksGPUs:
		return "the GPUs are in use or booked"
	case r.OfScheduler == "HoldUntil":
		return "the policy holds it"
	case r.OfScheduler == "ReqNodeNotAvail":
		return "nodes that it needs are drained, or in a reservation before it would end"
	case r.OfScheduler == "Reservation":
		return "its reservation has not begun"
	}
	return Meanings[r.Name]
}

// Of returns the reason of a live job at a time in ns, without LacksGPUs.
func Of(v sim.View, j int32, status sim.JobStatus, at int64) Reason {
	r := Reason{Name: status.Reason.String(), OfScheduler: v.SchedulerReason(j)}
	switch {
	case status.Running:
	case v.State(j) == sim.Held:
		r.Name = v.HoldCause(j).String()
	case v.State(j) == sim.Deactivated:
		r.Name = "deactivated"
	case status.Reason == sim.ReasonNone:
		r.Name = "starting"
	case status.Reason == sim.ReasonBackoff:
		if at >= status.RequeueAt {
			r.Name = "latency"
		}
	case v.NeverFits(j):
		r.Name = "never_fits"
	case v.IsAtUserLimit(j):
		r.Name = sim.WaitUserLimit.String()
	}
	return r
}

// QuotaLimit returns the milli-GPU that the queue of a job can have at most, and whether those are all GPUs in service. They are
// not if the scheduler names another limit.
func QuotaLimit(v sim.View, j int32, ofScheduler string) (limit int64, isCluster bool) {
	tree := v.Quota()
	for fr := quota.FR(topology.GPU); int(fr.Flavor()) < tree.Flavors(); fr += quota.Resources {
		limit += min(tree.Potential(v.Queue(j), fr), 1<<50)
	}
	return limit, ofScheduler == "" && limit == hardware.InService(v).Total()[topology.GPU]
}

// AreGPUsBooked reports whether a queued job would lack GPUs once the admitted pods of all queues have theirs.
func AreGPUsBooked(v sim.View, j int32, queues int) bool {
	left := hardware.InService(v).Total()[topology.GPU]
	for queue := range int32(queues) {
		left -= v.Quota().Used(queue)[topology.GPU]
	}
	return v.State(j) == sim.Queued && left < v.Request(j)[topology.GPU]
}
