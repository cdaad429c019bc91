package plots

import (
	"encoding/xml"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/internal/study/sweep/runner"
)

// sizesAndTimeouts is a study of two axes, two policies and three seeds.
const sizesAndTimeouts = `apiVersion: gangplan/v1
kind: Study
name: sizes and timeouts
scenario:
  cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
  workload: {synthetic: {mix: llm, jobs: 12, load: 1.5}, start: empty}
  timing: kubernetes
  until: 12h
matrix:
  scale.cluster: [1, 2, 4]
  waitForPodsReady.timeout: [1m, 5m]
  policy: [gang, per-pod]
  seed: 1..3
metrics: [wait.p95_seconds, requeues, jobs.finished]
`

// finish runs a study into a folder.
func finish(dir, text string) error {
	s, err := matrix.ParseStudy("study.yaml", []byte(text), "", study.CheckMetric)
	if err != nil {
		return err
	}
	p, err := runner.NewPlan(testContext, s, "v1.0.0", 0)
	if err != nil {
		return err
	}
	if _, err := p.Run(testContext, runner.Options{Dir: dir}); err != nil {
		return err
	}
	_, err = p.Finish(testContext, dir, 0)
	return err
}

var sweptFolder = sync.OnceValues(func() (string, error) {
	dir := filepath.Join(testFolder, "sweep")
	return dir, finish(dir, sizesAndTimeouts)
})

// realSweep is the sweep, opened as the command opens it.
func realSweep(t *testing.T) (*Input, string) {
	t.Helper()
	dir, err := sweptFolder()
	if err != nil {
		t.Fatal(err)
	}
	in, err := Open([]string{dir})
	if err != nil || in.Sweep == nil {
		t.Fatalf("%v, %v", in, err)
	}
	return in, dir
}

// meanOf is the mean of a metric of the cells that have some values, +Inf where null.
func meanOf(s *sweep.Sweep, metric string, values map[string]string) float64 {
	var all []float64
	for i := range s.Cells {
		there := true
		for axis, v := range values {
			there = there && s.Cells[i].Values[s.Axis(axis)] == v
		}
		if !there {
			continue
		}
		v, ok := s.Cells[i].Metrics.Get(metric)
		if !ok {
			v = math.Inf(1)
		}
		all = append(all, v)
	}
	return stats.Mean(all)
}

// The values of the study's axes, by what a chart calls them.
var (
	policyNamed  = map[string]string{"gang": "gang", "per-pod": "per-pod"} // without the packed rows
	clusterNamed = map[string]string{"4": "1", "8": "2", "16": "4"}
)

// plainLines leaves out the rows with packing, which are no cells.
func plainLines(p figure.Panel) []figure.Line {
	return lists.Filter(p.Lines, func(l figure.Line) bool { return policyNamed[l.Name] != "" })
}

// The points of curves are means over the seeds, with each size at its nodes.
func TestRealCurve(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	in, _ := realSweep(t)
	for _, metric := range in.Sweep.Shown {
		c := drawn(t, "sweep-curve", in, Options{Metric: metric, X: "cluster", Where: []string{"timeout=5m"}})
		if len(plainLines(c.Panels[0])) != 2 {
			t.Fatalf("lines %v", names(&c.Panels[0]))
		}
		for _, l := range plainLines(c.Panels[0]) {
			for k, at := range l.Points {
				want := meanOf(in.Sweep, metric, map[string]string{"cluster": []string{"1", "2", "4"}[k], "timeout": "5m", "policy": policyNamed[l.Name]})
				if at.X != []float64{4, 8, 16}[k] || math.Abs(at.Y-want) > 1e-9*want {
					t.Errorf("%s under %s: at %v it is %v, expected %v", metric, l.Name, at.X, at.Y, want)
				}
				if b := l.Band[k]; !math.IsInf(want, 1) && (b.Low > want || b.High < want) {
					t.Errorf("%s under %s: %v is not within its range %v", metric, l.Name, want, b)
				}
			}
		}
	}
}

// A heat map has the same means, and its rows in the order of the brief.
func TestRealHeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	in, _ := realSweep(t)
	c := drawn(t, "sweep-heat", in, Options{Metric: "jobs.finished", X: "cluster", Y: "timeout"})
	rows, columns := c.Panels[0].Heat.Rows, c.Panels[0].Heat.Columns
	wantText(t, "rows and columns", sprint(rows, columns), "[1m 5m] [4 8 16]")
	for _, p := range c.Panels[:2] { // any further one has packing
		for r, row := range p.Heat.Values {
			for k, got := range row {
				want := meanOf(in.Sweep, "jobs.finished", map[string]string{"cluster": clusterNamed[columns[k]], "timeout": rows[r], "policy": p.Title})
				if got != want || p.Heat.Texts[r][k] != text.Trimmed(want, 1) {
					t.Errorf("%s: %v (%s) at %s, %s, expected %v", p.Title, got, p.Heat.Texts[r][k], rows[r], columns[k], want)
				}
			}
		}
	}
}

