package scenario

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// SetPacking makes the chosen policies pack, and those that Select adds later.
func (s *Scenario) SetPacking() {
	s.defaults.packing = true
	s.SetPolicies(s.Policies)
}

// KeepPlacements has the effect of `packing: false`, which spares a comparison its packed rows.
func (s *Scenario) KeepPlacements() { s.defaults.keepsPlacements = true }

// StatesPacking reports whether the file or a flag says whether the policies pack.
func (s *Scenario) StatesPacking() bool {
	stated := s.file.Node(decode.Path{"packing"})
	return s.defaults.packing || s.defaults.keepsPlacements || stated != nil && stated.ShortTag() == "!!bool"
}

// NeedsPacking reports whether a policy of a new cluster packs pods only because the scenario asks for that. Such a cluster has no
// settings yet, so whoever installs the scheduler has to make this one.
func (s *Scenario) NeedsPacking(p *PolicyChoice) bool {
	if !s.defaults.packing || !s.file.IsNewCluster() || s.file.Today != "" {
		return false
	}
	asInstalled := PolicyChoice{Declaration: p.Declaration, Params: map[string]string{}}
	return asInstalled.Placement() == "spreads"
}

// packed returns the choices with the parameters that make them pack, if the scenario asks for that. Unlike the
// scenario's other fields, packing wins over a stated parameter, since it asks a what-if of every policy.
func (defaults policyDefaults) packed(choices []PolicyChoice) []PolicyChoice {
	if !defaults.packing {
		return choices
	}
	return lists.Map(choices, func(c PolicyChoice) PolicyChoice {
		stated := c.Params
		c.Params, _ = c.Declaration.Packed(stated)

		overruled := map[string]string{}
		maps.Copy(overruled, c.overruled) // a choice may have been packed before
		for name, value := range stated {
			if c.Params[name] != value {
				overruled[name] = value
			}
		}
		c.overruled = overruled
		return c
	})
}

// Overruled returns the stated values of the parameters that packing has replaced. It is nil without packing.
func (c *PolicyChoice) Overruled() map[string]string { return c.overruled }

// noteOnOverruled returns no note unless packing has replaced a stated parameter.
func (c *PolicyChoice) noteOnOverruled() notice.List {
	if len(c.overruled) == 0 {
		return nil
	}
	names := slices.Sorted(maps.Keys(c.overruled))
	note := notice.Doubt(notice.OverruledParameter, "under %s, packing overrules the stated %s", c.Label, text.List(names))
	note.Policies = []string{c.Label}
	return notice.List{note.WithRemedy("; ", "to test %s, remove `packing: true`, or give --packing=false with a log", text.Plural(len(names), "it", "them"))}
}
