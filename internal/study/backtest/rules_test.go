package backtest

import (
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// jobs returns a part with n jobs of one GPU, with their recorded and simulated waits in seconds.
func jobs(n int, recorded, simulated int64) *part {
	p := &part{}
	for range n {
		p.add(topology.Milli, recorded*1e9, simulated*1e9)
	}
	return p
}

func TestTheFirstPartCorrectsTheSecond(t *testing.T) {
	var r Report
	r.addAllRows(jobs(1, 1800, 600), jobs(1, 3000, 1200))
	// With the slack, the first part waited 2,400 s for 1,200 simulated.
	want := Row{Size: file.AllSizes, label: "all", Statistic: "mean", Jobs: 1, Recorded: 3000, Raw: 1200, Naive: 1800, Factor: 2, Corrected: 3000}
	if r.Rows[0] != want {
		t.Errorf("%+v, want %+v", r.Rows[0], want)
	}
}

func TestAnErrorIsAFactorInEitherDirection(t *testing.T) {
	for _, c := range []struct {
		rows []Row
		want float64
	}{
		{[]Row{{Recorded: 600, Raw: 600}}, 1},
		{[]Row{{Recorded: 0, Raw: 600}}, 2},
		{[]Row{{Recorded: 600, Raw: 0}}, 2},
		{[]Row{{Recorded: 1800, Raw: 0}, {}}, 2},
	} {
		r := Report{Rows: c.rows}
		if got := r.errorOf(func(row *Row) float64 { return row.Raw }); math.Abs(got-c.want) > 1e-9 {
			t.Errorf("%+v: %v, want %v", c.rows, got, c.want)
		}
	}
}

func TestASizeClassNeedsAHundredJobsForItsOwnRows(t *testing.T) {
	for n, rows := range map[int]int{99: 2, 100: 4} {
		var r Report
		r.addAllRows(jobs(1, 0, 0), jobs(n, 0, 0))
		if len(r.Rows) != rows {
			t.Errorf("%d jobs: %d rows, want %d", n, len(r.Rows), rows)
		}
	}
}

func TestQuotasMustFitClearlyBetter(t *testing.T) {
	for without, want := range map[float64]bool{0.9: false, 1.02: false, 1.03: true} {
		if got := (&variant{firstError: 1}).fitsBetterThan(&variant{firstError: without}); got != want {
			t.Errorf("an error of 1 against %v: %v", without, got)
		}
	}
}

func TestEachMetricTakesItsFactor(t *testing.T) {
	one := metrics.SizeName(0)
	c := &file.Correction{Factors: map[string]file.WaitFactors{file.AllSizes: {Mean: 2, P90: 3}, one: {Mean: 4, P90: 0.25}}}
	for metric, want := range map[string]float64{ // of a wait of 600 s
		"wait.mean_seconds":                  1800,
		"wait.p50_seconds":                   1800,
		metrics.WorkDelay:                    1800,
		"wait.p95_seconds":                   3000,
		"size." + one + ".wait.mean_seconds": 4200,
		"size." + one + ".wait.p95_seconds":  0,
	} {
		if got := Correct(c, metric, 600); got != want {
			t.Errorf("%s: %v, want %v", metric, got, want)
		}
	}
}

func TestTheHeadlineHasEveryDoubt(t *testing.T) {
	for _, c := range []struct {
		says   string // in the second sentence, or "" for none
		change func(r *Report)
	}{
		{"", func(*Report) {}},
		{"", func(r *Report) { r.Rows[0].Recorded = 2400 }},
		{"Naive wins", func(r *Report) { r.Error.Naive = 1 }},
		{"", func(r *Report) { r.Error.Naive, r.Error.Corrected = 1.5, 1 }},
		{"too small a cluster", func(r *Report) { r.Rows[0].Recorded = 2500 }},
		{"too large a cluster", func(r *Report) { r.Rows[0].Raw = 2500 }},
		{"hardly wait", func(r *Report) { r.Rows[0] = Row{} }},
		{"99 jobs scored", func(r *Report) { r.Scored = 99 }},
		{"99 jobs to learn from", func(r *Report) { r.Learned = 99 }},
		{"never start", func(r *Report) { r.Unstarted = 1 }},
	} {
		r := &Report{Learned: 100, Scored: 100, Error: Errors{2, 2, 2}, Rows: []Row{{Recorded: 1800, Raw: 1800}}, Use: Use{MonthlyPeaks: []float64{8}}}
		c.change(r)
		r.conclude()
		doubts := strings.Join(r.Answer().Parts[0].Headline[1:], " ")
		if !strings.Contains(doubts, c.says) || (doubts == "") != (c.says == "") {
			t.Errorf("want %q, got %q", c.says, doubts)
		}
	}
}

func TestAWhatIfIsNoBacktest(t *testing.T) {
	for want, scale := range map[string]file.Scale{
		"":                   {Load: 1, Demand: 1},
		"scale.load":         {Load: 2},
		"scale.demand":       {Demand: 0.5},
		"scale.tenantDemand": {TenantDemand: map[string]float64{"a": 2}},
	} {
		if got := changedDemand(&file.File{Scale: scale}); got != want {
			t.Errorf("%+v: %q, want %q", scale, got, want)
		}
	}
}
