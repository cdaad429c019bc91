package scenario

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
)

// Root returns the policy from which the choice derives in the end, or its own name. Whatever holds for
// a scheduler holds for the policies that a user derives from it.
func (c *PolicyChoice) Root() string { return builtinBaseOf(c.Declaration) }

// RootOf is Root for the name of a policy or of a scheduler. It returns any other word as it is.
func RootOf(word string) string {
	if d, isPolicy := policies.Lookup(file.PolicyName(word)); isPolicy {
		return builtinBaseOf(d)
	}
	return word
}

// HasTopology reports whether the choice is Kueue with topology, under any name.
func (c *PolicyChoice) HasTopology() bool { return c.Root() == "gang-topology" }

// IsKubeSchedulerAlone reports whether the choice is kube-scheduler without Kueue or a plugin, with or without its own gangs.
func (c *PolicyChoice) IsKubeSchedulerAlone() bool {
	return c.Root() == "per-pod" || c.Root() == "native-gang"
}

// HasNativeGroups reports whether some job asks kube-scheduler itself to place its pods together.
func (s *Scenario) HasNativeGroups() bool {
	for j := range s.Config.DistinctTemplates() {
		if podsets.InNativeGroup(j) {
			return true
		}
	}
	return false
}

// NamesTopology reports whether a label selects Kueue with topology.
func (s *Scenario) NamesTopology(label string) bool {
	found, unknown := s.named(label)
	return unknown == nil && found[0].HasTopology()
}

func builtinBaseOf(d *policies.Declaration) string {
	for d.Base != "" {
		d, _ = policies.Lookup(d.Base) // Register has checked it
	}
	return d.Name
}

// On returns the name of the policy with another built-in policy at its root, or false if it cannot have that.
func (c *PolicyChoice) On(root string) (name string, ok bool) {
	if c.Declaration.Base == "" {
		return root, true
	}
	own, _, _ := strings.Cut(c.Name, "@")
	name = own + "@" + root
	_, ok = policies.Lookup(name)
	return name, ok
}

// unlisted returns a registered policy with its defaults, or with the parameters that the scenario gives its base.
func (s *Scenario) unlisted(d *policies.Declaration) PolicyChoice {
	choice := s.defaults.choice(d)
	if base := file.ListedBase(d.Name, s.listed, func(c *PolicyChoice) string { return c.Name }); base != nil {
		choice.Params, choice.overruled = base.Params, base.overruled
	}
	return choice
}

// isUndeclared reports whether a policy has controllers of its own, and does not say what they ignore.
func (c *PolicyChoice) isUndeclared() bool {
	return c.Declaration.Build != nil && c.Declaration.Unmapped == nil
}

// withTies returns the parameters of a choice with the scenario's ties, even if the policy lacks that parameter.
func (defaults policyDefaults) withTies(c PolicyChoice) map[string]string {
	if defaults.ties == "" {
		return c.Params
	}
	return lists.Merged(map[string]string{"ties": defaults.ties}, c.Params)
}

// withOwnLosses adds --packing to the settings that a policy ignores, if that cannot reach it. If a user's code loses
// settings in this way or by controllers of its own, they may well decide a comparison, and so stand in its headline.
func (defaults policyDefaults) withOwnLosses(c PolicyChoice, notes notice.List) notice.List {
	var ignored []notice.Setting
	for _, n := range notes {
		ignored = append(ignored, n.Settings...)
	}
	isUnpacked := defaults.packing && c.Placement() == ""
	if isUnpacked {
		ignored = append(ignored, notice.Setting{Name: "--packing"})
	}
	if ignored == nil || !isUnpacked && !c.isUndeclared() {
		return notes
	}
	all := notice.Ignores([]string{c.Label}, ignored).Weighing(notice.MayReverse)
	return append(notice.List{all}, notes.Without(notice.PolicyIgnoresSettings)...)
}

// NotesOnExcess returns the notes for a run in which a user's Admitter has admitted a job without quota. They are those
// of per-pod without ResourceQuotas, so there are none unless a quota is less than the cluster.
func (s *Scenario) NotesOnExcess(c PolicyChoice) notice.List {
	const quotas = "queue quotas"
	perPod, _ := policies.Lookup("per-pod")
	unenforced := *s.Config
	unenforced.ResourceQuotas = nil
	hasQuotas := slices.Contains(perPod.TypedNotes(c.Label, nil, &unenforced).IgnoredSettings(), quotas)
	isSaid := slices.Contains(s.NotesOn(c).IgnoredSettings(), quotas)
	if !c.isUndeclared() || !hasQuotas || isSaid {
		return nil
	}
	return notice.List{notice.Ignores([]string{c.Label}, []notice.Setting{{Name: quotas}})}
}
