package kueue

import (
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// AdmittedWithoutRoom names a job that Kueue would have evicted for an admitted one, if the quota of GPUs did not exceed
// the nodes. It suggests no change: a lower quota evicts nothing, and an autoscaler may need the high one.
func (k *admitter) AdmittedWithoutRoom(v sim.View, j int32) []obstacle.Obstacle {
	if k.passThrough {
		return nil
	}
	for set, last := v.SetsOf(j); set < last; set++ {
		if v.Unbound(set) == 0 || v.PodRequest(set)[topology.GPU] == 0 {
			continue
		}
		rule, fr, isAbove := quotaAboveNodes(v, j, set)
		if !isAbove {
			continue
		}

		tree, own := v.Quota(), v.Queue(j)
		for _, holder := range holders.Of(v, set) {
			queue := v.Queue(holder)
			isExposed := queue == own || tree.Root(queue) == tree.Root(own) && tree.Exceeds(queue, []quota.FR{fr})
			isLower := v.Template(holder).Priority < v.Template(j).Priority
			if v.Charged(holder) && isExposed && isLower && mayEverEvict(v, j, holder) {
				rule.Holder, rule.LowerPriority = v.Job(holder).ID, true
				return []obstacle.Obstacle{rule}
			}
		}
	}
	return nil
}

// quotaAboveNodes compares the nominal quotas of GPUs in the flavor of a PodSet with the nodes of that flavor.
func quotaAboveNodes(v sim.View, j, set int32) (rule obstacle.Obstacle, fr quota.FR, isAbove bool) {
	tree, own := v.Quota(), v.Queue(j)
	var flavor int32
	for _, group := range tree.Groups(own) {
		for _, f := range group.Flavors {
			if group.Covers[topology.GPU] && v.AssignedFlavors(set)>>f.Flavor&1 == 1 {
				flavor = f.Flavor
			}
		}
	}
	fr = quota.Of(flavor, int(topology.GPU))

	var onNodes, ofAll int64
	for n := range int32(len(v.Cluster().Nodes)) {
		if !v.Unschedulable(n) && v.Offers(n, set, v.AssignedFlavors(set)) {
			onNodes += v.Cluster().Nodes[n].Allocatable[topology.GPU]
		}
	}
	for node := range int32(tree.Nodes()) {
		ofAll += tree.Nominal(node, fr)
	}

	object, most := "all queues together", ofAll
	if tree.Nominal(own, fr) > onNodes {
		object, most = "ClusterQueue "+tree.Name(own), tree.Nominal(own, fr)
	}
	limit := obstacle.NewLimit(int(topology.GPU), nil, most, 0, 0)
	limit.FlavorIndex, limit.OnNodes = flavor, float64(onNodes)/topology.Milli
	return obstacle.Obstacle{Rule: obstacle.QuotaAboveNodes, Object: object, Field: "nominalQuota", Limit: limit}, fr, ofAll > onNodes
}
