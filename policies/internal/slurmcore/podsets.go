package slurmcore

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// PodSet is what the choice of nodes reads about a PodSet.
type PodSet struct {
	Index    int32 // within the job
	Shape    capacity.Shape
	Request  topology.Resources
	Extended topology.Vector
	Count    int32
	Pinned   int32 // node, or -1
	Required int32 // level, or -1
	Compact  bool  // it seeks the smallest domain
}

// PodSets returns a job's PodSets in the order of placement: pinned ones, then the largest pods. It overwrites
// buffer. With allCompact, even those that ask for no topology are Compact.
func PodSets(v sim.View, j int32, allCompact bool, buffer []PodSet) []PodSet {
	sets := buffer[:0]
	first, end := v.SetsOf(j)
	for set := first; set < end; set++ {
		t := &v.Template(j).PodSets[set-first].Topology
		s := PodSet{Index: set - first, Shape: v.Shape(set), Request: *v.PodRequest(set), Extended: v.Extended(set),
			Count: v.Count(set), Pinned: v.PinnedNode(set), Required: -1, Compact: allCompact || t.Mode == workloads.TopologyPreferred}
		if t.Mode == workloads.TopologyRequired {
			s.Required, s.Compact = v.Cluster().Level(t.Level), true
		}
		sets = append(sets, s)
	}
	slices.SortStableFunc(sets, func(a, b PodSet) int {
		return cmp.Or(cmp.Compare(b.Pinned, a.Pinned), slices.Compare(b.Request[:], a.Request[:]))
	})
	return sets
}
