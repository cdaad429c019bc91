package gate

import (
	"encoding/xml"
	"errors"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/dev/reporttest"
)

// delayed returns an outcome in which both delays go from one number of seconds to another.
func delayed(before, after float64, trend Trend) *Outcome {
	delay := Measure{Before: &before, After: &after, Trend: trend, LargestRise: new(after - before + 30)}
	o := &Outcome{Replays: 5, JobDelay: delay, WorkDelay: delay, Improves: trend == Improved}
	if trend == Worsened {
		o.Harms = []Harm{LongerDelay}
	}
	return o
}

func corpusOf(policies map[string]Policy) *Report {
	g := &Report{Corpus: "corpus", ByOutcome: true}
	for _, name := range slices.Sorted(maps.Keys(policies)) {
		p := policies[name]
		p.Label = "gang"
		g.Scenarios = append(g.Scenarios, Scenario{Name: name, HasLog: true, Policies: []Policy{p}})
	}
	g.Finish()
	return g
}

func goldenAs(t *testing.T, g *Report, format, name string) {
	t.Helper()
	var got strings.Builder
	if err := g.Write(&got, format, Options{}); err != nil {
		t.Fatal(err)
	}
	reporttest.Golden(t, name, got.String())
}

func TestTheVerdictCountsTheLogs(t *testing.T) {
	unclear := delayed(1000, 1500, Steady)
	unclear.JobDelay.UnclearRise = true
	g := corpusOf(map[string]Policy{
		"a-equal":    {JobDelay: new(600.0)},
		"b-steady":   {Outcome: delayed(1000, 1000.0002, Steady), Notes: []string{"parameters: ties was random and is first"}},
		"c-better":   {Outcome: delayed(1000, 500, Improved), Notes: []string{"parameters: ties was random and is first"}},
		"d-unclear":  {Outcome: unclear},
		"e-worse":    {Outcome: delayed(1000, 4000, Worsened)},
		"f-untested": {Untested: true},
	})

	want := map[Result]int{ResultUnchanged: 1, ResultSteady: 1, ResultBetter: 1, ResultUnclear: 1, ResultWorse: 1, ResultUntested: 1}
	if !maps.Equal(g.Tally.Counts, want) {
		t.Errorf("counts = %v, want %v", g.Tally.Counts, want)
	}
	goldenAs(t, g, "markdown", "tally.md")
}

func TestGeometricMeans(t *testing.T) {
	losesJobs := delayed(1000, 100, Improved)
	losesJobs.Harms, losesJobs.Lost = []Harm{LostJobs}, []LostJob{{ID: "j"}}
	g := corpusOf(map[string]Policy{
		"sixteenfold":  {Outcome: delayed(1000, 16000, Steady)},
		"halved":       {Outcome: delayed(1000, 500, Improved)},
		"nobody waits": {Outcome: delayed(0, 30, Steady)},
		"loses jobs":   {Outcome: losesJobs},
	})
	if m := g.Tally.Means; m.Rows != 3 || math.Abs(m.JobDelay-2) > 1e-9 {
		t.Errorf("means = %+v, want a ratio of 2 over 3 rows", m)
	}

	g = corpusOf(map[string]Policy{"a": {Outcome: delayed(1000, 4000, Steady)}, "equal": {JobDelay: new(600.0)}})
	if m := g.Tally.Means; !g.Passed || math.Abs(m.WorkDelay-2) > 1e-9 {
		t.Errorf("passed = %v with the means %+v, want a pass with a ratio of 2", g.Passed, m)
	}
}

// reviewsOf has the same change for each log, whose effect is Simulated unless the review has its own changes.
func reviewsOf(reviews ...Review) *Report {
	g := &Report{Corpus: "corpus", ByOutcome: true}
	for i, r := range reviews {
		r.Before, r.After = Side{"a.yaml", "kueue"}, Side{"b.yaml", "kueue"}
		r.Jobs, r.GPUs, r.Replays = 100, 32, 5
		if r.Changes == nil {
			r.Changes = changeWith(Simulated)
		}
		g.Scenarios = append(g.Scenarios, Scenario{Name: "log-" + string(rune('a'+i)), Review: &r})
	}
	g.Finish()
	return g
}

func changeWith(e Effect) []FieldChange {
	return []FieldChange{{Object: "PriorityClass/high", Field: "globalDefault", After: new("true"), Effect: e, File: "b.yaml", Line: 3}}
}

func TestReviewsOfLogsAreJoined(t *testing.T) {
	g := reviewsOf(
		Review{Outcome: delayed(1000, 1010, Steady)},
		Review{Changes: changeWith(NotModelled)},
		Review{Outcome: delayed(1000, 4000, Worsened)})

	verdicts := lists.Map(g.Scenarios, func(s Scenario) Decision { return s.Verdict })
	if want := []Decision{NoWorse, NotJudged, IsWorse}; !slices.Equal(verdicts, want) || g.Passed || g.Review.Verdict != IsWorse {
		t.Errorf("verdicts = %v and %v in all, want %v and a failure as worse", verdicts, g.Review.Verdict, want)
	}
	if changes := g.Review.Changes; len(changes) != 1 || changes[0].Effect != NotModelled {
		t.Errorf("changes = %+v, want one, with the effect that fails a log", changes)
	}
	if report := junitOf(t, g); report.Tests != 3 || report.Failures != 2 {
		t.Errorf("JUnit has %d failures of %d, want 2 of 3", report.Failures, report.Tests)
	}
	goldenAs(t, g, "markdown", "logs.md")
	goldenAs(t, g, "table", "logs.table")
}

func TestAnOutageOfSeveralLogsIsListedOnce(t *testing.T) {
	broken := Review{Outages: []Outage{{Object: "Queue/red", Reason: "is rejected", File: "b.yaml"}}, Outcome: delayed(1000, 500, Improved)}
	g := reviewsOf(broken, broken)

	annotations, _ := g.annotations()
	if g.Passed || len(g.Review.Outages) != 1 || len(annotations) != 1 || g.Tally.Means != nil {
		t.Errorf("passed = %v with %d outages, %d annotations and the means %v, want a failure with one of each and no means",
			g.Passed, len(g.Review.Outages), len(annotations), g.Tally.Means)
	}
}

func junitOf(t *testing.T, g *Report) (report junitSuites) {
	t.Helper()
	var written strings.Builder
	if err := g.WriteJUnit(&written); err != nil {
		t.Fatal(err)
	}
	if err := xml.Unmarshal([]byte(written.String()), &report); err != nil {
		t.Fatal(err)
	}
	return report
}

func TestAnErrorIsOneFailedCase(t *testing.T) {
	const message = "a.yaml:4: <jobs.csv> cannot be read"
	report := junitOf(t, OfError(errors.New(message)))
	if report.Tests != 1 || report.Failures != 1 || report.Suites[0].Cases[0].Failure.Message != message {
		t.Errorf("report = %+v, want one failure with %q", report, message)
	}
}
