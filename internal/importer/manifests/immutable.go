package manifests

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// immutable returns a rule against any change in some fields of a kind.
func immutable(group, kind string, names ...string) func(*update) []outage {
	return func(u *update) (all []outage) {
		for _, d := range u.differences {
			if d.key.group != group || d.key.kind != kind || len(d.path) == 0 || isRecreated(u.to.objects[d.key].body) {
				continue
			}
			for _, name := range names {
				if d.path.isWithin(name) {
					all = append(all, outage{key: d.key, reason: fmt.Sprintf("cannot be updated, because %s.%s is immutable", kind, name)})
				}
			}
		}
		return lists.Distinct(all)
	}
}

// isWithin reports whether a path leads to a field such as spec.levels, or into it.
func (p path) isWithin(field string) bool {
	steps := strings.Split(field, ".")
	return len(p) >= len(steps) && slices.EqualFunc(p[:len(steps)], steps, func(step any, name string) bool { return step == name })
}

// isRecreated reports whether an object asks Flux, Argo CD or Helm to delete it and create it again.
func isRecreated(body fields) bool {
	annotations := valueAt(body, "metadata", "annotations")
	byFlux := strings.EqualFold(textAt(annotations, "kustomize.toolkit.fluxcd.io/force"), "enabled")
	byArgo := strings.Contains(textAt(annotations, "argocd.argoproj.io/sync-options"), "Force=true")
	byHelm := strings.Contains(textAt(annotations, "helm.sh/hook"), "-upgrade")
	return byFlux || byArgo || byHelm
}

// immutableWithTopology is immutable for the flavors that have a topology before the update.
func immutableWithTopology(names ...string) func(*update) []outage {
	return func(u *update) []outage {
		return lists.Filter(immutable(kueueGroup, "ResourceFlavor", names...)(u), func(o outage) bool {
			return textAt(u.from.objects[o.key].body, "spec", "topologyName") != ""
		})
	}
}

func changedLevelsWithoutHosts(u *update) []outage {
	endsInHosts := func(topology *object) bool {
		levels := listAt(topology.body, "spec", "levels")
		return len(levels) > 0 && textAt(levels[len(levels)-1], "nodeLabel") == hostnameLabel
	}
	return lists.Filter(immutable(kueueGroup, "Topology", "spec.levels")(u), func(o outage) bool {
		was, is := u.from.objects[o.key], u.to.objects[o.key]
		isMutable := endsInHosts(was) && endsInHosts(is) && is.apiVersion == kueueGroup+"/v1beta2"
		return !isMutable
	})
}
