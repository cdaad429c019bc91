package audit

import (
	"cmp"
	"slices"
)

// This file reads the order in which a scheduler served its jobs from their starts.

// slack is the seconds by which the times of a log may be off.
const slack = 60

func bySubmission(jobs []Job) []Job {
	return slices.SortedStableFunc(slices.Values(jobs), func(a, b Job) int { return cmp.Compare(a.Submit, b.Submit) })
}

// startsInOrder reports whether under a hundredth of the jobs that arrived behind a waiting one passed it. Backfill lets
// far more pass, unless all have one size. Each queue with a stated quota has an order of its own.
func startsInOrder(jobs []Job) bool {
	const fewest = 100 // jobs, which rule out chance
	jobs = bySubmission(jobs)

	var behind, passed, smaller int
	lastStarts := map[string]float64{}
	for i, j := range jobs {
		queue := ""
		if j.Quota > 0 {
			queue = j.Queue
		}
		lastStart, hasEarlier := lastStarts[queue]
		if !hasEarlier {
			lastStart = j.Submit
		}

		if j.Submit+slack < lastStart {
			behind++
			if j.GPUs < jobs[i-1].GPUs {
				smaller++
			}
		}
		if j.Start+slack < lastStart {
			passed++
		}
		lastStarts[queue] = max(lastStart, j.Start)
	}
	return behind >= fewest && 100*passed < behind && smaller > passed
}

// ShowsPriorities reports whether a hundredth of the jobs passed another user's that was no larger and asked for no more time.
// Backfill alone never lets them, but a limit does, so it is false if most of the waiting was at unstated ones.
func (a *Audit) ShowsPriorities() bool {
	if a.Waiting.UnstatedLimits() > 0.5 {
		return false
	}

	var waiting []Job
	passed := 0
	for _, j := range bySubmission(a.log.Jobs) {
		waiting = slices.DeleteFunc(waiting, func(earlier Job) bool { return earlier.Start <= j.Submit })
		isPassed := func(earlier Job) bool {
			return earlier.Start > j.Start+slack && earlier.GPUs <= j.GPUs && earlier.Requested <= j.Requested && earlier.User != j.User
		}
		if slices.ContainsFunc(waiting, isPassed) {
			passed++
		}
		waiting = append(waiting, j)
	}
	return 100*passed >= len(a.log.Jobs)
}
