package plots

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// randomReview has two policies on some sizes and ratios, with three seeds. On the least size, per-pod leaves a job undone.
func randomReview(random *rand.Rand, sizes int) (*sweep.Sweep, *sweep.Finding, error) {
	s := &sweep.Sweep{Axes: []sweep.Axis{
		{Name: "policy", Paths: []string{"policy"}, Values: []string{"per-pod", "gang"}},
		{Name: "oversubscription", Paths: []string{"fabric.levels.rack.oversubscription"}, Values: []string{"2", "4"}, Numbers: []float64{2, 4}},
		{Name: "seed", Paths: []string{"seed"}, Values: []string{"1", "2", "3"}},
		{Name: "nodes", Paths: []string{"nodes"}, Values: []string{"1", "2", "3", "4"}[:sizes], Numbers: []float64{1, 2, 3, 4}[:sizes]},
	}}
	for i := range 12 * sizes {
		c := sweep.Cell{At: []int{i % 2, i / 2 % 2, i / 4 % 3, i / 12}, Digest: fmt.Sprint(i), Seed: uint64(i / 4 % 3)}
		for axis, k := range c.At {
			c.Values = append(c.Values, s.Axes[axis].Values[k])
		}
		c.Policy = c.Values[0]
		undone := float64(max(0, 1-c.At[0]-c.At[3]))
		c.Metrics = metrics.Values{
			{Name: "work.jobs", Number: 9}, {Name: "gpus.capacity", Number: float64(8 + 8*c.At[3])},
			{Name: metrics.UndoneJobs, Number: undone}, {Name: metrics.UndoneWork, Number: undone},
			{Name: metrics.WorkDelay, Number: 1e5 * random.Float64() * (1 - undone)}, {Name: metrics.JobDelay},
		}
		s.Cells = append(s.Cells, c)
	}

	cells, err := Cells(s, nil)
	if err != nil {
		return nil, nil, err
	}
	f, err := s.Finding(cells)
	return s, f, err
}

func TestEachPlottedDelayIsThatOfTheTable(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range 12 {
		sizes := 2 + seed%3
		s, f, err := randomReview(rand.New(rand.NewPCG(uint64(seed), 0)), sizes)
		if err != nil {
			t.Fatal(err)
		}
		curve, err := sweepCurve(&Input{Sweep: s}, &Options{Metric: metrics.WorkDelay, X: "nodes"})
		if err != nil {
			t.Fatal(err)
		}

		table, _ := f.Review.WholeTable()
		for i, row := range table.Rows { // by policy, ratio and size
			policy, ratio, size := i/(2*sizes), i/sizes%2, i%sizes
			delay := table.Cell(row, answer.WorkDelayColumn)
			inHeatMap := firstChartOf(f.Review).Panels[policy].Heat.Texts[ratio][size]
			for _, got := range []string{inHeatMap, delayIn(curve.Chart.Panels[ratio], policy, size)} {
				if got != delay || (got == "undone") != (policy == 0 && size == 0) {
					t.Errorf("seed %d: %s is drawn as %s", seed, delay, got)
				}
			}
		}
	}
}

func TestEachDemandIsALineAcrossTheDelayToKeep(t *testing.T) {
	s, _, err := randomReview(rand.New(rand.NewPCG(1, 0)), 3)
	if err != nil {
		t.Fatal(err)
	}
	s.Axes[1].Name, s.Axes[1].Paths = "demand", []string{"scale.demand"}
	for i := range s.Cells { // the higher demand needs more nodes
		c := &s.Cells[i]
		c.Metrics[len(c.Metrics)-1].Number = float64(3600 * c.At[1]) // the job delay
	}
	cells, err := Cells(s, []string{"policy=gang"})
	if err != nil {
		t.Fatal(err)
	}

	r := s.Review(cells)
	panels := firstChartOf(r).Panels
	if len(panels) != 1 || len(panels[0].Lines) != 2 || len(panels[0].Guides) != 1 {
		t.Fatalf("panels = %+v, want one with two lines and a level", panels)
	}
	if got, want := panels[0].Guides[0].Y, sweep.WorkDelay.Mean(r.Base); got != want {
		t.Errorf("level = %g, want %g", got, want)
	}
}

