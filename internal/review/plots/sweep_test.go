package plots

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// numbers returns a numeric axis.
func numbers(name, unit string, values ...float64) sweep.Axis {
	a := sweep.Axis{Name: name, Paths: []string{name}, Unit: unit, Numbers: values}
	for _, v := range values {
		text := FormatNumber(v)
		if unit == "s" {
			text = tableprint.Duration(v)
		}
		a.Values = append(a.Values, text)
	}
	return a
}

func words(name string, values ...string) sweep.Axis {
	return sweep.Axis{Name: name, Paths: []string{name}, Values: values}
}

// sweepOf is a sweep of some axes in which one metric is a function of the values' positions;
// +Inf is null.
func sweepOf(metric string, of func(at []int) float64, axes ...sweep.Axis) *Input {
	s := &sweep.Sweep{Axes: axes, Shown: []string{metric}}
	at := make([]int, len(axes))
	for {
		c := sweep.Cell{ID: fmt.Sprint(at), At: slices.Clone(at), Dir: fmt.Sprint(at), Digest: fmt.Sprint(at)}
		for i := range axes {
			c.Values = append(c.Values, axes[i].Values[at[i]])
		}
		v := metrics.Value{Name: metric, Number: of(at)}
		if math.IsInf(v.Number, 1) {
			v.Number, v.Null = 0, true
		}
		c.Metrics = metrics.Values{v}
		s.Cells = append(s.Cells, c)
		i := len(axes) - 1
		for ; i >= 0; i-- {
			if at[i]++; at[i] < len(axes[i].Values) {
				break
			}
			at[i] = 0
		}
		if i < 0 {
			return &Input{Sweep: s}
		}
	}
}

// Three sizes of a cluster, two policies, three seeds: waits fall with the size.
func falling() *Input {
	return sweepOf("wait.p95_seconds", func(at []int) float64 {
		if at[0] == 0 && at[1] == 1 {
			return math.Inf(1)
		}
		return float64(3600/(1+at[0])*(1+at[1]) + 60*at[2])
	}, numbers("racks", "", 2, 4, 8), words("policy", "gang", "per-pod"), numbers("seed", "", 1, 2, 3))
}

func TestWhereTakesAValueAsAnswersPrintIt(t *testing.T) {
	in := sweepOf(p95Wait, func([]int) float64 { return 1 },
		numbers("fabric.levels.rack.oversubscription", "", 1, 8), numbers("scale.demand", "", 1, 2), words("policy", "per-pod", "gang"))
	for condition, axis := range map[string]int{"uplinks=8:1": 0, "demand=2×": 1, "scheduler=Kueue": 2, "policy=kueue": 2} {
		cells, err := Cells(in.Sweep, []string{condition})
		if err != nil {
			t.Fatal(err)
		}
		if len(cells) != 4 || cells[0].At[axis] != 1 {
			t.Errorf("%s selects %d cells from %v on, want the 4 of the second value", condition, len(cells), cells[0].At)
		}
	}
}

func TestSweepCurve(t *testing.T) {
	c := drawn(t, "sweep-curve", falling(), Options{})
	p := &c.Panels[0]
	wantText(t, "title", c.Title, "The simulated p95 wait is 1.0h under Kueue and never under kube-scheduler.")
	wantText(t, "gang", points(p, kueue), "2:3660 4:1860 8:1260")
	wantText(t, "per-pod", points(p, kubeScheduler), "2:NaN 4:3660 8:2460")
	wantText(t, "band", fmt.Sprint(p.Lines[0].Band[1]), "{1800 1920}")
	wantText(t, "caption", c.Caption, "Submit to start, when the start barrier is first met; p95 over all jobs. "+
		"A gap stands for: never. Figures are means of 3 seeds.")
	wantText(t, "range", c.RangeName, rangeOfRuns)
	wantText(t, "axes", sprint(p.X.Label, p.X.Ticks, p.Y.Label, p.Y.Scale == figure.Seconds), "racks [2 4 8] p95 wait true")
	c = drawn(t, "sweep-curve", falling(), Options{Where: []string{"seed=1"}})
	if band := c.Panels[0].Lines[0].Band[1]; band.Low != band.High {
		t.Errorf("one seed has the interval %v", band)
	}
	c = drawn(t, "sweep-curve", falling(), Options{X: "seed", Where: []string{"racks=2", "racks=4", "policy=gang"}})
	wantText(t, "lines by racks", strings.Join(names(&c.Panels[0]), ", "), "racks 2, racks 4")
}

func TestSweepCurveOverWords(t *testing.T) {
	in := sweepOf("requeues", func(at []int) float64 { return float64(10 * at[0] * at[1]) }, words("mode", "required", "preferred"), words("policy", "gang", "per-pod"))
	c := drawn(t, "sweep-curve", in, Options{})
	wantText(t, "title", c.Title, "The simulation puts the requeues at 0 under Kueue and 10 under kube-scheduler.")
	wantText(t, "x", sprint(c.Panels[0].X.Names, points(&c.Panels[0], kubeScheduler)), "[required preferred] 0:0 1:10")
}

