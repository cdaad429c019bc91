package check

import (
	"math"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

const corpusHeader = "apiVersion: gangplan/v1\nkind: Corpus\n"

func configFrom(t *testing.T, text string, names ...string) (*config, error) {
	t.Helper()
	dir := folder(t, map[string]string{configFile: text})
	return configOf(dir, names)
}

// The most specific rule applies. The defaults are exact, and 2 % for sampled metrics.
func TestNearestRule(t *testing.T) {
	c, err := configFrom(t, corpusHeader+`seeds: 3
tolerance: 5%
improvements: pass
metrics: {wait.*: 1%, wait.p95_seconds: 30s, gpu_hours.useful: any, digest: exact}
scenarios:
  a: {seeds: 7, improvements: fail, metrics: {wait.p95_seconds: exact, gpu_hours.*: 0.5, digest: any}}
  b: {tolerance: any}
`, "a", "b", "c")
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []struct{ scenario, metric, rule string }{
		{"a", "wait.p95_seconds", "exact"}, {"a", "wait.p50_seconds", "1%"}, {"a", "jct.p50_seconds", "5%"}, {"a", "gpu_hours.useful", "0.5"}, {"a", "requeues", "exact"},
		{"b", "wait.p95_seconds", "30s"}, {"b", "jct.p50_seconds", "any"}, {"b", "requeues", "not worse"}, {"b", "jobs.submitted", "any"}, {"b", "gpu_hours.useful", "any"},
		{"c", "wait.mean_seconds", "1%"}, {"c", "jct.p50_seconds", "5%"},
	} {
		g := c.of(want.scenario)
		m, _ := metrics.Lookup(want.metric)
		if got := g.rule(m); got.text != want.rule {
			t.Errorf("%s, %s: %s, want %s", want.scenario, want.metric, got.text, want.rule)
		}
	}
	for name, want := range map[string]int{"a": 7, "b": 3} {
		if g := c.of(name); g.seeds != want || g.digests() != (name != "a") {
			t.Errorf("%s: %d seeds, digests %v", name, g.seeds, g.digests())
		}
	}
	plain := (&config{}).of("x")
	wait, _ := metrics.Lookup("wait.mean_seconds")
	finished, _ := metrics.Lookup("jobs.finished")
	if plain.seeds != 1 || plain.digests() || plain.rule(wait).relative != 0.02 || plain.rule(finished).kind != equal {
		t.Errorf("without settings: %+v", plain)
	}
}

func TestInvalidSettings(t *testing.T) {
	for text, want := range map[string]string{
		"seeds: 0":                             "corpus.yaml:3:8: seeds: \"0\": expected more than 0",
		"seeds: 100000":                        "corpus.yaml:3:8: seeds: 100000: expected at most 1000",
		"tolerance: 30s":                       "corpus.yaml:3:12: tolerance: \"30s\": expected a percentage such as 2%, exact or any",
		"tolerance: 5":                         "tolerance: \"5\": expected a percentage",
		"tolerance: -2%":                       "tolerance: \"-2%\": expected a percentage",
		"tolerence: 2%":                        "tolerence: unknown field (did you mean tolerance?)",
		"improvements: yes":                    "improvements: \"yes\": expected fail or pass",
		"metrics: {wait.p59_seconds: 2%}":      "corpus.yaml:3:29: metrics.wait.p59_seconds: there is no such metric (did you mean wait.p50_seconds?)",
		"metrics: {wait*: 2%}":                 "there is no such metric",
		"metrics: {nothing.*: 2%}":             "there is no such metric",
		"metrics: {digest: 2%}":                "metrics.digest: \"2%\": expected exact or any",
		"metrics: {requeues: 30s}":             "metrics.requeues: \"30s\": expected exact, any, a percentage such as 2%, or a number in the unit of the metric",
		"metrics: {requeues: many}":            "metrics.requeues: \"many\": expected exact",
		"metrics: {requeues: inf}":             "metrics.requeues: \"inf\": expected exact",
		"metrics: {requeues: NaN%}":            "metrics.requeues: \"NaN%\": expected exact",
		"scenarios: {a: {metrics: {x: 1%}}}":   "corpus.yaml:3:30: scenarios.a.metrics.x: there is no such metric",
		"scenarios: {a: {seeds: 5000}}":        "scenarios.a.seeds: 5000: expected at most 1000",
		"scenarios: {aa: {}}\nmetrics: {x: 1}": "scenarios.aa: there is no scenario aa.yaml here: expected some of a",
	} {
		if _, err := configFrom(t, corpusHeader+text, "a"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}

// numbers are values; NaN stands for null.
func numbers(vs ...float64) []value {
	out := make([]value, len(vs))
	for i, v := range vs {
		out[i] = value{v, math.IsNaN(v)}
		if math.IsNaN(v) {
			out[i].number = 0
		}
	}
	return out
}

// A regression beyond the tolerance fails only if the seeds agree on its direction.
func TestCompareMetric(t *testing.T) {
	null, tenth := math.NaN(), 0.1
	lower := &metrics.Metric{Name: "wait", Better: metrics.Lower}
	higher := &metrics.Metric{Name: "use", Better: metrics.Higher}
	neutral := &metrics.Metric{Name: "size", Better: metrics.Neutral}
	for _, c := range []struct {
		name      string
		m         *metrics.Metric
		rule      string
		base, now []value
		want      gate.Verdict
	}{
		{"equal", lower, "exact", numbers(5), numbers(5), gate.OK},
		{"exact and worse", lower, "exact", numbers(5), numbers(6), gate.Failed},
		{"exact and better", lower, "exact", numbers(5), numbers(4), gate.Failed},
		{"exact by the last digit", higher, "exact", numbers(tenth + 2*tenth), numbers(0.3), gate.Failed},
		{"exact, one seed of three", lower, "exact", numbers(1, 2, 3), numbers(1, 2, 4), gate.Failed},
		{"exact and null", lower, "exact", numbers(null), numbers(null), gate.OK},
		{"exact, null now", lower, "exact", numbers(0), numbers(null), gate.Failed},
		{"any", lower, "any", numbers(5), numbers(500), gate.Changed},
		{"new", lower, "exact", nil, numbers(5), gate.New},

		{"at the limit", lower, "20%", numbers(5), numbers(6), gate.Changed},
		{"beyond the limit", lower, "20%", numbers(5), numbers(6.001), gate.Failed},
		{"a little better", lower, "20%", numbers(5), numbers(4.5), gate.Changed},
		{"much better", lower, "20%", numbers(5), numbers(3), gate.Better},
		{"higher, at the limit", higher, "20%", numbers(5), numbers(4), gate.Changed},
		{"higher, beyond", higher, "20%", numbers(5), numbers(3.9), gate.Failed},
		{"higher, much better", higher, "20%", numbers(5), numbers(7), gate.Better},
		{"neutral, up", neutral, "20%", numbers(5), numbers(7), gate.Failed},
		{"neutral, down", neutral, "20%", numbers(5), numbers(3), gate.Failed},
		{"neutral, within", neutral, "20%", numbers(5), numbers(4.5), gate.Changed},
		{"absolute, within", lower, "3", numbers(5), numbers(8), gate.Changed},
		{"absolute, beyond", lower, "3", numbers(5), numbers(8.5), gate.Failed},
		{"a percentage of nothing", lower, "20%", numbers(0), numbers(0.001), gate.Failed},
		{"of a negative number", lower, "10%", numbers(-10), numbers(-9), gate.Changed},

		{"never now", lower, "20%", numbers(5), numbers(null), gate.Failed},
		{"never before", lower, "20%", numbers(null), numbers(5), gate.Better},
		{"never and never", lower, "20%", numbers(null), numbers(null), gate.OK},
		{"higher, null now", higher, "20%", numbers(5), numbers(null), gate.Failed},
		{"never for one seed of five", lower, "20%", numbers(5, 5, 5, 5, 5), numbers(5, 5, 5, 5, null), gate.Changed},
		{"never for all seeds", lower, "20%", numbers(5, 5, 5), numbers(null, null, null), gate.Failed},

		{"all seeds agree", lower, "10%", numbers(10, 20, 30, 40, 50), numbers(15, 25, 36, 47, 55), gate.Failed},
		{"seeds do not agree", lower, "10%", numbers(10, 20, 30, 40, 50), numbers(60, 19, 36, 39, 49), gate.Changed},
		{"all agree, within the tolerance", lower, "10%", numbers(10, 20, 30, 40, 50), numbers(11, 21, 31, 41, 51), gate.Changed},
		{"all agree for the better", lower, "10%", numbers(10, 20, 30, 40, 50), numbers(5, 10, 20, 30, 40), gate.Better},
	} {
		g := compareMetric(c.m, mustRule(c.rule, "s"), c.base, c.now)
		if g.Verdict != c.want {
			t.Errorf("%s: %s, want %s (%+v)", c.name, g.Verdict, c.want, g)
		}
		if several := len(c.now) > 1 && c.rule != "exact"; (g.Change != nil) != several {
			t.Errorf("%s: interval %v", c.name, g.Change)
		}
	}
}

// Equal values pass, verdicts are symmetric in direction, and a looser tolerance never fails more.
func TestCompareMetricProperties(t *testing.T) {
	lower := &metrics.Metric{Name: "wait", Better: metrics.Lower}
	higher := &metrics.Metric{Name: "use", Better: metrics.Higher}
	mirror := func(vs []value) []value {
		out := make([]value, len(vs))
		for i, v := range vs {
			out[i] = value{-v.number, v.null}
		}
		return out
	}
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 6).Draw(t, "seeds")
		drawn := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) value {
			if rapid.IntRange(0, 9).Draw(t, "null") == 0 {
				return value{null: true}
			}
			return value{number: float64(rapid.IntRange(-20, 20).Draw(t, "v")) / 4}
		}), n, n)
		base, now := drawn.Draw(t, "base"), drawn.Draw(t, "now")
		tight := rule{kind: within, relative: float64(rapid.IntRange(0, 8).Draw(t, "tolerance")) / 16}
		loose := rule{kind: within, relative: tight.relative * 2, absolute: 0.5}
		if v := compareMetric(lower, tight, base, base).Verdict; v != gate.OK {
			t.Fatalf("equal to itself: %s", v)
		}
		a, b := compareMetric(lower, tight, base, now), compareMetric(higher, tight, mirror(base), mirror(now))
		if a.Verdict != b.Verdict {
			t.Fatalf("%s, mirrored %s", a.Verdict, b.Verdict)
		}
		if c := compareMetric(lower, loose, base, now); c.Verdict.Fails() && !a.Verdict.Fails() {
			t.Fatalf("%s with a tolerance of %v, %s with more", a.Verdict, tight.relative, c.Verdict)
		}
	})
}
