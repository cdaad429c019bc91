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

// NoLimit is the number of GPUs or pods from which a quota only fills a field that Kueue requires, and limits nothing.
const NoLimit = 1_000_000

// HasLimit reports whether a queue states a quota that can bind.
func (q Queue) HasLimit() bool {
	binds := func(f FlavorQuota) bool {
		given := Or(f.Quota, Quota{})
		return given.CPU != nil || given.Memory != nil || len(given.Resources) > 0 || Or(given.GPU, 0) < NoLimit*1000 || Or(given.Pods, NoLimit) < NoLimit
	}
	return q.Quota != nil || slices.ContainsFunc(q.ResourceGroups, func(g ResourceGroup) bool { return slices.ContainsFunc(g.Flavors, binds) })
}

// AllOtherNames is the key of workload.queues for the jobs that no other key covers.
const AllOtherNames = "*"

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
