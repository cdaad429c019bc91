package scenario

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
	_ "github.com/gangplan/gangplan/policies/all" // a scenario may name any shipped scheduler
	"github.com/gangplan/gangplan/topology"
)

// resolvePolicies looks up the listed policies, or the built-in ones if none is listed.
func (r *resolver) resolvePolicies() {
	r.out.packing = r.File.Packing
	if r.File.Policies == nil {
		for _, d := range policies.Builtin() {
			r.out.Policies = append(r.out.Policies, r.out.defaultChoice(d))
		}
		r.out.Policies = r.out.packed(r.out.Policies)
		return
	}
	if len(r.File.Policies) == 0 {
		r.fail(decode.At("policies"), "the list is empty: expected some of %s", strings.Join(policies.Names(), ", "))
	}
	for i := range r.File.Policies {
		r.resolvePolicy(decode.At("policies", i), &r.File.Policies[i])
	}
	if r.errs.Len() == 0 { // a policy may panic on invalid parameters
		r.out.Policies = r.out.packed(r.out.Policies)
	}
}

func (s *Scenario) defaultChoice(d *policies.Declaration) PolicyChoice {
	return PolicyChoice{Label: d.Name, Name: d.Name, Params: withVersion(s.kueue, d, nil), Declaration: d}
}

// everyPolicy returns the scenario's choices, then the defaults of the policies that it lacks.
func (s *Scenario) everyPolicy() []PolicyChoice {
	all := slices.Clone(s.Policies)
	for _, d := range policies.All() {
		if !slices.ContainsFunc(s.Policies, func(c PolicyChoice) bool { return c.Name == d.Name }) {
			all = append(all, s.defaultChoice(d))
		}
	}
	return all
}

// policyNotes says what each chosen policy ignores or assumes.
func (s *Scenario) policyNotes() (notes notice.List) {
	for _, c := range s.Policies {
		notes = append(notes, c.Declaration.TypedNotes(c.Label, c.Params, s.Config)...)
	}
	return notes
}

func (r *resolver) resolvePolicy(p decode.Path, given *file.Policy) {
	d, ok := policies.Lookup(given.Name)
	if !ok {
		names := policies.Names()
		r.fail(p.To("name"), "unknown policy %s: expected one of %s%s", decode.Quote(given.Name), strings.Join(names, ", "), text.Hint(given.Name, names))
		return
	}
	for _, name := range slices.Sorted(maps.Keys(given.Params)) {
		r.checkParam(p, d, name, given.Params[name])
	}
	if name, profile := d.Ignored(given.Params); name != "" {
		r.fail(p.To(name), "applies with profile: %s only", profile)
	}
	c := PolicyChoice{Label: cmp.Or(given.As, d.Name), Name: d.Name, Params: withVersion(r.out.kueue, d, given.Params), Declaration: d}
	if slices.ContainsFunc(r.out.Policies, func(o PolicyChoice) bool { return o.Label == c.Label }) {
		r.fail(p, "another policy is shown as %s already: give one of them a name of its own, as in {name: %s, as: my-name}", decode.Quote(c.Label), d.Name)
	}
	r.out.Policies = append(r.out.Policies, c)
}

func (r *resolver) checkParam(p decode.Path, d *policies.Declaration, name, value string) {
	known := []string{"as"}
	for _, param := range d.Params {
		known = append(known, param.Name)
		if param.Name == name {
			if err := d.Check(name, value); err != nil && len(param.Values) == 0 {
				r.errs.Add(r.ParamError(p.To(name), &param, errors.Unwrap(err)))
			} else if err != nil {
				r.fail(p.To(name), "%s: expected %s%s", decode.Quote(value), strings.Join(param.Values, ", "), text.Hint(value, param.Values))
			}
			return
		}
	}
	r.fail(p.To(name), "policy %s has no such parameter: expected some of %s%s", d.Name, strings.Join(known, ", "), text.Hint(name, known))
}

// checkLevels checks parameters that name a level. The requested level must not be below the leaf.
func (r *resolver) checkLevels() {
	for _, label := range sortedKeys(r.File.Cluster.LevelLabels) {
		r.checkLevel(decode.At("cluster", "levelLabels", label), r.File.Cluster.LevelLabels[label])
	}
	for i, c := range r.out.Policies {
		before := r.errs.Len()
		for _, param := range c.Declaration.Params {
			if level, ok := c.Params[param.Name]; ok && param.Level {
				r.checkLevel(decode.At("policies", i, param.Name), level)
			}
		}
		level, leaf := c.Params["level"], c.Params["leaf"]
		if r.errs.Len() == before && level != "" && leaf != "" && r.cluster.Level(level) > r.cluster.Level(leaf) {
			r.fail(decode.At("policies", i, "level"), "%s: expected a level that is not below the leaf, %s", decode.Quote(level), leaf)
		}
	}
}

func (r *resolver) checkLevel(p decode.Path, level string) {
	if r.cluster.Level(level) < 0 {
		r.fail(p, "%s", unknownLevel(level, r.cluster))
	}
}

func unknownLevel(level string, c *topology.Cluster) string {
	hint := text.Hint(level, c.Levels)
	if strings.Contains(level, "/") {
		hint = fmt.Sprintf("; map the label to one, as with --set 'cluster.levelLabels={%s: %s}'",
			decode.Printable(level), c.Levels[max(0, c.HostLevel()-1)])
	}
	return decode.Quote(level) + ": expected a level of the cluster, one of " + strings.Join(c.Levels, ", ") + hint
}

// UsualPolicy returns the label of the policy that the cluster most likely runs. That is the first,
// except where an import lists plain kube-scheduler before the Kueue that it has found.
func (s *Scenario) UsualPolicy() string {
	first := s.Policies[0]
	if !s.file.Cluster.Imported || first.Name != "per-pod" || s.file.LocalQueues == nil {
		return first.Label
	}
	name := "gang"
	if slices.ContainsFunc(s.file.Flavors, func(f file.Flavor) bool { return f.TopologyName != "" }) {
		name = "gang-topology"
	}
	at := slices.IndexFunc(s.Policies, func(c PolicyChoice) bool { return c.Name == name })
	return s.Policies[max(0, at)].Label
}
