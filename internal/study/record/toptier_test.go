package record

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Each hour has a job of the lower tier, and some have one of the higher. All start at once in a replay. The higher tier is too
// small a part of the log to move its mean or its p95 wait.
func logWithTopTier(jobs int, waitMinutes int) string {
	log := "submit_hours,duration_hours,gpus,priority,recorded_wait_minutes\n"
	for hour := range 1000 {
		log += fmt.Sprintf("%d,0.1,1,1,0\n", hour)
		if hour >= jobs {
			continue
		}
		wait := 0
		if hour%10 == 0 {
			wait = waitMinutes
		}
		log += fmt.Sprintf("%d,0.1,1,2,%d\n", hour, wait)
	}
	return log
}

func TestTheMatchComparesTheHighestTier(t *testing.T) {
	for _, c := range []struct {
		name          string
		jobs, minutes int
		want          Match
	}{
		{"hours", 120, 80, Poor},
		{"minutes", 120, 50, Good},
		{"few jobs", 90, 80, Good},
	} {
		s := loggedOn(t, 1, logWithTopTier(c.jobs, c.minutes), "")
		outcome := runOf(t, s)
		check := Check(s, WaitsOf(outcome.Measure()))
		if check.Match != string(c.want) || (check.MissedTier != nil) != (c.want == Poor) {
			t.Errorf("%s: the run's match = %s with the tier %+v, want %s", c.name, check.Match, check.MissedTier, c.want)
		}

		r, err := Of(t.Context(), s, nil)
		if err != nil {
			t.Fatal(err)
		}
		if r.Match != c.want || r.Check(s).Match != string(c.want) || r.UnderstatesWaits() != (c.want == Poor) {
			t.Errorf("%s: the record's match = %s, and understates = %v, want %s", c.name, r.Match, r.UnderstatesWaits(), c.want)
		}
	}
}

// On further nodes, the run of a scenario cannot show that the replay of the recorded cluster has missed the tier.
func TestAStoredMatchKeepsTheGradeOfTheHighestTier(t *testing.T) {
	log := logWithTopTier(120, 80)
	today, err := Of(t.Context(), loggedOn(t, 1, log, ""), nil)
	if err != nil {
		t.Fatal(err)
	}

	larger := loggedOn(t, 2, log, "")
	larger.Record.Match = today.Stored()
	r, err := Of(t.Context(), larger, nil)
	if err != nil {
		t.Fatal(err)
	}
	if !r.Backtested || r.Match != Poor {
		t.Errorf("match = %s, and stored = %v, want a stored poor match", r.Match, r.Backtested)
	}
}

func TestATierThatWaitsTooLongHidesNoLackOfWaiting(t *testing.T) {
	for simulatedMean, want := range map[float64]bool{10_000: false, 6000: true} {
		r := &Record{Match: Poor, missedTier: &metrics.MissedTier{RecordedSeconds: 3600, ReplaySeconds: 36_000}}
		r.Recorded = map[string]float64{MetricOf("mean"): 10_000}
		r.Simulated = map[string]float64{MetricOf("mean"): simulatedMean}
		if got := r.UnderstatesWaits(); got != want {
			t.Errorf("with a mean of %g: understates = %v, want %v", simulatedMean, got, want)
		}
	}
}
