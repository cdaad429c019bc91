package duration

import (
	"errors"
	"math/big"
	"regexp"
	"slices"
	"strings"
)

// Max is the longest duration, 100 years of 365 days, in ns.
const Max = 100 * 365 * day

const (
	second = int64(1e9)
	day    = 24 * 3600 * second
)

// Unit is a suffix and its length in ns.
type Unit struct {
	Name   string
	Length int64
}

// Units lists the suffixes, shortest first. Go accepts both the micro sign and the Greek mu.
var Units = []Unit{
	{"ns", 1}, {"us", 1e3}, {"µs", 1e3}, {"μs", 1e3}, {"ms", 1e6},
	{"s", second}, {"m", 60 * second}, {"h", 3600 * second}, {"d", day}, {"w", 7 * day},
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
	term    = regexp.MustCompile(`^([0-9.]*)([^0-9.-]*)`)
)

// Parse returns a duration from 0 to Max in ns. It accepts Go's syntax (1h30m, 500ms), days and
// weeks (7d, 2w), and a number of seconds (90, 0.5). Like Go, it drops fractions of a nanosecond.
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
		length, err := termLength(match[1], match[2], exact)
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

// termLength returns number x unit in ns, at most Max.
func termLength(number, unit string, exact bool) (int64, error) {
	i := slices.IndexFunc(Units, func(u Unit) bool { return u.Name == unit })
	if i < 0 || len(number) > maxDigits {
		return 0, &SyntaxError{unit}
	}
	value, ok := new(big.Rat).SetString(number)
	if !ok {
		return 0, &SyntaxError{unit}
	}
	value.Mul(value, big.NewRat(Units[i].Length, 1))
	switch {
	case value.Cmp(big.NewRat(Max, 1)) > 0:
		return 0, ErrTooLong
	case exact && !value.IsInt():
		return 0, ErrTooFine
	}
	return new(big.Int).Quo(value.Num(), value.Denom()).Int64(), nil
}
