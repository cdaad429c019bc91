package plots

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/sim/ledger"
)

// ledgerOf builds ledger.parquet from GPU-hours per interval of width ns.
func ledgerOf(width int64, accounts ...amounts) *parquet.Table {
	t := parquet.NewTable(parquet.Column{Name: "time_ns", Kind: parquet.Int64}, parquet.Column{Name: "end_ns", Kind: parquet.Int64},
		parquet.Column{Name: "account", Kind: parquet.String}, parquet.Column{Name: "gpu_hours", Kind: parquet.Float64})
	for i := range accounts {
		for range 2 { // two GPU models, each with half
			for a := range ledger.NumAccounts {
				t.AppendInt64(0, int64(i)*width)
				t.AppendInt64(1, int64(i+1)*width)
				t.AppendString(2, a.String())
				t.AppendFloat64(3, accounts[i][a]/2)
			}
		}
	}
	return t
}

// queuesOf is queues.parquet of two queues, each with the same numbers per interval.
func queuesOf(width int64, pending, admitted, running, wanted []float64) *parquet.Table {
	t := parquet.NewTable(parquet.Column{Name: "time_ns", Kind: parquet.Int64}, parquet.Column{Name: "end_ns", Kind: parquet.Int64},
		parquet.Column{Name: "pending_jobs", Kind: parquet.Float64}, parquet.Column{Name: "admitted_jobs", Kind: parquet.Float64},
		parquet.Column{Name: "running_jobs", Kind: parquet.Float64}, parquet.Column{Name: "wanted_gpus", Kind: parquet.Float64})
	for i := range pending {
		for range 2 {
			t.AppendInt64(0, int64(i)*width)
			t.AppendInt64(1, int64(i+1)*width)
			for k, v := range []float64{pending[i], admitted[i], running[i], wanted[i]} {
				t.AppendFloat64(2+k, v)
			}
		}
	}
	return t
}

const hourNanos = int64(3600e9)

// split makes amounts of useful, held, blocked (insufficient) and free GPU-hours.
func split(useful, held, blocked, free float64) (a amounts) {
	a[ledger.Useful], a[ledger.Held], a[ledger.BlockedInsufficient], a[ledger.NoDemand] = useful, held, blocked, free
	return a
}

// summary builds a Summary with the given end and GPU-hours.
func summary(end int64, a amounts) *metrics.Summary {
	s := &metrics.Summary{EndNanos: end}
	s.EndSeconds = float64(end) / 1e9
	s.Metrics = metrics.Values{{Name: "gpu_hours.unused", Number: a.sum() - a[ledger.Useful]}}
	model := metrics.ModelTotals{Model: "h100"}
	for account := range ledger.NumAccounts {
		s.Metrics = append(s.Metrics, metrics.Value{Name: "gpu_hours." + account.String(), Number: a[account]})
		model.Accounts = append(model.Accounts, metrics.AccountTotals{Account: account.String(), Sum: fmt.Sprintf("%.0f", a[account]*3600e12), Held: 0})
	}
	s.Metrics = append(s.Metrics, metrics.Value{Name: "utilisation", Number: a[ledger.Useful] / a.sum()})
	s.Models, s.Reserved, s.AtRisk = []metrics.ModelTotals{model}, "0", "0"
	return s
}

// heights are the values of the layers of a stack by name.
func heights(layers []figure.Layer) string {
	var parts []string
	for _, l := range layers {
		parts = append(parts, fmt.Sprintf("%s %v", l.Name, l.Values))
	}
	return strings.Join(parts, "; ")
}

func TestLedgerTime(t *testing.T) {
	accounts := ledgerOf(2*hourNanos, split(10, 0, 0, 6), split(4, 8, 4, 0))
	in := &Input{Runs: []Run{
		{Label: "gang", Summary: summary(4*hourNanos, split(14, 8, 4, 6)), Tables: stored{ledger: accounts}},
		{Label: "per-pod", Summary: summary(2*hourNanos, split(10, 0, 0, 6)), Tables: stored{ledger: ledgerOf(2*hourNanos, split(10, 0, 0, 6))}},
	}}
	c := drawn(t, "ledger-time", in, Options{})
	wantText(t, "title", c.Title, "Under Kueue, the GPU-hours held by incomplete gangs rise from 0 under kube-scheduler to 8.0.")
	wantText(t, "caption", c.Caption, "Averages over intervals of 2h. The title covers the window only. Measurement window: 0s to 4h under Kueue, 0s to 2h under kube-scheduler. Figures of one replay.")
	wantText(t, "gang", heights(c.Panels[0].Stack.Layers), "useful [5 2]; held, gang incomplete [0 4]; free, insufficient [0 2]; free, no demand [3 0]")
	wantText(t, "per-pod", heights(c.Panels[1].Stack.Layers), "useful [5]; held, gang incomplete [0]; free, insufficient [0]; free, no demand [3]")
	wantText(t, "edges", fmt.Sprint(c.Panels[0].Stack.Edges, c.Panels[1].X.Max), "[0 7200 14400] 14400")
}

