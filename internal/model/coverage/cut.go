package coverage

import (
	"slices"
	"time"
)

// A Run is the recorded start and running time of a job, in ns.
type Run struct{ Start, Duration int64 }

// IsCut reports whether a log lacks jobs before its earliest end, as one does that was selected by the jobs which had not ended
// by a date. The log of a new cluster has an earliest end too, but its jobs arrive as often before that as after it, and are as short.
// A lull of less than shortest shows nothing. The other times are in ns.
func IsCut(submits []int64, runs []Run, firstEnd int64, shortest time.Duration) bool {
	const fewestLater = 20 // jobs that show a rate
	var earlier, later float64
	first, last := firstEnd, firstEnd
	for _, submit := range submits {
		first, last = min(first, submit), max(last, submit)
		if submit < firstEnd {
			earlier++
		} else {
			later++
		}
	}

	before, after := firstEnd-first, last-firstEnd
	if time.Duration(min(before, after)) < shortest || later < fewestLater {
		return false
	}
	return earlier/float64(before) < later/float64(after)/2 || lacksShortJobs(runs, firstEnd)
}

// lacksShortJobs reports whether chance can hardly explain that no job ended before firstEnd. That shows the cut of an overloaded
// cluster, whose log has most earlier submissions because they were still pending.
func lacksShortJobs(runs []Run, firstEnd int64) bool {
	durations := make([]int64, len(runs))
	var lasted []int64 // from each earlier start to firstEnd
	for i, r := range runs {
		durations[i] = r.Duration
		if r.Start < firstEnd {
			lasted = append(lasted, firstEnd-r.Start)
		}
	}
	slices.Sort(durations)
	slices.Sort(lasted)

	// Jobs that start within an hour may be one array, so they count once.
	chance := 1.0
	for _, length := range slices.CompactFunc(lasted, func(a, b int64) bool { return a/int64(time.Hour) == b/int64(time.Hour) }) {
		shorter, _ := slices.BinarySearch(durations, length)
		chance *= float64(len(durations)-shorter) / float64(len(durations))
	}
	return chance < 1e-4
}
