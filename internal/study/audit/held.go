package audit

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file finds what kept jobs from the GPUs that were free.

func heldSeconds(jobs []job) float64 {
	return lists.Sum(lists.Map(jobs, func(j job) float64 { return j.waited.Held }))
}

func byUser(jobs []job) [][]job { return lists.GroupBy(jobs, func(j job) string { return j.User }) }

// longestHeld describes the waiting with room by one job.
func (s *sweep) longestHeld() *metrics.HeldJobs {
	// The log lacks the jobs from before it, so GPUs only seem free in its first days.
	const week = 7 * 24 * 3600
	settled := s.first + min(week, (s.last-s.first)/4)
	heldLater := func(j job) float64 {
		if j.Submit < settled {
			return 0
		}
		return j.waited.Held
	}
	longest := slices.MaxFunc(s.jobs, func(a, b job) int {
		return cmp.Or(cmp.Compare(heldLater(a), heldLater(b)), cmp.Compare(a.waited.Held, b.waited.Held))
	})
	return &metrics.HeldJobs{Job: longest.ID, Seconds: longest.waited.Held, WaitSeconds: longest.Start - longest.Submit}
}

func (a *Audit) describeHeld(s *sweep) *metrics.HeldJobs {
	held := s.longestHeld()
	if s.chainedUser != "" {
		held.User, held.InChains = s.chainedUser, true
		return held
	}

	held.Ceiling = a.ceiling(s)
	if held.Ceiling == nil {
		held.Fragmented, held.Exclusive = s.fragmentation()
	}
	if !held.Fragmented {
		held.User, held.InChains = s.mostHeldUser()
		held.Passed = len(lists.Filter(s.jobs, func(j job) bool { return j.heldUntil > 0 }))
	}
	return held
}

// fragmentation reports whether small jobs seem to have kept others from the free GPUs of their
// nodes. They had those to themselves if nearly all held time was while such nodes just filled the cluster. They were spread if they
// are half of the log, and it was that of jobs which need whole nodes, since a hold or a limit would reach the small jobs too.
func (s *sweep) fragmentation() (isFragmented, isExclusive bool) {
	const nearlyAll = 0.8
	var held, forWholeNodes, forOwnNode, ofSmallJobs float64
	small := 0
	for _, j := range s.jobs {
		held += j.waited.Held
		forWholeNodes += j.forWholeNodes
		forOwnNode += j.forOwnNode
		if j.GPUs < s.perNode {
			small++
			ofSmallJobs += j.waited.Held
		}
	}

	isExclusive = forOwnNode > nearlyAll*held && 5*ofSmallJobs > held
	isSpread := 2*small >= len(s.jobs) && forWholeNodes > nearlyAll*held
	return isExclusive || isSpread, isExclusive
}

// mostHeldUser returns the one with over a third of the held time, or "". A user who has that much of the jobs is no clue,
// unless most of the time ended with another job of theirs.
func (s *sweep) mostHeldUser() (user string, inChains bool) {
	var all float64
	byUser := map[string]float64{}
	for _, j := range s.jobs {
		all += j.waited.Held
		byUser[j.User] += j.waited.Held
	}
	byUser[""] = 0
	user = slices.MaxFunc(slices.Sorted(maps.Keys(byUser)), func(a, b string) int { return cmp.Compare(byUser[a], byUser[b]) })
	if 3*byUser[user] <= all {
		return "", false
	}

	own := lists.Filter(s.jobs, func(j job) bool { return j.User == user })
	ends := slices.Sorted(slices.Values(lists.Map(own, func(j job) float64 { return j.End })))
	var chained float64
	for _, j := range own {
		const schedulerLag = 3 * 60 // seconds
		if at, _ := slices.BinarySearch(ends, j.Start-schedulerLag); at < len(ends) && ends[at] <= j.Start && ends[at] != j.End {
			chained += j.waited.Held
		}
	}

	inChains = 2*chained > byUser[user]
	standsOut := byUser[user]/all > 1.5*float64(len(own))/float64(len(s.jobs))
	if !inChains && !standsOut {
		return "", false
	}
	return user, inChains
}

// WasFragmented reports whether jobs with room mainly waited because smaller jobs seem to have been spread over the nodes.
func (s Summary) WasFragmented() bool { return s.Detail.IsFragmented() }
