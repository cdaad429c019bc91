package kubescheduler

import (
	"iter"
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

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
	lowest    []int32 // of enoughBelow
	starts    []int64 // of enoughSince

	tried int // dry runs, for tests of growth
}

func newVictimCache(v sim.View) victimCache {
	n := len(v.Cluster().Nodes)
	return victimCache{seen: -1, changedAt: make([]int64, n), wordAt: make([]int64, (n+63)/64),
		pods: make([][]plugins.Victim, n), allowed: make([]int32, len(v.Budgets())), runs: map[preemptor]*dryRuns{}}
}

func (c *victimCache) hasBudgets() bool { return len(c.allowed) > 0 }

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
