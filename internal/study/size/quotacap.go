package size

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// A quotaCap says that Kueue cannot admit jobs to all GPUs of a cluster. Both figures are in GPUs.
type quotaCap struct{ quota, cluster float64 }

// quotaCapOf returns nil unless the first policy is Kueue, and the quotas add up to less than the cluster.
func quotaCapOf(s *scenario.Scenario) *quotaCap {
	if name := s.Policies[0].Name; name != "gang" && name != "gang-topology" {
		return nil
	}
	total, isLimit := totalGPUQuota(s.Config)
	capacity := hardware.NewService(s.Config.Cluster, s.Config.Spares).Total()[topology.GPU]
	// Quotas that follow the cluster are each rounded, which can leave a few GPUs over.
	isRounding := s.Parsed().Scale.GrowsQuotas() && capacity-total < int64(len(s.Config.Queues))*topology.Milli
	if !isLimit || total >= capacity || isRounding {
		return nil
	}
	return &quotaCap{float64(total) / topology.Milli, float64(capacity) / topology.Milli}
}

// QuotasShutOutPools reports whether a scenario's quotas add up to no more than its owned GPUs, so that no job
// could be admitted to a further, rented one.
func QuotasShutOutPools(s *scenario.Scenario) bool {
	total, isLimit := totalGPUQuota(s.Config)
	return isLimit && total <= s.OwnedGPUs()
}

// totalGPUQuota returns the nominal milli-GPUs of all queues and cohorts. They limit nothing if some queue
// admits GPUs without quota.
func totalGPUQuota(c *sim.Config) (total int64, isLimit bool) {
	add := func(groups []quota.Group) (covers bool) {
		for _, g := range groups {
			covers = covers || g.Covers[topology.GPU]
			for _, f := range g.Flavors {
				total += f.Quota[topology.GPU].Nominal
			}
		}
		return covers
	}
	isLimit = true
	for i := range c.Queues {
		covers := add(c.Queues[i].Resolved())
		isBlocked := c.Check.BlockUndeclared && c.Queues[i].Name != workload.OutsideKueue
		isLimit = isLimit && (covers || isBlocked)
	}
	for i := range c.Cohorts {
		add(c.Cohorts[i].Groups)
	}
	return total, isLimit && total > 0
}

func (c *quotaCap) sentence() string {
	return fmt.Sprintf("The quotas must grow too: they add up to %s GPUs, so Kueue would never use all %s at once. "+
		"--set scale.quotas=proportional sizes the cluster with quotas that follow it.", text.Number(c.quota, 0), text.Number(c.cluster, 0))
}
