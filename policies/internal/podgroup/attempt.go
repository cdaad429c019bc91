package podgroup

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/policies/internal/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

type placement struct{ pod, node int32 }

// attempt binds a group, preempts for it, lets it wait in Permit, or rejects it.
func (b *binder) attempt(tx *sim.Tx, j int32) {
	plan, terminating := b.clearNominations(tx, j)
	ahead := b.nominatedAhead(tx.View, j)
	b.countNominated(tx.View, ahead, 1)
	defer b.countNominated(tx.View, ahead, -1)
	refused := b.lacksMinResources(tx.View, j)
	bound := !refused && (b.placeNominated(tx, j, plan) || b.placeMinimum(tx, j))
	if b.IsOneEntry && len(b.placed) == 0 { // the pods above the minimum have failed, and may preempt
		bound = false
	}
	// Groups that only go on waiting for their victims must not wake each other.
	mayLeaveNominatedNodes := len(plan) > 0 && (len(b.placed) > 0 || !terminating)
	if mayLeaveNominatedNodes {
		b.wake(false, order.Highest)
		for _, p := range plan {
			b.placer.Leave(tx.View, p.pod, p.node)
		}
	}
	if bound {
		b.bind(tx, j)
		b.groups[j].failures = 0
		b.requeue(tx.View, j)
	}
	switch {
	case bound && b.IsOneEntry && !terminating: // the pods that are left get an attempt of their own at once
		return
	case bound && (b.Victims == Replanning || !b.groups[j].isQueued):
		plan = nil
	case terminating:
		plan = slices.DeleteFunc(plan, func(p placement) bool { return !b.pending(tx.View, p.pod) })
	case refused:
		plan = nil
	default: // DefaultPreemption also serves the pods above the minimum
		plan = b.preempt(tx, j)
	}
	switch {
	case len(plan) > 0:
		b.nominate(tx, j, plan)
		b.requeue(tx.View, j)
		b.park(j, sim.ReasonPreemption)
	case bound:
		b.park(j, sim.ReasonShape) // pods above the minimum may be left
	case refused:
		b.reject(tx, j)
		b.park(j, sim.ReasonShape)
	default:
		b.fail(tx, j)
	}
}

// fail handles a group that neither fits nor preempts.
func (b *binder) fail(tx *sim.Tx, j int32) {
	why, short := sim.ReasonShape, b.shortfall(tx.View, j)
	if short == 0 && (b.requiredLevel(tx.View, j) >= 0 || b.classes[b.groups[j].class].terms) {
		why = sim.ReasonTopology
	}
	if b.WaitPercent > 0 {
		b.waitOrReject(tx, j, short)
	}
	b.park(j, why)
}

// hasMinResources reports whether the plugin checks a job's minResources.
func (b *binder) hasMinResources(v sim.View, j int32) bool {
	return b.MinResources != "" && cmp.Or(podsets.GroupLabel(v.Template(j), podsets.MinResourcesLabel), b.MinResources) == "on"
}

// lacksMinResources is the check of Coscheduling's PreFilter: the free resources of all nodes
// together must cover the pods that the group lacks. A group that fails it does not preempt.
func (b *binder) lacksMinResources(v sim.View, j int32) bool {
	if !b.hasMinResources(v, j) {
		return false
	}
	var needed, free topology.Resources
	for set, end := v.SetsOf(j); set < end; set++ {
		_, missing := b.members(v, set)
		needed = needed.Plus(v.PodRequest(set).Times(int64(missing)))
	}
	for _, r := range v.Free(sim.Physical) {
		free = free.Plus(r)
	}
	return !needed.FitsIn(&free)
}

