package kueue

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// everKey identifies the jobs for which CanEver gives the same result.
type everKey struct {
	queue, class int32
	barrier      string
}

// CanEver implements sim.Admitter. It returns false only if admission is certainly impossible.
func (k *admitter) CanEver(v sim.View, j int32) bool {
	if k.passThrough {
		return true
	}
	if v.Stopped(j) {
		return false
	}
	key := everKey{v.Queue(j), k.classes.of(v, j), barrierKey(v, j)}
	can, known := k.ever[key]
	if !known {
		can = k.canEver(v, j) && (k.placer == nil || k.placer.canEver(v, j) || flavorAddsNodes(v, j))
		k.ever[key] = can
	}
	return can
}

// fewestBound returns how many pods of a PodSet need nodes at once. Roles can make that fewer than
// Kueue admits.
func fewestBound(v sim.View, j, s int32) int32 {
	first, _ := v.SetsOf(j)
	return min(minPods(v, s), podsets.FewestAtOnce(v.Template(j), int(s-first)))
}

// barrierKey encodes the PodSets whose roles need fewer pods than Kueue admits. It is "" for most jobs.
func barrierKey(v sim.View, j int32) string {
	var key []byte
	first, last := v.SetsOf(j)
	for s := first; s < last; s++ {
		if n := fewestBound(v, j, s); n != minPods(v, s) {
			key = fmt.Appendf(key, "%d:%d,", s-first, n)
		}
	}
	return string(key)
}

// fewestAdmitted returns the smallest count with which Kueue admits a PodSet.
func (k *admitter) fewestAdmitted(v sim.View, s int32) int32 {
	if k.partial {
		return minPods(v, s)
	}
	return v.Count(s)
}

// flavorAddsNodes reports whether the tolerations of a flavor let a job onto further nodes. A
// placement that fails without flavors then proves nothing.
func flavorAddsNodes(v sim.View, j int32) bool {
	for s, last := v.SetsOf(j); s < last; s++ {
		for n := range int32(len(v.Cluster().Nodes)) {
			fits := func(uint64) bool { return v.Fitting(sim.Empty, s, n) > 0 }
			if len(v.Cluster().Nodes[n].Taints) > 0 && !fits(0) && v.AnyChoice(s, fits) {
				return true
			}
		}
	}
	return false
}

// canEver reports whether, on an empty cluster, each PodSet has flavors with quota and nodes for
// its minimum count, and the PodSets with only one choice of flavors fit the quota together.
func (k *admitter) canEver(v sim.View, j int32) bool {
	var all []quota.Item
	sets := k.podSets(v, j)
	first, last := v.SetsOf(j)
	for s := first; s < last; s++ {
		n := k.fewestAdmitted(v, s)
		set := &sets[s-first]
		if !listed(v, v.Queue(j), set) {
			return false
		}
		usage := func(flavors uint64) []quota.Item { return usageOf(v.Quota(), v.Queue(j), set, int64(n), flavors) }
		choices, choice := k.choicesOf(v, j, s, usage)
		if choices == 0 {
			return false
		}
		if choices == 1 {
			all = append(all, usage(choice)...)
		}
	}
	return coveredEver(v, v.Queue(j), all)
}

// choicesOf counts a PodSet's feasible choices of flavors, up to 2, and returns the last. A job may
// run with fewer pods than it needs quota for.
func (k *admitter) choicesOf(v sim.View, j, s int32, usage func(flavors uint64) []quota.Item) (count int, choice uint64) {
	v.AnyChoice(s, func(flavors uint64) bool {
		if v.Flavors() == 0 {
			flavors = 1
		}
		if coveredEver(v, v.Queue(j), usage(flavors)) && v.Room(sim.Empty, s, v.AssignedFlavors(s)) >= int64(fewestBound(v, j, s)) &&
			(k.placer == nil || k.placer.canEverHave(v, j, s)) {
			count, choice = count+1, flavors
		}
		return count == 2
	})
	return count, choice
}

// coveredEver reports whether the items fit a queue when no quota is in use.
func coveredEver(v sim.View, q int32, items []quota.Item) bool {
	sums := make([]int64, v.Quota().FRs())
	for _, it := range items {
		if sums[it.FR] += it.Amount; sums[it.FR] > v.Quota().Potential(q, it.FR) {
			return false
		}
	}
	return true
}
