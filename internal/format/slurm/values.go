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

var timeSpan = regexp.MustCompile(`^(?:(\d{1,4})-)?(\d{1,7})(?::(\d\d?))?(?::(\d\d?))?$`)

// ParseTimeSpan returns the seconds of minutes, minutes:seconds, hours:minutes:seconds or
// days-hours[:minutes[:seconds]].
func ParseTimeSpan(s string) (int64, error) {
	m := timeSpan.FindStringSubmatch(s)
	if m == nil {
		return 0, fmt.Errorf("%s is not a time: expected one such as 30, 04:00:00 or 2-00:00:00", decode.Quote(s))
	}
	units := []int64{86400, 3600, 60, 1}
	if m[1] == "" && m[4] == "" {
		units = []int64{0, 60, 1, 0}
	}
	var seconds int64
	for i, unit := range units {
		n, _ := strconv.ParseInt(m[i+1], 10, 64) // an absent part counts 0
		seconds += n * unit
	}
	return seconds, nil
}

var numberedHost = regexp.MustCompile(`^(.*?)(\d{1,9})$`)

// Hostlist joins names so that Hosts returns them, with ranges for consecutive numbers.
func Hostlist(names []string) string {
	var items []string
	for i := 0; i < len(names); {
		m := numberedHost.FindStringSubmatch(names[i])
		count := 1
		for m != nil && i+count < len(names) && names[i+count] == m[1]+addTo(m[2], count) {
			count++
		}
		if count == 1 {
			items = append(items, names[i])
		} else {
			items = append(items, m[1]+"["+m[2]+"-"+addTo(m[2], count-1)+"]")
		}
		i += count
	}
	return strings.Join(items, ",")
}

// addTo adds to a number and keeps its leading zeros.
func addTo(digits string, n int) string {
	first, _ := strconv.Atoi(digits)
	return fmt.Sprintf("%0*d", len(digits), first+n)
}
