package plots

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/report/figure"
)

// A unit is that of all ticks and labels of a chart. A table gives each time its own, but "41h" cannot be read against "1d12h".
type unit struct {
	size   float64 // in seconds, for a time
	symbol string
}

var plainNumber = unit{size: 1}

// timeUnit returns the unit for an axis that reaches some seconds. Days come late, since most targets are an hour or less.
func timeUnit(most float64) unit {
	const minute, hour, day = 60, 3600, 86400
	switch {
	case most >= 20*day:
		return unit{day, "d"}
	case most >= 2*hour:
		return unit{hour, "h"}
	case most >= 2*minute:
		return unit{minute, "m"}
	}
	return unit{1, "s"}
}

func (u unit) axis(label string, end float64) figure.Axis {
	if u == plainNumber {
		return figure.Axis{Label: label, Max: end}
	}
	return figure.Axis{Label: label, Max: end, Scale: figure.Seconds, Format: u.exact}
}

// exact writes a tick or a target.
func (u unit) exact(v float64) string {
	if v == 0 {
		return "0"
	}
	return number(v/u.size) + u.symbol
}

// rounded writes a result with the digits of a table.
func (u unit) rounded(v float64) string {
	switch amount := v / u.size; {
	case u == plainNumber:
		return number(v)
	case math.Abs(amount) < 0.005:
		return "0" + u.symbol
	case math.Abs(amount) < 0.995:
		return text.Number(amount, 2) + u.symbol
	case math.Abs(amount) < 9.95:
		return text.Number(amount, 1) + u.symbol
	default:
		return text.Number(amount, 0) + u.symbol
	}
}

func (u unit) span(low, high float64) string {
	return strings.Join(slices.Compact([]string{u.rounded(low), u.rounded(high)}), " to ")
}
