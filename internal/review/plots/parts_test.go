package plots

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	_ "github.com/gangplan/gangplan/internal/dev/seeded"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// Only finite positive values decide a scale, and a wide range is logarithmic unless it is one of expected waits.
func TestScaleOf(t *testing.T) {
	expected := &sweep.Measure{IsTime: true, Estimated: p95Wait, Format: tableprint.Rounded}
	for _, c := range []struct {
		measure *sweep.Measure
		values  []float64
		want    figure.Scale
	}{
		{sweep.WorkDelay, []float64{60, 120, math.Inf(1), math.NaN()}, figure.Seconds},
		{sweep.WorkDelay, []float64{0, 1, 7200}, figure.LogSeconds},
		{expected, []float64{0, 1, 7200}, figure.Seconds},
		{sweep.FigureMeasure(ranking.Idle), []float64{1, 29.9}, figure.Linear},
		{sweep.FigureMeasure(ranking.Idle), []float64{1, 30}, figure.Log},
		{sweep.FigureMeasure(ranking.Idle), nil, figure.Linear},
	} {
		if got := scaleOf(c.measure, c.values).Scale; got != c.want {
			t.Errorf("%s of %v: scale = %v, want %v", c.measure.Title, c.values, got, c.want)
		}
	}
}

func TestNoMinusZero(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		v := rapid.Float64Range(-0.01, 0.01).Draw(t, "v")
		if got := FormatNumber(v); got == "-0" || math.Abs(v) < 0.0004 && got != "0" {
			t.Fatalf("%v is written %s", v, got)
		}
	})
}

// Every job falls into exactly one of a bounded number of size classes.
func TestClasses(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var jobs []job
		for range rapid.IntRange(1, 60).Draw(t, "jobs") {
			j := jobWithWait(rapid.Float64Range(0, 1e5).Draw(t, "wait"))
			j.gpus = rapid.SampledFrom([]float64{0, 0.5, 1, 2, 3, 4, 8, 9, 16, 31, 32, 33, 100, 512, 4096, 5000}).Draw(t, "gpus")
			j.counted = rapid.Bool().Draw(t, "counted")
			jobs = append(jobs, j)
		}
		parts := collectEach(jobs, bySize([][]job{jobs}))
		all, counted := 0, 0
		for _, p := range parts {
			all += len(p.values)
			if !slices.IsSorted(p.values) || len(p.values) == 0 {
				t.Fatalf("class %s has %v", p.name, p.values)
			}
		}
		for _, j := range jobs {
			if j.counted {
				counted++
			}
		}
		if all != counted || len(parts) > 10 {
			t.Fatalf("%d of %d jobs in %d classes", all, counted, len(parts))
		}
	})
}

// The busiest queues get a line each and the rest share one. Carried jobs are ignored.
func TestWaitCDFOfManyQueues(t *testing.T) {
	var jobs []job
	for q := range 30 {
		for range 30 - q {
			j := jobWithWait(float64(q))
			j.queue = fmt.Sprintf("q%02d", q)
			jobs = append(jobs, j)
		}
	}
	jobs = append(jobs, job{queue: "carried", wait: 1, gpus: 8})
	c := drawn(t, "wait-cdf", &Input{Runs: []Run{runOf("gang", jobs...)}}, Options{By: "queue"})
	want := "q00, q01, q02, q03, q04, q05, q06, q07, q08, q09, q10, 19 other queues"
	wantText(t, "lines", strings.Join(names(&c.Panels[0]), ", "), want)
	last := c.Panels[0].Lines[11].Points
	if first, end := last[0], last[len(last)-1]; first.X != 11 || end.Y != 100 {
		t.Errorf("the others go from %v to %v", first, end)
	}
	for _, by := range []string{"gang", "queue"} {
		c := drawn(t, "wait-cdf", &Input{Runs: []Run{runOf("gang"), runOf("per-pod", job{queue: "carried", wait: 1, gpus: 8})}}, Options{By: by})
		wantText(t, "of nothing", c.Title+"; "+c.Panels[0].Empty, "No job was submitted.; no job started")
	}
}

// A wait CDF is monotone and ends at the share of started jobs.
func TestLinesOfWaits(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := waits{name: "x"}
		started := 0
		for range rapid.IntRange(1, 50).Draw(t, "jobs") {
			v := math.Inf(1)
			if rapid.Bool().Draw(t, "starts") {
				v = float64(rapid.IntRange(0, 20).Draw(t, "wait"))
				started++
			}
			w.values = append(w.values, v)
		}
		slices.Sort(w.values)
		l := w.line(figure.Range{High: 100})
		if started == 0 {
			if len(l.Points) > 0 {
				t.Fatalf("a line of nothing: %v", l.Points)
			}
			return
		}
		for i, p := range l.Points {
			if i > 0 && (p.X < l.Points[i-1].X || p.Y < l.Points[i-1].Y) {
				t.Fatalf("it falls at %v: %v", i, l.Points)
			}
		}
		if end := l.Points[len(l.Points)-1]; end.X != 100 || math.Abs(end.Y-100*float64(started)/float64(len(w.values))) > 1e-9 {
			t.Fatalf("%d of %d started, and it ends at %v", started, len(w.values), end)
		}
	})
}

