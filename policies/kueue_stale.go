package policies

import (
	"github.com/gangplan/gangplan/policies/admission"
	"github.com/gangplan/gangplan/sim"
)

// staleReasons keeps the ledger right when ClusterQueues of different cohorts share nodes. Kueue
// requeues inadmissible Workloads only in the cohort that released quota, so the reason of the
// last attempt may no longer hold in the others.
type staleReasons struct {
	idle  bool // the last cycle had no head, so the scheduler has seen every change
	entry admission.Entry
}

// currentReason returns why a refused job waits. If another cohort freed nodes since the attempt,
// it nominates the job again without effect: a job that would be admitted waits for an attempt.
func (k *kueue) currentReason(v sim.View, q *clusterQueue, class, j int32) sim.Reason {
	reason := &q.reasons[class]
	if !k.trees[q.tree].missedRelease || !k.stale.idle || q.checkedAt[class] == k.epoch ||
		*reason == sim.ReasonQuota || *reason == sim.ReasonPreemption {
		return *reason
	}
	q.checkedAt[class] = k.epoch
	if insufficient(v, j) {
		*reason = sim.ReasonInsufficient
		return *reason
	}
	e := &k.stale.entry
	e.Workload = j
	k.kernel.Nominate(j, &e.Assignment)
	if *reason = sim.ReasonLatency; e.Mode == admission.NoFit || e.Blocked() {
		*reason = k.reasonOf(v, e)
	}
	return *reason
}
