package kueue

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/policies/internal/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Diagnose says why CanEver refuses a job or that a hook holds it, for the engine's verdict. It returns "" for other jobs.
func (k *admitter) Diagnose(v sim.View, j int32) string {
	if !v.NeverFits(j) && k.isAside(k.workloadOf(j)) {
		return "the policy's HoldUntil holds it"
	}
	if !v.NeverFits(j) || k.CanEver(v, j) {
		return ""
	}
	why := k.exceededQuota(v, j)
	for s, last := v.SetsOf(j); s < last && why == "" && k.placer != nil; s++ {
		why = k.placer.whyNever(v, j, s)
	}
	switch {
	case why != "":
		return why
	case !k.canEver(v, j):
		return "no single flavor of its ClusterQueue has both the quota and the nodes for it"
	}
	return "topology-aware scheduling finds no nodes for all its PodSets together, even on the empty cluster"
}

// exceededQuota names a resource of which a job needs more than all flavors of its queue give.
func (k *admitter) exceededQuota(v sim.View, j int32) string {
	tree, queue := v.Quota(), v.Queue(j)
	need := make([]int64, quota.Resources+len(tree.Extended()))
	sets := k.podSets(v, j)
	first, last := v.SetsOf(j)
	for s := first; s < last; s++ {
		v.AnyChoice(s, func(flavors uint64) bool {
			if v.Flavors() == 0 {
				flavors = 1
			}
			for _, it := range usageOf(tree, queue, &sets[s-first], int64(k.fewestAdmitted(v, s)), flavors) {
				need[tree.Resource(it.FR)] += it.Amount
			}
			return true // the amounts are the same in every flavor
		})
	}
	for resource, amount := range need {
		var most int64
		for flavor := range int32(tree.Flavors()) {
			most += min(amount, tree.Potential(queue, tree.Of(flavor, resource)))
		}
		if most < amount {
			return obstacle.Quota(v, j, resource, amount, most)
		}
	}
	return ""
}

// whyNever says why a PodSet alone has no topology assignment on the empty cluster, or returns "".
func (p *placer) whyNever(v sim.View, j, s int32) string {
	if p.canEverHave(v, j, s) {
		return ""
	}
	p.fewest = p.partial
	defer func() { p.fewest = false }()
	r, err := p.request(v, j, s)
	if err != nil {
		return err.Error()
	}
	pods := text.Count(int(r.Count), "pod")
	if !r.FillsSlices() {
		return fmt.Sprintf("its %s are not a multiple of the slice size %d", pods, r.Layers[0].Size)
	}
	why := ""
	if r.Mode == workloads.TopologyRequired {
		why = obstacle.Domain(v, v.Shape(s), v.PodRequest(s)[topology.GPU], r.Count, r.Level)
	}
	if room := v.Total(sim.Empty, v.Shape(s)); why == "" && room < int64(r.Count) {
		why = fmt.Sprintf("topology-aware scheduling assigns nodes to all its %s, and the cluster has room for %d", pods, room)
	}
	if why == "" && r.NLayers > 0 {
		why = fmt.Sprintf("its %s do not fit in slices of %d, each in one %s", pods, r.Layers[0].Size, v.Cluster().Levels[r.Layers[0].Level])
	}
	return cmp.Or(why, "topology-aware scheduling finds no nodes for its "+pods+", even on the empty cluster")
}
