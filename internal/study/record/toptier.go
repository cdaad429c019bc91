package record

import (
	"math"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// This file compares the wait of the highest tier. The lower tiers have most of the waiting, so a replay can match the waits of all
// jobs although it lacks the limits at which the highest one waits.

const (
	// fewestTierJobs leaves five jobs above the p95 wait. That of a smaller tier is chance.
	fewestTierJobs = 100
	// leastTierGap is in seconds. A replay that is off by minutes lowers no match, since the grade decides purchases.
	leastTierGap = 3600
)

// topTierAmong returns the p95 wait of the highest tier, from the seconds of its jobs. It is nil if those are too few.
func topTierAmong(s *scenario.Scenario, waits []float64) *metrics.TierWait {
	if len(waits) < fewestTierJobs {
		return nil
	}
	return &metrics.TierWait{Tier: s.Tiers()[0], P95: new(Statistic("p95", waits))}
}

func isOfTopTier(s *scenario.Scenario, j *workloads.Job) bool {
	return s.Tiers() != nil && j.Priority == s.Tiers()[0].Priority
}

// recordedTopTier is nil unless the jobs form tiers, and the highest has enough recorded waits.
func recordedTopTier(s *scenario.Scenario) *metrics.TierWait {
	if s.Tiers() == nil {
		return nil
	}

	var waits []float64
	for i := range s.Config.NumJobs() {
		if j := s.Config.Job(i); isOfTopTier(s, &j) && countsForTier(s, &j) {
			waits = append(waits, float64(j.RecordedQueueWait())/1e9)
		}
	}
	return topTierAmong(s, waits)
}

// simulatedTopTier is recordedTopTier for the same jobs in a run.
func simulatedTopTier(s *scenario.Scenario, run *sim.Result) *metrics.TierWait {
	if s.Tiers() == nil {
		return nil
	}

	var waits []float64
	for _, sample := range samplesOf(run) {
		if j := run.Config.Job(sample.job); isOfTopTier(s, &j) && countsForTier(s, &j) && sample.simulated >= 0 {
			waits = append(waits, sample.simulated)
		}
	}
	return topTierAmong(s, waits)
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
