package topology

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Flavor is a Kueue ResourceFlavor. Pods admitted with it get its labels as a node selector, and
// its tolerations in addition to their own.
type Flavor struct {
	Name        string
	Labels      map[string]string // of its nodes
	Models      []string          // GPU models of its nodes; empty is any
	Taints      []Taint           // a PodSet must tolerate these to be assigned the flavor
	Tolerations []Toleration

	// TopologyName reserves the flavor for topology-aware scheduling, which uses only the nodes that
	// have all TopologyLabels. If no flavor has one, that scheduling applies to all flavors.
	TopologyName   string   `json:",omitempty"`
	TopologyLabels []string `json:",omitempty"`
	// MissingLevels are those of the cluster that its Topology lacks. A PodSet that asks for one does not get the flavor.
	MissingLevels []string `json:",omitempty"`
}

// Has reports whether a node matches the flavor.
func (f *Flavor) Has(n *Node) bool {
	for _, key := range slices.Sorted(maps.Keys(f.Labels)) {
		if value, ok := n.Labels[key]; !ok || value != f.Labels[key] {
			return false
		}
	}
	return len(f.Models) == 0 || slices.Contains(f.Models, n.GPUModel)
}

// Tolerated reports whether pods with the tolerations may have the flavor.
func (f *Flavor) Tolerated(by []Toleration) bool {
	return Untolerated(f.Taints, slices.Concat(by, f.Tolerations)) == nil
}

// Wanted reports whether the flavor satisfies a selector and an affinity on the known keys, which
// are the label keys of its resource group's flavors. Other keys are left to kube-scheduler. A term
// without known keys matches every flavor.
func (f *Flavor) Wanted(selector []Requirement, affinity *NodeAffinity, known map[string]bool) bool {
	if !MatchAll(restrict(selector, known), f.Labels) {
		return false
	}
	terms := make([]Term, 0, len(affinity.Required))
	for _, t := range affinity.Required {
		if t = restrict(t, known); len(t) == 0 {
			return true
		}
		terms = append(terms, t)
	}
	return (&NodeAffinity{Required: terms}).Allows(f.Labels)
}

func restrict(list []Requirement, known map[string]bool) []Requirement {
	return lists.Filter(list, func(r Requirement) bool { return known[r.Key] })
}
