package ranking

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// twoReplays has a second replay with three times the figures of the first.
func twoReplays() *metrics.Run {
	run := &metrics.Run{Metrics: metrics.Values{{Name: metrics.WorkDelay, Number: 7}, {Name: metrics.JobDelay, Number: 5},
		{Name: tailWait, Number: 30}, {Name: metrics.Requeues, Number: 4}}}
	for _, k := range []float64{1, 3} {
		run.Replays = append(run.Replays, metrics.Replay{
			Waits: metrics.Values{{Name: tailWait, Number: 30 * k}},
			Figures: metrics.Values{{Name: metrics.HeldHours, Number: 10 * k}, {Name: metrics.FreeHours, Number: 100 * k},
				{Name: metrics.MeanSlowdown, Number: k}, {Name: metrics.Requeues, Number: 4 * k}},
		})
	}
	return run
}

func TestMeansAreOfAllReplaysOrNull(t *testing.T) {
	const null = -1
	for name, c := range map[string]struct {
		change func(*metrics.Run)
		want   []float64
	}{
		"two replays":            {func(*metrics.Run) {}, []float64{7, 5, 60, 20, 220, 2, 8}},
		"one replay":             {func(r *metrics.Run) { r.Replays = nil }, []float64{7, 5, 30, null, null, null, 4}},
		"stored without waits":   {func(r *metrics.Run) { r.Replays[1].Waits = nil }, []float64{7, 5, null, 20, 220, 2, 8}},
		"stored without figures": {func(r *metrics.Run) { r.Replays[1].Figures = nil }, []float64{7, 5, 60, null, null, null, null}},
		"a deadlock": {func(r *metrics.Run) {
			undone := metrics.Value{Name: metrics.UndoneJobs, Number: 1}
			r.Verdicts = []metrics.Verdict{{Kind: deadlock}}
			r.Metrics = append(r.Metrics, undone)
			r.Replays[0].Metrics = metrics.Values{undone}
		}, []float64{null, null, 60, 20, 220, 2, 8}},
	} {
		run := twoReplays()
		c.change(run)

		var got []float64
		for _, mean := range MeansOf(run) {
			if mean.Null {
				mean.Number = null
			}
			got = append(got, mean.Number)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: means (-want +got):\n%s", name, diff)
		}
	}
}

func TestEveryRowOfARunGetsItsMeans(t *testing.T) {
	run := twoReplays()
	run.Packed = twoReplays()
	run.Further = []metrics.Run{*twoReplays()}
	run.Setup = &metrics.Setup{Baseline: &metrics.Baseline{Runs: []*metrics.Run{twoReplays()}}}
	rows := func(r *metrics.Run) []*metrics.Run {
		return []*metrics.Run{r, r.Packed, &r.Further[0], r.Setup.Baseline.Runs[0]}
	}

	for i, row := range rows(WithMeans(run)) {
		if original := rows(run)[i]; row.Means == nil || original.Means != nil {
			t.Errorf("row %d has the means %v and its original %v, want them only in the copy", i, row.Means, original.Means)
		}
	}
}
