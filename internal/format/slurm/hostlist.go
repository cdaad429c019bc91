package slurm

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// Hosts expands a hostlist such as gpu[01-04,09],r[1-2]n[1-8], within the limit on nodes.
func Hosts(list string) (hosts []string, err error) {
	for _, item := range splitOutside(list, '[', ']') {
		names := []string{""}
		for rest := item; rest != ""; {
			m := hostPart.FindStringSubmatch(rest)
			if m == nil {
				return nil, fmt.Errorf("%s is not a hostlist: expected one such as gpu[01-04,09]", decode.Quote(item))
			}
			parts := m[:1]
			if rest = rest[len(m[0]):]; m[1] != "" {
				parts, err = numbers(m[1])
			}
			if err = cmp.Or(err, limits.Nodes.Check(int64(len(hosts))+int64(len(names))*int64(len(parts)))); err != nil {
				return nil, fmt.Errorf("%s has %w", decode.Quote(item), err)
			}
			names = product(names, parts)
			if len(names[0]) > maxHostName {
				return nil, fmt.Errorf("%s: expected names of at most %d bytes", decode.Quote(item), maxHostName)
			}
		}
		hosts = append(hosts, names...)
	}
	return hosts, nil
}

// Ranges joins the hosts that follow each other in their numbers, as in gpu[01-04]. Hosts expands each range again.
func Ranges(hosts []string) (ranges []string) {
	for len(hosts) > 0 {
		prefix := strings.TrimRight(hosts[0], "0123456789")
		digits := hosts[0][len(prefix):]
		first, notNumbered := strconv.Atoi(digits)
		if notNumbered != nil || len(digits) > mostRangeDigits {
			ranges = append(ranges, hosts[0])
			hosts = hosts[1:]
			continue
		}

		n := 1
		for n < len(hosts) && hosts[n] == fmt.Sprintf("%s%0*d", prefix, len(digits), first+n) {
			n++
		}
		if n > 1 {
			digits += "-" + hosts[n-1][len(prefix):]
		}
		ranges = append(ranges, prefix+"["+digits+"]")
		hosts = hosts[n:]
	}
	return ranges
}

var rangeOfOne = regexp.MustCompile(`\[(\d+)\]`)

// Hostlist joins the Ranges of some hosts, and writes a single host without brackets.
func Hostlist(hosts []string) string {
	return rangeOfOne.ReplaceAllString(strings.Join(Ranges(hosts), ","), "$1")
}

// mostRangeDigits leaves the last number of a range within the nine digits that hostPart takes.
const mostRangeDigits = 8

const maxHostName = 253

var hostPart = regexp.MustCompile(`^(?:[^\[\]]+|\[(\d{1,9}(?:-\d{1,9})?(?:,\d{1,9}(?:-\d{1,9})?)*)\])`)

// numbers expands ranges, each padded to the width of its first number.
func numbers(ranges string) (list []string, err error) {
	for r := range strings.SplitSeq(ranges, ",") {
		first, last, _ := strings.Cut(r, "-")
		from, _ := strconv.Atoi(first)
		to, _ := strconv.Atoi(cmp.Or(last, first))
		if to < from {
			return nil, fmt.Errorf("the descending range %s", r)
		}
		if err := limits.Nodes.Check(int64(len(list)) + int64(to-from+1)); err != nil {
			return nil, err
		}
		for n := from; n <= to; n++ {
			list = append(list, fmt.Sprintf("%0*d", len(first), n))
		}
	}
	return list, nil
}

func product(prefixes, suffixes []string) (names []string) {
	for _, p := range prefixes {
		for _, s := range suffixes {
			names = append(names, p+s)
		}
	}
	return names
}

// splitOutside splits a list at the commas outside brackets, and drops empty items.
func splitOutside(list string, opening, closing byte) (items []string) {
	from, inside := 0, false
	for i := range len(list) {
		if inside = list[i] == opening || inside && list[i] != closing; list[i] == ',' && !inside {
			items, from = append(items, list[from:i]), i+1
		}
	}
	return slices.DeleteFunc(append(items, list[from:]), func(s string) bool { return s == "" })
}
