package audit

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

// This file finds the limit that a site gives every user, although it has raised that limit for a few who asked.

// commonLimitOf returns that limit, in GPUs or in running jobs. It has both if the log does not tell them apart. It is zero unless
// many users were held at one peak, and a few had more.
func commonLimitOf(users []*group) (common usage) {
	gpus := commonPeakOf(users, func(g *group) (int64, bool) { return g.peak.gpus, g.limitsGPUs })
	jobs := commonPeakOf(users, func(g *group) (int64, bool) { return g.peak.jobs, g.limitsJobs })

	// Jobs of one GPU reach both peaks at once, so the users with larger jobs decide.
	best := slices.MaxFunc([]commonPeak{gpus, jobs}, commonPeak.compare)
	if best.above == 0 {
		return usage{}
	}
	if gpus.compare(best) == 0 {
		common.gpus = gpus.peak
	}
	if jobs.compare(best) == 0 {
		common.jobs = jobs.peak
	}
	return common
}

// A commonPeak is a peak with the number of users who were held at it, and of those who had more.
type commonPeak struct {
	peak        int64
	held, above int
}

// compare puts the peak with the better evidence last.
func (p commonPeak) compare(other commonPeak) int {
	return cmp.Or(cmp.Compare(p.held-p.above, other.held-other.above), cmp.Compare(other.above, p.above))
}

// commonPeakOf returns the best peak at which at least five users were held, who are at least twice as many as those above it.
// It returns the zero value if there is none. A user who runs one job at a time may only have a chain of jobs, and does not count.
func commonPeakOf(users []*group, peakOf func(*group) (peak int64, isHeldThere bool)) (best commonPeak) {
	const fewestUsers = 5
	held := map[int64]int{}
	for _, g := range users {
		if peak, isHeldThere := peakOf(g); isHeldThere && g.peak.jobs > 1 {
			held[peak]++
		}
	}

	for _, peak := range slices.Sorted(maps.Keys(held)) {
		p := commonPeak{peak: peak, held: held[peak]}
		for _, g := range users {
			if own, _ := peakOf(g); own > peak {
				p.above++
			}
		}
		if p.held >= max(fewestUsers, 2*p.above) && p.compare(best) > 0 {
			best = p
		}
	}
	return best
}

// adoptCommonLimit gives a user the common limit if that is the user's peak. A user at or above it keeps no limit in the other
// unit, which jobs of one size would only seem to show.
func (g *group) adoptCommonLimit(common usage) {
	switch {
	case common.gpus > 0 && g.peak.gpus >= common.gpus:
		g.limitsGPUs = g.limitsGPUs || g.peak.gpus == common.gpus
		g.limitsJobs = g.limitsJobs && (common.jobs > 0 || !g.limitsGPUs)
	case common.jobs > 0 && g.peak.jobs >= common.jobs:
		g.limitsGPUs = g.limitsGPUs && !g.limitsJobs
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
