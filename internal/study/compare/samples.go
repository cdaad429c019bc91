package compare

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// values are the metrics of a group's runs, index-aligned if paired. Ledgers are extended to the
// later end of each pair, or to the latest end of all unpaired runs.
type values struct {
	a, b   []metrics.Values
	paired bool
}

func (g *group) values() (*values, error) {
	v := &values{paired: len(g.pairs) > 0}
	if !v.paired {
		return v, v.add(g.a, g.b)
	}
	for _, p := range g.pairs {
		if err := v.add(p[:1], p[1:]); err != nil {
			return nil, err
		}
	}
	return v, nil
}

// add takes runs of both sides, and extends them to the latest of their ends.
func (v *values) add(a, b []*run) error {
	runs := slices.Concat(a, b)
	var end int64
	for _, r := range runs {
		end = max(end, r.Summary.EndNanos)
	}
	var extended []metrics.Values
	for _, r := range runs {
		metrics, err := r.Summary.Extended(end)
		if err != nil {
			return fmt.Errorf("%s: %w: give the runs the same `until`", r.Dir, err)
		}
		extended = append(extended, metrics)
	}
	v.a, v.b = append(v.a, extended[:len(a)]...), append(v.b, extended[len(a):]...)
	return nil
}

// follow replaces a metric that `until` made null in some run by its value with the jobs followed to
// their end, in all runs. It reports whether it did.
func (v *values) follow(metric string) bool {
	runs := slices.Concat(v.a, v.b)
	if !slices.ContainsFunc(runs, func(vs metrics.Values) bool { _, cutOff := vs.AtLeast(metric); return cutOff }) {
		return false
	}
	for _, vs := range runs {
		number, ok := vs.Followed(metric)
		at := slices.IndexFunc(vs, func(x metrics.Value) bool { return x.Name == metric })
		vs[at] = metrics.Value{Name: metric, Number: number, Null: !ok}
	}
	return true
}

// numbers returns one metric per run, +Inf for null ("never"). known is false if all are null.
func numbers(runs []metrics.Values, metric string) (all []float64, known bool) {
	for _, vs := range runs {
		x, ok := vs.Get(metric)
		if !ok {
			x = math.Inf(1)
		}
		known = known || ok
		all = append(all, x)
	}
	return all, known
}

// undefined reports whether a metric is null in some run for want of anything to measure, as a
// slowdown is without a fabric. Such a null is not infinite, and cannot be compared.
func (v *values) undefined(m *metrics.Metric) bool {
	return slices.ContainsFunc(slices.Concat(v.a, v.b), func(vs metrics.Values) bool {
		_, ok := vs.Get(m.Name)
		if _, cutOff := vs.AtLeast(m.Name); cutOff {
			return !ok // the jobs could not be followed
		}
		// The mean wait of a run that starts no job is infinite, as its quantiles are.
		if median, known := metrics.Lookup(strings.Replace(m.Name, ".mean", ".p50", 1)); known {
			return !ok && !median.Infinite(vs)
		}
		return !ok
	})
}

// minus returns b - a, and 0 if both are +Inf.
func minus(b, a float64) float64 {
	if math.IsInf(a, 1) && math.IsInf(b, 1) {
		return 0
	}
	return b - a
}
