package kubescheduler

import (
	"math/bits"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// refusal returns the first ledger reason that applies to an unschedulable pod.
func (k *binder) refusal(v sim.View, pod int32) sim.Reason {
	set := v.SetOf(pod)
	unbound := int64(v.Unbound(set))
	switch {
	case v.FreeGPUs(v.Models(set)) < unbound*v.PodRequest(set)[topology.GPU]:
		return sim.ReasonInsufficient
	case (domainOf(v, pod) >= 0 || k.termsOf(v, pod) != nil) && v.Total(sim.Physical, v.Shape(set)) >= unbound:
		return sim.ReasonTopology
	}
	return sim.ReasonShape
}

// Why implements sim.Controller. It returns the reason of the job's first pending pod.
func (k *binder) Why(v sim.View, j int32) sim.Reason {
	if k.isGroup(j) {
		return k.groups.Why(v, j)
	}
	pod, class := k.firstPending(v, j)
	if pod != order.None && (k.waiting.Parked(class) || k.queue != nil && !k.queue.Waits(pod)) {
		return k.classes[class].reason
	}
	return sim.ReasonLatency
}

// fixedReasons is the number of reason classes that stand for one sim.Reason each. The equivalence
// classes follow them.
const fixedReasons = int32(^sim.Reason(0)) + 1

// ReasonClass implements sim.ReasonClassifier. In a run with groups, their classes get the odd numbers.
func (k *binder) ReasonClass(v sim.View, j int32) int32 {
	switch {
	case k.groups == nil:
		return k.reasonClassOfPods(v, j)
	case k.groups.Has(j):
		return max(-1, 2*k.groups.ReasonClass(v, j)+1)
	}
	return max(-1, 2*k.reasonClassOfPods(v, j))
}

// reasonClassOfPods groups the jobs with equivalence classes of their own by reason, or the engine would ask about each of them
// at every instant.
func (k *binder) reasonClassOfPods(v sim.View, j int32) int32 {
	_, class := k.firstPending(v, j)
	if class < 0 {
		return -1
	}
	if why, known := k.reasonOfPods(fixedReasons + class); known && k.classes[class].job >= 0 {
		return int32(why)
	}
	return fixedReasons + class
}

// reasonChanged must be called in each cycle that changes the ClassReason of an equivalence class.
func (k *binder) reasonChanged(class int32) {
	if j := k.classes[class].job; j >= 0 {
		k.tx.Reclassify(j)
	}
}

// firstPending returns a job's first pod in the queue and its class, or -1 twice.
func (k *binder) firstPending(v sim.View, j int32) (pod, class int32) {
	if k.pending == 0 {
		return -1, -1
	}
	for p, last := v.PodsOf(j); p < last; p = p&^63 + 64 {
		if word := k.waits[p/64] >> (p % 64); word != 0 {
			if p += int32(bits.TrailingZeros64(word)); p < last {
				return p, k.waiting.Class(p)
			}
		}
	}
	return -1, -1
}

// ClassReason implements sim.ReasonClassifier.
func (k *binder) ClassReason(v sim.View, class int32) (sim.Reason, bool) {
	switch {
	case k.groups == nil:
		return k.reasonOfPods(class)
	case class%2 == 1:
		return k.groups.ClassReason(v, class/2)
	}
	return k.reasonOfPods(class / 2)
}

func (k *binder) reasonOfPods(class int32) (sim.Reason, bool) {
	if class < fixedReasons {
		return sim.Reason(class), true
	}
	if class -= fixedReasons; k.waiting.Parked(class) {
		return k.classes[class].reason, true
	}
	return sim.ReasonLatency, k.queue == nil || k.classes[class].requeued
}
