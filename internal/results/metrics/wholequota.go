package metrics

import (
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// QuotaIsCluster reports whether a queue, with what it may borrow, can get all that a cluster has of each resource.
func QuotaIsCluster(tree *quota.Tree, queue int32, cluster topology.Resources) bool {
	for resource, total := range cluster {
		var limit int64
		for fr := quota.FR(resource); int(fr.Flavor()) < tree.Flavors(); fr += quota.Resources {
			limit += min(tree.Potential(queue, fr), total)
		}
		if tree.Lists(queue, resource) && limit < total {
			return false
		}
	}
	return true
}

func everyQuotaIsCluster(c *sim.Config) bool {
	tree := quota.NewTree(c.Queues, c.Cohorts)
	for queue := range int32(len(c.Queues)) {
		if !QuotaIsCluster(tree, queue, c.Cluster.Capacity()) {
			return false
		}
	}
	return c.Slurm == nil // its limits are no queue's quota
}
