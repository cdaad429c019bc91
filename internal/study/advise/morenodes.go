package advise

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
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

	more, larger, err := c.betterPurchase((today.Nodes() + 3) / 4)
	if larger == nil {
		return nil, err
	}
	more.GrowsQuotas = HasQuotas(today.Scenario)
	more.WorkDelaySeconds = larger.delays().WorkSeconds
	more.JobDelaySeconds = larger.delays().JobSeconds
	more.BusyShare = larger.value("window.utilisation")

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
	more.RealP95 = record.RealP95(today.Scenario, outcomes[0], larger.value(record.MetricOf("p95")))
	return more, nil
}

// betterPurchase adds some nodes in today's mix, or all of the GPU model whose jobs wait longest if that is clearly better. A mix
// can leave a short model without any new node, and would then suggest that nodes do not help. The trial is nil if there is none.
func (c *Choice) betterPurchase(added int) (*metrics.MoreNodes, *trial, error) {
	today := c.search.today
	sizer := today.Sizer()
	nodes := today.Nodes() + added

	// 1. Add to each kind of node.
	inMix, err := c.replayOn(sizer.To(nodes))
	if inMix == nil {
		return nil, nil, err
	}
	mix := &metrics.MoreNodes{Added: inMix.Nodes() - today.Nodes(), IsMix: len(today.Kinds()) > 1, Kinds: sizer.Difference(nodes)}

	// 2. Add to the model that is still the shortest, unless its nodes are of several kinds.
	short := clusters.KindsOfModel(longestWaiting(inMix.replayed.run.ModelLoads), today.Kinds())
	if len(short) != 1 {
		return mix, inMix.replayed, nil
	}
	kind := short[0]
	ofModel, err := c.replayOn(sizer.ToKinds(map[string]int{kind.Name: kind.Nodes + added}))
	if err != nil {
		return nil, nil, err
	}

	// 3. Keep the mix unless it is clearly behind.
	isBetter := ofModel != nil && ranking.ClearlyLonger(inMix.replayed.delays().WorkSeconds, ofModel.replayed.delays().WorkSeconds)
	if !isBetter {
		return mix, inMix.replayed, nil
	}
	return &metrics.MoreNodes{Added: added, Kinds: "all " + kind.Words()}, ofModel.replayed, nil
}

// replayOn replays today's setup on the size that some pairs of a Sizer give. It returns nil if that size is invalid.
func (c *Choice) replayOn(pairs []string) (*option, error) {
	settings := []setting{{"scale.quotas", "proportional"}}
	for pair := range slices.Chunk(pairs, 2) {
		settings = append(settings, setting{pair[0], pair[1]})
	}
	other := c.searchWith(settings...)
	if other == nil {
		return nil, nil
	}
	if err := other.replay(other.replays, other.today); err != nil {
		return nil, err
	}
	return other.today, nil
}

// longestWaiting returns the GPU model with the longest p95 wait, or "" for a cluster of one model.
func longestWaiting(loads metrics.ModelLoads) (model string) {
	longest := 0.0
	for _, l := range loads {
		if l.GPUs > 0 && l.P95 != nil && *l.P95 > longest {
			model, longest = l.Name, *l.P95
		}
	}
	return model
}
