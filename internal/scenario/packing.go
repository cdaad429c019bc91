package scenario

import (
	"maps"
	"slices"
)

// SetPacking makes the chosen policies pack, and those that Select adds later.
func (s *Scenario) SetPacking() {
	s.defaults.packing = true
	s.SetPolicies(s.Policies)
}

// packed returns the choices with the parameters that make them pack, if the scenario asks for that.
func (defaults policyDefaults) packed(choices []PolicyChoice) []PolicyChoice {
	if !defaults.packing {
		return choices
	}
	choices = slices.Clone(choices)
	for i := range choices {
		choices[i].Params, _ = choices[i].Declaration.Packed(choices[i].Params)
	}
	return choices
}

// Placement returns "packs" or "spreads", or "" if the policy does not declare which.
func (c *PolicyChoice) Placement() string {
	packed, known := c.Declaration.Packed(c.Params)
	switch {
	case !known:
		return ""
	case maps.Equal(packed, c.Params):
		return "packs"
	}
	return "spreads"
}
