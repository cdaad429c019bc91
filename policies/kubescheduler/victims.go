package kubescheduler

import (
	"iter"
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/policies/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/capacity"
	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/topology"
)

// maxDryRuns limits the results in a victimCache to about 32 MiB.
const maxDryRuns = 1 << 20

// victimCache keeps the results of preemption dry runs until their node changes.
type victimCache struct {
	seen      int     // position in the plane's change log
	clock     int64   // counts invalidations
	changedAt []int64 // by node
	wordAt    []int64 // the latest changedAt of each 64 nodes

	pods    [][]plugins.Victim // by node, most important first; empty if not known
	most    int32              // the longest of pods so far
	allowed []int32            // by disruption budget: disruptions allowed
	runs    map[preemptor]*dryRuns

	// Scratch of one dry run.
	lower     []plugins.Victim
	remaining []int32
	trial     trial

	tried int // dry runs, for tests of growth
}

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

	// By node. Only a pod whose priority is above the threshold can preempt there, at that cost.
	thresholds []int32
	costs      []plugins.PreemptionCost

	lowest []int32 // the lowest threshold of each 64 nodes
}

func newVictimCache(v sim.View) victimCache {
	n := len(v.Cluster().Nodes)
	return victimCache{seen: -1, changedAt: make([]int64, n), wordAt: make([]int64, (n+63)/64),
		pods: make([][]plugins.Victim, n), allowed: make([]int32, len(v.Budgets())), runs: map[preemptor]*dryRuns{}}
}

// invalidate forgets a node's pods and results.
func (c *victimCache) invalidate(node int32) {
	c.clock++
	c.changedAt[node], c.wordAt[node>>6], c.pods[node] = c.clock, c.clock, c.pods[node][:0]
}

// sync invalidates the nodes that changed, and those on which a changed budget may run out.
func (c *victimCache) sync(v sim.View) {
	changed, now, ok := v.Changes(sim.Physical, c.seen)
	c.seen = now
	for _, node := range changed {
		c.invalidate(node)
	}
	for node := 0; !ok && node < len(c.pods); node++ {
		c.invalidate(int32(node))
	}
	for b, before := range c.allowed {
		c.allowed[b] = v.DisruptionsAllowed(int32(b))
		least := min(before, c.allowed[b])
		if before == c.allowed[b] || least >= c.most {
			continue
		}
		covered := func(p plugins.Victim) bool { return slices.Contains(v.BudgetsOf(p.Job), int32(b)) }
		for node, pods := range c.pods {
			if len(pods) > int(least) && slices.ContainsFunc(pods, covered) {
				c.invalidate(int32(node))
			}
		}
	}
}

