package file

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/policies"
)

// schedulerPolicies gives the policy that models a scheduler, by the scheduler's own name.
var schedulerPolicies = map[string]string{"kueue": "gang", "kube-scheduler": "per-pod"}

// PolicyName returns the policy that a word means. The name of a scheduler, such as kueue, stands for
// its policy, unless a program has registered a policy of that name.
func PolicyName(word string) string {
	if _, registered := policies.Lookup(word); registered {
		return word
	}
	return cmp.Or(schedulerPolicies[strings.ToLower(word)], word)
}

// PolicyWords returns the names of the registered policies, and then those of the schedulers that stand for one.
func PolicyWords() []string {
	return lists.Distinct(append(policies.Names(), slices.Sorted(maps.Keys(schedulerPolicies))...))
}

// ListedBase returns the first entry of a list that has the nearest base of a derived policy, or nil. If the list
// lacks that policy, it runs with the parameters of this entry, so that only its own code differs.
func ListedBase[T any](policy string, list []T, nameOf func(*T) string) *T {
	for d, ok := policies.Lookup(policy); ok && d.Base != ""; d, ok = policies.Lookup(d.Base) {
		if entry := lists.Find(list, func(entry *T) bool { return PolicyName(nameOf(entry)) == d.Base }); entry != nil {
			return entry
		}
	}
	return nil
}
