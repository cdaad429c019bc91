package record

import (
	"math"

	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// This file compares the wait of the highest tier. The lower tiers have most of the waiting, so a replay can match the waits of all
// jobs although it lacks the limits at which the highest one waits.

const (
	// fewestTierJobs leaves five jobs above the p95 wait. That of a smaller tier is chance.
	fewestTierJobs = 100
	// leastTierGap is in seconds. A replay that is off by minutes lowers no match, since the grade decides purchases.
	leastTierGap = 3600
)

// recordedTopTier is nil unless the jobs form tiers, and the highest has enough recorded waits.
func recordedTopTier(s *scenario.Scenario) *metrics.TierWait {
	if s.Tiers() == nil {
		return nil
	}
	top := s.Tiers()[0]

	waits := recordedWaitsByPriority(s)[top.Priority]
	if len(waits) < fewestTierJobs {
		return nil
	}
	return &metrics.TierWait{Tier: top, P95: new(Statistic("p95", waits))}
}

// p95MetricOf returns the name of the metric with the p95 wait of a tier.
func p95MetricOf(t tier.Tier) string {
	return string(metrics.ByPriority) + "." + t.Number() + "." + MetricOf("p95")
}

// compareTopTier sets the waits of the highest tier from a run of s.
func (r *Record) compareTopTier(s *scenario.Scenario, run *sim.Result) {
	r.recordedTop, r.simulatedTop = recordedTopTier(s), nil
	if r.recordedTop == nil {
		return
	}

	name := p95MetricOf(r.recordedTop.Tier)
	if f := waitsBesideRecord(run, []string{name}, r.fewestGPUs)[name]; f.hasSimulated {
		r.simulatedTop = &metrics.TierWait{Tier: r.recordedTop.Tier, P95: &f.simulated}
	}
}

// adoptTopTier serves a changed cluster, whose own run says nothing about the match. The wait is unknown if that lacks it.
func (r *Record) adoptTopTier(m *file.Match) {
	r.simulatedTop = nil
	if r.recordedTop == nil {
		return
	}

	if stored, isStored := m.Today[p95MetricOf(r.recordedTop.Tier)]; isStored {
		r.simulatedTop = &metrics.TierWait{Tier: r.recordedTop.Tier, P95: new(float64(stored) / 1e9)}
	}
}

// missedTier returns the highest tier if its wait in a run is off twofold, and otherwise nil.
func (recorded Waits) missedTier(run Waits) *metrics.MissedTier {
	logged, replayed := recorded.topTier, run.topTier
	if logged == nil || replayed == nil || logged.Priority != replayed.Priority {
		return nil
	}
	if !isOffTwofold(logged.P95, replayed.P95, Slack) || math.Abs(*logged.P95-*replayed.P95) < leastTierGap {
		return nil
	}
	return &metrics.MissedTier{Tier: logged.Tier, RecordedSeconds: *logged.P95, ReplaySeconds: *replayed.P95}
}
