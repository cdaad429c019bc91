package ranking

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the rule by which one of several teams clearly gains or loses. The gate and the what-ifs both use it.

// teamSignificance is the chance that any of a site's teams seems to lose, if a change is only another draw of the ties.
const teamSignificance = 0.05

// LowerDelayOfTeam returns the side under which the jobs of one of a number of teams have a clearly lower job delay. The
// candidates measure only those jobs.
//
// The delay must be lower by the rule of any comparison. Among many teams, some meet that rule by chance, so the difference must
// also exceed the variation between the replays by a factor that rises with the number of teams.
func LowerDelayOfTeam(a, b *Candidate, teams int) Side {
	side, _ := lowerDelay(metrics.JobDelay, a, b)
	gap := math.Abs(a.Amount(metrics.JobDelay) - b.Amount(metrics.JobDelay))
	if gap <= deviationsAmong(teams)*math.Sqrt(a.varianceOfJobDelay()+b.varianceOfJobDelay()) {
		return Neither
	}
	return side
}

// deviationsAmong returns the one-sided normal quantile of teamSignificance, with Bonferroni's correction.
func deviationsAmong(teams int) float64 {
	return math.Sqrt2 * math.Erfcinv(2*teamSignificance/float64(teams))
}

// varianceOfJobDelay returns that between the replays of a seed, in square seconds. It is 0 without replays.
//
// The variance of their mean would be too small. All replays share the log's coincidences, which an edit of the ties can
// decide the same way in each.
func (c *Candidate) varianceOfJobDelay() float64 {
	var ofSeeds []float64
	for _, r := range c.Runs {
		if delays := observations(metrics.JobDelay, r); len(delays) > 1 {
			_, standardError := stats.MeanError(delays)
			ofSeeds = append(ofSeeds, standardError*standardError*float64(len(delays)))
		}
	}
	return stats.Mean(ofSeeds)
}

// The replays of a log share its coincidences, such as a job that arrives just behind a large one. A few of those decide the
// delay of a team with under fewJobs, and a team with under fewestJobs has nothing else.
const fewJobs, fewestJobs = 30, 4

// mayBeCoincidence reports whether a change of a team's job delay lies within the differences between its own jobs. That is asked
// of a team with few jobs, and of any team if a side has only one replay.
func mayBeCoincidence(before, after metrics.Team, teams int) bool {
	jobs, hasReplays := min(before.Jobs, after.Jobs), before.JobDelays != nil && after.JobDelays != nil
	switch {
	case jobs == 0, jobs >= fewJobs && hasReplays: // a result without the count has no DelayError either
		return false
	case jobs < fewestJobs:
		return true
	}

	// The first terms of the Cornish-Fisher series turn the normal quantile into Student's.
	z, degrees := deviationsAmong(teams), float64(jobs-1)
	square := float64(z * z)
	factor := 1 + (square+1)/(4*degrees) + (float64(5*square*square)+float64(16*square)+3)/(96*degrees*degrees)
	standardError := math.Sqrt(float64(before.DelayError*before.DelayError) + float64(after.DelayError*after.DelayError))
	return math.Abs(*after.JobDelay-*before.JobDelay) <= z*factor*standardError
}
