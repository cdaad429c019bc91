package record

import (
	"context"
	"math"

	"github.com/gangplan/gangplan/internal/model/userlimit"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/topology"
)

// limitFactors are the multiples of a user's limit that TryHigherLimit runs, in rising order.
var limitFactors = []float64{1.5, 2, 3}

// TryHigherLimit looks for a better value of the GPU limit that causes a log's p95 wait, but protects the other users.
// That is for a limit which the replay lacks. It sets Raised of that limit if it finds one. label is today's policy, and waiting may be nil. The error is that of a run.
func TryHigherLimit(ctx context.Context, s *scenario.Scenario, label string, waiting *metrics.RecordedWaiting) error {
	if waiting == nil || s.StatesLimits() || s.Parsed().UserLimits != nil {
		return nil
	}
	limit := waiting.ProtectingLimit()
	if limit == nil || limit.GPUs == 0 {
		return nil
	}

	// 1. The limit is a guess, so a run with it must have the recorded p95 wait.
	recorded := waiting.Detail.P95Seconds
	today, err := runWithLimit(ctx, s, label, limit.Names, limit.GPUs)
	if today == nil || MatchOf(Error([]Pair{{recorded, today.P95Seconds}})) == Poor {
		return err
	}

	// 2. Take the first higher limit that clearly shortens that wait. Go further while that holds, and the others are not harmed.
	best := recorded
	clusterGPUs := float64(scenario.InService(s.Config).Total()[topology.GPU]) / topology.Milli
	for _, factor := range limitFactors {
		gpus := math.Ceil(factor * limit.GPUs)
		if gpus >= clusterGPUs {
			break
		}
		raised, err := runWithLimit(ctx, s, label, limit.Names, gpus)
		if raised == nil {
			return err
		}

		// The record corrects both waits, but never in favour of the change.
		raised.OthersP95Seconds = *limit.OthersP95Seconds + max(0, raised.OthersP95Seconds-today.OthersP95Seconds)
		raised.P95Seconds *= max(1, recorded/max(1, today.P95Seconds))
		if limit.Raised != nil && limit.HarmsOthers(raised.OthersP95Seconds) {
			break
		}
		if (Pair{best, raised.P95Seconds}).TooShort() {
			limit.Raised, best = raised, raised.P95Seconds
		}
	}
	return nil
}

// FindBurst returns the burst that has most of the waiting of a log, if the other users waited little, or a limit for its user
// halves their p95 wait. Otherwise the cluster lacks nodes without it too, and the result is nil. label is today's policy. The error is that of a run.
func FindBurst(ctx context.Context, s *scenario.Scenario, label string) (burst *metrics.RecordedBurst, err error) {
	const halfHour = 1800
	a := Audit(s)
	burst = a.Burst()
	if burst == nil || burst.OthersP95Seconds <= halfHour {
		return burst, nil
	}

	if !s.StatesLimits() && s.Parsed().UserLimits == nil {
		burst.Limit, err = limitForBurst(ctx, s, label, burst)
	}
	othersWaitLittle := burst.OthersP95Seconds <= min(LongWait, a.P95()/3)
	if burst.Limit == nil && !othersWaitLittle {
		return nil, err
	}
	return burst, err
}

// limitForBurst returns the highest limit that halves the p95 wait of the other users, or nil.
func limitForBurst(ctx context.Context, s *scenario.Scenario, label string, burst *metrics.RecordedBurst) (*metrics.RaisedLimit, error) {
	clusterGPUs := float64(scenario.InService(s.Config).Total()[topology.GPU]) / topology.Milli
	today, err := runWithLimit(ctx, s, label, []string{burst.User}, clusterGPUs)
	if today == nil || MatchOf(Error([]Pair{{burst.OthersP95Seconds, today.OthersP95Seconds}})) == Poor {
		return nil, err
	}

	for _, share := range []float64{0.5, 0.25} {
		limited, err := runWithLimit(ctx, s, label, []string{burst.User}, math.Ceil(share*clusterGPUs))
		if limited == nil {
			return nil, err
		}

		// The record corrects that wait, but never in favour of the change.
		limited.OthersP95Seconds += max(0, burst.OthersP95Seconds-today.OthersP95Seconds)
		if 2*limited.OthersP95Seconds < burst.OthersP95Seconds {
			return limited, nil
		}
	}
	return nil, nil
}

// runWithLimit gives each of some users a limit, and returns the simulated waits. The others are all but the first user. The result
// is nil if some job then never starts, or there are no others.
func runWithLimit(ctx context.Context, s *scenario.Scenario, label string, users []string, gpus float64) (*metrics.RaisedLimit, error) {
	limits := file.UserLimits{AtMost: map[string]file.Milli{}}
	for _, user := range users {
		limits.AtMost[user] = file.Milli(milliOf(gpus))
	}
	limited, err := ScenarioWith(s, "userLimits", file.Block(limits))
	if err != nil {
		return nil, err
	}
	if err := limited.Select([]string{label}); err != nil {
		return nil, err
	}

	outcomes, err := study.Run(ctx, limited.Config, study.Choices(limited), study.Options{OnlyDelays: true, IsKept: true})
	if err != nil {
		return nil, err
	}
	var all, others []float64
	for _, job := range samplesOf(outcomes[0].Result) {
		if job.simulated < 0 {
			return nil, nil
		}
		all = append(all, job.simulated)
		if userlimit.UserOf(limited.Config.Template(job.job)) != users[0] {
			others = append(others, job.simulated)
		}
	}
	if others == nil {
		return nil, nil
	}
	return &metrics.RaisedLimit{GPUs: gpus, P95Seconds: Statistic("p95", all), OthersP95Seconds: Statistic("p95", others)}, nil
}
