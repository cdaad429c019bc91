package steps

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/policies"
)

// A what-if is a policy of a comparison that the site is known not to run.

// needsMeans reports whether one replay of a what-if would mislead beside the means of the steps. It would if a step has
// made the same decisions, or if the steps are of a user's policy, whose author compares it with its base.
func needsMeans(s *scenario.Scenario, first []study.Outcome, i int) bool {
	whatIf := &first[i]
	isEqualStep := func(o study.Outcome) bool { return stepOf(&o) != "" && o.Result.Digest == whatIf.Result.Digest }
	return isOwnPolicy(s.Today().Policy) || slices.ContainsFunc(first, isEqualStep)
}

// isOwnPolicy reports whether a user has derived a policy from a built-in one.
func isOwnPolicy(name string) bool {
	declared, isRegistered := policies.Lookup(name)
	return isRegistered && declared.Base != ""
}
