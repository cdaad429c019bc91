package plots

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// contended exercises every plot: two queues, waits, requeues, both kinds of stall, and samples.
const contended = `apiVersion: gangplan/v1
kind: Scenario
name: contended
cluster: {synthetic: {zones: 1, racks: 2, hosts: 4, gpus: 8, gpuModel: h100}}
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 7}}}
workload: {synthetic: {mix: llm, jobs: 80, load: 1.2}, start: empty}
policies:
- {name: per-pod, ties: random}
- {name: gang, ties: random}
- {name: gang-topology, mode: preferred, level: rack}
waitForPodsReady: {timeout: 4m, requeuingStrategy: {timestamp: Eviction, backoffBaseSeconds: 60, backoffMaxSeconds: 600}}
timing: kubernetes
until: 1d
seed: 3
sample: 20m
`

// storedOutcomes are the outcomes of contended, and the same read back from their run directories.
type storedOutcomes struct {
	outcomes []study.Outcome
	in       *Input
}

var playContended = sync.OnceValues(func() (*storedOutcomes, error) {
	f, err := file.Parse("contended.yaml", []byte(contended))
	if err != nil {
		return nil, err
	}
	s, err := scenario.Resolve(f, "")
	if err != nil {
		return nil, err
	}
	p := &storedOutcomes{}
	p.outcomes, err = study.Run(testContext, s.Config, study.Choices(s), study.Options{})
	if err != nil {
		return nil, err
	}
	if _, err := study.Save(testFolder, *study.Manifest("v1", s), p.outcomes); err != nil {
		return nil, err
	}
	p.in, err = Open([]string{testFolder})
	return p, err
})

// realRuns returns the runs in the order of their folders, and their results by the names of their schedulers.
func realRuns(t *testing.T) (*Input, map[string]*sim.Result) {
	t.Helper()
	p, err := playContended()
	if err != nil {
		t.Fatal(err)
	}
	results := map[string]*sim.Result{}
	for i := range p.outcomes {
		results[ranking.SchedulerOf(p.outcomes[i].Label)] = p.outcomes[i].Result
	}
	if len(p.in.Runs) != len(results) {
		t.Fatalf("%d runs of %d", len(p.in.Runs), len(results))
	}
	skipWithoutParquet(t)
	return p.in, results
}

// waitsOf are the waits of a result in seconds, +Inf of a job that never started.
func waitsOf(r *sim.Result, of func(row *sim.JobRow) bool) (all []float64) {
	for i := range r.NumJobs() {
		row := new(r.Row(i))
		switch {
		case row.State == sim.Future || !of(row):
		case row.FirstStart < 0:
			all = append(all, math.Inf(1))
		default:
			all = append(all, float64(row.FirstStart-row.Submit)/1e9)
		}
	}
	slices.Sort(all)
	return all
}

func everyJob(*sim.JobRow) bool { return true }

// wantCDF checks that a line is the empirical CDF of values.
func wantCDF(t *testing.T, l figure.Line, values []float64) {
	t.Helper()
	before := figure.Point{X: math.Inf(-1)}
	for k, at := range l.Points {
		within := 0
		for _, v := range values {
			if v <= at.X {
				within++
			}
		}
		want := 100 * float64(within) / float64(len(values))
		if k == 0 {
			want = 0 // the line starts at zero
		}
		if math.Abs(at.Y-want) > 1e-9 || at.X < before.X || at.Y < before.Y {
			t.Errorf("line %s: at %v s it is %v%%, expected %v%%", l.Name, at.X, at.Y, want)
		}
		before = at
	}
}

// The CDF matches the raw results, and the title's quantiles match the metric.
func TestRealWaits(t *testing.T) {
	in, results := realRuns(t)
	c := drawn(t, "wait-cdf", in, Options{})
	for _, l := range c.Panels[0].Lines {
		wantCDF(t, l, waitsOf(results[l.Name], everyJob))
	}

	// The lowest wait is in the title. That of kube-scheduler is a lower bound.
	fastest := ranking.SchedulerOf("gang-topology")
	seconds, _ := summaryOf(in, fastest).Metrics.Get(p95Wait)
	if want := tableprint.Rounded(seconds) + " under " + fastest + ", against ≥"; !strings.Contains(c.Title, want) {
		t.Errorf("the title %q lacks %q", c.Title, want)
	}
}

