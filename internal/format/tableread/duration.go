package tableread

import (
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// Times and their units are ns.
const (
	second = int64(time.Second)
	minute = 60 * second
	hour   = 60 * minute
	day    = 24 * hour
)

var timeUnits = func() map[string]int64 {
	units := map[string]int64{}
	for size, names := range map[int64]string{
		1: "ns nanoseconds", 1e3: "us µs microseconds", 1e6: "ms msec millis milliseconds",
		second: "s sec secs second seconds", minute: "m min mins minute minutes",
		hour: "h hr hrs hour hours", day: "d day days",
	} {
		for name := range strings.FieldsSeq(names) {
			units[name] = size
		}
	}
	return units
}()

// TimeUnit returns the ns of a unit such as min or hours, or 0.
func TimeUnit(name string) int64 { return timeUnits[name] }

// UnitOfUnixTime returns the ns of the unit of a Unix time that is not in seconds, by the digits before
// its point, or 0. Unix times in different units do not overlap.
func UnitOfUnixTime(digits string) int64 {
	switch len(digits) {
	case 13:
		return 1e6
	case 16:
		return 1e3
	case 19:
		return 1
	}
	return 0
}

// ErrAmbiguousClock is in the error of Duration for a cell such as 12:30 without a unit. The caller adds
// how to name one.
var ErrAmbiguousClock = errors.New("it may be hours:minutes or minutes:seconds")

var (
	durationTerm = regexp.MustCompile(`^(\d+(?:\.\d+)?) ?([a-zµ]+),? ?`)
	isoDuration  = regexp.MustCompile(`^p(\d+d)?t?((?:[\d.]+[hms])*)$`)
)

// Duration returns the ns of a number of units, or of 1-02:03:04, 1h30m, PT1H30M or "1 days 02:03:04". unit
// is also that of the first part of 12:30. The error has no position.
func Duration(s string, unit int64) (total int64, err error) {
	add := func(number string, size int64) {
		n, ok := scale(number, size)
		total += n
		if !ok || total > duration.Max {
			total, err = 0, fmt.Errorf("%s is not a duration: expected a number, 1h30m or 1-02:03:04, "+
				"of at most 100 years", decode.Quote(s))
		}
	}
	if IsNumber(s) {
		add(s, unit)
		return total, err
	}

	// Terms with units come first.
	rest := strings.ReplaceAll(strings.ToLower(s), "(s)", "s") // LSF writes "60 second(s)"
	if strings.HasPrefix(rest, "p") && strings.Contains(rest, "t") {
		rest = isoDuration.ReplaceAllString(rest, "$1$2")
	}
	for strings.ContainsFunc(rest, unicode.IsLetter) && durationTerm.MatchString(rest) {
		m := durationTerm.FindStringSubmatch(rest)
		add(m[1], timeUnits[m[2]])
		if len(m[0]) == len(rest) {
			return total, err
		}
		rest, unit = rest[len(m[0]):], 0
	}

	// What is left is a clock.
	switch days, clock, hasDays := strings.Cut(rest, "-"); {
	case hasDays && strings.Contains(clock, ":"):
		add(days, day)
		rest, unit = clock, hour
	case strings.Count(rest, ":") == 2:
		unit = hour
	case strings.Count(rest, ":") != 1:
		unit = 0
	case unit != hour && unit != minute:
		return 0, fmt.Errorf("%s is ambiguous: %w", decode.Quote(s), ErrAmbiguousClock)
	}
	for part := range strings.SplitSeq(rest, ":") {
		if strings.Contains(part, ".") && unit != second || unit < second {
			unit = 0
		}
		add(part, unit)
		unit /= 60
	}
	return total, err
}

// scale returns a decimal number of units to the nearest ns, unless it is no duration.
func scale(number string, unit int64) (ns int64, ok bool) {
	const mostDigits = 40
	if unit == 0 || !IsNumber(number) || number[0] == '-' || len(number) > mostDigits {
		return 0, false
	}
	if n, err := strconv.ParseInt(number, 10, 64); err == nil {
		return n * unit, n <= duration.Max/unit
	}
	exact, _ := new(big.Rat).SetString(number) // it is a decimal number
	ns, err := strconv.ParseInt(exact.Mul(exact, big.NewRat(unit, 1)).FloatString(0), 10, 64)
	return ns, err == nil && ns <= duration.Max
}
