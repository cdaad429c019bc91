package compare

import (
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// fewestReplays is the number of replays of each side from which their variation is judged.
const fewestReplays = 5

// pairReplays pairs the replays that share their seed and jitter. A seed that repeats both runs of another adds no
// evidence, and so no pair. It returns nil if the sides have different numbers of replays.
func pairReplays(before, after *Version) (pairs [][2]metrics.Replay) {
	was, is := before.replays(), after.replays()
	if len(was) != len(is) {
		return nil
	}
	isSeen := map[[2]string]bool{}
	for i := range was {
		digests := [2]string{was[i].Digest, is[i].Digest}
		if !isSeen[digests] {
			pairs = append(pairs, [2]metrics.Replay{was[i], is[i]})
		}
		isSeen[digests] = true
	}
	return pairs
}

// largestRise returns the upper end of the 95 % confidence interval of a metric's mean change, or nil if the replays
// are too few or lack the metric.
func largestRise(metric string, pairs [][2]metrics.Replay) *float64 {
	if len(pairs) < fewestReplays {
		return nil
	}
	var changes []float64
	for _, pair := range pairs {
		was, wasKnown := pair[0].Metrics.Get(metric)
		is, isKnown := pair[1].Metrics.Get(metric)
		if !wasKnown || !isKnown {
			return nil
		}
		changes = append(changes, is-was)
	}

	mean, standardError := stats.MeanError(changes)
	return new(mean + float64(studentsT(len(changes)-1)*standardError))
}

// studentsT approximates the 97.5 % quantile of Student's t distribution, within 0.01 from four degrees of freedom on.
func studentsT(degrees int) float64 {
	n := float64(degrees)
	return 1.96 + 2.37/n + 3.6/(n*n)
}