// By size and by queue every job is in one line of its panel.
func TestRealWaitsOfParts(t *testing.T) {
	in, results := realRuns(t)
	for _, by := range []string{"gang", "queue"} {
		c := drawn(t, "wait-cdf", in, Options{By: by})
		if len(c.Panels) != len(in.Runs) {
			t.Fatalf("by %s: %d panels", by, len(c.Panels))
		}
		for _, p := range c.Panels {
			r := results[p.Title]
			for _, l := range p.Lines {
				some := func(row *sim.JobRow) bool { return tableprint.GPUs(float64(row.GPUs)/1000) == l.Name }
				if by == "queue" {
					some = func(row *sim.JobRow) bool { return r.Config.Queues[row.Queue].Name == l.Name }
				}
				values := waitsOf(r, some)
				if len(values) == 0 && by == "gang" {
					continue // a class of several sizes
				}
				wantCDF(t, l, values)
			}
		}
	}
}

// Each bar equals capacity times duration, and each band the sum of its accounts.
func TestRealLedger(t *testing.T) {
	in, results := realRuns(t)
	c := drawn(t, "ledger", in, Options{})
	bars := c.Panels[0].Bars
	for i, label := range bars.Categories {
		r := results[label]
		whole := float64(r.Config.Cluster.Capacity()[topology.GPU]) / 1000 * float64(r.End) / 3600e9
		sum := 0.0
		for _, l := range bars.Layers {
			sum += l.Values[i]
		}
		if math.Abs(sum-whole) > 1e-6*whole {
			t.Errorf("%s: the bar is %v GPU-hours long, expected %v", label, sum, whole)
		}
		for _, l := range bars.Layers {
			if l.Name != "useful" {
				continue
			}
			if want := hoursOf(r, ledger.Useful); math.Abs(l.Values[i]-want) > 1e-6*whole {
				t.Errorf("%s: useful is %v, expected %v", label, l.Values[i], want)
			}
		}
	}
}

// Over time, the stack is as high as the cluster at every moment, and its areas add up to
// the bars.
func TestRealLedgerOverTime(t *testing.T) {
	in, results := realRuns(t)
	over, bars := drawn(t, "ledger-time", in, Options{}), drawn(t, "ledger", in, Options{}).Panels[0].Bars
	for _, p := range over.Panels {
		whole := float64(results[p.Title].Config.Cluster.Capacity()[topology.GPU]) / 1000
		area := map[string]float64{}
		for k := range len(p.Stack.Edges) - 1 {
			height := 0.0
			for _, l := range p.Stack.Layers {
				height += l.Values[k]
				area[l.Name] += l.Values[k] * (p.Stack.Edges[k+1] - p.Stack.Edges[k]) / 3600
			}
			if math.Abs(height-whole) > 1e-6*whole {
				t.Errorf("%s: from %v s on %v GPUs, expected %v", p.Title, p.Stack.Edges[k], height, whole)
			}
		}
		i := slices.Index(bars.Categories, p.Title)
		for _, l := range bars.Layers {
			// Only the held band is compared; time series do not divide running time exactly.
			if got, ok := area[l.Name]; ok && strings.HasPrefix(l.Name, "held") && math.Abs(got-l.Values[i]) > 1e-6*whole {
				t.Errorf("%s: the area of %s is %v GPU-hours, the bar %v", p.Title, l.Name, got, l.Values[i])
			}
		}
	}
}

