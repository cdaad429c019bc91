package demand

import "sort"

// Parts is a log that is cut in two: a choice is made on the first part, and tested on the held-out one.
type Parts struct {
	From, To       int64 // the first and the last submission
	Cut            int64 // the held-out jobs are submitted from then on
	First, HeldOut int   // jobs
}

// Cut cuts sorted jobs at 60 % of the span of their submissions. If that leaves a part with fewer than the
// fewest jobs, as one very old job does, it cuts at 60 % of the jobs. A part may then still be too small.
func Cut(jobs []Job, fewest int) Parts {
	n := len(jobs)
	if n == 0 {
		return Parts{}
	}
	from, to := jobs[0].Submit, jobs[n-1].Submit
	at := func(cut int64) Parts {
		first := sort.Search(n, func(i int) bool { return jobs[i].Submit >= cut })
		return Parts{From: from, To: to, Cut: cut, First: first, HeldOut: n - first}
	}
	byTime := at(from + (to-from)/10*6)
	if min(byTime.First, byTime.HeldOut) >= fewest {
		return byTime
	}
	return at(jobs[n*6/10].Submit)
}
