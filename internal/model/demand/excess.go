package demand

import "time"

// shortestExcess is longer than the overlap of two jobs whose times a log has rounded.
const shortestExcess = int64(5 * time.Minute)

// An Excess is the use of some jobs above a limit.
type Excess struct {
	TimeShare float64 // of the time from the first start to the last end
	Peak      int64   // milli-GPU; 0 without any excess

	All, Above float64 // milli-GPU x ns

	// LastStart is when a job last took the use above the limit or further above it, and End is when the use last came back.
	// Both are in ns. They leave out overlaps of a few minutes, and are 0 if there are no others.
	LastStart, End int64
}

// ExcessOf takes a limit in milli-GPU. It sorts the steps.
func ExcessOf(steps []Step, limit int64) (e Excess) {
	var all, above, before, began, lastStart int64
	EachStretch(steps, func(from, to, used int64, _ int) {
		all += to - from
		e.All += float64(float64(to-from) * float64(used))
		if used > limit {
			if before <= limit {
				began = from
			}
			if used > before {
				lastStart = from
			}
			if to-began >= shortestExcess {
				e.LastStart, e.End = lastStart, to
			}
			above += to - from
			e.Peak = max(e.Peak, used)
			e.Above += float64(float64(to-from) * float64(used-limit))
		}
		before = used
	})
	e.TimeShare = float64(above) / float64(max(1, all))
	return e
}