// An axis from seconds to hours is logarithmic, and so is a metric over such a range.
func TestWideRangeIsLogarithmic(t *testing.T) {
	in := sweepOf("wait.p95_seconds", func(at []int) float64 { return math.Pow(60, float64(at[0])) }, numbers("timeout", "s", 30, 300, 3600))
	p := drawn(t, "sweep-curve", in, Options{}).Panels[0]
	wantText(t, "axes", sprint(p.X.Label+"; "+p.Y.Label, p.X.Scale == figure.Log && p.Y.Scale == figure.LogSeconds), "timeout; p95 wait true")
}

func TestLogarithmicPanelsShareTheirBounds(t *testing.T) {
	wait := func(at []int) float64 { return math.Pow(60, float64(at[0])) * float64(1+at[1]) }
	in := sweepOf("wait.p95_seconds", wait, numbers("timeout", "s", 30, 300, 3600), numbers("demand", "", 1, 2), words("policy", "gang", "per-pod"))
	panels := drawn(t, "sweep-curve", in, Options{X: "timeout"}).Panels
	if len(panels) != 2 {
		t.Fatalf("got %d panels, want 2", len(panels))
	}
	for _, p := range panels {
		if p.Y.Scale != figure.LogSeconds || p.Y.Min <= 0 || p.Y.Min > 1 || p.Y.Max < 7200 {
			t.Errorf("the axis of %q is %+v, want a logarithmic one from 1s to 2h", p.Title, p.Y)
		}
	}
}

func TestSweepHeat(t *testing.T) {
	in := sweepOf("wait.p95_seconds", func(at []int) float64 {
		if at[0] == 1 && at[1] == 0 && at[2] == 1 {
			return math.Inf(1)
		}
		return float64(60 * (1 + at[0] + 2*at[1] + 4*at[2] + 8*at[3]))
	}, numbers("timeout", "s", 60, 300), numbers("base", "s", 10, 60), words("policy", "gang", "per-pod"), numbers("seed", "", 1, 2, 3))
	c := drawn(t, "sweep-heat", in, Options{})
	h := c.Panels[1].Heat
	wantText(t, "title", c.Title, "The simulated p95 wait is 9.0m under Kueue and 13m under kube-scheduler.")
	wantText(t, "panels", c.Panels[0].Title+" "+c.Panels[1].Title, "Kueue kube-scheduler")
	wantText(t, "heat", fmt.Sprint(h.Columns, c.Panels[0].Heat.Rows, h.Values, h.Texts), "[10s 1m] [1m 5m] [[780 900] [+Inf 960]] [[13m 15m] [never 16m]]")
	wantText(t, "scale", sprint(h.Label, c.Panels[0].Heat.Scale == h.Scale), "p95 wait true")
	c = drawn(t, "sweep-heat", in, Options{X: "timeout", Y: "base", Where: []string{"policy=gang"}})
	wantText(t, "turned", sprint(c.Panels[0].Heat.Columns, c.Panels[0].Heat.Rows, c.Panels[0].Title), "[1m 5m] [10s 1m] p95 wait")
}

// A missing cell is drawn like a null one.
func TestHeatWithHoles(t *testing.T) {
	in := sweepOf("requeues", func(at []int) float64 { return float64(at[0] + at[1]) }, numbers("a", "", 1, 2), numbers("b", "", 1, 2))
	in.Sweep.Cells = in.Sweep.Cells[:3]
	h := drawn(t, "sweep-heat", in, Options{}).Panels[0].Heat
	wantText(t, "heat", fmt.Sprint(h.Rows, h.Values), "[1 2] [[0 1] [1 NaN]]")

	in = sweepOf("requeues", func(at []int) float64 { return float64(at[0] + at[1]) }, numbers("a", "", 1, 2), numbers("b", "", 1, 2), numbers("seed", "", 1, 2))
	in.Sweep.Cells = in.Sweep.Cells[:5]
	c := drawn(t, "sweep-heat", in, Options{})
	wantText(t, "caption", c.Caption, "Figures are means of 2 seeds. A crossed cell was not run.")
}

