package advise

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// OnMoreNodes runs today's setup of a log on a quarter more nodes, with quotas that follow them. An answer can then say what that
// lever gives; how many to buy is for a plan to decide. The result is nil if the cluster cannot be scaled so. The error is that of a run.
func (c *Choice) OnMoreNodes() (*metrics.MoreNodes, error) {
	today := c.search.today
	scale := today.file.Scale
	factor := cmp.Or(scale.Cluster, 1)
	keepsQuotas := HasQuotas(today.Scenario) && !scale.GrowsQuotas() && (scale.Quotas != "" || factor != 1)
	if today.TraceFormat == "" || today.Nodes() < 1 || scale.Nodes != nil || keepsQuotas {
		return nil, nil
	}

	added := (today.Nodes() + 3) / 4
	factor = factor * float64(today.Nodes()+added) / float64(today.Nodes())
	other := c.searchWith(setting{"scale.cluster", fmt.Sprint(factor)}, setting{"scale.quotas", "proportional"})
	if other == nil {
		return nil, nil
	}
	larger := other.today
	if err := other.replay(other.replays, larger); err != nil {
		return nil, err
	}

	more := &metrics.MoreNodes{
		Added:            larger.Nodes() - today.Nodes(),
		IsMix:            len(today.Kinds()) > 1,
		GrowsQuotas:      HasQuotas(today.Scenario),
		WorkDelaySeconds: larger.replayed.delays().WorkSeconds,
		JobDelaySeconds:  larger.replayed.delays().JobSeconds,
	}
	if !today.Today().IsKnown() || !record.CanAudit(today.Scenario) {
		return more, nil
	}

	// The correction by the record needs the wait of each job, which no trial keeps.
	outcomes, err := study.Run(c.search.ctx, today.Config, study.Choices(today.Scenario), study.Options{})
	if err != nil {
		return nil, err
	}
	more.RealP95 = record.RealP95(today.Scenario, outcomes[0], larger.replayed.value(record.MetricOf("p95")))
	return more, nil
}
