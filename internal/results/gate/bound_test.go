package gate

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
)

func TestPassesStateTheirBound(t *testing.T) {
	delay := func(before, after, largestRise float64) Measure {
		return Measure{Before: &before, After: &after, Trend: Steady, LargestRise: &largestRise}
	}
	log := func(name string, p Policy) Scenario {
		p.Label = "gang"
		return Scenario{Name: name, HasLog: true, Policies: []Policy{p}}
	}
	g := Report{Corpus: "corpus", ByOutcome: true, Scenarios: []Scenario{
		log("share", Policy{JobDelay: new(3600.0), Outcome: &Outcome{Replays: 20, JobDelay: delay(3600, 3600, 40), WorkDelay: delay(7200, 7000, -5)}}),
		log("idle", Policy{JobDelay: new(1.0), Outcome: &Outcome{Replays: 5, JobDelay: delay(0, 1, 2.2), FiguresOfFirstReplay: true}}),
		log("gain", Policy{JobDelay: new(60.0), Outcome: &Outcome{Replays: 5, JobDelay: delay(100, 60, -35.5)}}),
		log("once", Policy{Outcome: &Outcome{Replays: 1}}),
		log("same", Policy{JobDelay: new(0.1)}),
		log("packed", Policy{JobDelay: new(60.0), Overruled: []string{"profile"}, Notes: []string{"the runs do not test profile"}}),
	}}
	g.Finish()
	var got strings.Builder
	if err := g.Write(&got, "table", Options{}); err != nil {
		t.Fatal(err)
	}
	reporttest.Golden(t, "bounds.table", got.String())
}
