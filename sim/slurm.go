package sim

import "github.com/gangplan/gangplan/internal/model/slurmsite"

// Slurm returns the rules of the scenario's Slurm site, or nil.
func (v View) Slurm() *slurmsite.Site { return v.e.cfg.Slurm }

// CancelFor ends an admitted job for good, as the victim of a preemptor. The job counts as failed.
// This takes effect at once, and Rollback does not undo it.
func (tx *Tx) CancelFor(victim, preemptor int32) {
	tx.e.must(tx.e.jobs[victim].state == Admitted, "cancel a job that is not admitted")
	tx.e.jobs[victim].preemptor = preemptor
	tx.e.fail(victim, CausePreempted)
}

// requeueDelayer is an Admitter that keeps every evicted job out of its queue for some ns.
type requeueDelayer interface{ RequeueDelay() int64 }

func (e *Engine) requeueDelay() int64 {
	if e.delayer == nil {
		return 0
	}
	return e.delayer.RequeueDelay()
}

// reasonNamer is an Admitter whose real scheduler has names for the reasons of pending jobs.
type reasonNamer interface {
	ReasonName(v View, job int32) string
}

// SchedulerReason returns the real scheduler's name for the reason that a job is pending, such as
// Slurm's AssocGrpGRES, or "". Like Status, it is for the View of Engine.Inspect.
func (v View) SchedulerReason(j int32) string {
	if n, ok := v.e.policy.Admitter.(reasonNamer); ok {
		return n.ReasonName(v, j)
	}
	return ""
}
