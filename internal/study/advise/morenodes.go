package advise

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// OnMoreNodes runs today's setup of a log on a quarter more nodes, with quotas that follow them. An answer can then say what that
// lever gives; how many to buy is for a plan to decide. The result is nil if the cluster cannot be scaled so. The error is that of a run.
func (c *Choice) OnMoreNodes() (*metrics.MoreNodes, error) {
	today := c.search.today
	scale := today.File.Scale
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
	more.P95WaitSeconds = ranking.SideOf("", new(larger.as(""))).P95WaitSeconds
	more.BusyShare = larger.value("window.utilisation")

	refusal, err := size.RefusalOfGain(c.search.ctx, study.EvaluatorOf(today.Scenario), today.Policies[0].Label, c.search.AcceptLoad)
	if err != nil {
		return nil, err
	}
	if refusal != nil {
		more.CannotTell = refusal.Because
		more.LogExceedsCluster = refusal.Doubt == notice.LogExceedsCluster
	}
	isWhatIf := c.search.evaluator != nil && c.search.evaluator.WhatIf != nil // the recorded waits are then those of another cluster
	if isWhatIf || today.HasOtherPast() || !today.Today().IsKnown() || !record.CanAudit(today.Scenario) {
		return more, nil
	}

	// The correction by the record needs the wait of each job, which no trial keeps.
	outcomes, err := study.Run(c.search.ctx, today.Config, study.Choices(today.Scenario), study.Options{NoTimeline: true})
	if err != nil {
		return nil, err
	}
	more.RealP95, err = record.RealP95(c.search.ctx, today.Scenario, outcomes[0], larger.value(record.MetricOf("p95")))
	return more, err
}

// betterPurchase adds some nodes in today's mix, or all to the GPU model or the partition whose jobs wait longest if that is clearly
// better. A mix can leave those jobs without any new node, and would then suggest that nodes do not help. The trial is nil if there is none.
func (c *Choice) betterPurchase(added int) (*metrics.MoreNodes, *trial, error) {
	today := c.search.today
	sizer := today.Sizer()
	nodes := today.Nodes() + added

	// 1. Add to each kind of node.
	inMix, err := c.replayOn(sizer.To(nodes))
	if inMix == nil {
		return nil, nil, err
	}
	more := &metrics.MoreNodes{Added: inMix.Nodes() - today.Nodes(), IsMix: len(today.Kinds()) > 1, Kinds: sizer.Difference(nodes)}

	// 2. Find the model that is still the shortest, and the partition that is today.
	ofModel := kindOfShortModel(inMix.replayed.run.ModelLoads, today.Kinds())
	ofPartition, err := c.kindsOfShortPartition()
	if err != nil {
		return nil, nil, err
	}
	if slices.EqualFunc(ofModel, ofPartition, func(a, b clusters.Kind) bool { return a.Name == b.Name }) {
		ofPartition = nil
	}

	// 3. Add to each of those alone, and keep the earlier purchase unless it is clearly behind.
	best := inMix.replayed
	for _, short := range [][]clusters.Kind{ofModel, ofPartition} {
		if len(short) == 0 {
			continue
		}
		counts, words := addTo(short, added)
		other, err := c.replayOn(sizer.ToKinds(counts))
		if err != nil {
			return nil, nil, err
		}
		if other != nil && metrics.ClearlyLonger(best.delays().WorkSeconds, other.replayed.delays().WorkSeconds) {
			more, best = &metrics.MoreNodes{Added: added, Kinds: words}, other.replayed
		}
	}
	return more, best, nil
}

// addTo divides further nodes among some kinds in proportion. It returns the new count of each, and metrics.MoreNodes.Kinds.
func addTo(kinds []clusters.Kind, added int) (counts map[string]int, words string) {
	further := make([]int, len(kinds))
	for _, i := range clusters.InProportion(lists.Map(kinds, func(k clusters.Kind) int { return k.Nodes }), added) {
		further[i]++
	}

	counts = map[string]int{}
	var parts []string
	for i, k := range kinds {
		counts[k.Name] = k.Nodes + further[i]
		switch {
		case further[i] == added:
			parts = append(parts, "all "+k.Words())
		case further[i] > 0:
			parts = append(parts, fmt.Sprintf("%d %s", further[i], k.Words()))
		}
	}
	return counts, text.List(parts)
}

// replayOn replays today's setup on the size that some pairs of a Sizer give. It returns nil if that size is invalid.
func (c *Choice) replayOn(pairs []string) (*option, error) {
	settings := append([]levers.Setting{{Path: "scale.quotas", Value: "proportional"}}, levers.SettingsOf(pairs)...)
	other := c.searchWith(settings...)
	if other == nil {
		return nil, nil
	}
	if err := other.replay(other.replays, other.today); err != nil {
		return nil, err
	}
	return other.today, nil
}
