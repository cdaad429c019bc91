package size

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
)

// A quotaCap says that Kueue cannot admit jobs to all GPUs of a cluster. Both figures are in GPUs.
type quotaCap struct{ quota, cluster float64 }

// quotaCapOf returns nil unless the first policy is Kueue, and the quotas add up to less than the cluster.
func quotaCapOf(s *scenario.Scenario) *quotaCap {
	if name := s.Policies[0].Name; name != "gang" && name != "gang-topology" {
		return nil
	}
	total, isLimit := scenario.TotalGPUQuota(s.Config)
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
	total, isLimit := scenario.TotalGPUQuota(s.Config)
	return isLimit && total <= s.OwnedGPUs()
}

func (c *quotaCap) note() notice.Note {
	quota, cluster := text.Number(c.quota, 0), text.Number(c.cluster, 0)
	return notice.Doubt(quotasMustGrow, "The quotas must grow too: they add up to %s GPUs, so Kueue would never use all %s at once.", quota, cluster).
		WithRemedy(". ", "--set scale.quotas=proportional sizes the cluster with quotas that follow it").
		WithShort("The quotas must grow too: they cover %s of the %s GPUs. See --set scale.quotas=proportional.", quota, cluster)
}
