package demand

import (
	"slices"
	"testing"
)

// The job of each day runs for a day, and has seven more milli-GPU in each later week. The last one lies after the period.
func TestAWeekMayLackADay(t *testing.T) {
	for days, want := range map[int64][]float64{6: {}, 14: {7, 13}, 15: {7, 14}} {
		var jobs []Job
		for day := range days {
			jobs = append(jobs, Job{Submit: day * Day, Duration: Day, GPUs: 7 * (1 + day/7)})
		}
		if got := (Arrivals{Last: (days - 1) * Day}).ByWeek(jobs); !slices.Equal(got, want) {
			t.Errorf("%d days: %v, want %v", days, got, want)
		}
	}
}

func TestALongJobCountsInEachOfItsWeeks(t *testing.T) {
	earlier := Job{Submit: -Week, Duration: 3*Week + Week/2, GPUs: 8}
	got := Arrivals{Last: 4 * Week}.ByWeek([]Job{earlier})
	if want := []float64{8, 8, 4, 0}; !slices.Equal(got, want) {
		t.Errorf("weeks = %v, want %v", got, want)
	}
}
