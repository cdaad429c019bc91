package audit

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

// This file finds the days on which a part of the cluster seems to have been out of service.

// ceiling finds two days or more that have most of the held time, and in which a part of the cluster seems to have been out of service.
// It returns nil if there are none.
func (a *Audit) ceiling(s *sweep) *metrics.Ceiling {
	if len(a.Periods) == 0 || len(a.log.ByModel) > 1 { // a job may have waited for its model
		return nil
	}

	// 1. Find the lowest level of use below which a run of periods has most of the held time. A higher one would
	// come from the jobs that were still running when a drain began.
	_, _, all := s.mostHeldBelow(math.MaxInt64)
	levels := slices.Sorted(slices.Values(s.peaks[:]))
	at := slices.IndexFunc(levels, func(level int64) bool {
		first, last, held := s.mostHeldBelow(level)
		const twoDays = 2 * 24 * 3600
		return 2*held > all && s.edge(last+1)-s.edge(first) >= twoDays
	})
	if at < 0 || levels[at] == 0 || levels[at] >= s.full {
		return nil
	}
	level := levels[at]
	first, last, _ := s.mostHeldBelow(level)
	begin, end := s.edge(first), s.edge(last+1)

	// 2. Its jobs must have waited for nodes, had the cluster been that small. Quotas keep the use low too, but at no one level.
	jobs := lists.Map(a.log.Jobs, func(j Job) Job {
		j.Unmeasured = j.Unmeasured || j.Submit < begin || j.Submit >= end
		return j
	})
	if smaller, _ := divide(Log{Jobs: jobs, GPUs: level}); smaller == nil || smaller.Waiting.Nodes < 0.75 {
		return nil
	}

	exceedsLevel := func(peak int64) bool { return peak > level }
	grew := 8*slices.IndexFunc(s.peaks[:], exceedsLevel) <= 7*numPeriods && !slices.ContainsFunc(s.peaks[:first], exceedsLevel)
	return &metrics.Ceiling{GPUs: float64(level) / topology.Milli, FirstDay: dayOf(begin - s.first), LastDay: dayOf(end - s.first - 1),
		FirstDate: a.dateOf(begin), LastDate: a.dateOf(end - 1), IsTemporary: a.Peak >= s.full, EndsWithGrowth: a.Peak >= s.full && grew}
}

// ceilingOfWholeLog finds that a twentieth of the GPUs never ran, although jobs that fit them waited for nodes. The log is then of a
// smaller cluster, as it is if a user has given the size after a purchase. The result is nil otherwise.
func (a *Audit) ceilingOfWholeLog(s *sweep) *metrics.Ceiling {
	const sixDays = 6 * 24 * 3600
	unused := a.log.GPUs - s.lastingPeak
	isForNodes := a.Waiting.Nodes-a.Waiting.backlog > 0.5
	if a.Seconds < sixDays || len(a.log.ByModel) > 1 || 20*unused < a.log.GPUs || !isForNodes {
		return nil
	}

	var all, fitting float64
	for _, j := range s.jobs {
		all += j.waited.Nodes
		if j.GPUs <= unused {
			fitting += j.waited.Nodes
		}
	}
	if 2*fitting <= all {
		return nil
	}
	return &metrics.Ceiling{GPUs: float64(s.lastingPeak) / topology.Milli, FirstDay: 1, LastDay: dayOf(a.Seconds), FirstDate: a.dateOf(s.first), LastDate: a.dateOf(s.last)}
}

// mostHeldBelow returns the run of periods with most held seconds in which at most some milli-GPU were in use. It begins and ends with held time.
func (s *sweep) mostHeldBelow(level int64) (first, last int, seconds float64) {
	from, held := 0, 0.0
	for i, waited := range s.byPeriod {
		if s.peaks[i] > level {
			held = 0
			continue
		}
		if held == 0 {
			from = i
		}
		held += waited.Held
		if held > seconds {
			first, last, seconds = from, i, held
		}
	}
	return first, last, seconds
}

// HadCeiling reports whether jobs with room mainly waited on days when a part of the cluster seems to have been out of service.
func (s Summary) HadCeiling() bool { return s.Detail.HasCeiling() }

// HadUnusedNodes is HadCeiling for a cluster that was never full.
func (s Summary) HadUnusedNodes() bool { return s.HadCeiling() && !s.HadDrainedNodes() }

// HadDrainedNodes is HadCeiling for a cluster that was full on other days.
func (s Summary) HadDrainedNodes() bool { return s.HadCeiling() && s.Detail.Held.Ceiling.IsTemporary }
