package duration

import (
	"errors"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Max is the longest duration, 100 years of 365 days, in ns.
const Max = 100 * 365 * day

const (
	second = int64(1e9)
	day    = 24 * 3600 * second
)

// Unit is a length in ns, with its short name and its others.
type Unit struct {
	Names  []string
	Length int64
}

// Units lists the units, shortest first. Go accepts both the micro sign and the Greek mu.
var Units = []Unit{
	{strings.Fields("ns nanoseconds"), 1},
	{strings.Fields("us µs μs microseconds"), 1e3},
	{strings.Fields("ms msec millis milliseconds"), 1e6},
	{strings.Fields("s sec secs second seconds"), second},
	{strings.Fields("m min mins minute minutes"), 60 * second},
	{strings.Fields("h hr hrs hour hours"), 3600 * second},
	{strings.Fields("d day days"), day},
	{strings.Fields("w week weeks"), 7 * day},
}

// UnitOf returns the ns of a unit such as m or hours, or 0.
func UnitOf(name string) int64 {
	for _, u := range Units {
		if slices.Contains(u.Names, name) {
			return u.Length
		}
	}
	return 0
}

// The errors of Parse and ParseExact, apart from *SyntaxError.
var (
	ErrNegative = errors.New("a negative duration: expected 0 or more")
	ErrTooLong  = errors.New("too long: expected at most 100 years")
	ErrTooFine  = errors.New("not a whole number of nanoseconds")
)

// SyntaxError reports text that is no duration.
type SyntaxError struct {
	Unit string // what stands in the place of the faulty term's unit; may be empty
}

func (*SyntaxError) Error() string { return "expected a duration such as 90, 5m, 1h30m or 7d" }

// maxDigits bounds the work that one number can cause.
const maxDigits = 64

var (
	seconds = regexp.MustCompile(`^[0-9]+(\.[0-9]+)?$`)
	term    = regexp.MustCompile(`^([0-9.]*) ?([^0-9. -]*) ?`)
)

// Parse returns a duration from 0 to Max in ns. It accepts Go's syntax (1h30m, 500ms), days and
// weeks (7d, 2w), words (90 min), and a number of seconds (90, 0.5). It rounds to the nearest nanosecond.
func Parse(text string) (int64, error) { return parse(text, false) }

// ParseExact is Parse for input that is never rounded: a fraction of a nanosecond is ErrTooFine.
func ParseExact(text string) (int64, error) { return parse(text, true) }

func parse(text string, exact bool) (int64, error) {
	rest, negative := strings.CutPrefix(text, "-")
	switch {
	case seconds.MatchString(rest):
		rest += "s"
	case !negative:
		rest = strings.TrimPrefix(rest, "+")
	}
	if rest == "0" { // Go accepts +0
		return 0, nil
	}
	if rest == "" {
		return 0, &SyntaxError{}
	}
	var sum int64
	for rest != "" {
		match := term.FindStringSubmatch(rest)
		length, err := scale(match[1], UnitOf(match[2]), exact)
		if err == errNoTerm {
			return 0, &SyntaxError{match[2]}
		}
		if err != nil {
			return 0, err
		}
		sum += length
		if sum > Max {
			return 0, ErrTooLong
		}
		rest = rest[len(match[0]):]
	}
	if negative && sum > 0 {
		return 0, ErrNegative
	}
	return sum, nil
}

// Scale returns a decimal number of units to the nearest ns. It fails past Max, and for the unit 0.
func Scale(number string, unit int64) (int64, error) { return scale(number, unit, false) }

var errNoTerm = errors.New("expected a number and a unit")

func scale(number string, unit int64, exact bool) (int64, error) {
	if unit == 0 || len(number) > maxDigits {
		return 0, errNoTerm
	}
	if n, err := strconv.ParseInt(number, 10, 64); err == nil && n <= Max/unit { // spares most numbers the fractions
		return n * unit, nil
	}
	value, ok := new(big.Rat).SetString(number)
	if !ok {
		return 0, errNoTerm
	}
	value.Mul(value, big.NewRat(unit, 1))
	switch {
	case value.Cmp(big.NewRat(Max, 1)) > 0:
		return 0, ErrTooLong
	case exact && !value.IsInt():
		return 0, ErrTooFine
	}
	return strconv.ParseInt(value.FloatString(0), 10, 64)
}
