package kube

import (
	"cmp"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

// applyGroupSpec gives pods the settings of their PodGroup, which is Coscheduling's or Kubernetes' own. applyNativeGroup
// adds the rest of the latter.
func applyGroupSpec(group *Object, s *podGroupSpec, pods *part) error {
	labels := map[string]string{}
	if len(s.MinResources) > 0 {
		labels[podsets.MinResourcesLabel] = "on"
	}
	at, settings := specPath, decode.Child(group.node, "spec")
	if group.Kind == "Job" || group.Kind == "Deployment" {
		at, settings = at.To("scheduling"), decode.Child(settings, "scheduling")
	}
	given := decode.Resolve(decode.Child(settings, "disruptionMode"))
	if given != nil && given.Tag != "!!null" {
		mode := disruptionMode(given)
		if mode == "" {
			return group.Fail(at.To("disruptionMode"), "expected Pod or PodGroup, or an object with the key single or all")
		}
		labels[podsets.DisruptionModeLabel] = mode
	}
	pods.template.Metadata.Labels = lists.Merged(pods.template.Metadata.Labels, labels)
	if s.PreemptionPolicy == "Never" {
		pods.template.Spec.PreemptionPolicy = s.PreemptionPolicy
	}
	// The API server writes 0 for a PodGroup without a class, which does not lower the priority of its pods.
	if s.Priority != nil && (*s.Priority != 0 || s.PriorityClass != "") {
		pods.template.Spec.Priority = s.Priority
	}
	return nil
}

// disruptionMode returns Pod or PodGroup, or "" for an invalid value.
func disruptionMode(n *yaml.Node) string {
	word := n.Value
	if n.Kind == yaml.MappingNode && len(n.Content) == 2 {
		word = n.Content[0].Value
	}
	return map[string]string{"Pod": "Pod", "single": "Pod", "PodGroup": "PodGroup", "all": "PodGroup"}[word]
}

// applyNamedGroups applies the PodGroups that an operator's job names or owns. The job
// stays one gang, so a PodGroup that makes another one is reported.
func (m *Manifests) applyNamedGroups(o *Object, g *gang) error {
	var pods, minimum int64
	counted := map[string]bool{}
	for i := range g.parts {
		p := &g.parts[i]
		pods += p.count
		name := m.dump.groupNameOf(o, p)
		if o.group() == volcanoGroup && m.dump.isVolcanoGroup(o.Namespace, name) {
			continue // a Volcano Job states all that its PodGroup does
		}
		declared, err := m.declaredGroupOf(o.Namespace, name, &p.template.Spec)
		if err != nil {
			return err
		}
		if declared == nil {
			continue
		}
		group, s := declared.object, declared.spec
		if group.group() == volcanoSchedulingGroup {
			applyVolcanoGroup(s, g, p)
			continue
		}
		if err := applyGroupSpec(group, s, p); err != nil {
			return err
		}
		g.class = cmp.Or(g.class, s.PriorityClass)
		if s.Policy.Gang.MinCount == 0 && isGangless(group) {
			continue
		}
		counted[name] = true
		minimum = int64(max(1, s.MinMember, s.Policy.Gang.MinCount))
	}
	switch {
	case len(counted) > 1:
		m.dump.unknown.add("several PodGroups within one " + o.Kind + ": its pods are one gang")
	case len(counted) == 1 && minimum != pods:
		g.minMember = int32(min(minimum, workloads.MaxPods))
	}
	return nil
}
