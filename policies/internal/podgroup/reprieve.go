package podgroup

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/order"
)

// victim is what workload-aware preemption evicts or reprieves at once: a pod, or a whole PodGroup.
type victim struct {
	job, priority int32
	whole         bool
	pods          []int32
	started       int64 // of its first pod
}

// preemptForGroup is workload-aware preemption. Of all pods of lower priority it reprieves, most
// important first, each that leaves room for a number of the group's pods.
func (b *binder) preemptForGroup(tx *sim.Tx, j int32, pods int) []placement {
	candidates, plan := b.removeUntilFits(tx, j, pods)
	if plan == nil {
		b.simulateVictims(tx, candidates, false)
		return nil
	}
	var victims []victim
	// Most candidates are reprieved, so they are tried in batches that grow until one fails.
	for batch := 1; len(candidates) > 0; {
		batch = min(batch, len(candidates))
		tried := candidates[:batch]
		b.simulateVictims(tx, tried, false)
		next := b.replan(tx, j, plan, pods)
		if next != nil {
			plan, candidates, batch = next, candidates[batch:], 2*batch
			continue
		}
		b.simulateVictims(tx, tried, true)
		if batch == 1 {
			victims, candidates = append(victims, tried[0]), candidates[1:]
		}
		batch = max(1, batch/2)
	}
	if len(victims) == 0 {
		return nil
	}
	// The nominations follow from the victims, and not from the order in which they were found.
	if scored := b.replan(tx, j, nil, pods); scored != nil {
		plan = scored
	}
	b.simulateVictims(tx, victims, false)
	for _, c := range victims {
		if c.whole {
			tx.EvictFor(c.job, j)
			b.unschedule(c.job)
		} else {
			tx.EvictPodFor(c.pods[0], j)
		}
	}
	tx.Commit()
	return plan
}

// removeUntilFits removes the least important candidates until a number of pods fit, or none is left.
// The others would all be reprieved, so their nodes are not touched.
func (b *binder) removeUntilFits(tx *sim.Tx, j int32, pods int) (removed []victim, plan []placement) {
	var listed []victim // in reprieve order; these are still on their nodes
	next := b.scheduled.First()
	for batch := 1; plan == nil; batch *= 2 {
		for len(listed) < batch && next != order.None && priority(tx.View, next) < priority(tx.View, j) {
			var level []victim
			level, next = b.candidatesFrom(tx.View, next)
			listed = append(level, listed...)
		}
		if len(listed) == 0 {
			break
		}
		from := max(0, len(listed)-batch)
		b.simulateVictims(tx, listed[from:], true)
		listed, removed = listed[:from], slices.Concat(listed[from:], removed)
		plan = b.replan(tx, j, nil, pods)
	}
	return removed, plan
}

// replan returns a placement of at least a number of pods, or nil. It prefers an earlier one.
func (b *binder) replan(tx *sim.Tx, j int32, earlier []placement, pods int) []placement {
	defer b.rollback(tx)
	var fits bool
	b.placer.DryRun(func() { fits = b.placeNominated(tx, j, earlier) || b.placeMinimum(tx, j) })
	if !fits || len(b.placed) < pods {
		return nil
	}
	return slices.Clone(b.placed)
}

// candidatesFrom lists, in reprieve order, the possible victims among the scheduled jobs of one priority,
// of which first is the first. It also returns the first job of the next priority, or order.None.
func (b *binder) candidatesFrom(v sim.View, first int32) (list []victim, next int32) {
	var all []int32
	c := first
	for ; c != order.None && priority(v, c) == priority(v, first); c = b.scheduled.Next(c) {
		before := len(all)
		all = appendBound(all, v, c)
		pods := all[before:]
		if len(pods) > 0 && b.disruptsWhole(v, c) {
			oldest := slices.MinFunc(pods, func(x, y int32) int { return cmp.Compare(v.BoundAt(x), v.BoundAt(y)) })
			list = append(list, victim{c, priority(v, c), true, pods, v.BoundAt(oldest)})
			continue
		}
		for i, pod := range pods {
			list = append(list, victim{c, priority(v, c), false, pods[i : i+1], v.BoundAt(pod)})
		}
	}
	slices.SortStableFunc(list, moreImportant)
	return list, c
}

// moreImportant orders victims: higher priority, whole groups, more pods, earlier start.
func moreImportant(x, y victim) int {
	size := func(c victim) int {
		if c.whole {
			return len(c.pods)
		}
		return 0
	}
	return cmp.Or(cmp.Compare(y.priority, x.priority), cmp.Compare(size(y), size(x)), cmp.Compare(x.started, y.started))
}

func (b *binder) disruptsWhole(v sim.View, j int32) bool {
	return cmp.Or(podsets.GroupLabel(v.Template(j), podsets.DisruptionModeLabel), b.DisruptionMode) == "PodGroup"
}

func (b *binder) simulateVictims(tx *sim.Tx, victims []victim, gone bool) {
	for i := range victims {
		b.simulateRemoval(tx, victims[i].pods, gone)
	}
}
