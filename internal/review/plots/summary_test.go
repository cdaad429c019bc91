package plots

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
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
		r.Summary.Metrics = metricValues("allreduce_slowdown.mean", slowdown, "window.gpu_hours.held", 7.0, "requeues", 3.0)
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

func TestAComparisonHasNoPanelOfZerosAndNamesItsRowsOnce(t *testing.T) {
	for amount, want := range map[float64][]string{0: {"a"}, 2: {"a", "", "", ""}} {
		run := &metrics.Run{Metrics: metrics.Values{
			{Name: metrics.WorkDelay}, {Name: metrics.JobDelay},
			{Name: metrics.HeldHours, Number: amount}, {Name: metrics.MeanSlowdown, Number: 1 + amount}, {Name: metrics.Requeues, Number: amount},
		}}
		chart := Comparison([]*ranking.Candidate{{Name: "a", Runs: []*metrics.Run{run}}})

		var got []string
		for _, p := range chart.Panels {
			got = append(got, p.Bars.Categories...)
		}
		if !slices.Equal(got, want) {
			t.Errorf("with figures of %g, the panels name their row %q, want %q", amount, got, want)
		}
	}
}

func TestAFewIdleGPUHoursHaveNoPanel(t *testing.T) {
	for idle, want := range map[float64]int{3: 0, 300: 1} {
		run := &metrics.Run{Metrics: metricValues(metrics.HeldHours, idle, "work.submitted_gpu_hours", 60000.0)}
		if got := len(shownAmong([]*ranking.Candidate{{Runs: []*metrics.Run{run}}}, sideEffects...)); got != want {
			t.Errorf("%g idle GPU-hours have %d panels, want %d", idle, got, want)
		}
	}
}

func TestTheIdleGPUHoursAreDividedOnlyIfTheHeldOnesCanBeSeen(t *testing.T) {
	for held, want := range map[float64]bool{10: false, 100: true} {
		run := &metrics.Run{Metrics: metricValues(metrics.HeldHours, held, "window.gpu_hours.blocked_shape", 900.0)}
		panels := sideEffectPanels([]*ranking.Candidate{{Runs: []*metrics.Run{run}}}, []*ranking.Figure{ranking.Idle})
		if got := dividesIdle(panels); got != want {
			t.Errorf("%g held GPU-hours beside 900 free ones have their own part: %t, want %t", held, got, want)
		}
	}
}

func TestAComparisonMarksItsAdviceAndDrawsTheJobDelayOnlyIfThatCounts(t *testing.T) {
	rowWith := func(name string, workDelay, jobDelay float64) ranking.Candidate {
		figures := metricValues(metrics.WorkDelay, workDelay, metrics.JobDelay, jobDelay, "work.jobs", 9.0, metrics.UndoneJobs, 0.0, metrics.UndoneWork, 0.0)
		return ranking.Candidate{Name: name, Runs: []*metrics.Run{{Policy: name, Digest: name, Metrics: figures}}}
	}

	for name, c := range map[string]struct {
		other ranking.Candidate
		want  string
	}{
		"behind in both":   {rowWith("b", 9000, 9000), "[a (recommended) b] 1"},
		"in the job delay": {rowWith("b", 600, 9000), "[a (recommended) b] 2"},
		"level":            {rowWith("b", 600, 600), "[a b] 2"},
	} {
		f := ranking.Rank([]ranking.Candidate{rowWith("a", 600, 600), c.other})
		delays := RunsComparison(f, &answer.Answer{Brief: ranking.Brief(f)}).Panels[0].Bars
		wantText(t, name, sprint(delays.Categories, len(delays.Layers)), c.want)
	}
}
