package record

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/sim"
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

// missingTier returns a record whose waits of all jobs match, and whose highest tier has the priority 2.
func missingTier(ofTier terms) *Record {
	return &Record{
		Match: Poor, missedTier: &metrics.MissedTier{Tier: tier.Tier{Priority: 2}},
		terms: map[string]terms{
			MetricOf("mean"): {recorded: 36_000, today: 36_000},
			topTierP95:       ofTier,
			lowTierP95:       ofTier,
		},
	}
}

const topTierP95, lowTierP95 = "priority.2.wait.p95_seconds", "priority.1.wait.p95_seconds"

func TestAMissedTierWidensOnlyTheRangesOfGroups(t *testing.T) {
	missed := missingTier(terms{recorded: 36_000, today: 36_000})
	good, poor := &Record{Match: Good, terms: missed.terms}, &Record{Match: Poor, terms: missed.terms}

	for metric, like := range map[string]*Record{MetricOf("mean"): good, topTierP95: poor, lowTierP95: poor} {
		got, _ := missed.Estimate(metric, 3600)
		if want, _ := like.Estimate(metric, 3600); got != want {
			t.Errorf("%s = %v, want %v as with a %s match", metric, got, want, like.Match)
		}
	}
	if missed.IsExplained() {
		t.Error("the record counts as explained, which lifts the limit on a purchase")
	}
}

func TestFewerNodesDoNotShortenTheWaitOfAMissedTier(t *testing.T) {
	c := &sim.Config{}
	hardware.Of(c).Tiers = tier.List{{Priority: 2}, {Priority: 1}}

	for _, test := range []struct {
		name      string
		terms     terms
		simulated float64
		want      audit.Range
	}{
		{"the replay is too slow", terms{recorded: 720, today: 8000}, 6500, audit.Range{Low: 720, Expected: 720, High: 6500}},
		{"the replay is too fast", terms{recorded: 8000, today: 720}, 300, audit.Range{Low: 8000, Expected: 8000, High: 8000}},
	} {
		r := missingTier(test.terms)
		wait, _ := r.Estimate(topTierP95, test.simulated)
		if got := r.BoundMissedTier(wait, topTierP95, test.simulated, c); got != test.want {
			t.Errorf("%s: wait = %#v, want %#v", test.name, got, test.want)
		}

		for _, other := range []string{lowTierP95, MetricOf("mean")} {
			if got := r.BoundMissedTier(wait, other, test.simulated, c); got != wait {
				t.Errorf("%s: %s = %#v, want %#v", test.name, other, got, wait)
			}
		}
		r.missedTier = nil
		if got := r.BoundMissedTier(wait, topTierP95, test.simulated, c); got != wait {
			t.Errorf("%s: a tier that matches has %#v, want %#v", test.name, got, wait)
		}
	}
}

func TestARunThatMissesTheTierIsClosestOnlyIfAllDo(t *testing.T) {
	topTier := func(p95 float64) metrics.TierWait { return metrics.TierWait{Tier: tier.Tier{Priority: 2}, P95: &p95} }
	runOf := func(meanWait, tierWait float64) metrics.Run {
		return metrics.Run{
			Metrics:     metrics.Values{{Name: MetricOf("mean"), Number: meanWait}},
			TierFigures: &metrics.TierFigures{Waits: []metrics.TierWait{topTier(tierWait)}},
		}
	}

	log := Reference{waits: Waits{mean: new(7200.0), topTier: new(topTier(3600))}}
	for tierWait, want := range map[float64]int{3600: 0, 36_000: 1} {
		if got := log.Closest([]metrics.Run{runOf(6500, tierWait), runOf(7200, 36_000)}, ""); got != want {
			t.Errorf("if the first run gives the tier %gs, run %d is closest, want %d", tierWait, got, want)
		}
	}
}
