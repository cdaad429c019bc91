package podgroup

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

func (b *binder) nominate(tx *sim.Tx, j int32, plan []placement) {
	for _, p := range plan {
		b.placer.Nominate(tx, p.pod, p.node)
	}
	b.nominees = lists.AppendNew(b.nominees, j)
}

// nominatedAhead lists the nominated pods that have at least a job's priority. Terms count them, or a
// victim's replacement would return to the node from which anti-affinity evicted it.
func (b *binder) nominatedAhead(v sim.View, j int32) (ahead []placement) {
	b.nominees = slices.DeleteFunc(b.nominees, func(c int32) bool { return v.State(c) != sim.Admitted || !nominated(v, c) })
	if len(b.nominees) == 0 || b.placer.SeesOtherJobs(j) == nil {
		return nil
	}
	for _, c := range b.nominees {
		for pod, end := v.PodsOf(c); pod < end && priority(v, c) >= priority(v, j); pod++ {
			if node := v.NominatedNode(pod); node >= 0 {
				ahead = append(ahead, placement{pod, node})
			}
		}
	}
	return ahead
}

func (b *binder) countNominated(v sim.View, pods []placement, by int32) {
	for _, p := range pods {
		b.placer.Count(v, p.pod, p.node, by)
	}
}

// clearNominations keeps a group's pods from counting twice during an attempt. It returns the
// nominations, and whether victims are still terminating on one of their nodes or, if the group's
// terms count them, anywhere.
func (b *binder) clearNominations(tx *sim.Tx, j int32) (plan []placement, terminating bool) {
	for pod, end := tx.PodsOf(j); pod < end; pod++ {
		if node := tx.NominatedNode(pod); node >= 0 {
			plan = append(plan, placement{pod, node})
			terminating = terminating || tx.Releasing(node) != topology.Resources{}
			b.placer.Nominate(tx, pod, -1)
		}
	}
	if len(plan) == 0 {
		return nil, false
	}
	if sees := b.placer.SeesOtherJobs(j); sees != nil {
		tx.EachTerminating(func(l *sim.TerminatingPod) {
			terminating = terminating || priority(tx.View, l.Job) < priority(tx.View, j) && sees(l.Job)
		})
	}
	return plan, terminating
}

func nominated(v sim.View, j int32) bool {
	for pod, end := v.PodsOf(j); pod < end; pod++ {
		if v.NominatedNode(pod) >= 0 {
			return true
		}
	}
	return false
}
