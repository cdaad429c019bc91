package kubescheduler

import (
	"iter"
	"math"
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// PossibleVictims lists the bound pods that may have to leave so that a number of pods, at least one,
// find room. Those are equal to pod, have no terms and may go to any domain. Evicting a pod that is not
// listed makes no room, or is needless because less important pods make enough. With byStart, the later
// of two pods of one priority is the less important; otherwise they are equal.
//
// If enough is true, each of the pods would have a node of its own. Otherwise the list holds all
// pods of lower priority that make room. The caller must read it before it changes a node.
func (p *Placer) PossibleVictims(v sim.View, pod int32, pods int, byStart bool) (list iter.Seq[*plugins.Victim], enough bool) {
	p.beginPreemption(v, pod)
	k := &p.k
	r := k.dryRunsOf(v, pod)
	priority, enough := k.enoughBelow(v, pod, r, pods)
	return func(yield func(*plugins.Victim) bool) {
		since := int64(math.MinInt64)
		if byStart && enough && !k.victims.hasBudgets() {
			since = k.enoughSince(r, priority, pods)
		}
		isListed := func(own int32, started int64) bool {
			return own < priority-1 || own == priority-1 && started >= since
		}
		for node := range r.nodesBelow(priority) {
			if hasBit(r.known, node) && !isListed(r.thresholds[node], r.costs[node].Started) {
				continue
			}
			on := k.podsOn(v, node)
			for i := range on {
				if isListed(on[i].Priority, on[i].Started) && !yield(&on[i]) {
					return
				}
			}
		}
	}, enough
}

// AlwaysLeaves reports whether pods equal to pod leave some resources free on a node, however many of
// them fit and whichever pods are evicted for them. It may answer false when they do.
//
// The pods can use at most the free GPUs, and take each resource in proportion to those. The worst case
// therefore evicts just the pods that hold less than that proportion.
func (p *Placer) AlwaysLeaves(v sim.View, pod, node int32, spare topology.Resources) bool {
	request := v.PodRequest(v.SetOf(pod))
	if request[topology.GPU] == 0 {
		return false
	}
	p.beginPreemption(v, pod)
	k := &p.k
	k.victims.sync(v)
	free := k.space(v, pod, node).Free
	victims := k.lowerPriorityPods(v, node, k.priorityOf(pod))
	for r, wanted := range spare {
		if wanted == 0 {
			continue
		}
		surplus := func(freed *topology.Resources) int64 {
			share := float64(freed[topology.GPU]) / float64(request[topology.GPU])
			return freed[r] - int64(math.Ceil(float64(share*float64(request[r]))))
		}
		least := surplus(&free)
		for i := range victims {
			least += min(0, surplus(&victims[i].Request))
		}
		if least < wanted {
			return false
		}
	}
	return true
}

// enoughBelow returns the lowest priority with which a pod could preempt on a number of nodes that
// have no nominations. If the pod's own priority is too low for that, it returns that and false.
func (k *binder) enoughBelow(v sim.View, pod int32, r *dryRuns, nodes int) (priority int32, enough bool) {
	priority = k.priorityOf(pod)
	bound, lowest := priority, k.victims.lowest[:0]
	for word := range r.lowest {
		k.refresh(v, pod, r, word)
		for rest := r.below(word, bound) &^ r.nominated[word]; rest != 0; rest &= rest - 1 {
			lowest = append(lowest, r.thresholds[word<<6+bits.TrailingZeros64(rest)])
		}
		if len(lowest) >= 2*nodes {
			slices.Sort(lowest)
			lowest, bound = lowest[:nodes], lowest[nodes-1]
		}
	}
	k.victims.lowest = lowest
	if len(lowest) < nodes {
		return priority, false
	}
	if k.victims.hasBudgets() { // a threshold then holds for the pod's own priority only
		return priority, true
	}
	slices.Sort(lowest)
	return lowest[nodes-1] + 1, true
}

// enoughSince refines the result of enoughBelow. Of the pods just below that priority, those that started
// at the returned time or later make room on a number of nodes, together with all of lower priority.
func (k *binder) enoughSince(r *dryRuns, priority int32, nodes int) (ns int64) {
	starts := k.victims.starts[:0]
	for node := range r.nodesBelow(priority) {
		switch {
		case !hasBit(r.known, node):
		case r.thresholds[node] < priority-1:
			nodes--
		default:
			starts = append(starts, r.costs[node].Started)
		}
	}
	k.victims.starts = starts
	if len(starts) < nodes {
		return math.MinInt64
	}
	slices.Sort(starts)
	return starts[len(starts)-nodes]
}

// nodesBelow yields the nodes whose threshold is below a priority. None may be stale.
func (r *dryRuns) nodesBelow(priority int32) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		for word := range r.lowest {
			for rest := r.below(word, priority); rest != 0; rest &= rest - 1 {
				if !yield(int32(word<<6 + bits.TrailingZeros64(rest))) {
					return
				}
			}
		}
	}
}
