package demand

import "slices"

// LateLoad compares the end of a log with the whole. A mean load can be safe while demand has
// outgrown the cluster, or while nodes have been retired. It is zero if the end shows no rate.
type LateLoad struct {
	From int64   // ns at which the last quarter of the period begins
	Load float64 // in that quarter
	Rise float64 // that load over the load of the whole period
}

const (
	// shortestQuarter keeps the busy hours of a day from counting as growth.
	shortestQuarter = Day
	// fewestLate is the least effective number of late jobs. With fewer, chance alone often adds a quarter.
	fewestLate = 30
)

// LateLoadOf takes sorted jobs, at least one. capacityBetween returns the milli-GPU x ns that exist between two times.
func LateLoadOf(jobs []Job, capacityBetween func(from, to int64) float64) LateLoad {
	// The last hundredth of the jobs does not count, or a straggler could stretch the period over idle days.
	jobs = jobs[:len(jobs)-len(jobs)/100]
	first, last := jobs[0].Submit, jobs[len(jobs)-1].Submit
	quarter := (last - first) / 4
	if quarter < shortestQuarter {
		return LateLoad{}
	}
	from := last - quarter
	var work, lateServices float64
	var lateJobs []float64
	for _, j := range jobs {
		own := float64(float64(j.GPUs) * float64(j.Duration))
		switch {
		case j.Duration > last-first: // a service, whose work beyond the period says nothing about it
			work += float64(float64(j.GPUs) * float64(last-j.Submit))
			lateServices += float64(float64(j.GPUs) * float64(last-max(j.Submit, from)))
		case j.Submit > from:
			lateJobs = append(lateJobs, own)
		default:
			work += own
		}
	}
	lateWork := sustainedWork(lateJobs)
	capacity, lateCapacity := capacityBetween(first, last), capacityBetween(from, last)
	if lateWork == 0 || lateCapacity == 0 {
		return LateLoad{}
	}
	load, mean := (lateWork+lateServices)/lateCapacity, (work+lateWork)/capacity
	return LateLoad{From: from, Load: load, Rise: load / mean}
}

// sustainedWork sums the work of some jobs. A few large ones are events rather than a rate, so it drops
// the largest until the effective number of the rest is fewestLate. It returns 0 if that never happens.
func sustainedWork(works []float64) (sustained float64) {
	slices.Sort(works)
	var sum, squares float64
	for _, w := range works {
		sum, squares = sum+w, squares+float64(w*w)
		if sum*sum >= fewestLate*squares {
			sustained = sum
		}
	}
	return sustained
}
