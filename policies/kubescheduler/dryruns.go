package kubescheduler

import (
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// maxDryRuns limits the results in a victimCache to about 32 MiB.
const maxDryRuns = 1 << 20

// preemptor is what a dry run reads of a pod, on a node without nominations and apart from its terms.
//
// Without disruption budgets one dry run serves every priority. It takes all pods off the node, and
// reprieves the most important first, so a pod that outranks the victims would find the same ones,
// and any other would find no room. priority is then order.Highest.
type preemptor struct {
	shape    capacity.Shape
	priority int32
}

// dryRuns holds the results of one preemptor. The words are bit sets of nodes.
type dryRuns struct {
	preemptor
	clock      int64
	resolvable []uint64 // schedulable, and large enough when empty
	stale      []uint64 // needs a dry run
	nominated  []uint64 // has a nominated pod, so each pod needs its own dry run there
	known      []uint64 // not nominated, and has victims: a pod without terms preempts at the stored cost

	// By node, in whole words. Only a pod whose priority is above the threshold can preempt there.
	// Nominations are left out: they can only raise the priority that a pod needs.
	thresholds []int32
	costs      []plugins.PreemptionCost

	// By word.
	lowest   []int32  // threshold
	cheapest []uint64 // the first of the known nodes with the lowest cost, as a bit; 0 if none is known
}

func newDryRuns(key preemptor, words int) *dryRuns {
	return &dryRuns{
		preemptor:  key,
		resolvable: make([]uint64, words),
		stale:      make([]uint64, words),
		nominated:  make([]uint64, words),
		known:      make([]uint64, words),
		thresholds: slices.Repeat([]int32{order.Highest}, 64*words),
		costs:      make([]plugins.PreemptionCost, 64*words),
		lowest:     make([]int32, words),
		cheapest:   make([]uint64, words),
	}
}

// below returns the nodes of a word whose threshold is below a priority.
func (r *dryRuns) below(word int, priority int32) (nodes uint64) {
	if r.lowest[word] >= priority {
		return 0
	}
	// The sign of the difference needs no branch, which would be mispredicted half of the time.
	for _, threshold := range (*[64]int32)(r.thresholds[word<<6:]) {
		nodes = nodes>>1 | uint64(int64(threshold)-int64(priority))&(1<<63)
	}
	return nodes
}

// dryRunsOf returns the results for a pod, with the nodes that changed marked as stale.
func (k *binder) dryRunsOf(v sim.View, pod int32) *dryRuns {
	c, w := &k.victims, k.request(v, pod)
	c.sync(v)
	key, nodes, words := preemptor{w.Shape, order.Highest}, len(c.pods), len(c.wordAt)
	if c.hasBudgets() {
		key.priority = k.priorityOf(pod)
	}
	r := c.runs[key]
	if r == nil {
		if len(c.runs)*nodes > maxDryRuns {
			clear(c.runs)
		}
		r = newDryRuns(key, words)
		c.runs[key] = r
	}
	for i, at := range c.wordAt {
		for node := int32(i << 6); at > r.clock && int(node) < min(i<<6+64, nodes); node++ {
			if c.changedAt[node] > r.clock {
				setBit(r.stale, node, true)
				setBit(r.resolvable, node, !v.Unschedulable(node) && k.fleet.Resolvable(w, node))
			}
		}
	}
	r.clock = c.clock
	return r
}

// refresh repeats the dry runs of the stale nodes among the 64 of a word.
func (k *binder) refresh(v sim.View, pod int32, r *dryRuns, word int) {
	if r.stale[word] == 0 {
		return
	}
	k.ignoresNominees = true
	first := int32(word << 6)
	for stale := r.stale[word]; stale != 0; stale &= stale - 1 {
		node := first + int32(bits.TrailingZeros64(stale))
		r.thresholds[node], r.costs[node] = k.threshold(v, pod, node, r)
		nominated := v.Nominated(node)[topology.Pods] > 0
		setBit(r.nominated, node, nominated)
		setBit(r.known, node, !nominated && r.costs[node].Pods > 0)
	}
	k.ignoresNominees = false
	r.lowest[word] = slices.Min(r.thresholds[first : first+64])
	r.updateCheapest(word)
	r.stale[word] = 0
}

// updateCheapest follows the new costs of a word's stale nodes.
func (r *dryRuns) updateCheapest(word int) {
	rivals := r.known[word]
	if kept := r.cheapest[word] &^ r.stale[word]; kept != 0 {
		rivals &= kept | r.stale[word]
	}
	costs := r.costs[word<<6:]
	cheapest := rivals & -rivals
	for ; rivals != 0; rivals &= rivals - 1 {
		if costs[bits.TrailingZeros64(rivals)].Less(&costs[bits.TrailingZeros64(cheapest)]) {
			cheapest = rivals & -rivals
		}
	}
	r.cheapest[word] = cheapest
}

// threshold returns a node's entries in r.thresholds and r.costs.
func (k *binder) threshold(v sim.View, pod, node int32, r *dryRuns) (int32, plugins.PreemptionCost) {
	if !hasBit(r.resolvable, node) {
		return order.Highest, plugins.PreemptionCost{}
	}
	s, ok := k.selectVictimsOnNode(v, pod, node, r.priority, nil)
	switch {
	case len(s.Victims) > 0:
		return s.Victims[0].Priority, s.Cost()
	case ok: // only terms, nominations or further pods of its group can need victims here
		pods := k.podsOn(v, node)
		return pods[len(pods)-1].Priority, plugins.PreemptionCost{}
	}
	return order.Highest, plugins.PreemptionCost{}
}

// preemptionCost returns the cost of the victims on a node whose threshold a pod of a priority exceeds.
// It has no pods if preemption does not help.
func (k *binder) preemptionCost(v sim.View, pod, node, priority int32, a *podTerms, r *dryRuns) plugins.PreemptionCost {
	nominated := hasBit(r.nominated, node)
	switch {
	case nominated && !k.mayFitBesideNominated(v, pod, node):
		return plugins.PreemptionCost{}
	case nominated || a != nil && k.victimsChangeTerms(v, pod, node, a):
		s, _ := k.selectVictimsOnNode(v, pod, node, priority, a)
		return s.Cost()
	case !k.allows(v, pod, node, a):
		return plugins.PreemptionCost{}
	}
	return r.costs[node]
}

// mayFitBesideNominated is false if the nominations ahead of a pod leave it no room even on an empty node.
func (k *binder) mayFitBesideNominated(v sim.View, pod, node int32) bool {
	wanted := v.PodRequest(v.SetOf(pod))[topology.GPU]
	return wanted == 0 || wanted+k.nominatedUsage(node)[topology.GPU] <= v.Cluster().Nodes[node].Allocatable[topology.GPU]
}

// victimsChangeTerms reports whether a pod's terms may count pods of other jobs on a node.
func (k *binder) victimsChangeTerms(v sim.View, pod, node int32, a *podTerms) bool {
	return slices.ContainsFunc(a.required, func(r ref) bool {
		return r >= 0 && k.counters.on(k.counters.get(v.JobOf(pod), r), node) > 0
	})
}
