package kueue

import (
	"slices"

	"github.com/gangplan/gangplan/policies/admission"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/order"
)

// A refused job of a BestEffortFIFO queue is inadmissible (parked) until quota is released. With
// SchedulingEquivalenceHashing its equivalence class is parked too, later arrivals included.
// Without it each job gets its own attempt: a new job may take released quota before the flush, and
// the next equal job may preempt one that the same cycle admitted. Each class therefore has a twin,
// and at most one of the two is parked.

// maxSingleAttempts is the size above which a class is parked whole after a cycle without effect.
// This approximates Kueue, which spends a cycle on each job, so that some may see later changes.
const maxSingleAttempts = 8

func (k *admitter) twin(q *clusterQueue, class int32) int32 {
	half := k.classes * q.slots
	return (class + half) % (2 * half)
}

// arrivalClass returns the class, or its twin, that a newly queued job joins.
func (k *admitter) arrivalClass(q *clusterQueue, class int32) int32 {
	if q.waiting.Parked(class) && (!k.rules.Hashing || q.parkSingly) {
		return k.twin(q, class)
	}
	return class
}

// noteProgress records the trees in which a cycle admits or preempts. A topology couples all trees,
// and under blockAdmission the state can change in the middle of a cycle.
func (k *admitter) noteProgress(v sim.View, entries []*admission.Entry) {
	moves := func(e *admission.Entry) bool {
		return k.block.on || e.Status == admission.Assumed || e.Requeue == admission.PendingPreemption
	}
	all := k.placer != nil && slices.ContainsFunc(entries, moves)
	for t := range k.trees {
		k.trees[t].progress = all
	}
	for _, e := range entries {
		if moves(e) {
			k.trees[k.queues[v.Queue(e.Workload)].tree].progress = true
		}
	}
}

// markInadmissible parks a refused job, alone or with its equivalence class.
func (k *admitter) markInadmissible(q *clusterQueue, j int32, why sim.Reason) {
	class := q.waiting.Class(j)
	many := !k.trees[q.tree].progress && q.waiting.Size(class) > maxSingleAttempts
	if !q.parkSingly && (k.rules.Hashing || many) {
		k.parkClass(q, class, why)
		return
	}
	k.parkOne(q, j, why)
}

// parkClass parks an equivalence class in all LocalQueues.
func (k *admitter) parkClass(q *clusterQueue, class int32, why sim.Reason) {
	for slot := range q.slots {
		first := class%k.classes + slot*k.classes
		if k.rules.Hashing {
			q.park(first, why)
			continue
		}
		second := k.twin(q, first)
		q.parkAll(first, second, why)
		q.parkAll(second, first, why)
	}
}

func (q *clusterQueue) park(class int32, why sim.Reason) {
	q.reasons[class] = why
	q.waiting.Park(class)
}

// parkAll parks a non-empty class. Jobs that join a parked twin take its reason.
func (q *clusterQueue) parkAll(class, twin int32, why sim.Reason) {
	switch {
	case q.waiting.Parked(class) || q.waiting.First(class) == order.None:
		return
	case !q.waiting.Parked(twin):
		q.park(class, why)
	case q.waiting.Size(class) <= q.waiting.Size(twin):
		q.moveAll(class, twin)
	default:
		q.moveAll(twin, class)
		q.waiting.Wake(twin)
		q.park(class, q.reasons[twin])
	}
}

func (k *admitter) parkOne(q *clusterQueue, j int32, why sim.Reason) {
	class := q.waiting.Class(j)
	twin := k.twin(q, class)
	if !q.waiting.Parked(twin) {
		if q.waiting.Size(class) < q.waiting.Size(twin) {
			class, twin = twin, class
		}
		q.moveAll(twin, class)
		q.park(twin, why)
	}
	q.waiting.Move(j, twin)
}

func (q *clusterQueue) moveAll(from, to int32) {
	for j := q.waiting.First(from); j != order.None; j = q.waiting.First(from) {
		q.waiting.Move(j, to)
	}
}
