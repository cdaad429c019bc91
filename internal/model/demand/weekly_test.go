package demand

import (
	"slices"
	"testing"
)

// The job of each day runs for a day, and has seven more milli-GPU in each later week.
func TestAWeekMayLackADay(t *testing.T) {
	for days, want := range map[int64][]float64{6: {}, 14: {7, 14}, 15: {8, 15}} {
		var jobs []Job
		for day := range days {
			jobs = append(jobs, Job{Submit: day * Day, Duration: Day, GPUs: 7 * (1 + day/7)})
		}
		if got := ByWeek(jobs); !slices.Equal(got, want) {
			t.Errorf("%d days: %v", days, got)
		}
	}
}
