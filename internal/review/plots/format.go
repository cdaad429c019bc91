package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/report"
)

// titleValue is one run's formatted value in a title. A lower rank is better.
type titleValue struct {
	label, text string
	rank        float64
}

// listValues lists up to three values, best first, or else the best and the worst.
func listValues(all []titleValue) string {
	all = slices.Clone(all)
	slices.SortStableFunc(all, func(a, b titleValue) int { return cmp.Compare(a.rank, b.rank) })
	one := func(s titleValue) string { return s.text + " under " + s.label }
	if len(all) > 3 {
		return fmt.Sprintf("%s, %s (best and worst of %d)", one(all[0]), one(all[len(all)-1]), len(all))
	}
	return strings.Join(lists.Map(all, one), ", ")
}

// percent formats a fraction, with one decimal below 10% and above 99%.
func percent(part float64) string {
	p := part * 100
	if p != 0 && math.Abs(p) < 9.95 && math.Abs(p-math.Round(p)) >= 0.05 || p > 99 && p < 99.95 {
		return strconv.FormatFloat(p, 'f', 1, 64) + "%"
	}
	return strconv.FormatFloat(p, 'f', 0, 64) + "%"
}

// number formats three significant digits, or all integer digits.
func number(v float64) string {
	decimals := 0
	for limit := 100.0; decimals < 3 && math.Abs(v) < limit && v != math.Trunc(v); limit /= 10 {
		decimals++
	}
	s := text.Trimmed(v, decimals)
	if s == "-0" {
		return "0"
	}
	return s
}

// span writes seconds as the tables do, and 0 without a unit.
func span(seconds float64) string {
	if seconds == 0 {
		return "0"
	}
	return tableprint.Duration(seconds)
}

// waited writes seconds, and +Inf as never.
func waited(seconds float64) string {
	if math.IsInf(seconds, 1) {
		return "never"
	}
	return tableprint.Duration(seconds)
}

// latest is the last end of the measurement windows of some runs, in seconds. After it a cluster only drains.
func latest(runs []Run) float64 {
	end := 0.0
	for _, r := range runs {
		to, _ := r.Summary.WindowMetrics().Get("window.to_seconds")
		end = max(end, cmp.Or(to, r.Summary.EndSeconds))
	}
	return end
}

// grid returns the number of columns for a number of panels.
func grid(panels int) int {
	if panels > 3 {
		return 2
	}
	return 1
}

// caveat names, for a title, the verdicts under which a number can look good only because work was
// never done. It returns "" if no run has one.
func caveat(runs ...report.Values) string {
	var found []string
	if sumMetric(runs, "verdicts.deadlock") > 0 {
		found = append(found, "deadlock")
	}
	if sumMetric(runs, "verdicts.never_fits") > 0 {
		found = append(found, "some jobs never fit")
	}
	if found == nil {
		return ""
	}
	return " (" + strings.Join(found, ", ") + ")"
}

func sumMetric(runs []report.Values, metric string) (sum float64) {
	for _, values := range runs {
		v, _ := values.Get(metric)
		sum += v
	}
	return sum
}

// titleLabel is the run's name beside a figure of its measurement window.
func (r *Run) titleLabel() string { return r.Label + caveat(r.Summary.Metrics) }
