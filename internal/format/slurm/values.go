package slurm

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// ParseTRESLimits reads the amounts of a list such as cpu=64,gres/gpu=8,mem=1T, by names in lower
// case. Memory is in bytes.
func ParseTRESLimits(list string) (map[string]int64, error) {
	amounts := map[string]int64{}
	for item := range strings.SplitSeq(list, ",") {
		name, value, _ := strings.Cut(strings.TrimSpace(item), "=")
		name = strings.ToLower(name)
		unit := 1.0
		if name == "mem" {
			unit = mebibyte
		}
		n, ok := amount(value, unit, maxBytes)
		if !ok {
			return nil, fmt.Errorf("%s is not a TRES: expected one such as gres/gpu=8", decode.Quote(item))
		}
		amounts[name] = n
	}
	return amounts, nil
}

// ParseTRESWeights reads a list such as CPU=1.0,Mem=0.25G,GRES/gpu=2, by names in lower case. A
// weight with a unit is converted to one for each MiB, which is what Slurm counts.
func ParseTRESWeights(list string) (map[string]float64, error) {
	weights := map[string]float64{}
	for item := range strings.SplitSeq(list, ",") {
		name, value, _ := strings.Cut(strings.TrimSpace(item), "=")
		// Slurm looks only at the first letter of a unit, in either case.
		number := strings.TrimRightFunc(value, unicode.IsLetter)
		unit := strings.ToUpper(value[len(number):])
		weight, err := strconv.ParseFloat(number, 64)
		perUnit, ok := amount("1"+unit[:min(1, len(unit))], mebibyte, maxBytes)
		if err != nil || !ok || !(math.Abs(weight) <= 1<<32) {
			return nil, fmt.Errorf("%s is not a weight: expected one such as GRES/gpu=2.0", decode.Quote(item))
		}
		weights[strings.ToLower(name)] = weight * mebibyte / float64(perUnit)
	}
	return weights, nil
}

var timeSpan = regexp.MustCompile(`^(\d{1,4}-)?\d{1,7}(:\d\d?){0,2}$`)

// ParseTimeSpan returns the seconds of minutes, minutes:seconds, hours:minutes:seconds or
// days-hours[:minutes[:seconds]].
func ParseTimeSpan(s string) (int64, error) {
	if !timeSpan.MatchString(s) {
		return 0, fmt.Errorf("%s is not a time: expected one such as 30, 04:00:00 or 2-00:00:00", decode.Quote(s))
	}
	return secondsIn(s), nil
}

// secondsIn is ParseTimeSpan for any text. A part that is no number counts 0.
func secondsIn(s string) (seconds int64) {
	units := []int64{3600, 60, 1}
	days, clock, hasDays := strings.Cut(s, "-")
	switch {
	case hasDays:
		seconds = 86400 * int64(wholeNumber(days))
	case strings.Count(s, ":") < 2:
		clock, units = s, units[1:]
	default:
		clock = s
	}
	for i, part := range strings.SplitN(clock, ":", len(units)) {
		seconds += units[i] * int64(wholeNumber(part))
	}
	return seconds
}
