package podgroup

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// preempt is workload-aware preemption. It places a group as if all jobs of lower priority were
// gone, reprieves those that fit beside that placement, evicts the rest and returns the placement.
func (b *binder) preempt(tx *sim.Tx, j int32) []placement {
	candidates := b.candidates(tx.View, j)
	if len(candidates) == 0 {
		return nil
	}
	for _, c := range candidates {
		b.simulateRemoval(tx, c, true)
	}
	b.placeMinimum(tx, j)
	plan := slices.Clone(b.placed)
	b.rollback(tx)
	var victims []int32
	for _, c := range candidates {
		if b.simulateRemoval(tx, c, false); !b.fits(tx, plan) {
			b.simulateRemoval(tx, c, true)
			victims = append(victims, c)
		}
	}
	if len(victims) == 0 {
		return nil
	}
	for _, c := range victims {
		b.simulateRemoval(tx, c, false)
		tx.Evict(c, sim.CausePreempted)
		b.groups[c].scheduled = false
	}
	tx.Commit()
	b.scheduled = slices.DeleteFunc(b.scheduled, func(c int32) bool { return !b.groups[c].scheduled })
	return plan
}

// candidates lists the possible victims in reprieve order: higher priority, then scheduled earlier.
func (b *binder) candidates(v sim.View, j int32) (lower []int32) {
	if v.Template(j).NoPreempt || priority(v, j) <= b.lowest {
		return nil
	}
	b.scheduled = slices.DeleteFunc(b.scheduled, func(c int32) bool {
		b.groups[c].scheduled = v.State(c) == sim.Admitted
		return !b.groups[c].scheduled
	})
	for _, c := range b.scheduled {
		if priority(v, c) < priority(v, j) {
			lower = append(lower, c)
		}
	}
	slices.SortStableFunc(lower, func(x, y int32) int { return cmp.Compare(priority(v, y), priority(v, x)) })
	return lower
}

func (b *binder) simulateRemoval(tx *sim.Tx, j int32, gone bool) {
	tx.SimulateRemoval(j, gone)
	by := int32(1)
	if gone {
		by = -1
	}
	for pod, end := tx.PodsOf(j); pod < end; pod++ {
		if node := tx.NodeOf(pod); node >= 0 {
			b.placer.Count(tx.View, pod, node, by)
		}
	}
}

func (b *binder) fits(tx *sim.Tx, plan []placement) bool {
	defer b.rollback(tx)
	for _, p := range plan {
		if !b.placer.Fits(tx.View, p.pod, p.node) {
			return false
		}
		b.assume(tx, p)
	}
	return true
}

// clearNominations keeps a group's pods from counting twice during an attempt. It returns the
// nominations if victims are still terminating on one of their nodes.
func (b *binder) clearNominations(tx *sim.Tx, j int32) (plan []placement) {
	terminating := false
	for pod, end := tx.PodsOf(j); pod < end; pod++ {
		if node := tx.NominatedNode(pod); node >= 0 {
			plan = append(plan, placement{pod, node})
			terminating = terminating || tx.Releasing(node) != topology.Resources{}
			b.placer.Nominate(tx, pod, -1)
		}
	}
	if len(plan) > 0 && !terminating {
		b.wake(false)
		return nil
	}
	return plan
}

func nominated(v sim.View, j int32) bool {
	for pod, end := v.PodsOf(j); pod < end; pod++ {
		if v.NominatedNode(pod) >= 0 {
			return true
		}
	}
	return false
}
