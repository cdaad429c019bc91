package record

import (
	"maps"
	"strings"
	"testing"
)

func TestAMismatchIsInTheMeanOrElseInTheP95(t *testing.T) {
	hours := func(mean, p95 float64) Waits { return Waits{mean: new(3600 * mean), p95: new(3600 * p95)} }
	for _, c := range []struct {
		recorded Waits
		runs     []Waits
		want     string
	}{
		{hours(2, 10), []Waits{hours(1.5, 8)}, ""},
		{hours(2, 10), []Waits{hours(0.5, 4)}, "the mean wait is 2.0h in the log, and 30m in the replay"},
		{hours(2, 10), []Waits{hours(1.5, 4)}, "the p95 wait is 10h in the log, and 4.0h in the replay"},
		{hours(2, 10), []Waits{hours(1.5, 4), hours(1.5, 8)}, ""},
		{hours(2, 0.1), []Waits{hours(2, 0)}, ""},
	} {
		got := strings.Join(Reference{waits: c.recorded}.Mismatch(c.runs).Strings(), "")
		if !strings.HasSuffix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestAMatchThatIsPoorForTheOtherCommandsIsPoorForARun(t *testing.T) {
	hours := func(mean, p90 float64) Waits { return Waits{mean: new(3600 * mean), p90: new(3600 * p90)} }
	for want, runs := range map[string][]Waits{
		"":          {hours(5.5, 20), hours(8, 30)},
		"mean wait": {hours(5.5, 24)},
		"p90 wait":  {hours(7, 15)},
	} {
		got := strings.Join(Reference{waits: hours(10, 40)}.Mismatch(runs).Strings(), "")
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTheWholeLogHasThePoorMatchOfARun(t *testing.T) {
	for recordedMean, want := range map[float64]Match{900: Good, 2000: Poor} {
		r := Record{
			Recorded:  map[string]float64{MetricOf("mean"): recordedMean, MetricOf("p90"): 3000, MetricOf("p95"): 6000},
			Simulated: map[string]float64{MetricOf("mean"): 900, MetricOf("p90"): 3000, MetricOf("p95"): 6000},
		}
		r.grade()
		if got := r.Match; got != want || MatchOf(r.wholeError()) == Poor {
			t.Errorf("a mean wait of %vs has a %s match, with an error of %v", recordedMean, got, r.wholeError())
		}
	}
}

func TestABacktestDoesNotChangeTheGradeOfTheWholeLog(t *testing.T) {
	waits := map[string]float64{MetricOf("mean"): 3600, MetricOf("p90"): 7200, MetricOf("p95"): 9000}
	r := Record{Recorded: waits, Simulated: maps.Clone(waits), Error: 5}
	stored := r.Stored()

	r.adopt(stored)
	if !r.Backtested || r.Match != Good {
		t.Errorf("match = %q, backtested = %v, want a good match after the backtest", r.Match, r.Backtested)
	}
}
