package podgroup

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim"
)

// preempt evicts victims if a group then has its minimum, and returns the placement that they allow.
func (b *binder) preempt(tx *sim.Tx, j int32) (plan []placement) {
	if !b.preempts || tx.Template(j).NoPreempt {
		return nil
	}
	held := b.heldBelow(tx.View, j)
	hasCandidates := len(held) > 0 || b.runsBelow(tx.View, j)
	if !hasCandidates || b.isKnownTooLarge(tx.View, j) {
		return nil
	}
	var pods int
	b.placer.DryRun(func() { pods = b.placedAlone(tx, j, held) })
	switch {
	case pods == 0:
		return nil
	case b.Victims != PodByPod:
		return b.preemptForGroup(tx, j, pods)
	}
	return b.preemptPodByPod(tx, j, held)
}

// preemptPodByPod runs DefaultPreemption for each pod that finds no node. Pods in Permit have not
// started, so they are the first victims, and losing one rejects its whole group.
func (b *binder) preemptPodByPod(tx *sim.Tx, j int32, held []int32) (plan []placement) {
	var victims []int32
	b.simulateRemoval(tx, held, true)
	short := b.placeWith(tx, j, func(pod int32) int32 {
		node := b.placer.Pick(tx.View, pod, -1)
		if node >= 0 {
			return node
		}
		node, pods := b.placer.Victims(tx.View, pod)
		b.simulateRemoval(tx, pods, true)
		victims = append(victims, pods...)
		return node
	})
	plan = slices.Clone(b.placed)
	b.rollback(tx)
	rejected := b.keepPermits(tx, j, plan, held)
	// A later victim may have been what an earlier pod's affinity or spread relied on.
	valid := short == 0 && b.holds(tx, j, plan)
	b.simulateRemoval(tx, slices.Concat(victims, rejected), false)
	if !valid || len(victims)+len(rejected) == 0 {
		return nil
	}
	for _, pod := range rejected {
		if tx.PodState(pod) == sim.PodAssumed {
			b.backOff(tx, tx.JobOf(pod))
		}
	}
	for _, pod := range victims {
		tx.EvictPodFor(pod, j)
	}
	tx.Commit()
	return plan
}

// keepPermits restores each group in Permit that a plan can do without. It returns the pods of the
// others, which stay removed. The pods of a group are adjacent in held.
func (b *binder) keepPermits(tx *sim.Tx, j int32, plan []placement, held []int32) (rejected []int32) {
	for len(held) > 0 {
		n := 1
		for n < len(held) && tx.JobOf(held[n]) == tx.JobOf(held[0]) {
			n++
		}
		b.simulateRemoval(tx, held[:n], false)
		if !b.holds(tx, j, plan) {
			b.simulateRemoval(tx, held[:n], true)
			rejected = append(rejected, held[:n]...)
		}
		held = held[n:]
	}
	return rejected
}

// holds reports whether a group could bind by a plan now.
func (b *binder) holds(tx *sim.Tx, j int32, plan []placement) bool {
	defer b.rollback(tx)
	return b.placeNominated(tx, j, plan)
}

// noteScheduled makes a job a possible victim.
func (b *binder) noteScheduled(v sim.View, j int32) {
	if !b.serialOf.Has(j) {
		b.serial++
		*b.serialOf.Take(j), b.lowest = b.serial, min(b.lowest, priority(v, j))
		b.scheduled.Insert(j, order.Key{Time: int64(priority(v, j)), Seq: b.serial})
	}
}

func (b *binder) unschedule(j int32) {
	if b.serialOf.Has(j) {
		b.serialOf.Release(j)
		b.scheduled.Remove(j)
	}
}

// noteStopped forgets a job that has ended. An evicted one stays listed if it is admitted
// again before the next victim search.
func (b *binder) noteStopped(v sim.View, s sim.Signal) {
	if state := v.State(s.Job); state == sim.Finished || state == sim.Failed || state == sim.Cancelled {
		b.unschedule(s.Job)
	} else if s.Kind == sim.JobEvicted && b.serialOf.Has(s.Job) {
		b.evicted = append(b.evicted, s.Job)
	}
}

// runsBelow reports whether a job of lower priority than another is scheduled.
func (b *binder) runsBelow(v sim.View, j int32) bool {
	if priority(v, j) <= b.lowest {
		return false
	}
	for _, c := range b.evicted {
		if v.State(c) != sim.Admitted {
			b.unschedule(c)
		}
	}
	b.evicted = b.evicted[:0]
	for c := b.scheduled.First(); c != order.None; c = b.scheduled.First() {
		if v.State(c) == sim.Admitted {
			return priority(v, c) < priority(v, j)
		}
		b.unschedule(c)
	}
	return false
}

// heldBelow lists the pods in Permit that have a lower priority than a job.
func (b *binder) heldBelow(v sim.View, j int32) (pods []int32) {
	for _, p := range b.permits {
		if priority(v, p.job) >= priority(v, j) {
			continue
		}
		for pod, end := v.PodsOf(p.job); pod < end; pod++ {
			if v.PodState(pod) == sim.PodAssumed {
				pods = append(pods, pod)
			}
		}
	}
	return pods
}

// countedByTerms lists the bound pods of lower priority that a job's terms count.
func (b *binder) countedByTerms(v sim.View, j int32) (pods []int32) {
	sees := b.placer.SeesOtherJobs(j)
	if sees == nil {
		return nil
	}
	for c := b.scheduled.First(); c != order.None && priority(v, c) < priority(v, j); c = b.scheduled.Next(c) {
		if sees(c) {
			pods = appendBound(pods, v, c)
		}
	}
	return pods
}

// appendBound appends the starting and ready pods of a job.
func appendBound(pods []int32, v sim.View, j int32) []int32 {
	if v.State(j) != sim.Admitted {
		return pods
	}
	for pod, end := v.PodsOf(j); pod < end; pod++ {
		if state := v.PodState(pod); state == sim.PodStarting || state == sim.PodReady {
			pods = append(pods, pod)
		}
	}
	return pods
}

func (b *binder) simulateRemoval(tx *sim.Tx, pods []int32, gone bool) {
	for _, pod := range pods {
		b.placer.SimulateRemoval(tx, pod, gone)
	}
}

// count makes terms see pods removed (by -1) or restored (by 1).
func (b *binder) count(v sim.View, by int32, pods []int32) {
	for _, pod := range pods {
		b.placer.Count(v, pod, v.NodeOf(pod), by)
	}
}
