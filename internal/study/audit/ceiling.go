package audit

import (
	"math"
	"slices"
	"sort"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

// This file finds the days on which a part of the cluster seems to have been out of service.

// ceiling finds a time that has most of the held seconds, and in which a part of the cluster seems to have been out of service.
// It returns nil if there is none.
func (a *Audit) ceiling(s *sweep) *metrics.Ceiling {
	if len(s.stretches) == 0 || len(a.log.ByModel) > 1 { // a job may have waited for its model
		return nil
	}

	// 1. Find the lowest level of use below which half a day or more has most of the held time. A higher one would
	// come from the jobs that were still running when a drain began.
	_, _, all := s.mostHeldBelow(math.MaxInt64)
	level := int64(sort.Search(int(s.full), func(level int) bool {
		first, last, held := s.mostHeldBelow(int64(level))
		return 2*held > all && s.stretches[last].to-s.stretches[first].from >= secondsOfDay/2
	}))
	if level == 0 || level == s.full {
		return nil
	}
	first, last, _ := s.mostHeldBelow(level)
	begin, end := s.stretches[first].from, s.stretches[last].to

	// 2. Its jobs must have waited for nodes, had the cluster been that small. Quotas keep the use low too, but at no one level.
	// One user's dependencies can do so for a day, and so can a few nodes that backfill keeps for a large job.
	wasFull := a.Peak >= s.full
	isBrief := end-begin < 2*secondsOfDay
	lacksAFifth := 5*level <= 4*s.gpus
	if isBrief && !(wasFull && lacksAFifth && s.heldManyUsers(begin, end)) || !a.waitedForNodes(level, begin, end) {
		return nil
	}

	// 3. The drain began earlier if jobs waited while the use was still falling.
	drain := s.startOfDrain(first)
	begin = s.stretches[drain].from
	c := &metrics.Ceiling{GPUs: float64(level) / topology.Milli, FirstDay: dayOf(begin - s.first), LastDay: dayOf(end - s.first - 1),
		FirstDate: a.dateOf(begin), LastDate: a.dateOf(end - 1), IsTemporary: wasFull, IsGradual: drain < first}

	// 4. Nodes that returned, or were added, had a backlog to work off.
	if wasFull {
		rise := slices.IndexFunc(s.stretches, func(t stretch) bool { return t.used > level })
		c.EndsWithGrowth = rise > last && 8*(s.last-s.stretches[rise].from) >= a.Seconds
		c.BacklogShare = a.backlogShareOf(s, drain, last)
		if c.EndsWithGrowth {
			c.Growth = a.recoveryAt(s, s.stretches[rise].from)
		}
	}
	return c
}

func (j *Job) waitedBetween(begin, end float64) bool { return j.Start > begin && j.Submit < end }

// heldManyUsers reports whether 20 jobs that waited between two times were held, and no user has half of that time.
func (s *sweep) heldManyUsers(begin, end float64) bool {
	const fewestJobs = 20
	held := lists.Filter(s.jobs, func(j job) bool { return j.waitedBetween(begin, end) && j.waited.Held > 0 })
	hasHalf := func(own []job) bool { return own[0].User != "" && 2*heldSeconds(own) > heldSeconds(held) }
	return len(held) >= fewestJobs && !slices.ContainsFunc(byUser(held), hasHalf)
}

// waitedForNodes reports whether a cluster of some milli-GPU explains the waits of the jobs that waited between two times.
func (a *Audit) waitedForNodes(gpus int64, begin, end float64) bool {
	jobs := lists.Map(a.log.Jobs, func(j Job) Job {
		j.Unmeasured = j.Unmeasured || !j.waitedBetween(begin, end)
		return j
	})
	smaller, _ := divide(Log{Jobs: jobs, GPUs: gpus})
	return smaller != nil && smaller.Waiting.Nodes >= 0.75
}

// startOfDrain returns the first stretch from which jobs were held without a break until another, on a cluster that was not full.
func (s *sweep) startOfDrain(first int) int {
	for first > 0 && s.stretches[first-1].held > 0 && s.stretches[first-1].used < s.full {
		first--
	}
	return first
}

// backlogShareOf returns the part of all waiting that was for nodes because they were missing in some stretches. That lasts until the
// queue has its usual length again, and delays no job by more than the cluster takes for the lost work.
func (a *Audit) backlogShareOf(s *sweep, first, last int) float64 {
	var lostWork float64
	for _, t := range s.stretches[first : last+1] {
		if t.waiting > 0 {
			lostWork += float64(float64(s.gpus-t.used) * (t.to - t.from))
		}
	}

	for last+1 < len(s.stretches) && float64(s.stretches[last+1].waiting) > s.usualQueue {
		last++
	}
	begin, recovery := s.stretches[first].from, s.stretches[last].to

	var all, backlog float64
	for i, j := range a.measuredJobs() {
		wait := a.waits[i]
		all += wait.sum()
		if j.waitedBetween(begin, recovery) {
			backlog += min(wait.Nodes-wait.backlog, lostWork/float64(s.gpus))
		}
	}
	return backlog / all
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

// mostHeldBelow returns the run of stretches with most held seconds in which at most some milli-GPU were in use. It begins and ends with held time.
func (s *sweep) mostHeldBelow(level int64) (first, last int, seconds float64) {
	from, held := 0, 0.0
	for i, t := range s.stretches {
		if t.used > level {
			held = 0
			continue
		}
		if held == 0 {
			from = i
		}
		held += t.held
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
