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

func (s *sweep) jobsWithUsers() []job {
	return lists.Filter(s.jobs, func(j job) bool { return j.User != "" })
}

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

	if a.isHeldBySlowStart() {
		held.SlowStart = a.slowStart
		return held
	}
	held.Ceiling = a.ceiling(s)
	if held.Ceiling != nil {
		return held
	}
	held.Lifted = a.liftedLimit(s)
	if held.Lifted != nil {
		return held
	}
	if s.hasDependencies {
		user, _ := s.mostHeldUser()
		own := lists.Filter(s.jobs, func(j job) bool { return j.User == user })
		if 3*heldSeconds(own) > 2*heldSeconds(s.jobs) { // otherwise the remedy would leave out much of the cause
			held.User = user
		}
		held.InChains = true
		return held
	}

	a.describeWaste(held, s)
	if !held.Fragmented {
		held.User, held.InChains = s.mostHeldUser()
		held.Passed = s.countHolds()
	}
	if hasClue := held.Fragmented || held.InChains || held.Passed > 0; !hasClue {
		held.Few = a.fewHeld()
	}
	return held
}

// fewHeld returns nil unless a fiftieth of the jobs had two thirds of the waiting with room or of unclear cause, and a quarter of all.
func (a *Audit) fewHeld() *metrics.FewJobs {
	heldOf := func(c Causes) float64 { return c.Held + c.Unclear }
	most := slices.Index(a.waits, slices.MaxFunc(a.waits, func(a, b Causes) int { return cmp.Compare(heldOf(a), heldOf(b)) }))
	waits := slices.SortedStableFunc(slices.Values(a.waits), func(a, b Causes) int { return cmp.Compare(heldOf(b), heldOf(a)) })
	all, allHeld := lists.Sum(lists.Map(waits, Causes.sum)), lists.Sum(lists.Map(waits, heldOf))

	var few Causes
	for i, wait := range waits[:len(waits)/50] {
		few.add(wait, 1)
		if 3*heldOf(few) >= 2*allHeld && 4*heldOf(few) >= all {
			return &metrics.FewJobs{Jobs: i + 1, Share: few.sum() / all, Job: a.measuredJobs()[most].ID, WaitSeconds: waits[0].sum(),
				OthersP95Seconds: p95Of(lists.Map(waits[i+1:], Causes.sum))}
		}
	}
	return nil
}

func (s *sweep) countHolds() int {
	return len(lists.Filter(s.jobs, func(j job) bool { return j.heldUntil > 0 }))
}

// describeWaste says how running jobs kept the held ones from the free GPUs, if they seem to have done so.
func (a *Audit) describeWaste(held *metrics.HeldJobs, s *sweep) {
	held.Fragmented, held.Exclusive = s.fragmentation()

	// In strict order, or behind a reservation for a large job, held jobs start as others end too.
	waitedForEnds := !a.InOrder && 3*(a.Waiting.Held+a.Waiting.Unclear) > a.Waiting.Nodes && s.isReleasedByEnds()
	if !waitedForEnds {
		return
	}

	held.Lacked = s.scarceResource()
	if held.Lacked == "" && !held.Exclusive && len(a.log.ByModel) <= 1 {
		held.Reserved = s.adoptReservation()
	}
	if held.Reserved != nil {
		held.Lacked = metrics.LackedOpenNodes
	}

	user, _ := s.mostHeldUser()
	hasOtherClue := held.Fragmented || user != "" || s.countHolds() > 0
	mayBeDependencies := 2*heldSeconds(s.jobsWithUsers()) < heldSeconds(s.jobs)
	mayBeReservations := a.Waiting.Held <= a.Waiting.Nodes
	if held.Lacked == "" && !hasOtherClue && !mayBeDependencies && !mayBeReservations {
		held.Lacked = metrics.LackedUnknown
	}
	held.Fragmented = held.Fragmented || held.Lacked != ""
}

