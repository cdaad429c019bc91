package scenario

import "maps"

// An Outline tells a what-if from today's cluster. It is small, so a sweep can keep one for each of its scenarios.
type Outline struct {
	ownHash    string
	parameters map[string]map[string]string // by the label of a policy, spelled out
}

// Outline returns that of the scenario with its policies.
func (s *Scenario) Outline() Outline {
	o := Outline{ownHash: s.OwnHash(), parameters: map[string]map[string]string{}}
	for _, c := range s.Policies {
		o.parameters[c.Label] = s.SpelledOut(c)
	}
	return o
}

// IsTodayIn takes s to be today's scenario. It reports whether a variant of it only repeats today's values, under the policy with
// a label. That policy need not be among those that s lists. If only the variant defines the label, the cluster alone decides.
func (s *Scenario) IsTodayIn(variant Outline, label string) bool {
	if variant.ownHash != s.OwnHash() {
		return false
	}
	todays, unknown := s.named(label)
	if unknown != nil || todays[0].Label != label {
		return true
	}
	return maps.Equal(variant.parameters[label], s.SpelledOut(todays[0]))
}

// IsToday is IsTodayIn for all policies of a variant.
func (s *Scenario) IsToday(variant *Scenario) bool {
	outline := variant.Outline()
	for _, c := range variant.Policies {
		if !s.IsTodayIn(outline, c.Label) {
			return false
		}
	}
	return true
}
