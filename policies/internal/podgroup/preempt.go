package podgroup

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/topology"
)

// preempt is workload-aware preemption. It places a group as if all jobs of lower priority were
// gone, reprieves those that fit beside that placement, evicts the rest and returns the placement.
func (b *binder) preempt(tx *sim.Tx, j int32) (plan []placement) {
	if !b.mayPreempt(tx.View, j) {
		return nil
	}
	counted, held := b.countedByTerms(tx.View, j), b.heldBelow(tx.View, j)
	b.count(tx.View, -1, counted...)
	b.placer.WithoutLowerPriority(tx.View, priority(tx.View, j), held, func(tx *sim.Tx) {
		b.placeMinimum(tx, j)
		plan = slices.Clone(b.placed)
		b.rollback(tx)
	})
	b.count(tx.View, 1, counted...)
	if len(plan) == 0 {
		return nil
	}
	for _, pod := range held {
		counted = append(counted, tx.JobOf(pod))
	}
	victims := b.reprieve(tx, b.candidates(tx.View, j, plan, counted), plan)
	if len(victims) == 0 {
		return nil
	}
	for _, c := range victims {
		b.simulateRemoval(tx, c, false)
		tx.EvictFor(c, j)
		b.unschedule(c)
	}
	tx.Commit()
	return plan
}

// reprieve removes the candidates and restores each that fits beside a plan. It returns the others.
func (b *binder) reprieve(tx *sim.Tx, candidates []int32, plan []placement) (victims []int32) {
	for _, c := range candidates {
		b.simulateRemoval(tx, c, true)
	}
	for _, c := range candidates {
		if b.simulateRemoval(tx, c, false); !b.fits(tx, plan) {
			b.simulateRemoval(tx, c, true)
			victims = append(victims, c)
		}
	}
	return victims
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

// noteStopped forgets a job that has ended. An evicted one keeps its place in the reprieve order if
// it is admitted again before the next victim search.
func (b *binder) noteStopped(v sim.View, s sim.Signal) {
	if state := v.State(s.Job); state == sim.Finished || state == sim.Failed {
		b.unschedule(s.Job)
	} else if s.Kind == sim.JobEvicted && b.serialOf.Has(s.Job) {
		b.evicted = append(b.evicted, s.Job)
	}
}

// mayPreempt reports whether a job may preempt and one of lower priority is scheduled.
func (b *binder) mayPreempt(v sim.View, j int32) bool {
	if v.Template(j).NoPreempt || priority(v, j) <= b.lowest {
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

// heldBelow lists the pods in Permit of the scheduled jobs with a lower priority than a job.
func (b *binder) heldBelow(v sim.View, j int32) (pods []int32) {
	for _, p := range b.permits {
		if !b.serialOf.Has(p.job) || priority(v, p.job) >= priority(v, j) {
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

// countedByTerms lists the jobs of lower priority whose pods a job's terms count.
func (b *binder) countedByTerms(v sim.View, j int32) (jobs []int32) {
	sees := b.placer.SeesOtherJobs(j)
	if sees == nil {
		return nil
	}
	for c := b.scheduled.First(); c != order.None && priority(v, c) < priority(v, j); c = b.scheduled.Next(c) {
		if sees(c) && v.State(c) == sim.Admitted {
			jobs = append(jobs, c)
		}
	}
	return jobs
}

// candidates adds the jobs of lower priority on a plan's nodes to others that may be in its way.
// It returns them in reprieve order: higher priority, then scheduled earlier.
func (b *binder) candidates(v sim.View, j int32, plan []placement, jobs []int32) []int32 {
	for _, p := range plan {
		for _, pod := range v.PodsOn(p.node) {
			if c := v.JobOf(pod); priority(v, c) < priority(v, j) {
				jobs = append(jobs, c)
			}
		}
	}
	slices.SortStableFunc(jobs, func(x, y int32) int {
		return cmp.Or(cmp.Compare(priority(v, y), priority(v, x)), cmp.Compare(*b.serialOf.At(x), *b.serialOf.At(y)), cmp.Compare(x, y))
	})
	return slices.Compact(jobs)
}

func (b *binder) simulateRemoval(tx *sim.Tx, j int32, gone bool) {
	tx.SimulateRemoval(j, gone)
	by := int32(1)
	if gone {
		by = -1
	}
	b.count(tx.View, by, j)
}

// count makes terms see the pods of jobs removed (by -1) or restored (by 1).
func (b *binder) count(v sim.View, by int32, jobs ...int32) {
	for _, j := range jobs {
		for pod, end := v.PodsOf(j); pod < end; pod++ {
			if node := v.NodeOf(pod); node >= 0 {
				b.placer.Count(v, pod, node, by)
			}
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
