package steps

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/policies"
)

// A what-if is a policy of a comparison that the site is known not to run.

// rowsOfWhatIf gives a what-if the step and the run with packing that it has for any other log, because scripts read
// them. Neither takes part in the comparison.
func rowsOfWhatIf(s *scenario.Scenario, p *scenario.PolicyChoice, own *study.Choice) []row {
	if own.Label == s.Today().Policy {
		return nil
	}
	return markKubernetesStep(s, p, own, metrics.AtWhatIf)
}

// needsMeans reports whether one replay of a what-if would mislead beside the means of the steps. It would if a step has
// made the same decisions, or if the steps are of a user's policy, whose author compares it with its base.
func needsMeans(s *scenario.Scenario, first []study.Outcome, i int) bool {
	whatIf := &first[i]
	if whatIf.IsUnstored { // no table shows its run with packing
		return false
	}

	isEqualStep := func(o study.Outcome) bool { return stepOf(&o) != "" && o.Result.Digest == whatIf.Result.Digest }
	return isOwnPolicy(s.Today().Policy) || slices.ContainsFunc(first, isEqualStep)
}

// isOwnPolicy reports whether a user has derived a policy from a built-in one.
func isOwnPolicy(name string) bool {
	declared, isRegistered := policies.Lookup(name)
	return isRegistered && declared.Base != ""
}
