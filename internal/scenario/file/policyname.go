package file

import (
	"cmp"
	"strings"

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
