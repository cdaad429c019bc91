package plots

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
)

func TestDemandStacksWaitingGPUsOnAllocatedOnes(t *testing.T) {
	p := drawn(t, "demand", smallRuns(), Options{}).Panels[1]
	// In the second half hour, 12 of 16 GPU-hours are useful and 3 held, and two queues ask for 16 GPUs each.
	for i, want := range []float64{24, 6, 32} {
		if l := p.Stack.Layers[i]; l.Values[1] != want {
			t.Errorf("%s: %v GPUs, want %v", l.Name, l.Values[1], want)
		}
	}
	if got := p.Lines[0].Points[1].Y; got != 32 {
		t.Errorf("a capacity of %v GPUs, want 32", got)
	}
}

func TestDemandHasDatesOnlyIfAllRunsShareThem(t *testing.T) {
	in := smallRuns()
	start := time.Date(2024, 3, 1, 23, 50, 0, 0, time.FixedZone("", -7*3600))
	in.Runs[0].Start = start
	wantText(t, "one dated run", dateAxis(in.Runs).Label, "time from the start")
	in.Runs[1].Start = start
	axis := dateAxis(in.Runs)
	wantText(t, "label", axis.Label, "date (UTC-07:00)")
	wantText(t, "first tick", axis.Format(axis.Ticks[0]), "Mar 2 00:00")
}

func TestDemandOfADeadlockLasts(t *testing.T) {
	in := smallRuns()
	in.Runs[0].Summary.EndSeconds *= 2
	stuck := in.Runs[1].Summary
	stuck.Metrics = slices.Concat(metricValues("gpus.held", 6.0), metricValues("verdicts.deadlock", 1.0), stuck.Metrics)
	stack := drawn(t, "demand", in, Options{}).Panels[1].Stack
	for i, want := range []float64{0, 6, 16} {
		if l := stack.Layers[i]; len(l.Values) != 4 || l.Values[3] != want {
			t.Errorf("%s: %v GPUs, want %v after the end", l.Name, l.Values, want)
		}
	}
}

func TestABurstGetsALogScale(t *testing.T) {
	line := figure.Line{Points: slices.Repeat([]figure.Point{{Y: 4}, {Y: 0}}, 20)}
	if hasBurst([]figure.Line{line}) {
		t.Error("an even queue is taken for a burst")
	}
	line.Points = append(line.Points, figure.Point{Y: 100})
	if !hasBurst([]figure.Line{line}) {
		t.Error("a burst of 25 times the usual queue is not found")
	}
}

func TestTimeAxesBeginWithTheWindow(t *testing.T) {
	in := smallRuns()
	for _, r := range in.Runs {
		r.Summary.Metrics = metricValues("window.seconds", 2700.0, "window.from_seconds", 900.0, "window.to_seconds", 3600.0)
	}
	for _, kind := range []string{"demand", "utilisation", "ledger-time"} {
		if got := drawn(t, kind, in, Options{}).Panels[0].X.Min; got != 900 {
			t.Errorf("%s: the axis begins at %gs, want 900s", kind, got)
		}
	}
}

func TestTheWeeklyDemandGivesItsLoadAndLeavesTheCausesToTheLog(t *testing.T) {
	for _, c := range []struct {
		peak         float64
		causes, load string
		hasPage      bool
	}{
		{30, "Causes.", "125%", true},
		{30, "", "125%", true},
		{21, "Causes.", "88%", true},
		{21, "", "88%", false},
	} {
		chart := NewChart("", "", weeklyPanel("", []float64{3, c.peak}, 24, time.Time{}))
		stateWeeklyDemand(chart, c.causes)

		wantText(t, "title", chart.Finding(), fmt.Sprintf("In the busiest week, the mean demand was %g GPUs, or %s of the capacity.", c.peak, c.load))
		hasCauses := slices.Contains(chart.finding, answer.SlideSentence{Text: c.causes, Qualifies: true})
		if hasCauses != (c.causes != "") || chart.LacksFinding == c.hasPage {
			t.Errorf("%+v: finding = %v, lacksFinding = %t", c, chart.finding, chart.LacksFinding)
		}
	}
}

func TestTheWeeklyDemandForAModelWithoutGPUsHasNoLoad(t *testing.T) {
	chart := NewChart("", "", weeklyPanel("", []float64{9}, 24, time.Time{}), weeklyPanel("", []float64{4}, 0, time.Time{}))
	chart.Panels[1].Title = "h100"

	stateWeeklyDemand(chart, "")
	wantText(t, "title", chart.Finding(), "In the busiest week, the mean demand was 4 GPUs (h100), and none is in service.")
}

func TestTheCaptionOfTheDemandExplainsOnlyWhatTheRunsHave(t *testing.T) {
	for _, amount := range []float64{0, 2} {
		in := smallRuns()
		stored := in.Runs[0].Summary
		stored.Metrics = slices.Concat(metricValues("verdicts.never_fits", amount, "window.gpu_hours.down", amount), stored.Metrics)

		caption := drawn(t, "demand", in, Options{}).Caption
		for _, words := range []string{"never fit", "are down"} {
			if strings.Contains(caption, words) != (amount > 0) {
				t.Errorf("with %g of each, the caption is %q", amount, caption)
			}
		}
	}
}

func TestALongLogLabelsOnlyItsBusiestWeek(t *testing.T) {
	for weeks, want := range map[int]int{4: 4, 30: 1} {
		demand := append(make([]float64, weeks-1), 9)
		labels := lists.Filter(weeklyPanel("", demand, 24, time.Time{}).Lines[0].Texts, func(label string) bool { return label != "" })
		if len(labels) != want || labels[want-1] != "9" {
			t.Errorf("%d weeks have the labels %q, want %d", weeks, labels, want)
		}
	}
}

func TestTheAxisOfTheDemandCutsOnlyABacklogThatWouldFlattenTheCluster(t *testing.T) {
	for peakGPUs, want := range map[float64]float64{48: 48, 480: 50} {
		panels := []figure.Panel{{Lines: []figure.Line{{Points: []figure.Point{{Y: 10}}}}}}
		shareGPUAxis(panels, []float64{peakGPUs})

		isCut := strings.Contains(panels[0].Title, cutOffMark)
		if top := panels[0].Y.Max; top < want || top > 1.1*want || isCut != (want < peakGPUs) {
			t.Errorf("a peak of %v GPUs on 10: the axis ends at %v under the title %q, want just above %v", peakGPUs, top, panels[0].Title, want)
		}
	}
}