// Downsampling with equal groups preserves the mean.
func TestDownsamplePoints(t *testing.T) {
	for _, n := range []int{0, 1, maxSamples, maxSamples + 1, 10 * maxSamples} {
		var points []figure.Point
		for i := range n {
			points = append(points, figure.Point{X: float64(i), Y: float64(i * i % 97)})
		}
		some := downsamplePoints(points)
		if len(some) > maxSamples {
			t.Errorf("%d of %d points are left", len(some), n)
		}
		if n%maxSamples == 0 && n > 0 && math.Abs(mean(some)-mean(points)) > 1e-9 {
			t.Errorf("%d points have the mean %v, and fewer of them %v", n, mean(points), mean(some))
		}
		if n > 0 && some[0].X != 0 {
			t.Errorf("they begin at %v", some[0])
		}
	}
	if !math.IsNaN(mean(nil)) {
		t.Error("the mean of nothing is a number")
	}
}

// The caption covers the averaging intervals of all runs.
func TestAveraged(t *testing.T) {
	of := func(width int64) *timeline[amounts] {
		c, err := readLedger(&Run{Tables: stored{ledger: ledgerOf(width, split(1, 0, 0, 0))}})
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	none, hour, minute := &timeline[amounts]{}, of(hourNanos), of(hourNanos/60)
	for _, c := range []struct {
		timelines []*timeline[amounts]
		want      string
	}{
		{[]*timeline[amounts]{none}, ""},
		{[]*timeline[amounts]{hour, none, hour}, "Averages over intervals of 1h."},
		{[]*timeline[amounts]{hour, minute}, "Averages over intervals of 1m to 1h."},
	} {
		wantText(t, "the caption", averaged(c.timelines), c.want)
	}
}

// Zero-length rows and unknown accounts are skipped.
func TestLedgerSkipsInvalidRows(t *testing.T) {
	b := ledgerOf(hourNanos, split(1, 2, 3, 4))
	b.AppendInt64(0, hourNanos)
	b.AppendInt64(1, hourNanos)
	b.AppendString(2, ledger.Useful.String())
	b.AppendFloat64(3, 99)
	b.AppendInt64(0, 0)
	b.AppendInt64(1, hourNanos)
	b.AppendString(2, "of the future")
	b.AppendFloat64(3, 99)
	c, err := readLedger(&Run{Tables: stored{ledger: b}})
	if err != nil || len(c.values) != 1 || c.values[0].sum() != 10 {
		t.Errorf("%+v, %v", c, err)
	}
	q, err := readQueues(&Run{Tables: stored{queues: queuesOf(0, []float64{1}, []float64{1}, []float64{1}, []float64{1})}})
	if err != nil || len(q.values) != 0 {
		t.Errorf("queues over no time: %+v, %v", q, err)
	}
}

// The error for a run without samples explains how to enable them.
func TestFragmentationWithoutSamples(t *testing.T) {
	none := Run{Label: "gang", Summary: &metrics.Summary{}, Tables: stored{series: seriesOf(0, nil)}}
	for _, in := range []*Input{{Runs: []Run{none}}, {Runs: []Run{none, {Label: "x", Summary: none.Summary, Tables: none.Tables}}}} {
		for _, o := range []Options{{}, {Level: "rack"}} {
			_, err := try("fragmentation", in, o)
			wantError(t, err, "fragmentation: Kueue has no samples: expected a run of a scenario with `sample`")
		}
	}
	some := Run{Label: "per-pod", Summary: none.Summary, Tables: stored{series: seriesOf(3, func(int) int64 { return 8000 })}}
	c := drawn(t, "fragmentation", &Input{Runs: []Run{some, none}}, Options{})
	wantText(t, "one of two", c.Title, "The largest gang that fits into one rack averages 4 GPUs under kube-scheduler.")
}

// An empty ledger has its own title and causes no division by zero.
func TestLedgerOfNothing(t *testing.T) {
	empty := &metrics.Summary{Reserved: "0", AtRisk: "0"}
	c := drawn(t, "ledger", &Input{Runs: []Run{{Label: "gang", Summary: empty}}}, Options{})
	wantText(t, "title", c.Title, "Where the GPU-hours of the window went")
	wantText(t, "bars", sprint(len(c.Panels[0].Bars.Layers), c.Panels[0].Bars.Categories), "0 [Kueue]")
}

// A slowdown CDF counts each job's GPU-time once.
func TestWeightedLines(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var jobs []job
		some := false
		for range rapid.IntRange(0, 30).Draw(t, "jobs") {
			j := job{gpus: float64(rapid.IntRange(1, 64).Draw(t, "gpus")), run: float64(rapid.IntRange(0, 5).Draw(t, "run")),
				allReduce: rapid.SampledFrom([]float64{0, 0.999, 1, 1.5, 2, 8}).Draw(t, "slowdown")}
			some = some || j.run > 0 && j.allReduce > 0
			jobs = append(jobs, j)
		}
		l := weightedLine("x", jobs, factors[0].of)
		if !some {
			if len(l.Points) != 0 {
				t.Fatalf("a line of nothing: %v", l.Points)
			}
			return
		}
		if first, last := l.Points[0], l.Points[len(l.Points)-1]; first.Y != 0 || math.Abs(last.Y-100) > 1e-9 || first.X < 1 {
			t.Fatalf("it goes from %v to %v", first, last)
		}
		for i := 1; i < len(l.Points); i++ {
			if l.Points[i].X < l.Points[i-1].X || l.Points[i].Y < l.Points[i-1].Y {
				t.Fatalf("it falls: %v", l.Points)
			}
		}
	})
}