// The sizes of clusters are read from the cells themselves.
func TestRealFrontier(t *testing.T) {
	in, _ := realSweep(t)
	c := drawn(t, "frontier", in, Options{Metric: p95Wait, Where: []string{"timeout=5m"}})
	for _, l := range plainLines(c.Panels[0]) {
		for k, at := range l.Points {
			want := meanOf(in.Sweep, "wait.p95_seconds", map[string]string{"cluster": []string{"1", "2", "4"}[k], "timeout": "5m", "policy": policyNamed[l.Name]})
			if at.X != []float64{32, 64, 128}[k] || math.Abs(at.Y-want) > 1e-9*want {
				t.Errorf("%s: %v GPUs at %v, expected %v", l.Name, at.X, at.Y, want)
			}
		}
	}
	priced := drawn(t, "frontier", in, Options{Where: []string{"timeout=5m"}, Cost: 2})
	if got := priced.Panels[0].Lines[0].Points[0].X; got != 32*2*24*30 {
		t.Errorf("32 GPUs cost %v in a month", got)
	}
}

// Per-run plots can draw selected cells, labelled by their differing axes.
func TestRealCells(t *testing.T) {
	in, _ := realSweep(t)
	where := []string{"cluster=2", "timeout=1m", "seed=1", "seed=2"}
	skipWithoutParquet(t)
	c, err := try("wait-cdf", in, Options{Where: where})
	if err != nil {
		t.Fatal(err)
	}
	wantText(t, "lines", strings.Join(names(&c.Panels[0]), "; "), "gang, seed 1; gang, seed 2; per-pod, seed 1; per-pod, seed 2")
	c = drawn(t, "ledger", in, Options{Where: append(where[:2:2], "seed=3", "policy=gang")})
	wantText(t, "the only one", strings.Join(c.Panels[0].Bars.Categories, ", "), kueue)
	_, err = try("requeues", in, Options{})
	wantError(t, err, "requeues: the sweep has 36 runs; choose at most 12 with --where axis=value")
}

// wellFormed reads all of an SVG.
func wellFormed(t *testing.T, path string) {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for d := xml.NewDecoder(strings.NewReader(string(text))); ; {
		if _, err := d.Token(); err == io.EOF {
			return
		} else if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
	}
}

func TestTheChartsOfAReviewAreWellFormed(t *testing.T) {
	in, dir := realSweep(t)
	charts, err := ForReview(in.Sweep)
	if err != nil || len(charts) != 2 {
		t.Fatalf("%d charts, want 2: %v", len(charts), err)
	}
	if err := staging.WriteFiles(dir, charts); err != nil {
		t.Fatal(err)
	}
	for _, chart := range charts {
		wellFormed(t, filepath.Join(dir, chart.Name))
	}
}

// Open distinguishes runs, folders of runs and sweeps.
func TestOpen(t *testing.T) {
	runs, _ := realRuns(t)
	_, dir := realSweep(t)
	var labels []string
	for _, r := range runs.Runs {
		labels = append(labels, r.Label)
	}
	wantText(t, "a folder of runs", strings.Join(labels, " "), "gang gang-topology per-pod")
	one, err := Open([]string{filepath.Join(testFolder, "gang"), filepath.Join(testFolder, "per-pod")})
	if err != nil || len(one.Runs) != 2 || one.Runs[1].Label != "per-pod" {
		t.Errorf("two runs: %+v, %v", one, err)
	}
	twice, err := Open([]string{filepath.Join(testFolder, "gang"), testFolder})
	if err != nil || !slices.ContainsFunc(twice.Runs, func(r Run) bool { return r.Label == "gang-topology" }) {
		t.Errorf("a run and the folder it is in: %v", err)
	}
	_, err = Open([]string{dir, testFolder})
	wantError(t, err, "sweep: is a sweep, which is drawn alone")
	_, err = Open([]string{filepath.Join(testFolder, "absent")})
	wantError(t, err, "absent")
	damaged := t.TempDir()
	if err := os.WriteFile(filepath.Join(damaged, "sweep.json"), []byte("{"), 0o666); err != nil {
		t.Fatal(err)
	}
	_, err = Open([]string{damaged})
	wantError(t, err, "damaged")
}

// Every metric of a real sweep can be drawn and is described.
func TestEveryMetricOfASweep(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	in, _ := realSweep(t)
	for _, m := range metrics.All() {
		c := drawn(t, "sweep-curve", in, Options{Metric: m.Name, X: "cluster", Where: []string{"timeout=5m"}})
		if c.Title == "" || c.Caption == "" || c.Panels[0].Y.Label == "" {
			t.Errorf("%s: title %q, caption %q, axis %q", m.Name, c.Title, c.Caption, c.Panels[0].Y.Label)
		}
		for _, bad := range []string{"NaN", "Inf", "%!", "  "} {
			if strings.Contains(c.Title+c.Caption, bad) {
				t.Errorf("%s: %q in %q, %q", m.Name, bad, c.Title, c.Caption)
			}
		}
	}
}

func TestATitleComparesCellsThatDifferOnOneAxis(t *testing.T) {
	in, _ := realSweep(t)
	cells, err := Cells(in.Sweep, nil)
	if err != nil {
		t.Fatal(err)
	}
	r := in.Sweep.Review(cells)

	_, named := comparisonOfSetups(r, sweep.WorkDelay, r.Setups)
	if len(named) != 2 {
		t.Fatalf("the title names %d cells, want 2", len(named))
	}
	differs := func(d *sweep.Dimension) bool { return d.Label(named[0]) != d.Label(named[1]) }
	if axes := lists.Filter(r.Dimensions, differs); len(axes) != 1 {
		t.Errorf("the two cells differ on %d axes, want 1", len(axes))
	}
}
