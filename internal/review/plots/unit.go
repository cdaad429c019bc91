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
	isFine bool // a level lies below one unit, where one decimal could round a value to its other side
}

var plainNumber = unit{size: 1}

// timeUnit returns the unit for an axis that reaches some seconds. Days come late, since most targets are an hour or less.
func timeUnit(most float64, levels ...level) unit {
	const minute, hour, day = 60, 3600, 86400
	u := unit{size: 1, symbol: "s"}
	switch {
	case most >= 20*day:
		u = unit{size: day, symbol: "d"}
	case most >= 2*hour:
		u = unit{size: hour, symbol: "h"}
	case most >= 2*minute:
		u = unit{size: minute, symbol: "m"}
	}
	u.isFine = slices.ContainsFunc(levels, func(l level) bool { return l.value < u.size })
	return u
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

// rounded writes a result.
func (u unit) rounded(v float64) string {
	switch amount := v / u.size; {
	case u == plainNumber:
		return number(v)
	case math.Abs(amount) < 0.005:
		return "0" + u.symbol
	case math.Abs(amount) < 0.095, u.isFine && math.Abs(amount) < 0.995:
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
