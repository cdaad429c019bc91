package coverage

import "time"

// IsCut reports whether a log lacks jobs before its earliest end, as one does that was selected by the jobs which had not ended
// by a date. The log of a new cluster has an earliest end too, but its jobs arrive as often before that as after it. A lull of
// less than shortest shows nothing. The other times are in ns.
func IsCut(submits []int64, firstEnd int64, shortest time.Duration) bool {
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
	return earlier/float64(before) < later/float64(after)/2
}
