package scenario

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// accessOf returns a function whose text is equal for two nodes if they have the same taints, flavors
// and partitions. A spare is of use only to the jobs that may run on it, so it replaces no other node.
func (r *resolver) accessOf() func(*topology.Node) string {
	partitions := map[string][]int{} // by node
	if r.Slurm != nil {
		hosts := r.newHostIndex()
		for i := range r.Slurm.Partitions {
			names, _ := slurm.Hosts(r.Slurm.Partitions[i].Nodes) // resolveSlurm reports an error
			for _, name := range names {
				for _, node := range slices.Concat(hosts.own[name], hosts.copies[name]) {
					member := r.cluster.Nodes[node].Name
					partitions[member] = append(partitions[member], i)
				}
			}
		}
	}
	return func(n *topology.Node) string {
		var flavors []int
		for i := range r.Flavors {
			flavor := topology.Flavor{Labels: r.Flavors[i].NodeLabels}
			if flavor.Has(n) {
				flavors = append(flavors, i)
			}
		}
		return fmt.Sprint(n.Taints, flavors, slices.Compact(partitions[n.Name]))
	}
}

// noteUnusableSpares names a job that selects a node, and not the spare that would replace it.
func (r *resolver) noteUnusableSpares() {
	c := r.out.Config
	if len(c.Spares) == 0 || r.errs.Len() > 0 {
		return
	}
	checked := map[string]bool{}
	for j := range c.DistinctTemplates() {
		for i := range j.PodSets {
			set := &j.PodSets[i]
			if set.NodeSelector == nil && set.NodeAffinity.Required == nil {
				continue
			}
			key := fmt.Sprint(set.NodeSelector, set.NodeAffinity.Required)
			if checked[key] {
				continue
			}
			checked[key] = true
			if node := r.nodeWithoutSpare(set); node != "" {
				r.out.Assumptions.Add(notice.KindNotModelled.Note("unusable-spares", "spares for each node selector: some jobs select %s and not its spares, "+
					"so availability is too high; a flavor with their labels gives these nodes spares of their own", node))
				return
			}
		}
	}
}

func (r *resolver) nodeWithoutSpare(set *workloads.PodSet) string {
	nodes := r.cluster.Nodes
	selects := func(node int32) bool {
		return topology.MatchAll(set.NodeSelector, nodes[node].Labels) && set.NodeAffinity.Allows(nodes[node].Labels)
	}
	for _, pool := range r.out.Config.Spares {
		if i := slices.IndexFunc(pool.Nodes, selects); i >= 0 && !selects(pool.Spares[0]) {
			return nodes[pool.Nodes[i]].Name
		}
	}
	return ""
}
