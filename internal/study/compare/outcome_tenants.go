package compare

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// tenantSignificance is the chance that any of a log's tenants seems to lose, if an edit is only another draw of the ties.
const tenantSignificance = 0.05

// tenants compares the jobs of each tenant, by name. It leaves out a tenant whose jobs are those of one queue, since the
// queue is judged already.
func (f *fates) tenants() (all []gate.Tenant) {
	names, groups := lists.Keyed(f.outsideGainingQueues(), func(m fate) string { return f.before.Configs[m.seed].Template(m.job).Tenant })
	if len(names) < 2 {
		return nil
	}
	slices.Sort(names)

	jobsInQueue := map[string]int{}
	for _, m := range f.ofJob {
		jobsInQueue[m.queue]++
	}

	for _, name := range names {
		members := groups[name]
		queue := members[0].queue
		isWholeQueue := len(members) == jobsInQueue[queue] && !slices.ContainsFunc(members, func(m fate) bool { return m.queue != queue })
		if name != "" && !isWholeQueue {
			all = append(all, f.tenant(name, members, len(names)))
		}
	}
	return all
}

// tenant judges one of a number of tenants. Among many, some part their ranges by chance, so the bar rises with their number.
func (f *fates) tenant(name string, members []fate, tenants int) gate.Tenant {
	_, delay, _ := f.rank(members)
	deviation := math.Sqrt(f.before.varianceOfDelay(members) + f.after.varianceOfDelay(members))
	if math.Abs(delay.Rise()) <= deviationsAmong(tenants)*deviation {
		delay.Trend = gate.Steady
	}

	return gate.Tenant{
		Name:   name,
		Wait:   gate.Measure{Before: f.before.meanWait(members), After: f.after.meanWait(members)},
		Delay:  delay,
		Harmed: isHarmful(delay),
	}
}

// deviationsAmong returns the one-sided normal quantile of tenantSignificance, with Bonferroni's correction.
func deviationsAmong(tenants int) float64 {
	return math.Sqrt2 * math.Erfcinv(2*tenantSignificance/float64(tenants))
}

// varianceOfDelay returns that of some jobs' mean delay between the replays of a seed, in square seconds. It is 0 without replays.
//
// The variance of their mean would be too small. All replays share the log's coincidences, which an edit of the ties can
// decide the same way in each.
func (v *Version) varianceOfDelay(members []fate) float64 {
	var ofSeeds []float64
	for _, ofSeed := range lists.GroupBy(members, func(m fate) int { return m.seed }) {
		var delays []float64
		for _, jobs := range v.Jobs[ofSeed[0].seed] {
			if delay, isKnown := valuesOfJobs(jobs, ofSeed).Get(metrics.JobDelay); isKnown {
				delays = append(delays, delay)
			}
		}

		if len(delays) > 1 {
			_, standardError := stats.MeanError(delays)
			ofSeeds = append(ofSeeds, standardError*standardError*float64(len(delays)))
		}
	}
	return stats.Mean(ofSeeds)
}