// Mean useful time matches the ledger, and the area under waiting jobs equals their total wait.
func TestRealUtilisation(t *testing.T) {
	in, results := realRuns(t)
	c := drawn(t, "utilisation", in, Options{})
	area := func(l figure.Line) (sum float64) {
		for k := range len(l.Points) - 1 {
			sum += l.Points[k].Y * (l.Points[k+1].X - l.Points[k].X)
		}
		return sum
	}
	for k := range in.Runs {
		useful, jobs := c.Panels[0].Lines[k], c.Panels[1].Lines[k]
		r := results[useful.Name]
		end := float64(r.End) / 1e9
		if got := useful.Points[len(useful.Points)-1].X; got != end {
			t.Errorf("%s ends at %v, expected %v", useful.Name, got, end)
		}
		mean := area(useful) / end
		v, _ := summaryOf(in, useful.Name).Metrics.Get("utilisation")
		if lost := lostShare(r); mean < 100*v-1e-6 || mean > 100*(v+lost)+1e-6 {
			t.Errorf("%s: %v%% useful on average, expected %v to %v", useful.Name, mean, 100*v, 100*(v+lost))
		}
		// A checkpoint of this workload takes 30 s.
		if got, all := area(jobs), notRunning(r); got <= 0 || got > all+1e-3 || math.Abs(math.Remainder(all-got, 30)) > 1e-3 || all-got > 30*float64(r.NumJobs()) {
			t.Errorf("%s: jobs wait for %v s of the %v s in which they make no progress", jobs.Name, got, all)
		}
	}
}

// hoursOf are the GPU-hours of a result in an account.
func hoursOf(r *sim.Result, a ledger.Account) (sum float64) {
	for model := range r.Books.Models() {
		sum += r.Books.Sum(model, a).Float64() / 3600e12
	}
	return sum
}

// lostShare is the share of capacity in the account lost.
func lostShare(r *sim.Result) float64 {
	sum := 0.0
	for a := range ledger.NumAccounts {
		sum += hoursOf(r, a)
	}
	return hoursOf(r, ledger.Lost) / sum
}

// notRunning is the total seconds that jobs spent waiting or writing checkpoints.
func notRunning(r *sim.Result) (sum float64) {
	for i := range r.NumJobs() {
		row := new(r.Row(i))
		if row.State == sim.Future {
			continue
		}
		end := r.End
		if row.Finish >= 0 {
			end = row.Finish
		}
		sum += float64(end-row.Submit-row.RunNanos) / 1e9
	}
	return sum
}

// Requeue and eviction counts match the raw results.
func TestRealRequeues(t *testing.T) {
	in, results := realRuns(t)
	c := drawn(t, "requeues", in, Options{})
	for k, l := range c.Panels[0].Bars.Layers {
		r, jobs := results[l.Name], 0
		evicted := 0.0
		for i := range r.NumJobs() {
			if r.Row(i).Requeues > 0 {
				jobs++
			}
			for _, n := range r.Row(i).Evictions {
				evicted += float64(n)
			}
		}
		if got := total(l.Values); got != float64(jobs) {
			t.Errorf("%s: %v jobs, expected %d", l.Name, got, jobs)
		}
		if got := total(c.Panels[1].Bars.Layers[k].Values); got != evicted {
			t.Errorf("%s: %v evictions, expected %v", l.Name, got, evicted)
		}
	}

	var requeues []float64
	for _, r := range in.Runs {
		n, _ := r.Summary.Metrics.Get("requeues")
		requeues = append(requeues, n)
	}
	for _, n := range []float64{slices.Min(requeues), slices.Max(requeues)} {
		if !strings.Contains(c.Title, " "+FormatNumber(n)) {
			t.Errorf("the title %q lacks %g requeues", c.Title, n)
		}
	}
}

func total(values []float64) (sum float64) {
	for _, v := range values {
		sum += v
	}
	return sum
}

