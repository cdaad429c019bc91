package metrics

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/sim"
)

func TestFragmentationMetrics(t *testing.T) {
	r := reporttest.FullResult()
	vs := Measure(r, nil)
	for name, want := range map[string]float64{
		"gpus.stranded":                   3,
		"fragmentation.stranded_mean":     0.5,
		"fragmentation.unusable_mean":     1.5005,
		"fragmentation.largest_gang_mean": 6.5005,
		"fragmentation.fgd_mean":          1001.0 / 21_000,
	} {
		if got := reporttest.Get(t, vs, name); got != want {
			t.Errorf("%s is %v, want %v", name, got, want)
		}
	}
}

// A flat cluster falls back to the host level. Means need samples, and shares need free GPUs.
func TestFragmentationMetricsWithout(t *testing.T) {
	r := reporttest.FullResult()
	r.Config.Cluster.Levels = []string{"host"}
	r.Samples = []sim.Sample{{Largest: []int64{2000, 5000}, Unusable: []int64{1000}}}
	vs := Measure(r, nil)
	if got := reporttest.Get(t, vs, "fragmentation.largest_gang_mean"); got != 2 {
		t.Errorf("largest gang %v, want that of the host", got)
	}
	if got := reporttest.Get(t, vs, "fragmentation.unusable_mean"); got != 1 {
		t.Errorf("unusable %v, want that of the host", got)
	}
	if v, ok := vs.Get("fragmentation.fgd_mean"); ok {
		t.Errorf("a share of nothing is %v", v)
	}
	r.Samples = nil
	vs = Measure(r, nil)
	for _, m := range fragmentationMetrics {
		if v, ok := vs.Get(m.Name); ok {
			t.Errorf("%s is %v without samples", m.Name, v)
		}
	}
}

// summary.json has one entry per level, and none for a result built without the engine.
func TestFragmentationSummary(t *testing.T) {
	text := reporttest.JSON(t, newFragmentation(reporttest.FullResult()))
	for _, want := range []string{`"samples": 2`, `"largest_gang_mean_milli_gpu": 6500`, `"unusable_mean_milli_gpu": 1500`, `"unusable_milli_gpu": 3000`,
		`"free_milli_gpu": 7000`, `"fgd_milli_gpu": 500`} {
		if !strings.Contains(text, want) {
			t.Errorf("no %s in %s", want, text)
		}
	}
	r := reporttest.FullResult()
	r.Samples = nil
	if text := reporttest.JSON(t, newFragmentation(r)); !strings.Contains(text, `"largest_gang_mean_milli_gpu": null`) {
		t.Errorf("means without samples: %s", text)
	}
	if b, err := json.Marshal(NewMeasurement(reporttest.Result(1, 8)).Summary("x")); err != nil || strings.Contains(string(b), "fragmentation\"") {
		t.Errorf("%s, %v", b, err)
	}
}