// Downsampling preserves totals and the end of the last interval.
func TestDownsample(t *testing.T) {
	for _, n := range []int{1, 240, 241, 1024} {
		var all []amounts
		for i := range n {
			all = append(all, split(float64(i), 0, 0, 1))
		}
		c, err := readLedger(&Run{Tables: stored{ledger: ledgerOf(1e9, all...)}})
		if err != nil {
			t.Fatal(err)
		}
		useful, free := 0.0, 0.0
		for i, v := range c.values {
			useful, free = useful+v[ledger.Useful], free+v[ledger.NoDemand]
			if c.seconds(i) != v[ledger.NoDemand] {
				t.Errorf("%d: interval %d of %v s has %v free", n, i, c.seconds(i), v[ledger.NoDemand])
			}
		}
		if useful != float64(n*(n-1)/2) || free != float64(n) || len(c.values) > maxIntervals || len(c.edges) != len(c.values)+1 || c.edges[len(c.values)] != float64(n) {
			t.Errorf("%d: %v useful, %v free in %d intervals up to %v", n, useful, free, len(c.values), c.edges[len(c.values)])
		}
	}
}

func TestUtilisation(t *testing.T) {
	tables := stored{ledger: ledgerOf(hourNanos, split(6, 0, 0, 2), split(2, 2, 4, 0)),
		queues: queuesOf(hourNanos, []float64{0, 2}, []float64{3, 3}, []float64{2, 1.5}, []float64{0, 16})}
	s := summary(2*hourNanos, split(8, 2, 4, 2))
	s.Metrics = append(s.Metrics, metricValues(p95Wait, 1800.0)...)
	c := drawn(t, "utilisation", &Input{Runs: []Run{{Label: "gang", Summary: s, Tables: tables}}}, Options{})
	wantText(t, "title", c.Title, "The p95 wait is 30m under Kueue.")
	wantText(t, "useful", points(&c.Panels[0], kueue), "0:75 3600:25 7200:25")
	wantText(t, "jobs", points(&c.Panels[1], kueue), "0:2 3600:7 7200:7")
	wantText(t, "GPUs", points(&c.Panels[2], kueue), "0:0 3600:32 7200:32")
}

// A run that was stored without a window is drawn from 0 to its own end.
func TestLedgerBars(t *testing.T) {
	short := summary(hourNanos, split(6, 0, 0, 2))
	short.Models[0].Accounts[ledger.NoDemand].Held = 8000
	in := &Input{Runs: []Run{{Label: "gang", Summary: short}, {Label: "per-pod", Summary: summary(2*hourNanos, split(8, 2, 4, 2))}}}
	c := drawn(t, "ledger", in, Options{})
	wantText(t, "title", c.Title, "Under Kueue, the cluster has fewer idle GPU-hours while jobs wait: 0, against 6.0 under kube-scheduler.")
	wantText(t, "bars", heights(c.Panels[0].Bars.Layers), "useful [6 8]; held, gang incomplete [0 2]; free, insufficient [0 4]; free, no demand [2 2]")
	wantText(t, "texts", fmt.Sprint(c.Panels[0].Bars.Layers[3].Texts), "[25% 12%]")
	wantText(t, "caption", c.Caption, "Measurement window: 0s to 1h under Kueue, 0s to 2h under kube-scheduler. Figures of one replay. "+ranking.IdleLegend)
}

