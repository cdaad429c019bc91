package size

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// Target is a bound on a metric, such as wait.p95_seconds<=30m.
type Target struct {
	Metric string  `json:"metric"`
	Op     string  `json:"op"`    // one of <=, <, >=, >, ==
	Value  float64 `json:"value"` // in the metric's unit, or a share of Of
	Of     string  `json:"of,omitempty"`
	text   string  // the value as it was given
}

// Two-character operators come first, so that "<=" is not parsed as "<".
var operators = []struct {
	sign  string
	holds func(a, b float64) bool
}{
	{"<=", func(a, b float64) bool { return a <= b }},
	{">=", func(a, b float64) bool { return a >= b }},
	{"==", func(a, b float64) bool { return a == b }},
	{"<", func(a, b float64) bool { return a < b }},
	{">", func(a, b float64) bool { return a > b }},
}

// percentBases maps a unit to the metric that 100% refers to. For ratios, 100% is 1.
var percentBases = map[string]string{"GPU-hours": "gpu_hours.capacity", "jobs": "jobs.submitted"}

// ParseTarget parses METRIC OP VALUE. VALUE may be a duration for times, or a percentage of
// capacity for GPU-hours and of submitted jobs for jobs. It may also be the word today.
func ParseTarget(s string) (Target, error) {
	t, err := parseTarget(s)
	if err != nil {
		return t, fmt.Errorf("--target %s: %w", s, err)
	}
	return t, nil
}

// ParseTargets calls ParseTarget on each text.
func ParseTargets(texts []string) ([]Target, error) {
	targets := make([]Target, len(texts))
	for i, s := range texts {
		var err error
		if targets[i], err = ParseTarget(s); err != nil {
			return nil, err
		}
	}
	return targets, nil
}

func parseTarget(s string) (Target, error) {
	for _, op := range operators {
		name, value, ok := strings.Cut(s, op.sign)
		if !ok {
			continue
		}
		t := Target{Metric: study.MetricName(strings.TrimSpace(name)), Op: op.sign, text: strings.TrimSpace(value)}
		if err := study.CheckMetric(t.Metric); err != nil {
			return t, err
		}
		m, _ := metrics.Lookup(t.Metric)
		return t, t.read(m.Unit)
	}
	return Target{}, fmt.Errorf("expected METRIC and <=, <, >=, > or ==, as in 'wait.p95_seconds<=30m'")
}

func (t *Target) read(unit string) error {
	if t.isOpen() { // WithTodaysFigures replaces it
		t.Value = math.MaxFloat64
		return nil
	}

	var err error
	value := strings.TrimPrefix(t.text, todayWord+"=")
	if percent, ok := strings.CutSuffix(value, "%"); ok {
		whole, known := percentBases[unit]
		if !known && unit != "ratio" {
			return fmt.Errorf("a percentage of %s has no meaning: expected a number of %s", t.Metric, unit)
		}
		t.Of = whole
		if unit == "GPU-hours" && t.inWindow() {
			t.Of = "window." + whole
		}
		if t.Value, err = strconv.ParseFloat(strings.TrimSpace(percent), 64); err != nil || notFinite(t.Value) {
			return fmt.Errorf("%q: expected a percentage such as 95%%", t.text)
		}
		t.Value /= 100
		return nil
	}
	if unit == "s" {
		d, err := file.ParseDuration(value)
		t.Value = float64(d) / 1e9
		return err
	}
	if t.Value, err = strconv.ParseFloat(value, 64); err != nil || notFinite(t.Value) {
		return fmt.Errorf("%q: expected a number of %s", t.text, unit)
	}
	return nil
}

// inWindow reports whether the metric, of the run or of a group, covers the measurement window.
func (t Target) inWindow() bool {
	_, metric := metrics.Scope(t.Metric)
	return strings.HasPrefix(metric, "window.")
}

func notFinite(v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) }

// Meets reports whether a run satisfies the bound. A null metric never does.
func (t Target) Meets(vs metrics.Values) bool {
	v, ok := vs.Get(t.Metric)
	if !ok {
		return false
	}
	bound := t.Value
	if t.Of != "" {
		whole, _ := vs.Get(t.Of)
		bound = float64(bound * whole)
	}
	for _, op := range operators {
		if op.sign == t.Op {
			return op.holds(v, bound)
		}
	}
	panic("size: no operator " + t.Op)
}

// String returns the target as it was given.
func (t Target) String() string { return t.Metric + " " + t.Op + " " + t.text }

// BoundsTime reports whether the target is an upper bound on a wait or a delay.
func (t Target) BoundsTime() bool {
	ofTime := strings.Contains("."+t.Metric, ".wait.") || isDelay(t.Metric)
	return ofTime && strings.HasPrefix(t.Op, "<")
}