// Trailing empty categories are always dropped, and inner ones on request.
func TestBarsByRun(t *testing.T) {
	in := &runSet{Runs: []Run{runOf("a"), runOf("b")}}
	counts := [][]int64{{0, 0}, {3, 0}, {0, 0}, {0, 1000}, {0, 0}}
	of := func(k, run int) int64 { return counts[k][run] }
	all := []string{"none", "some", "hole", "many", "end"}
	b := byRun(in, all, of, false)
	wantText(t, "whole", sprint(b.Categories, b.Layers[0].Values, b.Layers[1].Texts), "[none some hole many] [0 3 0 0] [   1,000]")
	b = byRun(in, all, of, true)
	wantText(t, "trimmed", sprint(b.Categories, b.Layers[0].Values, b.Layers[1].Values), "[some many] [3 0] [0 1000]")
	b = byRun(in, all, func(int, int) int64 { return 0 }, false)
	wantText(t, "nothing", sprint(len(b.Categories)), "0")
}

// Every eviction cause has a label and every requeue count has a bin.
func TestRequeuesOfEveryKind(t *testing.T) {
	j := job{counted: true}
	for c := range j.evictions {
		j.evictions[c] = int64(c) + 1
	}
	b := evictionsByCause(&runSet{Runs: []Run{runOf("gang", j)}}, [][]job{{j}})
	if len(b.Categories) != int(sim.NumCauses) || slices.Contains(b.Categories, "") || strings.Contains(strings.Join(b.Categories, ""), "_") {
		t.Errorf("the causes are called %q", b.Categories)
	}
	for _, n := range []int64{1, 2, 3, 4, 5, 16, 17, 64, 65, math.MaxInt32} {
		b := jobsByRequeues(&runSet{Runs: []Run{runOf("gang")}}, [][]job{{{requeues: n}}})
		if got := total(b.Layers[0].Values); got != 1 || b.Layers[0].Values[len(b.Layers[0].Values)-1] != 1 {
			t.Errorf("%d requeues: %v in %v", n, b.Layers[0].Values, b.Categories)
		}
	}
}

// A missing table gives an error that names the kind of plot.
func TestTablesThatAreMissing(t *testing.T) {
	whole := smallRuns().Runs[0]
	tables := whole.Tables.(stored)
	for kind, without := range map[string]stored{
		"utilisation": {jobs: tables.jobs, ledger: tables.ledger, series: tables.series},
		"ledger-time": {jobs: tables.jobs, queues: tables.queues},
		"requeues":    {ledger: tables.ledger},
	} {
		run := whole
		run.Label, run.Tables = "without", without
		_, err := try(kind, &Input{Runs: []Run{whole, run}}, Options{})
		wantError(t, err, kind+": no table")
	}
	jobs, err := readJobs(new(runOf("null slowdown", jobWithWait(5))))
	if err != nil || jobs[0].allReduce != 0 {
		t.Errorf("a null slowdown is read as %v, %v", jobs, err)
	}
}

func TestTheFrontierHasTheCandidatesThatNoneBeats(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var all []candidate
		for range rapid.IntRange(1, 12).Draw(t, "offers") {
			cost := float64(rapid.IntRange(1, 5).Draw(t, "cost"))
			all = append(all, candidate{gpus: cost, cost: cost, y: float64(rapid.IntRange(0, 5).Draw(t, "wait"))})
		}
		for _, a := range all {
			beaten := slices.ContainsFunc(all, func(b candidate) bool { return b.cost <= a.cost && b.y <= a.y && b != a })
			if dominated(a, all) != beaten {
				t.Fatalf("%v among %v: %v", a, all, !beaten)
			}
		}
	})
}