func TestFrontier(t *testing.T) {
	defer func() { sized = sizeOf }()
	sized = func(c *sweep.Cell) (float64, error) { return []float64{64, 128, 256}[c.At[0]], nil }
	c := drawn(t, "frontier", falling(), Options{})
	wantText(t, "title", c.Title, "Under Kueue, with racks 8, the p95 wait falls from 1.0h with racks 2 to 21m.")
	wantText(t, "gang", points(&c.Panels[0], kueue), "64:3660 128:1860 256:1260")
	wantText(t, "rings", fmt.Sprint(c.Panels[0].Lines[0].Texts, c.Panels[0].Lines[1].Texts), "[64 GPUs 128 GPUs 256 GPUs] []")
	wantText(t, "x", c.Panels[0].X.Label, "GPUs")
	if !strings.Contains(c.Caption, "A gap stands for: never.") {
		t.Error(c.Caption)
	}
	c = drawn(t, "frontier", falling(), Options{Cost: 2.5, Metric: "wait.p95_seconds"})
	wantText(t, "cost", c.Panels[0].X.Label+" "+points(&c.Panels[0], kueue), "cost of 30 days, at 2.5 per GPU-hour 115200:3660 230400:1860 460800:1260")

	_, err := try("frontier", falling(), Options{Metric: "jobs.finished"})
	wantError(t, err, "frontier: jobs.finished: expected a metric for which lower is better")
	sized = func(*sweep.Cell) (float64, error) { return 64, nil }
	_, err = try("frontier", falling(), Options{})
	wantError(t, err, "expected a sweep in which the number of GPUs varies")
	sized = sizeOf
	_, err = try("frontier", falling(), Options{})
	wantError(t, err, "does not exist")
}

// A point that costs more and is no better is not on the frontier.
func TestDominated(t *testing.T) {
	inf := math.Inf(1)
	all := []candidate{{gpus: 1, cost: 1, y: 10},
		{gpus: 2, cost: 2, y: 5},
		{gpus: 2, cost: 2, y: 6},
		{gpus: 3, cost: 3, y: 5},
		{gpus: 2, cost: 2, y: 5},
		{gpus: 4, cost: 4, y: inf},
		{gpus: 0, cost: 0, y: inf}}
	var on []bool
	for _, o := range all {
		on = append(on, !dominated(o, all))
	}
	wantText(t, "on", fmt.Sprint(on), "[true true false false true false false]")
}

func TestSweepErrors(t *testing.T) {
	many := numbers("size", "", 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13)
	large := sweepOf("requeues", func([]int) float64 { return 1 }, many, numbers("b", "", 1, 2), numbers("c", "", 1, 2))
	runs := &Input{Runs: []Run{runOf("gang", jobWithWait(1))}}
	for _, c := range []struct {
		kind string
		in   *Input
		o    Options
		want string
	}{
		{"sweep-curve", runs, Options{}, "sweep-curve: draws a sweep: expected the folder of one"},
		{"sweep-curve", falling(), Options{Metric: "wait.p59_seconds"}, `unknown metric "wait.p59_seconds" (did you mean wait.p`},
		{"sweep-curve", falling(), Options{X: "rack"}, `--x: the sweep has no axis "rack": expected one of racks, policy, seed (did you mean racks?)`},
		{"sweep-curve", falling(), Options{Where: []string{"racks"}}, `--where "racks": expected axis=value`},
		{"sweep-curve", falling(), Options{Where: []string{"racks=3"}}, `the axis racks has no "3": expected one of 2, 4, 8`},
		{"sweep-curve", falling(), Options{Where: []string{"racks=2"}}, "expected a sweep that varies more than policy and seed, for --x"},
		{"sweep-heat", falling(), Options{Where: []string{"policy=gang"}}, "for --y"},
		{"sweep-heat", falling(), Options{X: "racks", Y: "racks"}, "--y: the axis racks is already in use"},
		{"sweep-curve", large, Options{X: "b"}, "would draw 26 lines; at most 12"},
		{"sweep-heat", large, Options{X: "b", Y: "c"}, "would draw 13 panels; at most 12"},
		{"wait-cdf", falling(), Options{}, "the sweep has 18 runs; choose at most 12 with --where axis=value"},
		{"wait-cdf", falling(), Options{Where: []string{"seed=1"}}, "does not exist"},
		{"wait-cdf", runs, Options{Where: []string{"seed=1"}}, "--where chooses among the cells of a sweep"},
		{"wait-cdf", &Input{}, Options{}, "wait-cdf: expected at least one run"},
		{"wait-cdf", &Input{Runs: append(runs.Runs, runs.Runs...)}, Options{}, `two runs are called "gang"`},
		{"ledger", &Input{Runs: make([]Run, 13)}, Options{}, "got 13 runs; at most 12 fit in one plot"},
		{"wait-cfd", runs, Options{}, "did you mean wait-cdf?"},
	} {
		_, err := try(c.kind, c.in, c.o)
		wantError(t, err, c.want)
	}
}

func TestATargetDrawsItsLineOnASweepCurve(t *testing.T) {
	if guides := drawn(t, "sweep-curve", falling(), Options{}).Panels[0].Guides; len(guides) > 0 {
		t.Errorf("guides without a target = %v, want none", guides)
	}

	guides := drawn(t, "sweep-curve", falling(), Options{Target: new(1500.0)}).Panels[0].Guides
	if len(guides) != 1 || guides[0].Y != 1500 {
		t.Errorf("guides = %v, want one at 1500s", guides)
	}
}