// adoptWholeNodes reports whether it has set countsNodes, which changes the causes. Even a site that packs leaves some GPUs free beside
// small jobs, and large ones of a low priority wait beside those. If little was free, they lacked nodes. The sweep must have run.
func (s *sweep) adoptWholeNodes() bool {
	all := s.allWaiting()
	isFragmented, _ := s.fragmentation()
	s.countsNodes = isFragmented && 3*(all.Held+all.Unclear) > all.sum() && s.wasFullWhileJobsWaited()
	return s.countsNodes
}

// wasFullWhileJobsWaited judges by the mean use over all seconds of waiting.
func (s *sweep) wasFullWhileJobsWaited() bool {
	var excess float64
	for _, t := range s.stretches {
		excess += float64(float64(t.used-s.full) * float64(t.waiting) * (t.to - t.from))
	}
	return excess > 0
}

// scarceResource returns the one whose use was near its peak while jobs were held, and nearer than that of the GPUs. Otherwise it is "".
func (s *sweep) scarceResource() metrics.LackedResource {
	gpus, _ := s.useWhileHeld(s.packedGPUs)
	cpus := s.scarcityOf(func(j *job) float64 { return j.CPUs })
	memory := s.scarcityOf(func(j *job) float64 { return j.Memory })

	switch {
	case max(cpus, memory) < max(0.8, gpus+0.05):
		return ""
	case cpus > memory:
		return metrics.LackedCPUs
	}
	return metrics.LackedMemory
}

// packedGPUs returns the milli-GPU of a job with those that its like leave unusable, as a job of six GPUs takes a node of eight.
func (s *sweep) packedGPUs(j *job) float64 {
	if j.GPUs == 0 || j.GPUs >= s.perNode {
		return float64(j.GPUs)
	}
	return float64(s.perNode) / float64(s.perNode/j.GPUs)
}

// scarcityOf is the share of useWhileHeld, or 0 if the largest pod shows that equal nodes have far more than was ever in use.
func (s *sweep) scarcityOf(amountOf func(*job) float64) float64 {
	share, peak := s.useWhileHeld(amountOf)
	if s.perNode == 0 {
		return share
	}

	largestPod := slices.Max(lists.Map(s.jobs, func(j job) float64 { return amountOf(&j) / float64(max(1, j.Pods)) }))
	if nodes := float64(s.gpus / s.perNode); peak < 0.75*nodes*largestPod {
		return 0
	}
	return share
}

// useWhileHeld returns the mean use of a resource over all held seconds, as a share of its peak.
func (s *sweep) useWhileHeld(amountOf func(*job) float64) (share, peak float64) {
	var used, weighted, held float64
	events := s.events
	for _, t := range s.stretches {
		for ; len(events) > 0 && events[0].time <= t.from; events = events[1:] {
			used += float64(float64(events[0].running) * amountOf(events[0].job))
		}
		if t.to-t.from > slack { // a start can overlap with the end before it
			peak = max(peak, used)
		}
		weighted += float64(used * t.held)
		held += t.held
	}

	if peak == 0 || held == 0 {
		return 0, peak
	}
	return weighted / held / peak, peak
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
	seconds := map[string]float64{}
	for _, j := range s.jobs {
		all += j.waited.Held
		seconds[j.User] += j.waited.Held
	}
	seconds[""] = 0
	user = slices.MaxFunc(slices.Sorted(maps.Keys(seconds)), func(a, b string) int { return cmp.Compare(seconds[a], seconds[b]) })
	if 3*seconds[user] <= all {
		return "", false
	}

	own := lists.Filter(s.jobs, func(j job) bool { return j.User == user })
	ownEnds := endsOf(own)
	chained := lists.Filter(own, func(j job) bool { return ownEnds.precede(j.Start, j.End) })

	inChains = 2*heldSeconds(chained) > seconds[user]
	standsOut := seconds[user]/all > 1.5*float64(len(own))/float64(len(s.jobs))
	if !inChains && !standsOut {
		return "", false
	}
	return user, inChains
}

// WasFragmented reports whether jobs with room mainly waited because running ones seem to have kept them from the free GPUs.
func (s Summary) WasFragmented() bool { return s.Detail.IsFragmented() }
