package kueue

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
func (k *admitter) currentReason(v sim.View, q *clusterQueue, class, j int32) sim.Reason {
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
	v.DryRun(func(tx *sim.Tx) {
		k.snapshot.tx = tx
		k.scheduler.Nominate(j, &e.Assignment)
	})
	if *reason = sim.ReasonLatency; e.Mode == admission.NoFit || e.Blocked() {
		*reason = k.reasonOf(v, e)
	}
	return *reason
}

// reasonOf returns the first ledger reason that applies to a refused entry.
func (k *admitter) reasonOf(v sim.View, e *admission.Entry) sim.Reason {
	switch {
	case e.Skipped == admission.Overlaps:
		return sim.ReasonPreemption
	case insufficient(v, e.Workload):
		return sim.ReasonInsufficient
	case !e.LacksPlace():
		return sim.ReasonQuota
	case k.placer.lacksHosts(v, e):
		return sim.ReasonShape
	}
	return sim.ReasonTopology
}

// Explain implements sim.Explainer. It gives Kueue's message for jobs that have quota but no
// topology assignment, computed once per equivalence class.
func (k *admitter) Explain(tx *sim.Tx, jobs []int32, say func(job int32, message string)) {
	if k.placer == nil {
		return
	}
	type kind struct{ queue, class int32 }
	known := map[kind]string{}
	for _, j := range jobs {
		is := kind{tx.Queue(j), k.classOf[j]}
		message, ok := known[is]
		if !ok && tx.Quota().Fits(tx.Queue(j), counted(tx.View, tx.Request(j))) {
			message = k.explain(tx, j)
		}
		if known[is] = message; message != "" {
			say(j, message)
		}
	}
}

// explain returns why a job has no topology assignment in the flavors that it would get.
func (k *admitter) explain(tx *sim.Tx, j int32) string {
	if tx.Flavors() == 0 {
		return k.placer.explain(tx, j)
	}
	var a admission.Assignment
	k.snapshot.tx = tx
	k.scheduler.Nominate(j, &a)
	if first, last := tx.SetsOf(j); len(a.Sets) < int(last-first) || !a.Sets[len(a.Sets)-1].Assigned() {
		return "" // no flavor is available
	}
	mark := tx.Savepoint()
	defer tx.Rollback(mark)
	grant(tx, &a, j)
	return k.placer.explain(tx, j)
}

func (k *admitter) Why(v sim.View, j int32) sim.Reason {
	q := &k.queues[v.Queue(j)]
	if !q.waiting.Contains(j) {
		return sim.ReasonLatency
	}
	class := q.waiting.Class(j)
	switch {
	case len(k.block.held) > 0:
		return sim.ReasonGate
	case q.strict && q.waiting.First(class) != j:
		return sim.ReasonOrder
	case q.flushAt != sim.Never, !q.waiting.Parked(class) && (q.tried != j || k.trees[q.tree].wakeAt != sim.Never):
		return sim.ReasonLatency
	}
	return k.currentReason(v, q, class, j)
}