// The slowdown CDF matches the raw results and the table's p95.
func TestRealSlowdowns(t *testing.T) {
	in, results := realRuns(t)
	c := drawn(t, "slowdown-cdf", in, Options{})
	for _, l := range c.Panels[0].Lines {
		r := results[l.Name]
		type weighed struct{ slowdown, weight float64 }
		var all []weighed
		sum := 0.0
		for i := range r.NumJobs() {
			if row := new(r.Row(i)); row.AllReduce > 0 {
				w := weighed{float64(row.AllReduce) / 1e6, float64(row.GPUs) * float64(row.RunNanos)}
				all, sum = append(all, w), sum+w.weight
			}
		}
		slices.SortStableFunc(all, func(a, b weighed) int { return cmp.Compare(a.slowdown, b.slowdown) })
		for _, at := range l.Points[1:] {
			within := 0.0
			for _, w := range all {
				if w.slowdown <= at.X+1e-9 {
					within += w.weight
				}
			}
			if want := 100 * within / sum; math.Abs(at.Y-want) > 1e-6 {
				t.Errorf("%s: up to %v× it is %v%%, expected %v%%", l.Name, at.X, at.Y, want)
			}
		}
		v, _ := summaryOf(in, l.Name).Metrics.Get("allreduce_slowdown.p95")
		if at := slices.IndexFunc(l.Points, func(p figure.Point) bool { return p.Y >= 95 }); math.Abs(l.Points[at].X-v) > 1e-6 {
			t.Errorf("%s: 95%% are reached at %v, and the table says %v", l.Name, l.Points[at].X, v)
		}
	}
}

func summaryOf(in *Input, scheduler string) *metrics.Summary {
	i := slices.IndexFunc(in.Runs, func(r Run) bool { return ranking.SchedulerOf(r.Label) == scheduler })
	return in.Runs[i].Summary
}

// The means of the plotted series match the metrics.
func TestRealFragmentation(t *testing.T) {
	in, _ := realRuns(t)
	c := drawn(t, "fragmentation", in, Options{})
	for k, metric := range []string{"fragmentation.largest_gang_mean", "fragmentation.unusable_mean"} {
		for i := range in.Runs {
			l := c.Panels[k].Lines[i]
			want, _ := summaryOf(in, l.Name).Metrics.Get(metric)
			if got := mean(l.Points); math.Abs(got-want) > 1e-6 {
				t.Errorf("%s of %s: %v on average, expected %v", metric, l.Name, got, want)
			}
		}
	}
	stranded := drawn(t, "fragmentation", in, Options{Level: "host"})
	for i := range in.Runs {
		l := stranded.Panels[1].Lines[i]
		want, _ := summaryOf(in, l.Name).Metrics.Get("fragmentation.stranded_mean")
		if got := mean(l.Points); math.Abs(got-want) > 1e-6 {
			t.Errorf("stranded of %s: %v on average, expected %v", l.Name, got, want)
		}
	}
}

// Single and multiple runs render in every format.
func TestRealPictures(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	in, _ := realRuns(t)
	for i := range kinds {
		if kinds[i].drawRuns == nil {
			continue
		}
		for _, some := range []*Input{in, {Runs: in.Runs[:1]}} {
			c := drawn(t, kinds[i].Name, some, Options{})
			for _, format := range figure.Formats() {
				var b strings.Builder
				if err := c.Write(&b, format); err != nil || b.Len() < 1000 {
					t.Errorf("%s of %d runs as %s: %d bytes, %v", kinds[i].Name, len(some.Runs), format, b.Len(), err)
				}
			}
		}
	}
}

// Titles use nearest-rank quantiles for any sample.
func TestQuantileOfWaits(t *testing.T) {
	in, results := realRuns(t)
	for _, r := range in.Runs {
		values := waitsOf(results[ranking.SchedulerOf(r.Label)], everyJob)
		w := waits{values: values}
		for p := 1; p <= 100; p++ {
			if got, want := w.quantile(p), values[(p*len(values)+99)/100-1]; got != want {
				t.Errorf("%s: p%d is %v, expected %v", r.Label, p, got, want)
			}
		}
		if got := stats.Median(values); math.IsNaN(got) {
			t.Error("a wait is no number")
		}
	}
}