// placeNominated is placeMinimum with pods on their nominated nodes, which kube-scheduler tries first.
// Scores alone may not find the placement for which the victims were evicted.
func (b *binder) placeNominated(tx *sim.Tx, j int32, plan []placement) bool {
	if len(plan) == 0 || b.shortfall(tx.View, j) > 0 {
		return false
	}
	if !b.assumeAll(tx, plan) {
		b.rollback(tx)
		return false
	}
	domain := int32(-1)
	if level := b.requiredLevel(tx.View, j); level >= 0 {
		domain = tx.Cluster().DomainOf(plan[0].node, level)
	}
	if b.place(tx, j, domain) > 0 {
		b.rollback(tx)
		return false
	}
	return true
}

// assumeAll assumes the pods of a plan in order, and reports whether all of them fit.
func (b *binder) assumeAll(tx *sim.Tx, plan []placement) bool {
	for _, p := range plan {
		if !b.pending(tx.View, p.pod) || !b.placer.Fits(tx.View, p.pod, p.node) {
			return false
		}
		b.assume(tx, p)
	}
	return true
}

// shortfall is a lower bound on the pods that a group would lack after an attempt.
func (b *binder) shortfall(v sim.View, j int32) (pods int64) {
	for set, end := v.SetsOf(j); set < end; set++ {
		_, missing := b.members(v, set)
		pods += max(0, int64(missing)-v.Total(sim.Physical, v.Shape(set)))
	}
	return pods
}

// placeMinimum assumes a group's pods if it then has its minimum, and otherwise changes nothing.
func (b *binder) placeMinimum(tx *sim.Tx, j int32) bool {
	if b.shortfall(tx.View, j) > 0 {
		return false
	}
	domain := int32(-1)
	if level := b.requiredLevel(tx.View, j); level >= 0 {
		if domain = b.bestDomain(tx, j, level); domain < 0 {
			return false
		}
	}
	if b.place(tx, j, domain) > 0 {
		b.rollback(tx)
		return false
	}
	return true
}

// place assumes the pending pods that fit, in rank order, and returns how many the group lacks.
func (b *binder) place(tx *sim.Tx, j, domain int32) (short int64) {
	return b.placeWith(tx, j, func(pod int32) int32 { return b.placer.Pick(tx.View, pod, domain) })
}

// placeWith is place with a function that returns the node of a pod, or -1.
func (b *binder) placeWith(tx *sim.Tx, j int32, pick func(pod int32) int32) (short int64) {
	for set, end := tx.SetsOf(j); set < end; set++ {
		_, missing := b.members(tx.View, set)
		for pod, last := tx.FirstPod(set), tx.FirstPod(set)+tx.Count(set); pod < last; pod++ {
			if !b.pending(tx.View, pod) {
				continue
			}
			node := pick(pod)
			if node < 0 {
				break // the other pods of the PodSet are equal
			}
			b.assume(tx, placement{pod, node})
			missing--
		}
		short += int64(max(0, missing))
	}
	return short
}

func (b *binder) assume(tx *sim.Tx, p placement) {
	b.placer.Assume(tx, p.pod, p.node)
	b.placed = append(b.placed, p)
}

func (b *binder) rollback(tx *sim.Tx) {
	tx.Rollback(0)
	for _, p := range b.placed {
		b.placer.Forget(tx.View, p.pod)
	}
	b.placed = b.placed[:0]
}

// bind binds the pods of this attempt and those that wait in Permit.
func (b *binder) bind(tx *sim.Tx, j int32) {
	tx.Commit()
	b.placed = b.placed[:0]
	b.dropPermit(j)
	for pod, end := tx.PodsOf(j); pod < end; pod++ {
		if tx.PodState(pod) == sim.PodAssumed {
			tx.Bind(pod)
		}
		b.visible[pod] = b.pending(tx.View, pod)
	}
	if b.preempts {
		b.noteScheduled(tx.View, j)
	}
}