func TestTheCaptionSaysHowToReadARealWait(t *testing.T) {
	s, _, err := randomReview(rand.New(rand.NewPCG(1, 0)), 4)
	if err != nil {
		t.Fatal(err)
	}
	cells, err := Cells(s, []string{"policy=gang", "oversubscription=2"})
	if err != nil {
		t.Fatal(err)
	}
	s.Estimates = []sweep.EstimateAt{{Estimate: size.Estimate{Times: map[string]size.Time{"wait.p95_seconds": {IsReal: true}}}}}

	for _, targets := range [][]string{nil, {"p95<=2h"}} {
		s.Targets = targets
		c := firstChartOf(s.Review(cells))
		if c.RangeName != rangeOfEstimate || strings.Contains(c.Caption, topMustMeet) != (targets != nil) {
			t.Errorf("targets %q: the range is %q and the caption %q, want its meaning for a target", targets, c.RangeName, c.Caption)
		}
	}
}

func TestTheSummaryOfAReviewDrawsOnlyTheFiguresThatItsAnswerChanges(t *testing.T) {
	const idle = "window.gpu_hours.blocked_shape"
	for name, c := range map[string]struct {
		sizes                   []float64
		idleFactor              float64
		wantReview, wantSummary int
	}{
		"both change":    {[]float64{8, 9, 10}, 9, 2, 2},
		"one changes":    {[]float64{8, 9, 10}, 1, 1, 2},
		"too many cells": {[]float64{8, 9, 10, 11, 12, 13, 14}, 9, 1, 2},
	} {
		axes := []sweep.Axis{words("policy", "gang", "per-pod"), numbers("nodes", "", c.sizes...), numbers("timeout", "", 1, 2)}
		in := sweepOf(metrics.WorkDelay, func(at []int) float64 { return float64(3600 + 36000*at[0]) }, axes...)
		for i := range in.Sweep.Cells {
			cell := &in.Sweep.Cells[i]
			worse := float64(cell.At[0] + cell.At[1] + cell.At[2])
			cell.Metrics = append(cell.Metrics, metricValues(metrics.HeldHours, 0.0, idle, 100+100*worse*(c.idleFactor-1), "requeues", 5+90*worse)...)
		}
		cells, err := Cells(in.Sweep, nil)
		if err != nil {
			t.Fatal(err)
		}

		r := in.Sweep.Review(cells)
		if review, summary := figuresIn(ReviewSummary(r)), figuresIn(sweepSummary(r, nil, false)); review != c.wantReview || summary != c.wantSummary {
			t.Errorf("%s: the review has %d figures and the kind summary %d, want %d and %d", name, review, summary, c.wantReview, c.wantSummary)
		}
	}
}

func TestAHeatMapOfTheIdleGPUHoursMarksOverloadedCells(t *testing.T) {
	for _, isOverloaded := range []bool{true, false} {
		axes := []sweep.Axis{words("policy", "gang", "per-pod"), numbers("nodes", "", 8, 9, 10, 11), numbers("timeout", "", 1, 2)}
		in := sweepOf(metrics.WorkDelay, func(at []int) float64 { return float64(3600 + 36000*at[0]) }, axes...)
		for i := range in.Sweep.Cells {
			cell := &in.Sweep.Cells[i]
			cell.Policy = cell.Values[0]
			idle := float64(1000 + 9000*cell.At[0] - 100*cell.At[1])
			if isOverloaded && i == 0 {
				in.Sweep.Estimates = []sweep.EstimateAt{{At: []int{-1, 0, 0}, Policy: "gang", Estimate: size.Estimate{Verdict: decide.Overloaded}}}
			}
			cell.Metrics = append(cell.Metrics, metricValues("gpus.capacity", float64(64+8*cell.At[1]), metrics.HeldHours, idle)...)
		}
		cells, err := Cells(in.Sweep, nil)
		if err != nil {
			t.Fatal(err)
		}

		c := ReviewSummary(in.Sweep.Review(cells))
		isMarked := strings.HasSuffix(c.Panels[0].Heat.Texts[0][0], overloadMark) && strings.Contains(c.Caption, overloadMark)
		if isMarked != isOverloaded {
			t.Errorf("cells = %q and caption = %q, want the mark: %t", c.Panels[0].Heat.Texts, c.Caption, isOverloaded)
		}
	}
}

