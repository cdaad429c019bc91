package kubernetes

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// belongs reports whether Kueue counts a node to a flavor. With a Topology it needs every level's label.
func belongs(n *topology.Node, f *topology.Flavor) bool {
	return f.Has(n) && !slices.ContainsFunc(f.TopologyLabels, func(label string) bool {
		_, has := n.Labels[label]
		return !has
	})
}

// findTopologyConflict reports two resource groups of a queue that no pod can draw on together, because
// of the topologyNames of their flavors.
func (in *Inspection) findTopologyConflict(s *scenario.Scenario, q *quota.Queue) {
	type group struct{ resource, flavor string }
	var with, without []group // all of their flavors have a topologyName, or none
	for _, g := range q.Resolved() {
		resource := in.nodeResourceOf(&g)
		if resource == "" || len(s.Config.Flavors) == 0 {
			continue
		}
		count := 0
		for _, f := range g.Flavors {
			if s.Config.Flavors[f.Flavor].TopologyName != "" {
				count++
			}
		}
		found := group{resource, s.Config.Flavors[g.Flavors[0].Flavor].Name}
		switch count {
		case len(g.Flavors):
			with = append(with, found)
		case 0:
			without = append(without, found)
		}
	}
	const admitsNone = "queue %s can admit no job whose pods request both %s and %s: "
	switch {
	case len(with) > 1 && kueueVersion(s).Has(kueueversion.OneTASFlavor):
		in.problem(admitsNone+"their flavors %s and %s both have a topologyName, and Kueue allows a pod only one such flavor",
			q.Name, with[0].resource, with[1].resource, with[0].flavor, with[1].flavor)
	case len(with) > 0 && len(without) > 0:
		in.problem(admitsNone+"flavor %s takes only jobs with a topology request, and flavor %s only jobs without one",
			q.Name, with[0].resource, without[0].resource, with[0].flavor, without[0].flavor)
	}
}

// nodeResourceOf names a resource of a group that pods take from their nodes, or returns "".
func (in *Inspection) nodeResourceOf(g *quota.Group) string {
	if r := slices.Index(g.Covers[:topology.Pods], true); r >= 0 {
		return in.nameOf(topology.Resource(r))
	}
	for _, e := range g.Extended {
		if slices.ContainsFunc(in.Flavors, func(f Flavor) bool { return f.Offered[e.Name] > 0 }) {
			return e.Name
		}
	}
	return ""
}

// kueueVersion returns the version of the first policy that runs Kueue.
func kueueVersion(s *scenario.Scenario) kueueversion.Version {
	for _, p := range s.Policies {
		if version, known := kueueversion.Lookup(p.Params["version"]); known && p.Params["version"] != "" {
			return version
		}
	}
	return kueueversion.Default()
}
