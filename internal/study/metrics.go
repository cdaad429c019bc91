package study

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// MetricNames are the names of all metrics.
func MetricNames() []string {
	return lists.Map(metrics.All(), func(m metrics.Metric) string { return m.Name })
}

// CheckMetric returns an error, with a suggestion, unless a name is that of a metric.
func CheckMetric(name string) error {
	if _, ok := metrics.Lookup(name); !ok {
		return fmt.Errorf("unknown metric %q%s", name, metrics.Hint(name))
	}
	return nil
}

// ChooseMetrics expands names, prefixes ending in "." or "*", and "all" into distinct metric names.
// Metrics of groups and of waiting time must be named in full; see metrics.Resolve.
func ChooseMetrics(words []string) ([]string, error) {
	var chosen []string
	for _, word := range words {
		word = MetricName(word)
		names := MetricNames()
		if metrics.OnDemand(word) {
			names = []string{word}
		}
		names = slices.DeleteFunc(names, func(name string) bool { return !matchesMetric(word, name) })
		if len(names) == 0 {
			return nil, fmt.Errorf("unknown metric %q%s: expected a name, a prefix such as wait.*, or all", word, metrics.Hint(word))
		}
		chosen = append(chosen, names...)
	}
	return lists.Distinct(chosen), nil
}

func matchesMetric(word, name string) bool {
	prefix, isPrefix := strings.CutSuffix(word, "*")
	isPrefix = isPrefix || strings.HasSuffix(word, ".")
	return word == name || word == "all" || isPrefix && strings.HasPrefix(name, prefix)
}

// MetricName returns the metric that a word means. A statistic alone, such as p95, is that of the wait, also after a group.
func MetricName(word string) string {
	name := "wait." + word + "_seconds"
	if _, isStatistic := metrics.Lookup(name); isStatistic && !strings.Contains(word, ".") {
		return name
	}
	if dot := strings.LastIndex(word, "."); dot >= 0 && !strings.HasPrefix(word, "tier.") { // as in tenant.robots.p95
		if ofGroup := word[:dot] + ".wait." + word[dot+1:] + "_seconds"; metrics.OnDemand(ofGroup) && !metrics.OnDemand(word) {
			return ofGroup
		}
	}
	return metrics.SpellOutTier(word)
}