func TestRowsInGroupsNameTheirAxis(t *testing.T) {
	for label, want := range map[string]string{"preemption": "preemption off|", "cap on run times": "off|cap on run times"} {
		p := figure.Panel{Y: figure.Axis{Label: label}, Heat: &figure.Heat{Rows: []string{"off"}}}
		nameAxisInRows(&p)
		wantText(t, "row and label", p.Heat.Rows[0]+"|"+p.Y.Label, want)
	}
}

func figuresIn(heatMaps *Chart) int {
	return len(lists.Distinct(lists.Map(heatMaps.Panels, func(p figure.Panel) string { return p.Heat.Label })))
}

func delayIn(p figure.Panel, policy, size int) string {
	v := p.Lines[policy].Points[size].Y
	if math.IsNaN(v) || math.IsInf(v, 1) {
		return "undone"
	}
	return tableprint.Rounded(v)
}

func firstChartOf(r *sweep.Review) *Chart {
	return reviewDelay(r, &answer.Answer{Brief: &answer.Brief{}})
}

func TestARowWithPackingHasOneBar(t *testing.T) {
	_, f, err := randomReview(rand.New(rand.NewPCG(1, 0)), 3)
	if err != nil {
		t.Fatal(err)
	}
	r := f.Review
	r.Packed = []*sweep.Setup{new(*r.Setups[len(r.Setups)-1])} // the last ratio and size

	var got []float64
	var texts []string
	s := arrangementOf(r, r.Shown(), r.WithRole(sweep.NetworkRole)[0])
	for _, size := range sweep.Groups(s.shown, s.further...) {
		panel := s.timePanel(sweep.WorkDelay, size)
		got = append(got, panel.Bars.Layers[2].Values...)
		texts = append(texts, panel.Bars.Layers[2].Texts...)
	}
	if want := []float64{0, 0, 0, 0, 0, sweep.WorkDelay.Mean(r.Packed[0])}; !slices.Equal(got, want) || strings.Join(texts[:5], "") != "" {
		t.Errorf("bars = %v with the texts %q, want %v with one text", got, texts, want)
	}
}

func TestASweepMarksTheSizeOfItsVerdict(t *testing.T) {
	for seed := range uint64(6) {
		s, _, err := randomReview(rand.New(rand.NewPCG(seed, 0)), 4)
		if err != nil {
			t.Fatal(err)
		}
		selection, err := (&Input{Sweep: s}).Select([]string{"policy=gang", "oversubscription=2"})
		if err != nil {
			t.Fatal(err)
		}

		f := selection.Finding
		verdict := lists.Find(f.Axes, func(v *sweep.Verdict) bool { return v.Role == sweep.SizeRole })
		wantText(t, "marked sizes", sprint(markedIn(firstChartOf(f.Review))), "["+verdict.Chosen+"]")
	}
}

func TestTheSummaryOfASingleSetupHasNoFinding(t *testing.T) {
	for policies, want := range map[int]bool{1: true, 2: false} {
		axis := words("policy", []string{"gang", "per-pod"}[:policies]...)
		in := sweepOf(metrics.WorkDelay, func([]int) float64 { return 60 }, axis)
		for i := range in.Sweep.Cells {
			cell := &in.Sweep.Cells[i]
			cell.Policy = cell.Values[0]
			cell.Metrics = append(cell.Metrics, metricValues("requeues", float64(50+500*i))...)
		}
		cells, err := Cells(in.Sweep, nil)
		if err != nil {
			t.Fatal(err)
		}

		if c := ReviewSummary(in.Sweep.Review(cells)); c.LacksFinding != want {
			t.Errorf("%d policies: finding = %v, want it left out: %t", policies, c.finding, want)
		}
	}
}
