package tableread

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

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

// TimeUnit returns the ns of a unit such as min or hours in the title of a column, or 0. There a week is one of the calendar,
// and a W is a watt.
func TimeUnit(name string) int64 {
	if unit := duration.UnitOf(name); unit <= day {
		return unit
	}
	return 0
}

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
	isoDuration    = regexp.MustCompile(`^p(\d+d)?t?((?:[\d.]+[hms])*)$`)
	commaAfterUnit = regexp.MustCompile(`([a-z]),`) // as in "1 hour, 5 minutes"
)

// Duration returns the ns of a number of units, or of 1-02:03:04, 1h30m, PT1H30M or "1 days 02:03:04". unit
// is also that of the first part of 12:30. The error has no position.
func Duration(s string, unit int64) (total int64, err error) {
	add := func(ns int64, invalid error) {
		total += ns
		if invalid != nil || total > duration.Max {
			total, err = 0, fmt.Errorf("%s is not a duration: expected a number, 1h30m or 1-02:03:04, "+
				"of at most 100 years", decode.Quote(s))
		}
	}
	if IsNumber(s) {
		add(scale(s, unit))
		return total, err
	}

	// Terms with units come first.
	rest := strings.ReplaceAll(strings.ToLower(s), "(s)", "s") // LSF writes "60 second(s)"
	if strings.HasPrefix(rest, "p") && strings.Contains(rest, "t") {
		rest = isoDuration.ReplaceAllString(rest, "$1$2")
	}
	if terms := strings.TrimRight(rest, "0123456789.:-, "); terms != "" {
		add(duration.Parse(commaAfterUnit.ReplaceAllString(terms, "$1")))
		rest, unit = strings.TrimLeft(rest[len(terms):], ", "), 0
		if rest == "" || err != nil {
			return total, err
		}
	}

	// What is left is a clock.
	switch days, clock, hasDays := strings.Cut(rest, "-"); {
	case hasDays && strings.Contains(clock, ":"):
		add(scale(days, day))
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
		add(scale(part, unit))
		unit /= 60
	}
	return total, err
}

// scale is duration.Scale for a part of a cell, which need be no number.
func scale(number string, unit int64) (int64, error) {
	if !IsNumber(number) || number[0] == '-' {
		return 0, strconv.ErrSyntax
	}
	return duration.Scale(number, unit)
}
