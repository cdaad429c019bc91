package podgroup

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
)

// victim is what workload-aware preemption evicts or reprieves at once: a pod, or a whole PodGroup.
type victim struct {
	job, priority int32
	whole         bool
	pods          []int32
	started       int64 // of its first pod
	serial        int64 // of its job
}

// candidateList holds the possible victims of a group. It is extended one priority at a time.
type candidateList struct {
	listed []victim // the least important, in reprieve order
	next   int32    // the first scheduled job that is still to be listed, or order.None
}

// candidates returns the possible victims of a number of a group's pods.
func (b *binder) candidates(v sim.View, j int32, pods int) candidateList {
	all := candidateList{next: b.scheduled.First()}
	sets, pending := b.unconstrainedSets(v, j)
	launchers, workers := b.splitLaunchers(v, sets, pending)
	if len(workers) != 1 || pods <= launchers.pods || !b.fitBesideOnFreeNodes(v, launchers, workers[0]) {
		return all
	}
	listed := b.candidatesFor(v, workers[0], pods-launchers.pods)
	for _, c := range listed {
		for _, pod := range c.pods {
			if !b.fitBeside(v, launchers, workers[0], v.NodeOf(pod)) {
				return all
			}
		}
	}
	return candidateList{listed: listed, next: order.None}
}

// candidatesFrom lists, in reprieve order, the possible victims among the scheduled jobs of one priority,
// of which first is the first. It also returns the first job of the next priority, or order.None.
func (b *binder) candidatesFrom(v sim.View, first int32) (list []victim, next int32) {
	var all []int32
	c, level := first, priority(v, first)
	for ; c != order.None && priority(v, c) == level; c = b.scheduled.Next(c) {
		before := len(all)
		all = appendBound(all, v, c)
		pods := all[before:]
		if len(pods) > 0 && b.disruptsWhole(v, c) {
			list = append(list, b.victim(v, c, level, true, pods))
			continue
		}
		for i := range pods {
			list = append(list, b.victim(v, c, level, false, pods[i:i+1]))
		}
	}
	slices.SortStableFunc(list, moreImportant)
	return list, c
}

// candidatesFor lists, in reprieve order, the possible victims of a number of equal pods without
// constraints. Such pods fit wherever there is room, so all other candidates would be reprieved.
func (b *binder) candidatesFor(v sim.View, set int32, pods int) (list []victim) {
	possible, _ := b.placer.PossibleVictims(v, v.FirstPod(set), pods, !b.wholeGroups)
	var all []int32
	listedWhole := map[int32]bool{}
	for p := range possible {
		if listedWhole[p.Job] {
			continue
		}
		before, whole := len(all), b.disruptsWhole(v, p.Job)
		if whole {
			listedWhole[p.Job] = true
			all = appendBound(all, v, p.Job)
		} else {
			all = append(all, p.Pod)
		}
		list = append(list, b.victim(v, p.Job, p.Priority, whole, all[before:]))
	}
	slices.SortStableFunc(list, moreImportant)
	return list
}

func (b *binder) victim(v sim.View, j, priority int32, whole bool, pods []int32) victim {
	started := int64(sim.Never)
	for _, pod := range pods {
		started = min(started, v.BoundAt(pod))
	}
	return victim{job: j, priority: priority, whole: whole, pods: pods, started: started, serial: *b.serialOf.At(j)}
}

// moreImportant orders victims: higher priority, whole groups, more pods, earlier start. Then
// comes the job that was scheduled first, and the lower rank.
func moreImportant(x, y victim) int {
	size := func(c victim) int {
		if c.whole {
			return len(c.pods)
		}
		return 0
	}
	switch {
	case x.priority != y.priority:
		return cmp.Compare(y.priority, x.priority)
	case size(x) != size(y):
		return cmp.Compare(size(y), size(x))
	case x.started != y.started:
		return cmp.Compare(x.started, y.started)
	}
	return cmp.Or(cmp.Compare(x.serial, y.serial), cmp.Compare(x.pods[0], y.pods[0]))
}

func (b *binder) disruptsWhole(v sim.View, j int32) bool {
	return b.Has(j) && cmp.Or(podsets.GroupLabel(v.Template(j), podsets.DisruptionModeLabel), b.DisruptionMode) == "PodGroup"
}