// WhyNeverBound gives the engine the verdict on a job whose group is invalid, or has a PodSet that fits no domain of its level.
func (b *binder) WhyNeverBound(v sim.View, j int32) string {
	if b.IsNative && isInvalid(v, j) {
		return "its pods have another priority than their PodGroup, and kube-scheduler never places such a group"
	}
	level := b.highestRequired(v, j, func(level int32) bool {
		first, last := v.Cluster().DomainsAt(level)
		return last-first > 1
	})
	if level < 0 {
		return ""
	}
	why := ""
	for set, end := v.SetsOf(j); set < end && why == ""; set++ {
		pods := max(v.MinMember(set), v.BarrierPods(set))
		why = obstacle.Domain(v, v.Shape(set), v.PodRequest(set)[topology.GPU], pods, level)
	}
	return why
}

// bestDomain returns the domain that takes the most pods and is then the fullest, or -1 if none
// takes the minimum. A group with a bound pod stays in its domain.
func (b *binder) bestDomain(tx *sim.Tx, j, level int32) int32 {
	if own := boundDomain(tx.View, j, level); own >= 0 {
		return own
	}
	best, most, fullest, luckiest := int32(-1), 0, int64(0), uint64(0)
	fitting := uint64(0)
	for d, end := tx.Cluster().DomainsAt(level); d < end; d++ {
		if !mayHold(tx.View, j, d) {
			continue
		}
		if b.place(tx, j, d) == 0 {
			fitting++
			pods, full, luck := len(b.placed), b.allocated(tx.View, j, d), b.luckOf(tx.View, j, d, fitting)
			if cmp.Or(cmp.Compare(pods, most), cmp.Compare(full, fullest), cmp.Compare(luck, luckiest)) > 0 {
				best, most, fullest, luckiest = d, pods, full, luck
			}
		}
		b.rollback(tx)
	}
	return best
}

// luckOf breaks a tie between domains, which Kubernetes 1.37 draws. In a run that draws neither latencies nor nodes, the first
// domain wins. position counts the domains that take the group. It seeds the draw unless ties are random, so that neither a node's
// name nor a node out of service changes the result.
func (b *binder) luckOf(v sim.View, j, domain int32, position uint64) uint64 {
	if !b.IsOneEntry || b.timers == nil && !b.placer.HasRandomTies() {
		return 0
	}
	if !b.placer.HasRandomTies() {
		return rng.Hash(v.Seed(), rng.Tie, v.Stable(j), position)
	}
	c := v.Cluster()
	return rng.Hash(v.Seed(), rng.Tie, v.Stable(j), rng.StableID(c.Nodes[c.Domains[domain].First].Name, 0))
}

// boundDomain returns the domain in which a group has a pod already, or -1.
func boundDomain(v sim.View, j, level int32) int32 {
	for pod, end := v.PodsOf(j); pod < end; pod++ {
		if node := v.NodeOf(pod); node >= 0 {
			return v.Cluster().DomainOf(node, level)
		}
	}
	return -1
}

func mayHold(v sim.View, j, domain int32) bool {
	for set, end := v.SetsOf(j); set < end; set++ {
		if v.Counts(sim.Physical, v.Shape(set))[domain] < v.MinMember(set) {
			return false
		}
	}
	return true
}

// allocated is MostAllocated over a domain: the weighted sum of the used percentages of the resources by which the scheduler
// scores nodes. Kubernetes prefers the fullest domain even where it prefers the emptiest node. GPUs count only for a job that
// requests some.
func (b *binder) allocated(v sim.View, j, domain int32) (score int64) {
	var used, offered topology.Resources
	c := v.Cluster()
	for n := c.Domains[domain].First; n < c.Domains[domain].Last; n++ {
		if hardware.InService(v).IsMissing(n) {
			continue
		}
		used, offered = used.Plus(v.Used(sim.Physical)[n]), offered.Plus(c.Nodes[n].Allocatable)
	}
	for _, w := range b.placer.ScoredResources() {
		if r := w.Resource; r != topology.GPU || v.Template(j).TotalGPUs() > 0 {
			score += w.Weight * (used[r] / max(1, offered[r]/100))
		}
	}
	return score
}
