package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// resolveResourceQuotas returns the queues that have a ResourceQuota. Pending pods count against one, so even a quota of the
// whole cluster refuses pods. A queue therefore gets none if its quota only stands for the cluster.
func resolveResourceQuotas(f *file.File, c *sim.Config) (limited []int32) {
	if !file.Or(f.ResourceQuotas, false) {
		return nil
	}

	tree := quota.NewTree(c.Queues, c.Cohorts)
	capacity := hardware.NewService(c.Cluster, c.Spares).Total()
	for queue := range int32(len(c.Queues)) {
		given := lists.Find(f.Queues, func(q *file.Queue) bool { return q.Name == c.Queues[queue].Name })
		isStated := given != nil && !given.Unlimited && (given.Quota != nil || given.ResourceGroups != nil)
		isSetLater := slices.ContainsFunc(c.Calendar, func(e sim.CalendarEntry) bool { return e.Do == sim.DoSetQuota && e.Queue == queue })
		if isStated || isSetLater || !needs.QuotaIsCluster(tree, queue, capacity) {
			limited = append(limited, queue)
		}
	}
	return limited
}

// HasResourceQuotas reports whether a policy of the scenario keeps the quotas of the queues as ResourceQuotas.
func (s *Scenario) HasResourceQuotas(c *PolicyChoice) bool {
	return len(s.Config.ResourceQuotas) > 0 && c.IsKubeSchedulerAlone()
}

// UnassignedGPUs returns the milli-GPU that no queue's field quota covers, on the cluster for which the quotas were stated.
func (s *Scenario) UnassignedGPUs() int64 { return unassignedGPUs(s.Parsed(), s.listedGPUs) }

func unassignedGPUs(f *file.File, listedGPUs int64) int64 {
	rest := listedGPUs
	if f.Scale.BaseGPUs > 0 {
		rest = int64(f.Scale.BaseGPUs) * topology.Milli
	}

	for _, q := range f.Queues {
		if q.Quota != nil && !q.RunsOnIdleGPUs() {
			rest -= min(rest, int64(file.Or(q.Quota.GPU, 0)))
		}
	}
	return rest
}
