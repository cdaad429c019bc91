package demand

import "time"

// A Fall is a demand that has gone before the end of a log. Its rates are the GPUs that the submitted work would keep busy,
// in the unit of Job.GPUs.
type Fall struct {
	Before, After float64
	Quiet         int64 // ns from the fall to the last submission
}

// FallOf returns nil unless the last third of a log lasts a week, and brings work at under a third of the earlier rate.
// Shorter periods are often that quiet by chance.
func FallOf(jobs []Job) *Fall {
	const week = int64(7 * 24 * time.Hour)
	var a Arrivals
	for _, j := range jobs {
		a.Add(j.Submit)
	}
	third := (a.Last - a.First) / 3
	if third < week {
		return nil
	}

	f := Fall{Quiet: third}
	for _, j := range jobs {
		rate := float64(j.GPUs) * float64(j.Duration) / float64(third)
		if j.Submit > a.Last-third {
			f.After += float64(rate) // never fused
		} else {
			f.Before += float64(rate / 2)
		}
	}
	if 3*f.After >= f.Before {
		return nil
	}
	return &f
}
