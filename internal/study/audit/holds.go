package audit

import (
	"cmp"
	"slices"
)

// This file finds jobs that were not eligible while the cluster was full, as those with a dependency are not.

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

// adoptHolds reports whether it has set heldUntil of some jobs,
// which changes the causes. The sweep must have run.
func (s *sweep) adoptHolds() bool {
	// 1. Holds matter if they pass for a lack of nodes. A priority that the log lacks also lets jobs pass, but leaves none
	// waiting beside free GPUs.
	var all Causes
	for _, j := range s.jobs {
		all.add(j.waited, 1)
	}
	if 2*all.Nodes <= all.sum() || 10*all.Held < all.sum() {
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