// Bands cover all amounts, with a bounded number of blocked bands.
func TestBandsHoldEverything(t *testing.T) {
	for seed := range 200 {
		all := make([]amounts, 3)
		for i := range all {
			for a, account := range ledger.Accounts() {
				all[i][account] = math.Pow(10, float64((seed*31+i*7+a*13)%9)-4) * float64((seed+a)%3)
			}
		}
		bands := bandsOf(all)
		for i := range all {
			sum := 0.0
			for _, b := range bands {
				sum += b.of(&all[i])
			}
			if math.Abs(sum-all[i].sum()) > 1e-9*sum {
				t.Errorf("seed %d: bands hold %v of %v", seed, sum, all[i].sum())
			}
		}
		if free := strings.Count(fmt.Sprint(bands), "{free, "); free > 6 {
			t.Errorf("seed %d: %d bands are free", seed, free)
		}
	}
}

// seriesOf is series.parquet of a run with two levels.
func seriesOf(n int, rack func(i int) int64) *parquet.Table {
	t := parquet.NewTable(parquet.Column{Name: "time_ns", Kind: parquet.Int64}, parquet.Column{Name: "metric", Kind: parquet.String},
		parquet.Column{Name: "level", Kind: parquet.String}, parquet.Column{Name: "value", Kind: parquet.Int64})
	add := func(i int, metric, level string, value int64) {
		t.AppendInt64(0, int64(i)*hourNanos)
		t.AppendString(1, metric)
		if level == "" {
			t.AppendNull(2)
		} else {
			t.AppendString(2, level)
		}
		t.AppendInt64(3, value)
	}
	for i := range n {
		add(i, "free", "", 40_000)
		add(i, "fgd", "", 10_000)
		add(i, "largest_gang", "", rack(i))
		for _, level := range []string{"zone", "rack", "host"} {
			add(i, "largest_gang", level, map[string]int64{"zone": rack(i), "rack": rack(i) / 2, "host": 8000}[level])
			add(i, "unusable", level, map[string]int64{"zone": 0, "rack": 5000, "host": 1000}[level])
		}
	}
	return t
}

func TestFragmentation(t *testing.T) {
	rack := func(i int) int64 { return int64(32_000 * (1 + i)) }
	run := Run{Label: "gang", Summary: &metrics.Summary{}, Tables: stored{series: seriesOf(2, rack)}}
	c := drawn(t, "fragmentation", &Input{Runs: []Run{run}}, Options{})
	wantText(t, "title", c.Title, "At most half of the free GPUs are in a rack that fits no waiting gang, under Kueue.")
	wantText(t, "levels", strings.Join(names(&c.Panels[0]), ", "), "in the cluster, in one rack, in one host") // a zone is the cluster
	wantText(t, "unusable", strings.Join(names(&c.Panels[1]), ", "), "in one rack, in one host, by a typical pod (FGD)")
	wantText(t, "rack", points(&c.Panels[0], "in one rack"), "0:16 3600:32")
	wantText(t, "free", fmt.Sprint(c.Panels[1].Stack.Edges, c.Panels[1].Stack.Layers[0].Values), "[0 3600] [40]")

	other := Run{Label: "per-pod", Summary: &metrics.Summary{}, Tables: stored{series: seriesOf(2, func(int) int64 { return 8000 })}}
	c = drawn(t, "fragmentation", &Input{Runs: []Run{run, other}}, Options{})
	wantText(t, "title", c.Title, "Larger gangs fit into one rack under Kueue than under kube-scheduler.")
	wantText(t, "unusable", points(&c.Panels[1], kueue)+"|"+points(&c.Panels[2], kubeScheduler), "0:5 3600:5|0:10 3600:10")
	c = drawn(t, "fragmentation", &Input{Runs: []Run{run}}, Options{Level: "host"})
	wantText(t, "stranded", c.Panels[1].Title+" "+points(&c.Panels[1], kueue), "free, on hosts where no waiting pod fits (stranded) 0:1 3600:1")
	_, err := try("fragmentation", &Input{Runs: []Run{run}}, Options{Level: "hots"})
	wantError(t, err, `no level "hots": expected one of zone, rack, host (did you mean host?)`)
}

// Long series are downsampled.
func TestManySamples(t *testing.T) {
	run := Run{Label: "gang", Summary: &metrics.Summary{}, Tables: stored{series: seriesOf(1000, func(i int) int64 { return int64(2000 * i) })}}
	c := drawn(t, "fragmentation", &Input{Runs: []Run{run}}, Options{})
	line := c.Panels[0].Lines[0].Points
	if len(line) != 334 || line[0] != (figure.Point{X: 0, Y: 2}) || line[333] != (figure.Point{X: 999 * 3600, Y: 1998}) {
		t.Errorf("%d points from %v to %v", len(line), line[0], line[len(line)-1])
	}
}
