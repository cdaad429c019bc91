package levers

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/policies"
)

// ConfigText returns the ConfigMap of a configuration, or nil, and whether its text can be edited.
func (s *Setup) ConfigText(holds string) (configMap *file.SeenConfigMap, text kustomize.Node, isEditable bool) {
	configMap = lists.Find(s.Seen().ConfigMaps, func(c *file.SeenConfigMap) bool { return c.Holds == holds })
	if configMap == nil {
		return nil, text, false
	}
	if plain, err := strconv.Unquote(configMap.Text); err == nil {
		text, isEditable = kustomize.Parse(plain)
	}
	return configMap, text, isEditable
}

// ManagedAmong returns those of some objects that a tool such as Helm manages, as far as the import has seen.
func (s *Setup) ManagedAmong(targets []kustomize.Target) []file.SeenManaged {
	return lists.Filter(s.Seen().Managed, func(m file.SeenManaged) bool {
		return slices.ContainsFunc(targets, func(t kustomize.Target) bool { return t.Kind == m.Kind && t.Name == m.Name })
	})
}

// SettingsOf returns the settings in a list that has a path and a value in turn.
func SettingsOf(pairs []string) (sets []Setting) {
	for pair := range slices.Chunk(pairs, 2) {
		sets = append(sets, Setting{pair[0], pair[1]})
	}
	return sets
}

// A Setup is the scenario with one policy, after some changes.
type Setup struct {
	*scenario.Scenario
	File      *file.File      // from which the scenario was resolved
	Overrides []file.Override // turn the user's file into this one
	Key       string          // the overrides as text; equal keys mean equal setups

	// hadResourceQuotas says that today's setup has them. A real cluster keeps them until somebody lifts them.
	hadResourceQuotas bool
	// QuotaGap is that of today's setup, so that the same quotas are raised whatever else changes. It is nil if no raise helps.
	QuotaGap *quotagap.Gap
	// FirstKueue is nil unless the changes move the site from kube-scheduler to Kueue.
	FirstKueue *FirstKueue
}

// Policy returns the one policy of the setup.
func (s *Setup) Policy() *scenario.PolicyChoice { return &s.Policies[0] }

// param returns a parameter of the policy, or its default.
func (s *Setup) param(name string) string {
	return s.Policy().Declaration.Complete(s.Policy().Params)[name]
}

// A Setting gives one field of a scenario a value.
type Setting struct {
	Path  string // of a field, as --set takes it
	Value string // in YAML
}

// A Resolver applies overrides to the user's file, and returns the scenario and the changed file.
type Resolver func([]file.Override) (*scenario.Scenario, *file.File, error)

// OverridesAfter returns the overrides and the key of the setup after some settings.
func (s *Setup) OverridesAfter(sets []Setting) (overrides []file.Override, key string, err error) {
	overrides = slices.Clone(s.Overrides)
	var added strings.Builder
	for _, set := range sets {
		fmt.Fprintf(&added, "%q=%q ", set.Path, set.Value)
		o, err := file.Set("advise", set.Path, set.Value)
		if err != nil {
			return nil, "", err
		}
		overrides = append(overrides, o)
	}
	return overrides, s.Key + added.String(), nil
}

// With returns the setup after some settings.
func (s *Setup) With(resolve Resolver, sets []Setting) (*Setup, error) {
	overrides, key, err := s.OverridesAfter(sets)
	if err != nil {
		return nil, err
	}
	resolved, f, err := resolve(overrides)
	hasResourceQuotas := s.Scenario != nil && s.HasResourceQuotas(s.Policy()) // the first setup is made from an empty one
	return &Setup{resolved, f, overrides, key, s.hadResourceQuotas || hasResourceQuotas, s.QuotaGap, s.FirstKueue}, err
}

// OnlyPolicy returns the settings that leave a scenario only one policy, which is then policies[0] and today's.
func OnlyPolicy(c *scenario.PolicyChoice) []Setting {
	fields := []string{"name: " + c.Name}
	for _, name := range slices.Sorted(maps.Keys(c.Params)) {
		// A stored run lists all its defaults, also those that a scenario may not state.
		isUnstatable := func(p policies.Param) bool {
			return p.Name == name && p.Default == c.Params[name] && (p.Default == "" || p.Only != "")
		}
		if !slices.ContainsFunc(c.Declaration.Params, isUnstatable) {
			fields = append(fields, name+": "+strconv.Quote(c.Params[name]))
		}
	}
	return []Setting{{"policies", "[{" + strings.Join(fields, ", ") + "}]"}, {"today", "null"}}
}
