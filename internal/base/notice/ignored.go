package notice

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// Setting is a part of a scenario that a policy ignores.
type Setting struct {
	Name string `json:"name"`
	// OfSite marks a rule of a Slurm site. A policy that ignores one fails --strict: the user chose none
	// of these rules, and may take the result for that of the same site under another scheduler.
	OfSite bool `json:"of_site,omitempty"`
}

// siteRule begins the name of a site's rule.
const siteRule = "Slurm's "

// The stored names of the settings that keep a job within one domain. A policy that ignores the first ignores both.
const (
	RequiredTopology = "required topology"
	SharedDomain     = "the topology that a job requires of all its PodSets together"
)

// SiteRule returns the setting for the rule of a Slurm site with a name, such as "fair share".
func SiteRule(name string) Setting { return Setting{Name: siteRule + name, OfSite: true} }

// IsSiteLimit reports whether the stored name of a setting is that of a Slurm site's limits or reservations. Those keep
// jobs from free nodes, while its other rules only order or place them.
func IsSiteLimit(name string) bool {
	rule, isOfSite := strings.CutPrefix(name, siteRule)
	rule, _, _ = strings.Cut(rule, " (") // the names of accounts follow
	return isOfSite && (strings.Contains(rule, "limits") || rule == "reservations")
}

// Ignores returns the notice that the policies with some labels ignore the settings.
func Ignores(labels []string, settings []Setting) Note {
	n := Note{Kind: KindIgnored, Code: PolicyIgnoresSettings, Weight: MayChange, Policies: labels, Settings: settings}
	verb := text.Plural(len(labels), " ignores ", " ignore ")
	n.Text = text.List(labels) + verb + strings.Join(List{n}.IgnoredSettings(), ", ")
	return n
}

// IgnoredSettings returns the names of the settings that the notes say are ignored.
func (l List) IgnoredSettings() (names []string) {
	for _, n := range l {
		for _, s := range n.Settings {
			names = append(names, s.Name)
		}
	}
	return names
}

// WithoutIgnored returns the notes without the mention that a policy ignores a setting for which isKnown holds.
func (l List) WithoutIgnored(isKnown func(policy string, s Setting) bool) (rest List) {
	for _, n := range l {
		if len(n.Settings) == 0 {
			rest = append(rest, n)
			continue
		}
		for _, policy := range n.Policies {
			settings := lists.Filter(n.Settings, func(s Setting) bool { return s.OfSite || !isKnown(policy, s) })
			if len(settings) > 0 {
				rest = append(rest, Ignores([]string{policy}, settings))
			}
		}
	}
	return rest
}

// Notices returns the notices as they stand above a table: first those about the scenario, then one
// for each set of policies, with the settings that exactly they ignore.
func (l List) Notices() List {
	// Find who ignores each setting, in the order of their first mention.
	var settings []Setting
	ignoredBy := map[Setting][]string{}
	for _, n := range l {
		for _, s := range n.Settings {
			if ignoredBy[s] == nil {
				settings = append(settings, s)
			}
			for _, label := range n.Policies {
				ignoredBy[s] = lists.AppendNew(ignoredBy[s], label)
			}
		}
	}

	// Settings that the same policies ignore share a sentence.
	var merged List
	for _, s := range settings {
		i := slices.IndexFunc(merged, func(n Note) bool { return sameSet(n.Policies, ignoredBy[s]) })
		if i < 0 {
			merged = append(merged, Ignores(ignoredBy[s], []Setting{s}))
		} else {
			merged[i] = Ignores(merged[i].Policies, append(merged[i].Settings, s))
		}
	}
	return append(l.OfScenario(), merged...)
}

func sameSet(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}
