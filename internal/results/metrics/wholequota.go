package metrics

import (
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

func everyQuotaIsCluster(c *sim.Config) bool {
	tree := quota.NewTree(c.Queues, c.Cohorts)
	for queue := range int32(len(c.Queues)) {
		if !needs.QuotaIsCluster(tree, queue, c.Cluster.Capacity()) {
			return false
		}
	}
	return c.Slurm == nil // its limits are no queue's quota
}
