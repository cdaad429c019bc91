package file

import (
	"slices"
	"strconv"
	"strings"
	"time"
)

// FirstNonNil returns the first list that is not nil.
func FirstNonNil[T any](lists ...[]T) []T {
	i := slices.IndexFunc(lists, func(l []T) bool { return l != nil })
	return lists[max(i, 0)]
}

// Numbered returns the name of copy k, zero-padded so that names sort numerically. With count 0 the
// name has no number.
func Numbered(name string, k, count int) string {
	if count == 0 {
		return name
	}
	number := strconv.Itoa(k)
	zeros := max(0, len(strconv.Itoa(count-1))-len(number))
	return name + "-" + strings.Repeat("0", zeros) + number
}

// CustomProfile is the name of a profile that the scenario describes.
const CustomProfile = "custom"

// MadeUpLabelPrefix, followed by a level, is the key of Cluster.LevelLabels for nodes that stand for a shape beside manifests.
const MadeUpLabelPrefix = "gangplan.io/"

// ShortestCycle bounds the events that a mistyped unit can cause.
const ShortestCycle = Duration(60e9)

// Amounts converts a map of quantities; an empty one becomes nil.
func Amounts[T ~int64](given map[string]T) map[string]int64 {
	if len(given) == 0 {
		return nil
	}
	out := make(map[string]int64, len(given))
	for name, n := range given {
		out[name] = int64(n)
	}
	return out
}

// UnixTimes is a time so late that it can only count from 1970.
const UnixTimes = Duration(10 * 365 * 24 * time.Hour)
