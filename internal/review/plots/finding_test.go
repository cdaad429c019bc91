package plots

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

func TestATitleStatesTheDifferenceOfSomeWaits(t *testing.T) {
	const hour = 3600
	for want, replays := range map[string][][]float64{
		"Under a, the p95 wait falls from 9.0h under c to 2.0h.":                                             {{2 * hour}, {5 * hour}, {9 * hour}},
		"There is no difference in the p95 wait: 2.0h under a and under b.":                                  {{2 * hour}, {2 * hour}},
		"There is little difference in the p95 wait: 2.0h to 2.1h in all setups.":                            {{2 * hour}, {2 * hour}, {2.1 * hour}},
		"Under a, the p95 wait falls from 5.0h under b to 2.0h. The replays overlap, so that may be chance.": {{hour, 3 * hour}, {2 * hour, 8 * hour}},
		"Under a, the p95 wait falls from 5.0h under b to 2.0h.":                                             {{hour, 3 * hour}, {4 * hour, 6 * hour}},
		"The p95 wait is infinite under a (some jobs never start or finish), against 2.0h under b.":          {{math.Inf(1)}, {2 * hour}},
	} {
		var readings []reading
		for i, seconds := range replays {
			name, mean := string(rune('a'+i)), stats.Mean(seconds)
			of := row{&ranking.Candidate{Name: name}, "under " + name}
			readings = append(readings, reading{row: of, text: waited(mean), value: mean, replays: seconds})
		}

		finding := p95Waits.compare(readings).sentences("")
		wantText(t, "finding", JoinSentences(lists.Map(finding, func(s answer.SlideSentence) string { return s.Text })...), want)
	}
}

func TestATitleNamesOnlyWhoWaitsLongestInEverySetup(t *testing.T) {
	waiting := func(a, b float64) []team { return []team{{name: "a", wait: a}, {name: "b", wait: b}} }
	for want, setups := range map[string][][]team{
		"jobs of a wait longest":                 {waiting(9000, 600), waiting(600, 600)},
		"who waits longest depends on the setup": {waiting(9000, 600), waiting(600, 9000)},
		"all wait about equally long":            {waiting(9000, 9100)},
	} {
		wantText(t, "clause", whoWaitsLongest(setups, "jobs of"), want)
	}
}

// A queue at its quota exceeds the capacity too, and more nodes would not shorten it.
func TestTheTitleOfTheDemandKeepsTheFreeGPUs(t *testing.T) {
	tables := stored{
		ledger: ledgerOf(hourNanos, split(8, 0, 0, 0), split(6, 0, 2, 0), split(1, 0, 0, 7)),
		queues: queuesOf(hourNanos, []float64{0, 1, 0}, []float64{1, 1, 1}, []float64{1, 1, 1}, []float64{0, 4, 0}),
	}
	in := &Input{Runs: []Run{{Label: "gang", Summary: summary(3*hourNanos, split(15, 0, 2, 7)), Tables: tables}}}

	c := drawn(t, "demand", in, Options{})
	want := excess{share: 1.0 / 3, freeShare: 0.25, peak: 14, capacity: 8, waiting: 8.0 / 3}
	if got := excessOf(c.Panels[0]); got != want {
		t.Errorf("excess = %+v, want %+v", got, want)
	}
	if !strings.Contains(c.Title, "25%") {
		t.Errorf("title = %q, want the free share", c.Title)
	}

	tables.queues = queuesOf(hourNanos, []float64{0, 0, 0}, []float64{1, 1, 1}, []float64{1, 1, 1}, []float64{0, 0, 0})
	in.Runs = append(in.Runs, Run{Label: "per-pod", Summary: in.Runs[0].Summary, Tables: tables})
	c = drawn(t, "demand", in, Options{})
	if !strings.HasPrefix(c.Title, "Under "+kueue+",") {
		t.Errorf("beside a run that fits, the title is %q, want the name of the other", c.Title)
	}
}

func TestTheSlideOfAGridIsItsHeatMapUnlessAFewCurvesHaveAllCells(t *testing.T) {
	for name, c := range map[string]struct {
		where    []string
		isCurves bool
	}{
		"three axes":          {nil, false},
		"two lines":           {[]string{"policy=gang"}, true},
		"a cell is no number": {[]string{"policy=per-pod"}, false},
	} {
		s, _, err := randomReview(rand.New(rand.NewPCG(1, 0)), 4)
		if err != nil {
			t.Fatal(err)
		}
		cells, err := Cells(s, c.where)
		if err != nil {
			t.Fatal(err)
		}

		hasLines := func(p figure.Panel) bool { return p.Lines != nil }
		if got := slices.ContainsFunc(firstChartOf(s.Review(cells)).Panels, hasLines); got != c.isCurves {
			t.Errorf("%s: curves = %t, want %t", name, got, c.isCurves)
		}
	}
}

func TestTheKindsOfASweepDrawTheFigureOfTheAnswer(t *testing.T) {
	s, _, err := randomReview(rand.New(rand.NewPCG(1, 0)), 3)
	if err != nil {
		t.Fatal(err)
	}

	heat := slideOf(t, "sweep-heat", &Input{Sweep: s}, Options{})
	curve := slideOf(t, "sweep-curve", &Input{Sweep: s}, Options{})
	wantText(t, "figures", heat.Chart.Panels[0].Heat.Label+", "+curve.Chart.Panels[0].Y.Label, "work delay (how much later jobs end), work delay")
	if !heat.IsFirst || slideOf(t, "sweep-heat", &Input{Sweep: s}, Options{Metric: "requeues"}).IsFirst {
		t.Error("want the headline as the title of its own figure, and of no other")
	}
}

func TestATitleDoesNotTakeAWordForAFigure(t *testing.T) {
	under := func(name string) row { return row{&ranking.Candidate{Name: name}, "under " + name} }
	c := requeued.compare([]reading{{row: under("a"), text: "undone", value: math.Inf(1)}, {row: under("b"), text: "3", value: 3}})
	wantText(t, "title", c.sentences("")[0].Text, "The requeues are unknown under a (undone), against 3 under b.")
}

func TestALevelFigureIsNotClaimedForSetupsThatLackIt(t *testing.T) {
	neverAtFirst := func(at []int) float64 { return []float64{math.Inf(1), 60, 60, 60}[at[0]] }
	in := sweepOf(p95Wait, neverAtFirst, numbers("nodes", "", 1, 2, 3, 4))
	c := drawn(t, "sweep-curve", in, Options{Metric: p95Wait})
	wantText(t, "title", c.Title, "There is no difference in the p95 wait: 1.0m in 3 of 4 setups.")
}