// dryRunsOf returns the results for a pod, with the nodes that changed marked as stale.
func (k *binder) dryRunsOf(v sim.View, pod int32) *dryRuns {
	c, w := &k.victims, k.request(v, pod)
	c.sync(v)
	key, nodes, words := preemptor{w.Shape, order.Highest}, len(c.pods), len(c.wordAt)
	if len(c.allowed) > 0 {
		key.priority = k.priorityOf(pod)
	}
	r := c.runs[key]
	if r == nil {
		if len(c.runs)*nodes > maxDryRuns {
			clear(c.runs)
		}
		r = &dryRuns{preemptor: key, resolvable: make([]uint64, words), stale: make([]uint64, words), nominated: make([]uint64, words),
			thresholds: make([]int32, nodes), costs: make([]plugins.PreemptionCost, nodes), lowest: make([]int32, words)}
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
	first := int32(word << 6)
	for stale := r.stale[word]; stale != 0; stale &= stale - 1 {
		node := first + int32(bits.TrailingZeros64(stale))
		r.thresholds[node], r.costs[node] = order.Highest, plugins.PreemptionCost{}
		nominated := v.Nominated(node)[topology.Pods] > 0
		setBit(r.nominated, node, nominated)
		pods := k.podsOn(v, node)
		if len(pods) == 0 || !hasBit(r.resolvable, node) {
			continue
		}
		lowest := pods[len(pods)-1].Priority
		if nominated {
			r.thresholds[node] = lowest
			continue
		}
		s, ok := k.selectVictimsOnNode(v, pod, node, r.priority, nil)
		switch {
		case len(s.Victims) > 0:
			r.thresholds[node], r.costs[node] = s.Victims[0].Priority, s.Cost()
		case ok: // only terms can need victims here
			r.thresholds[node] = lowest
		}
	}
	r.stale[word] = 0
	r.lowest[word] = slices.Min(r.thresholds[first:min(int(first)+64, len(r.thresholds))])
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

// lowerPriorityPods lists a node's bound and terminating pods below a priority, most important
// first. The caller may change the list, which is valid until the next call.
func (k *binder) lowerPriorityPods(v sim.View, node, priority int32) []plugins.Victim {
	c, pods := &k.victims, k.podsOn(v, node)
	for len(pods) > 0 && pods[0].Priority >= priority {
		pods = pods[1:]
	}
	c.lower = append(c.lower[:0], pods...)
	return c.lower
}

// podsOn returns the possible victims on a node, most important first. The caller must not change them.
func (k *binder) podsOn(v sim.View, node int32) []plugins.Victim {
	c := &k.victims
	if len(c.pods[node]) == 0 {
		c.pods[node] = k.appendPods(c.pods[node], v, node)
		c.most = max(c.most, int32(len(c.pods[node])))
	}
	return c.pods[node]
}

// appendPods lists the possible victims on a node. A Placer has no terminating ones, because its
// caller goes on as if the victims were gone.
func (k *binder) appendPods(pods []plugins.Victim, v sim.View, node int32) []plugins.Victim {
	ofPlacer := k.removed != nil
	for _, p := range v.PodsOn(node) {
		j, set := v.JobOf(p), v.SetOf(p)
		if k.removed[p] || !ofPlacer && !k.onNodes.Has(j) { // an Admitter has bound the latter
			continue
		}
		pods = append(pods, plugins.Victim{Pod: p, Job: j, Started: v.BoundAt(p),
			Request: *v.PodRequest(set), GPUs: v.GPUsOf(p), Milli: v.Ask(set).Milli})
	}
	if !ofPlacer && v.Releasing(node)[topology.Pods] > 0 {
		v.EachTerminating(func(l *sim.TerminatingPod) {
			if l.Node == node {
				pods = append(pods, plugins.Victim{Pod: l.Pod, Job: l.Job, Started: l.BoundAt, Leaving: true,
					Request: l.Request, GPUs: l.GPUs, Milli: l.Milli})
			}
		})
	}
	for i := range pods {
		pods[i].Node, pods[i].Priority = node, v.Template(pods[i].Job).PriorityOfPods()
	}
	slices.SortStableFunc(pods, plugins.MoreImportant)
	return pods
}

func hasBit(set []uint64, i int32) bool { return set[i>>6]>>(i&63)&1 == 1 }

func setBit(set []uint64, i int32, on bool) {
	if set[i>>6] &^= 1 << (i & 63); on {
		set[i>>6] |= 1 << (i & 63)
	}
}

// nthBit returns the member of a bit set that has n members before it.
func nthBit(set []uint64, n int) int32 {
	i := 0
	for ; n >= bits.OnesCount64(set[i]); i++ {
		n -= bits.OnesCount64(set[i])
	}
	word := set[i]
	for range n {
		word &= word - 1
	}
	return int32(i<<6 + bits.TrailingZeros64(word))
}

// wordsFrom yields the words of a bit set with their indexes, in circular order from a position on.
// The word of that position comes twice: first with its members from there, and last with the rest.
func wordsFrom(set []uint64, from int32) iter.Seq2[int, uint64] {
	return func(yield func(int, uint64) bool) {
		before, i := uint64(1)<<(from&63)-1, int(from>>6)
		for step := range len(set) + 1 {
			word := set[i]
			if step == 0 {
				word &^= before
			} else if step == len(set) {
				word &= before
			}
			if word != 0 && !yield(i, word) {
				return
			}
			i++
			if i == len(set) {
				i = 0
			}
		}
	}
}
