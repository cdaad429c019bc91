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
	b.simulateVictims(tx, victims, false)
	if len(victims) == 0 {
		return nil
	}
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
	candidates := b.candidates(tx.View, j)
	kept := len(candidates)
	for batch := 1; plan == nil && kept > 0; batch *= 2 {
		from := max(0, kept-batch)
		b.simulateVictims(tx, candidates[from:kept], true)
		kept = from
		plan = b.replan(tx, j, nil, pods)
	}
	return candidates[kept:], plan
}

// replan returns a placement of at least a number of pods, or nil. It prefers an earlier one.
func (b *binder) replan(tx *sim.Tx, j int32, earlier []placement, pods int) []placement {
	defer b.rollback(tx)
	fits := b.placeNominated(tx, j, earlier) || b.placeMinimum(tx, j)
	if !fits || len(b.placed) < pods {
		return nil
	}
	return slices.Clone(b.placed)
}

// candidates lists the possible victims of a job in reprieve order.
func (b *binder) candidates(v sim.View, j int32) (list []victim) {
	var all []int32
	for c := b.scheduled.First(); c != order.None && priority(v, c) < priority(v, j); c = b.scheduled.Next(c) {
		before := len(all)
		all = appendBound(all, v, c)
		pods := all[before:]
		if len(pods) > 0 && b.disruptsWhole(v, c) {
			first := slices.MinFunc(pods, func(x, y int32) int { return cmp.Compare(v.BoundAt(x), v.BoundAt(y)) })
			list = append(list, victim{c, priority(v, c), true, pods, v.BoundAt(first)})
			continue
		}
		for i, pod := range pods {
			list = append(list, victim{c, priority(v, c), false, pods[i : i+1], v.BoundAt(pod)})
		}
	}
	slices.SortStableFunc(list, moreImportant)
	return list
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
