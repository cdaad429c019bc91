package audit

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

// This file finds the limit that a site gives every user, although it may have raised that limit for a few who asked.

// commonLimitOf returns that limit, in GPUs or in running jobs. It has both if the log does not tell them apart. It is zero unless
// many users reached one peak, and few had more. clusterPeak is the most milli-GPU that all jobs had together.
//
// It only counts peaks. On a busy cluster a user also waits for many other reasons, so the waiting shows the limit of few users.
func commonLimitOf(users []*group, clusterPeak int64) (common usage) {
	// Users who each had most of the cluster may only have filled it, so they must also have been held there.
	hadRoom := func(g *group) bool { return 2*g.peak.gpus <= clusterPeak }
	gpus := commonPeakOf(users, func(g *group) (int64, bool) { return g.peak.gpus, g.sharesPeak && (hadRoom(g) || g.limitsGPUs) })
	jobs := commonPeakOf(users, func(g *group) (int64, bool) { return g.peak.jobs, g.peak.jobs > 1 && (hadRoom(g) || g.limitsJobs) })

	// Jobs of one GPU reach both peaks at once, so the users with larger jobs decide.
	order := cmp.Or(cmp.Compare(gpus.users, jobs.users), cmp.Compare(jobs.above, gpus.above))
	if order >= 0 {
		common.gpus = gpus.peak
	}
	if order <= 0 {
		common.jobs = jobs.peak
	}
	return common
}

// A commonPeak is a peak with the number of users who reached it, and of those who had more.
type commonPeak struct {
	peak         int64
	users, above int
}

// compare puts the peak with the better evidence last.
func (p commonPeak) compare(other commonPeak) int {
	return cmp.Or(cmp.Compare(p.users-p.above, other.users-other.above), cmp.Compare(other.above, p.above))
}

// commonPeakOf returns the best peak that at least five users reached, who are at least twice as many as those above it. It returns
// the zero value if there is none. A peak that a user reached with a single job is only the size of that job, and does not count.
func commonPeakOf(users []*group, peakOf func(*group) (peak int64, counts bool)) (best commonPeak) {
	const fewestUsers = 5
	reached := map[int64]int{}
	for _, g := range users {
		if peak, counts := peakOf(g); counts {
			reached[peak]++
		}
	}

	for _, peak := range slices.Sorted(maps.Keys(reached)) {
		p := commonPeak{peak: peak, users: reached[peak]}
		for _, g := range users {
			if own, _ := peakOf(g); own > peak {
				p.above++
			}
		}
		if p.users >= max(fewestUsers, 2*p.above) && p.compare(best) > 0 {
			best = p
		}
	}
	return best
}

// adoptCommonLimit gives a user the common limit if that is the user's ceiling. A user at or above it keeps no limit in the other
// unit, which jobs of one size would only seem to show.
func (g *group) adoptCommonLimit(common usage) {
	switch {
	case common.gpus > 0 && g.peak.gpus >= common.gpus:
		g.limitsGPUs = g.limitsGPUs || g.ceiling == common.gpus
		g.limitsJobs = g.limitsJobs && (common.jobs > 0 || !g.limitsGPUs) || g.peak.jobs == common.jobs
	case common.jobs > 0 && g.peak.jobs >= common.jobs:
		g.limitsJobs = g.limitsJobs || g.peak.jobs == common.jobs
		g.limitsGPUs = g.limitsGPUs && !g.limitsJobs
	}
}

// keepsTo returns a test of whether a user had a limit of some milli-GPU, which is false for a limit of 0. A job of a queue for debugging
// may run beside a limit, so the user may have been above it for a quarter as long as at it.
func (s *sweep) keepsTo(limitOf func(*group) int64) func(*group) bool {
	type tally struct {
		used             int64
		since, at, above float64
	}
	tallies := map[*group]*tally{}
	for _, g := range s.groups {
		if limit := limitOf(g); g.kind == metrics.OfUser && 0 < limit && limit < g.peak.gpus {
			tallies[g] = &tally{}
		}
	}

	for _, e := range s.lasting {
		for _, g := range e.job.groups {
			t := tallies[g]
			if t == nil {
				continue
			}
			if limit := limitOf(g); t.used > limit {
				t.above += e.time - t.since
			} else if isAtQuota(t.used, limit) {
				t.at += e.time - t.since
			}
			t.used, t.since = t.used+e.running*e.job.GPUs, e.time
		}
	}
	return func(g *group) bool {
		return limitOf(g) > 0 && (tallies[g] == nil || 4*tallies[g].above <= tallies[g].at)
	}
}

// exceptionsTo returns the users who had more than a limit, by name.
func (s *sweep) exceptionsTo(limit usage) []metrics.Exception {
	var exceptions []metrics.Exception
	for _, g := range lists.Filter(s.groups, func(g *group) bool { return g.kind == metrics.OfUser }) {
		switch {
		case limit.gpus > 0 && g.peak.gpus > limit.gpus:
			exceptions = append(exceptions, metrics.Exception{Name: g.name, GPUs: float64(g.peak.gpus) / topology.Milli})
		case limit.jobs > 0 && g.peak.jobs > limit.jobs:
			exceptions = append(exceptions, metrics.Exception{Name: g.name, Jobs: g.peak.jobs})
		}
	}
	slices.SortFunc(exceptions, func(a, b metrics.Exception) int { return cmp.Compare(a.Name, b.Name) })
	return exceptions
}
