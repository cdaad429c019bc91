package record

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestBoundsOfAMatch(t *testing.T) {
	for err, want := range map[float64]Match{1: Good, 1.25: Good, 1.2501: Fair, 1.6: Fair, 1.6001: Poor} {
		if got := MatchOf(err); got != want {
			t.Errorf("an error of %v: %s, want %s", err, got, want)
		}
	}
}

func TestWhatIfsOfALog(t *testing.T) {
	for want, scale := range map[string]file.Scale{
		"scale.load":         {Load: 2},
		"scale.demand":       {Load: 1, Demand: 0.5},
		"scale.tenantDemand": {TenantDemand: map[string]float64{"a": 2}},
	} {
		if got := ChangedDemand(&file.File{Scale: scale}); !slices.Equal(got, []string{want}) {
			t.Errorf("%+v: %q, want %q", scale, got, want)
		}
	}
}

func TestAGoodMatchNamesAPoorFigureAsAnException(t *testing.T) {
	p95 := MetricOf("p95")
	for simulated, want := range map[float64]string{
		4 * 3600: "Good match: the real p95 wait was 3.0h, and the simulated one 4.0h.",
		6 * 3600: "Good match overall, but the real p95 wait was 3.0h, and the simulated one 6.0h.",
	} {
		r := &Record{Match: Good, Recorded: map[string]float64{p95: 3 * 3600}, Simulated: map[string]float64{p95: simulated}}
		if got := r.Note().Short; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestAStoredMatchHoldsOnlyForItsOwnLog(t *testing.T) {
	withMean := func(seconds float64) *Record {
		recorded := map[string]float64{MetricOf("mean"): seconds, MetricOf("p90"): 0, MetricOf("p95"): 0}
		return &Record{Nodes: 4, Match: Good, Error: 1, Recorded: recorded, Simulated: map[string]float64{}, terms: map[string]terms{}}
	}
	earlier := withMean(100)
	earlier.Nodes, earlier.Error = 8, 2
	for seconds, want := range map[float64]float64{100: 2, 101: 1} {
		r := withMean(seconds)
		r.adopt(earlier.Stored())
		if r.Error != want {
			t.Errorf("a log with a mean of %v has the error %v, want %v", seconds, r.Error, want)
		}
	}
}

func TestWaitingAtALimit(t *testing.T) {
	// A group holds 8 GPUs until 90 s, and a job of 4 waits from 0 to 100 s.
	e := &groupEvidence{changes: demand.Hold(nil, 0, 90, 8), waits: []demand.Step{{GPUs: 4, Waiting: 1}, {Time: 100, GPUs: 4, Waiting: -1}}}
	for _, c := range []struct {
		limit, cut int64
		want       waiting
		isAtLimit  bool
	}{{8, 100, waiting{100, 10}, true}, {12, 100, waiting{100, 100}, false}, {8, 50, waiting{50, 0}, true}, {8, 0, waiting{}, false}} {
		if got := e.waitingUnder(c.limit, c.cut); got != c.want || got.isAtLimit() != c.isAtLimit {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}

// With the slack, a prediction of 200 s allows a recorded wait of 400 s.
func TestAFigureMissesBeyondAGoodMatch(t *testing.T) {
	for longer, want := range map[float64]bool{400: false, 401: true} {
		tooShort, tooLong := Pair{Recorded: longer, Predicted: 200}.TooShort(), Pair{Recorded: 200, Predicted: longer}.TooLong()
		if tooShort != want || tooLong != want {
			t.Errorf("200 s against %v s: too short is %v and too long %v", longer, tooShort, tooLong)
		}
	}
}

func TestARunAdmitsAMeanWaitThatIsOffTwofoldOrMatchesPoorly(t *testing.T) {
	for _, c := range []struct {
		recorded, simulated float64
		admits              bool
	}{{1000, 1950, false}, {1000, 1970, true}, {400, 799, false}, {400, 800, true}, {1000, 500, true}, {5, 50, false}} {
		if got := (Reference{waits: Waits{mean: &c.recorded}}).Mismatch([]Waits{{mean: new(c.simulated)}}); (got != nil) != c.admits {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestAWhatIfOfDemandKeepsTheCauseOfTodaysWaits(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,queue\n"
	for day := range 30 {
		log += fmt.Sprintf(twoJobs(7200)+"%[1]d,1,64,0,b\n", 24*day)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	for change, want := range map[string]bool{"scale.load=1.3": true, "queues=[...]": false} {
		e := logIn(t, dir, "jobs.csv", "policies: [backfill]\n")
		e.WhatIf = &study.WhatIf{Today: e.Base, Changes: []string{change}}
		w, err := WhatIfOf(t.Context(), e, func(*scenario.Scenario) error { return nil })
		if err != nil {
			t.Fatal(err)
		}
		if cause := w.Check().Missed().Leading(); cause.Is(metrics.CauseLimit) != want {
			t.Errorf("with %s: %+v", change, cause)
		}
	}
}

func TestAWhatIfOfAnAdviceIsNotSetBesideTheRecord(t *testing.T) {
	w := WhatIf{changes: []string{"scale.demand=2"}, advised: []string{"borrowing"}, nodes: 12, policy: "gang", simulated: new(7200.0), recorded: new(64800.0)}
	const want = "These figures include twice the demand. Without that, the p95 wait is 2.0h on today's 12 nodes under Kueue with borrowing."
	if got := w.Notes()[0].Text; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheNoteOnTodayHasTheWaitOfTheEffect(t *testing.T) {
	w := &WhatIf{policy: "gang", simulated: new(3000.0)}
	for policy, want := range map[string]float64{"gang": 3600, "volcano": 3000} {
		today := &ranking.Candidate{Runs: []*metrics.Run{{Policy: policy}}}
		effect := &ranking.Effect{Before: ranking.EffectSide{Setup: today, P95WaitSeconds: new(3600.0)}}
		if got := *w.Beside(effect).simulated; got != want {
			t.Errorf("beside an effect under %s, today's wait = %gs, want %gs", policy, got, want)
		}
	}
}

func TestTheEffectOfAWhatIfStartsFromTheRecordedWait(t *testing.T) {
	const opening = "with x=2, the p95 wait would be "
	for _, c := range []struct {
		recorded *float64
		after    float64
		want     string
	}{
		{nil, 7200, ""},
		{new(3610.0), 7200, ""},
		{new(10800.0), 7200, opening + "about 4.0h instead of the recorded 3.0h (in the replay, 2.0h instead of 60m)"},
		{new(10800.0), 600, ""},
		{new(21600.0), 3600, ""},
		{new(360000.0), 7200, ""},
	} {
		// The first replay has another wait than the mean of all, which the table shows.
		w := &WhatIf{changes: []string{"x=2"}, simulated: new(3000.0), recorded: c.recorded}
		effect := &ranking.Effect{Before: ranking.EffectSide{P95WaitSeconds: new(3600.0)}, After: ranking.EffectSide{P95WaitSeconds: &c.after}}
		if got := w.CorrectedEffect(effect); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
		effect.Shortfalls = []answer.Shortfall{{Of: answer.OfTeam, Name: "a", Share: 0.5}}
		if got := w.CorrectedEffect(effect); got != "" {
			t.Errorf("got %q for work that no longer fits, want nothing", got)
		}
	}
}
