package plots

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file has the formats of ticks and shares. A result has the format of the answer's table.

// FormatPercent formats a fraction, with one decimal below 10% and above 99%.
func FormatPercent(part float64) string {
	p := part * 100
	if p != 0 && math.Abs(p) < 9.95 && math.Abs(p-math.Round(p)) >= 0.05 || p > 99 && p < 99.95 {
		return strconv.FormatFloat(p, 'f', 1, 64) + "%"
	}
	return strconv.FormatFloat(p, 'f', 0, 64) + "%"
}

// FormatNumber formats three significant digits, or all integer digits.
func FormatNumber(v float64) string {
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

// exactTime writes a tick or a target in the unit that a table would have. If that needs two decimals, it takes a smaller one.
func exactTime(seconds float64) string {
	const minute, hour, day = 60, 3600, 86400
	units := []struct {
		from, size float64
		symbol     string
	}{{2 * day, day, "d"}, {hour, hour, "h"}, {minute, minute, "m"}}

	for _, u := range units {
		if seconds >= u.from && math.Mod(10*seconds, u.size) == 0 {
			return FormatNumber(seconds/u.size) + u.symbol
		}
	}
	if seconds == 0 {
		return "0"
	}
	return FormatNumber(seconds) + "s"
}

// leastSeconds is the shortest axis of a time, on which fractions of a second look as small as they are.
const leastSeconds = 10

// SecondsAxis returns an axis of durations from 0 to some seconds.
func SecondsAxis(label string, end float64) figure.Axis {
	return figure.Axis{Label: label, Max: end, Scale: figure.Seconds, Format: exactTime}
}

// waited writes seconds, and +Inf as never.
func waited(seconds float64) string {
	if math.IsInf(seconds, 1) {
		return "never"
	}
	return tableprint.Rounded(seconds)
}

func upper(s string) string { return strings.ToUpper(s[:1]) + s[1:] }

// axisInWords puts words in the place of a key that says little to a reader without the manual. A table keeps the key, since scripts
// read its columns.
func axisInWords(title string, isQuota bool) string {
	switch {
	case title == "maxTime":
		return "cap on run times"
	case title == "mtbf":
		return "node MTBF"
	case title == "checkpoint":
		return "checkpoint interval"
	case isQuota:
		return title + " (GPUs)"
	}
	return title
}

// titleBy names what is drawn, and along which settings.
func titleBy(what string, axes []*sweep.Dimension) string {
	settings := lists.Filter(axes, func(d *sweep.Dimension) bool { return !d.IsPolicy() })
	if settings == nil {
		return upper(what)
	}
	return upper(what) + " by " + text.List(lists.Map(settings, func(d *sweep.Dimension) string { return axisInWords(d.Title, d.IsQuota()) }))
}

// gapRemark takes the words that a grid has in the place of some figures.
func gapRemark(words []string) string {
	words = lists.Distinct(lists.Map(words, func(word string) string {
		if word == tableprint.None {
			return "no value"
		}
		return word
	}))
	return "A gap stands for: " + ranking.Few(words) + "."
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

// grid returns the number of columns for some panels over time, which need the width.
func grid(panels int) int {
	switch {
	case panels > 6:
		return 3
	case panels > 3:
		return 2
	}
	return 1
}

// across returns the number of columns for some panels that may be about square.
func across(panels int) int {
	if panels == 4 {
		return 2
	}
	return min(3, max(1, panels))
}

// caveat names, for a title, the verdicts under which a number can look good only because work was
// never done. It returns "" if no run has one.
func caveat(runs ...metrics.Values) string {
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

func sumMetric(runs []metrics.Values, metric string) (sum float64) {
	for _, values := range runs {
		v, _ := values.Get(metric)
		sum += v
	}
	return sum
}

// titleLabel is the run's name beside a figure of its measurement window.
func (r *Run) titleLabel() string { return r.Label + caveat(r.Summary.Metrics) }
