package audit

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// This file finds jobs that were not eligible while the cluster was full, as those with a dependency are not.

// A hold is a time in which a job was not eligible.
type hold struct {
	heldFrom, heldUntil float64
	leastWait           float64 // seconds, on a cluster of any size; 0 if unknown
}

// A shape is what a scheduler knows of a job, apart from its user and its age.
type shape struct {
	gpus              int64
	priority, pods    int32
	requested         float64
	queue, qos, model string
}

// passing counts the pairs of a waiting job and a later one of its shape, and those in which the later one started first.
type passing struct{ pairs, passed int }

func (p passing) rate() float64 { return float64(p.passed) / float64(max(1, p.pairs)) }

// adoptHolds reports whether it has set heldUntil of some jobs, which changes the causes. The sweep must have run.
func (s *sweep) adoptHolds() bool {
	all := s.allWaiting()
	if byEnds, byBatches := s.adoptDependencies(all), s.adoptBatches(all); byEnds || byBatches {
		return true
	}
	passesForNodes := 2*all.Nodes > all.sum() // only that justifies the weaker evidence
	return passesForNodes && (s.adoptPassed(all) || s.adoptChains(all))
}

// adoptChains is adoptHolds for one user whose jobs ran a few at a time, each after one of their own, and had a fifth of all waiting.
// Jobs that only lack nodes would have taken more of those that others freed.
func (s *sweep) adoptChains(all Causes) bool {
	positions := s.inOrderOfSubmission()
	for _, own := range lists.GroupBy(positions, func(i int) string { return s.jobs[i].User }) {
		waitOf := func(i int) float64 { return s.jobs[i].waited.sum() }
		waited := lists.Sum(lists.Map(own, waitOf))
		if s.jobs[own[0]].User == "" || 5*waited < all.sum() {
			continue
		}

		const fewest = 20 // jobs, which rule out chance
		chained := s.chainedAmong(own)
		if seconds := lists.Sum(lists.Map(chained, waitOf)); len(chained) < fewest || 2*seconds < waited || 5*seconds < all.sum() {
			continue
		}
		for _, i := range chained {
			s.jobs[i].heldUntil = s.jobs[i].Start
		}
		s.chainedUser = s.jobs[own[0]].User
		return true
	}
	return false
}

// chainedAmong returns those of one user's jobs that waited for hours, and started just after the end of another, while the user
// had at most four jobs on a quarter of the cluster. The jobs are positions.
func (s *sweep) chainedAmong(own []int) (chained []int) {
	const lag, mostJobs = 10 * 60, 4
	var events []event
	position := map[*job]int{}
	for _, i := range own {
		j := &s.jobs[i]
		events, position[j] = append(events, event{j.Start, j, 1}, event{j.End, j, -1}), i
	}
	slices.SortStableFunc(events, byTime)

	var used usage
	lastEnd := math.Inf(-1)
	for _, e := range events {
		used.add(e)
		runsFew := used.jobs <= mostJobs && 4*used.gpus <= s.gpus
		switch {
		case e.running < 0:
			lastEnd = e.time
		case runsFew && e.time-lastEnd <= lag && waitsForHours(e.job.Job):
			chained = append(chained, position[e.job])
		}
	}
	return chained
}

// adoptPassed is adoptHolds for the jobs that identical later ones passed.
func (s *sweep) adoptPassed(all Causes) bool {
	// 1. A priority that the log lacks also lets jobs pass, but leaves none waiting beside free GPUs.
	if 10*all.Held < all.sum() {
		return false
	}

	// 2. Find when each job was last passed by one of its shape, of its own user and of any.
	byOwn, byAny := make([]float64, len(s.jobs)), make([]float64, len(s.jobs))
	var own, others passing
	waiting := map[shape][]int{}
	for _, later := range s.inOrderOfSubmission() {
		j := s.jobs[later]
		key := shape{j.GPUs, j.Priority, j.Pods, j.Requested, j.Queue, j.QOS, j.Model}
		waiting[key] = slices.DeleteFunc(waiting[key], func(i int) bool { return s.jobs[i].Start <= j.Submit })
		for _, i := range waiting[key] {
			earlier, count := s.jobs[i], &others
			if earlier.Submit+slack >= j.Submit { // the order of such jobs is chance
				break
			}
			if earlier.User == j.User && j.User != "" {
				count = &own
			}
			count.pairs++
			if j.Start+slack >= earlier.Start {
				continue
			}
			count.passed++
			byAny[i] = max(byAny[i], j.Start)
			if count == &own {
				byOwn[i] = max(byOwn[i], j.Start)
			}
		}
		waiting[key] = append(waiting[key], later)
	}

	// 3. Fair share and limits let only other users pass. They explain little if a user's own jobs pass half as often.
	const fewest = 20 // pairs, which rule out chance
	until := byOwn
	if own.passed >= fewest && 2*own.rate() >= others.rate() {
		until = byAny
	}
	var passedSeconds float64
	for i, j := range s.jobs {
		passedSeconds += max(0, until[i]-j.Submit)
	}
	if passedSeconds < 0.2*all.sum() {
		return false
	}
	for i := range s.jobs {
		s.jobs[i].heldUntil = until[i]
	}
	return true
}

// inOrderOfSubmission returns the positions of the jobs.
func (s *sweep) inOrderOfSubmission() []int {
	order := make([]int, len(s.jobs))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(s.jobs[a].Submit, s.jobs[b].Submit) })
	return order
}
