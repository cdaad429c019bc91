package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func withRequeues(name string, counts ...float64) *Candidate {
	run := &metrics.Run{Metrics: metrics.Values{{Name: metrics.Requeues, Number: counts[0]}}}
	metrics.AddReplays(run, lists.Map(counts[1:], func(n float64) metrics.Replay {
		return metrics.Replay{Figures: metrics.Values{{Name: metrics.Requeues, Number: n}}, Waits: metrics.Values{}}
	}))
	return &Candidate{Name: name, Runs: []*metrics.Run{run}}
}

func TestAFigureIsTheMeanOfTheReplays(t *testing.T) {
	today := withRequeues("today", 9, 1, 2)
	table, legend := BriefTable([]string{""}, []Row{namedRow(today), namedRow(withRequeues("other", 7))})

	const want = "Figures are means of 3 replays († one replay)."
	if !slices.Contains(table.Rows[0].Cells, "4") || table.Rows[1].Marks != "†" || !slices.Contains(answer.Texts(legend), want) {
		t.Errorf("%v\n%v", table.Rows, legend)
	}
	if got := Ranges(namedRow(today)); !strings.HasSuffix(got, "1 to 9 requeues") {
		t.Errorf("ranges = %q", got)
	}
	if got := today.Amount(metrics.Requeues); got != 9 {
		t.Errorf("the metric is %v, and no longer that of the first replay", got)
	}
}

func TestTheRangesAreOfTheIdleHoursThatTheTableHas(t *testing.T) {
	got := Ranges(namedRow(&Candidate{Name: "today", Runs: []*metrics.Run{twoReplays()}}))
	if want := "110 to 330 " + Idle.Heading; !strings.Contains(got, want) {
		t.Errorf("ranges = %q, want %q among them", got, want)
	}
}

func TestFiguresThatLaterReplaysLackAreThoseOfTheFirst(t *testing.T) {
	stored := withRequeues("today", 9, 1)
	stored.Runs[0].Replays[1].Figures = nil
	if legend := MeansLegend([]*Candidate{stored}); Requeues.Text(stored) != "9" || !strings.Contains(legend, "of the first replay") {
		t.Error(Requeues.Text(stored), legend)
	}
}

func TestARowWithFewerReplaysIsMarked(t *testing.T) {
	all := []*Candidate{withRequeues("today", 1, 2, 3), withRequeues("rival", 1, 2), withRequeues("what-if", 1)}
	labels := lists.Map(all, func(c *Candidate) string { return c.Name + MarksOf(c, all) })
	if want := []string{"today", "rival‡", "what-if†"}; !slices.Equal(labels, want) {
		t.Errorf("labels = %q, want %q", labels, want)
	}
	if got, want := MeansLegend(all), "Figures are means of 3 replays († one replay, ‡ 2 replays)."; got != want {
		t.Errorf("legend = %q, want %q", got, want)
	}
}
