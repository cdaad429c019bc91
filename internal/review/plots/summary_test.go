package plots

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestSummaryOfRuns(t *testing.T) {
	r := runOf("gang")
	r.Summary.Metrics = metricValues("window.gpu_hours.held", 7.0, "window.gpu_hours.blocked_shape", 5.0, "requeues", 3.0)
	panels := drawn(t, DefaultKind, &Input{Runs: []Run{r}}, Options{}).Panels
	idle := panels[0].Bars.Layers
	wantText(t, "figures", sprint(idle[0].Values, idle[1].Values, panels[1].Bars.Layers[0].Values), "[7] [5] [3]")
}

func TestOnlyASlowdownThatMattersHasAPanel(t *testing.T) {
	for slowdown, want := range map[float64]string{1.04: "2", 1.05: "3"} {
		r := runOf("gang")
		r.Summary.Metrics = metricValues("allreduce_slowdown.mean", slowdown)
		wantText(t, "panels", sprint(len(drawn(t, DefaultKind, &Input{Runs: []Run{r}}, Options{}).Panels)), want)
	}
}

func TestSummaryFollowsTheSweptAxis(t *testing.T) {
	in := sweepOf("requeues", func(at []int) float64 { return float64(10*at[0] + at[1]) }, words("policy", "a", "b"), numbers("nodes", "", 8, 4))
	wantText(t, "requeues of b", sprint(drawn(t, DefaultKind, in, Options{}).Panels[0].Lines[1].Points), "[{4 11} {8 10}]")
}

func TestTimeAxesEndWithTheWindow(t *testing.T) {
	r := runOf("gang")
	r.Summary.EndSeconds, r.Summary.Metrics = 900, metricValues("window.seconds", 600.0, "window.to_seconds", 600.0)
	wantText(t, "end", sprint(dateAxis([]Run{r}).Max), "600")
}

func TestAComparisonHasFourPanelsAndNamesItsRowsOnce(t *testing.T) {
	run := &metrics.Run{Metrics: metrics.Values{
		{Name: metrics.WorkDelay}, {Name: metrics.JobDelay}, {Name: metrics.HeldHours}, {Name: metrics.MeanSlowdown, Number: 1}, {Name: metrics.Requeues},
	}}
	chart := Comparison([]*ranking.Candidate{{Name: "a", Runs: []*metrics.Run{run}}})

	var got []string
	for _, p := range chart.Panels {
		got = append(got, p.Bars.Categories...)
	}
	if want := []string{"a", "", "", ""}; !slices.Equal(got, want) {
		t.Errorf("the panels name their row %q, want %q", got, want)
	}
}

func TestAComparisonDrawsAMarkedRowOnlyAsTheFirstStep(t *testing.T) {
	rowOf := func(name string, delay float64, setup metrics.Setup) *ranking.Candidate {
		run := &metrics.Run{Setup: &setup, Metrics: metricValues(metrics.WorkDelay, delay, metrics.JobDelay, delay)}
		return &ranking.Candidate{Name: name, Runs: []*metrics.Run{run}}
	}
	for name, c := range map[string]struct {
		delay float64
		step  *metrics.Step
		want  int
	}{
		"ahead":      {600, nil, 1},
		"behind":     {60000, nil, 1},
		"first step": {600, &metrics.Step{Name: metrics.DefaultStep}, 2},
	} {
		marked := rowOf("marked", c.delay, metrics.Setup{Ignores: []string{"queue quotas"}, Step: c.step})
		chart := Comparison([]*ranking.Candidate{rowOf("fair", 6000, metrics.Setup{}), marked})

		if got := chart.Panels[0].Bars.Categories; len(got) != c.want || got[0] != "fair" {
			t.Errorf("%s: rows = %q, want the first %d", name, got, c.want)
		}
	}
}
