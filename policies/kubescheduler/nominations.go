package kubescheduler

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// nominee is a pod that is, or was, nominated for a node.
type nominee struct{ pod, set, priority int32 }

// setNominated calls Tx.Nominate and lists the pod under its node.
func (k *binder) setNominated(tx *sim.Tx, pod, node int32) {
	if tx.Nominate(pod, node); node < 0 {
		return
	}
	others := slices.DeleteFunc(k.nominees[node], func(n nominee) bool { return n.pod == pod || tx.NominatedNode(n.pod) != node })
	k.nominees[node] = append(others, nominee{pod, tx.SetOf(pod), k.priorityOf(pod)})
}

// nominate sets a pod's nominated node and clears lower-priority nominations of that node.
func (k *binder) nominate(tx *sim.Tx, pod, node int32) {
	k.setNominated(tx, pod, node)
	for _, n := range k.nominees[node] {
		if n.priority < k.priorityOf(pod) {
			tx.Nominate(n.pod, -1)
			if k.waiting.Contains(n.pod) {
				k.reclass(tx.View, n.pod)
			}
		}
	}
}

// nominatedUsage sums a node's nominated pods with at least the current pod's priority.
func (k *binder) nominatedUsage(node int32) (sum topology.Resources) {
	for _, n := range k.nominees[node] {
		if k.nominatedAhead(n, node) {
			sum = sum.Plus(*k.view.PodRequest(n.set))
		}
	}
	return sum
}

func (k *binder) nominatedAhead(n nominee, node int32) bool {
	if k.ignoresNominees || n.pod == k.current {
		return false
	}
	return n.priority >= k.priorityOf(k.current) && k.view.NominatedNode(n.pod) == node
}
