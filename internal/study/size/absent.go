package size

import (
	"errors"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// WithPresentTargets makes a side run with those targets whose groups have jobs in it. A target may name a team that only the added
// jobs have, or that submitted nothing in some period. The runs of the question itself refuse a name without any jobs.
//
// isFound is false if no target is left.
func WithPresentTargets[T any](targets []Target, find func([]Target) (T, error)) (found T, isFound bool, err error) {
	for len(targets) > 0 {
		found, err = find(targets)
		absent, isAbsent := errors.AsType[*metrics.AbsentError](err)
		if !isAbsent {
			return found, true, err
		}

		group, _ := metrics.Scope(absent.Metric)
		others := slices.DeleteFunc(slices.Clone(targets), func(t Target) bool {
			own, _ := metrics.Scope(t.Metric)
			return own == group
		})
		if len(others) == len(targets) {
			return found, false, err
		}
		targets = others
	}
	return found, false, nil
}

// Among returns those of some targets that bound the same metric as one of the present ones. It returns all if present is nil.
func Among(targets, present []Target) []Target {
	return lists.Filter(targets, func(t Target) bool {
		return present == nil || slices.ContainsFunc(present, func(other Target) bool { return other.Metric == t.Metric })
	})
}
