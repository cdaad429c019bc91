package compare

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestThreshold(t *testing.T) {
	never := math.Inf(1)
	for _, c := range []struct {
		metric  string
		a, b, d float64
		want    Verdict
	}{
		{"makespan_seconds", 500_000, 500_060, 60, Negligible},
		{"wait.p50_seconds", 2, 3, 1, Negligible},
		{"wait.p50_seconds", 0, 60, 60, Worse},
		{"jct.p50_seconds", 8280, 15120, -0.026, Mixed},
		{"jct.p50_seconds", 8280, 15120, -600, Mixed},
		{"jct.p50_seconds", 8280, 8280, 600, Mixed},
		{"wait.max_seconds", never, 60, -never, Better},
		{"gpu_hours.held", 0, 0.01, 0.01, Negligible},
		{"jobs.finished", 10_000, 9999, -1, Worse},
		{"window.utilisation", 0.5, 0.6, 0.1, Better},
	} {
		m, _ := metrics.Lookup(c.metric)
		r := rowOf(m, []float64{c.a}, []float64{c.b}, c.d)
		r.Verdict = r.direction()
		if DefaultThreshold.apply(&r); r.Verdict != c.want {
			t.Errorf("%+v: got %s", c, r.Verdict)
		}
	}
}

func TestAMetricThatARunLacksIsLeftOut(t *testing.T) {
	dir := write(t, t.TempDir(), queue, "v1", []uint64{1})
	var sides [2]*Side
	for i := range sides {
		var err error
		if sides[i], err = Load(dir + "/policy=strict"); err != nil {
			t.Fatal(err)
		}
	}
	var older metrics.Values
	for _, v := range sides[0].runs[0].Summary.Metrics {
		if m, _ := metrics.Lookup(v.Name); !inWindow(m) {
			older = append(older, v)
		}
	}
	sides[0].runs[0].Summary.Metrics = older
	c, err := Compare(sides[0], sides[1], Options{})
	if err != nil {
		t.Fatal(err)
	}
	if c.Warnings[0].Code != "metrics-missing" {
		t.Errorf("warnings %v", c.Warnings)
	}
	for _, r := range c.Groups[0].Rows {
		if r.Verdict != Same || r.hidden {
			t.Errorf("%s: %s, hidden %v", r.Metric, r.Verdict, r.hidden)
		}
	}
}

func TestMinorityOfJobsChanges(t *testing.T) {
	for _, c := range []struct {
		most, last float64 // changes in seconds of 19 jobs and of one more, out of 50
		want       Verdict
	}{{-600, -600, Changed}, {600, 600, Changed}, {-1, -1, Negligible}, {-600, 600, Mixed}} {
		a, b, ds := make([]float64, 50), make([]float64, 50), make([]float64, 50)
		for i, d := range append(slices.Repeat([]float64{c.most}, 19), c.last) {
			a[i], b[i], ds[i] = 1000, 1000+d, d
		}
		rows := []Row{pairedRow(jobMetrics[0], a, b, ds, 0.95)}
		adjust(rows, 0.05)
		if DefaultThreshold.apply(&rows[0]); rows[0].Verdict != c.want {
			t.Errorf("%+v: got %s", c, rows[0].Verdict)
		}
		got := new(Comparison).sentence(&Group{runs: &group{pairs: make([][2]*run, 1)}}, &rows[0])
		if !strings.Contains(got, "the median job is unchanged") {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
