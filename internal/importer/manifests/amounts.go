package manifests

import (
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// amounts holds whole units by resource.
type amounts map[string]float64

func amountsAt(v any, path ...string) amounts {
	all := amounts{}
	for resource, quantity := range mappingOf(valueAt(v, path...)) {
		if quantity != nil {
			all[resource] = amountOf(resource, quantity)
		}
	}
	return all
}

func (a amounts) add(other amounts) {
	for resource, amount := range other {
		a[resource] += amount
	}
}

// nonZero returns a copy without the resources of which there is nothing.
func (a amounts) nonZero() amounts {
	kept := maps.Clone(a)
	maps.DeleteFunc(kept, func(_ string, amount float64) bool { return amount == 0 })
	return kept
}

// exceeding returns an outage for each resource that is above its bound. A resource without a bound has no limit.
func (a amounts) exceeding(bounds amounts, key objectKey, what string) (all []outage) {
	const rounding = 1e-6
	for _, resource := range slices.Sorted(maps.Keys(bounds)) {
		if a[resource] > bounds[resource]+rounding {
			all = append(all, outage{key: key, reason: fmt.Sprintf("is rejected, because %s for %s", what, resource)})
		}
	}
	return all
}

// exceedingWhole is exceeding where an absent bound is zero.
func (a amounts) exceedingWhole(bounds amounts, key objectKey, what string) []outage {
	zeros := amounts{}
	for resource := range a {
		zeros[resource] = 0
	}
	return a.exceeding(lists.Merged(zeros, bounds), key, what)
}

// exceedingStated is exceedingWhole, unless there is no bound at all.
func (a amounts) exceedingStated(bounds amounts, key objectKey, what string) []outage {
	if len(bounds) == 0 {
		return nil
	}
	return a.exceedingWhole(bounds, key, what)
}
