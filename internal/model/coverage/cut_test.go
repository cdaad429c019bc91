package coverage

import (
	"testing"
	"time"
)

// A job arrives each hour, and one in ten is long. No short one starts in the first two days.
func TestALogWhoseFirstJobsAreAllLongIsCut(t *testing.T) {
	const hour = int64(time.Hour)
	for name, c := range map[string]struct {
		longJobsRun, want bool
	}{"an export of an overloaded site": {true, true}, "an outage at the start": {false, false}} {
		var submits []int64
		var runs []Run
		for at := range int64(500) {
			run := Run{Start: max(at, 48) * hour, Duration: hour}
			if at%10 == 0 {
				run.Duration = 50 * hour
			}
			if at%10 == 0 && c.longJobsRun {
				run.Start = at * hour
			}
			submits, runs = append(submits, at*hour), append(runs, run)
		}

		if got := IsCut(submits, runs, 49*hour, 6*time.Hour); got != c.want {
			t.Errorf("%s: IsCut is %v", name, got)
		}
	}
}
