package study

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/report"
)

// MetricNames are the names of all metrics.
func MetricNames() []string {
	names := make([]string, len(report.Metrics()))
	for i := range names {
		names[i] = report.Metrics()[i].Name
	}
	return names
}

// ChooseMetrics expands names, prefixes ending in "." or "*", and "all" into distinct metric names.
func ChooseMetrics(words []string) ([]string, error) {
	var chosen []string
	for _, word := range words {
		found := false
		for _, name := range MetricNames() {
			if !matchesMetric(word, name) {
				continue
			}
			found = true
			if !slices.Contains(chosen, name) {
				chosen = append(chosen, name)
			}
		}
		if !found {
			return nil, fmt.Errorf("unknown metric %q%s: expected a name, a prefix such as wait.*, or all", word, text.Hint(word, MetricNames()))
		}
	}
	return chosen, nil
}

func matchesMetric(word, name string) bool {
	prefix, isPrefix := strings.CutSuffix(word, "*")
	isPrefix = isPrefix || strings.HasSuffix(word, ".")
	return word == name || word == "all" || isPrefix && strings.HasPrefix(name, prefix)
}
