package tableprint

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// Duration formats seconds with at most two units: 3d4h, 2h13m, 5m20s, 42s, 1.5s, 12ms.
func Duration(seconds float64) string {
	if seconds < 0 {
		return "-" + Duration(-seconds)
	}
	switch ms := math.Round(seconds * 1000); {
	case ms == 0:
		return "0s"
	case ms < 1000:
		return fmt.Sprintf("%.0fms", ms)
	case ms < 10_000:
		return strconv.FormatFloat(seconds, 'g', 2, 64) + "s"
	}
	s := int64(math.Round(seconds))
	switch {
	case s < 60:
		return fmt.Sprintf("%ds", s)
	case s < 3600:
		return pair(s, 60, "m", "s")
	}
	if m := int64(math.Round(seconds / 60)); m < 24*60 {
		return pair(m, 60, "h", "m")
	}
	return pair(int64(math.Round(seconds/3600)), 24, "d", "h")
}

// pair splits n into n/per of the large unit and the rest of the small one.
func pair(n, per int64, large, small string) string {
	if n%per == 0 {
		return fmt.Sprintf("%d%s", n/per, large)
	}
	return fmt.Sprintf("%d%s%d%s", n/per, large, n%per, small)
}

// Percent writes part of whole as a percentage.
func Percent(part, whole float64) string {
	if whole == 0 {
		return "–"
	}
	return fmt.Sprintf("%.1f%%", part/whole*100)
}

// Decimal formats a number with up to four decimals.
func Decimal(v float64) string { return text.Trimmed(v, 4) }

// GPUs writes a number of GPUs, which may have a fraction.
func GPUs(n float64) string {
	if n == 1 {
		return "1 GPU"
	}
	return Decimal(n) + " GPUs"
}

// Money writes an amount with its currency, which may be empty. Only a small amount has cents.
func Money(amount float64, currency string) string {
	decimals := 0
	if amount < 100 && amount != math.Round(amount) {
		decimals = 2
	}
	return strings.TrimSpace(text.Number(amount, decimals) + " " + currency)
}

// Wrap breaks text at spaces into lines of at most width columns. A longer word gets its own line.
func Wrap(text string, width int) []string {
	var lines []string
	line := ""
	for word := range strings.FieldsSeq(text) {
		switch {
		case line == "":
			line = word
		case terminal.StringWidth(line)+1+terminal.StringWidth(word) > width:
			lines = append(lines, line)
			line = word
		default:
			line += " " + word
		}
	}
	if line != "" {
		lines = append(lines, line)
	}
	return lines
}

// None is the cell for a missing value.
const None = "–"

// Finite returns &v, or nil for infinity and NaN, which JSON cannot represent.
func Finite(v float64) *float64 {
	if math.IsInf(v, 0) || math.IsNaN(v) {
		return nil
	}
	return &v
}

// Exact formats a number without rounding, and nil as "".
func Exact(v *float64) string {
	if v == nil {
		return ""
	}
	return strconv.FormatFloat(*v, 'g', -1, 64)
}

// Hang wraps a text to a width that includes its indents: first before the first line, and later before the others.
func Hang(first, later, text string, width int) []string {
	lines := Wrap(text, width-terminal.StringWidth(later))
	for i := range lines {
		lines[i], first = first+lines[i], later
	}
	return lines
}
