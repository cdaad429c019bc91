package advise

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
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
	sizer := today.Sizer()
	settings := []setting{{"scale.quotas", "proportional"}}
	for pair := range slices.Chunk(sizer.To(today.Nodes()+added), 2) {
		settings = append(settings, setting{pair[0], pair[1]})
	}
	other := c.searchWith(settings...)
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
		Kinds:            sizer.Difference(today.Nodes() + added),
		GrowsQuotas:      HasQuotas(today.Scenario),
		WorkDelaySeconds: larger.replayed.delays().WorkSeconds,
		JobDelaySeconds:  larger.replayed.delays().JobSeconds,
		BusyShare:        larger.replayed.value("window.utilisation"),
	}
	refusal, err := size.RefusalOfGain(c.search.ctx, study.EvaluatorOf(today.Scenario), today.Policies[0].Label, c.search.AcceptLoad)
	if err != nil {
		return nil, err
	}
	if refusal != nil {
		more.CannotTell = refusal.Because
	}
	if !today.Today().IsKnown() || !record.CanAudit(today.Scenario) {
		return more, nil
	}

	// The correction by the record needs the wait of each job, which no trial keeps.
	outcomes, err := study.Run(c.search.ctx, today.Config, study.Choices(today.Scenario), study.Options{NoTimeline: true})
	if err != nil {
		return nil, err
	}
	more.RealP95 = record.RealP95(today.Scenario, outcomes[0], larger.replayed.value(record.MetricOf("p95")))
	return more, nil
}
