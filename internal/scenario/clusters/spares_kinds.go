package clusters

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// accessOf returns a function whose text is equal for two nodes if they have the same taints, flavors
// and partitions. A spare is of use only to the jobs that may run on it, so it replaces no other node.
func accessOf(given []file.Flavor, site *file.Slurm, cluster *Cluster) func(*topology.Node) string {
	partitions := map[string][]int{} // by node
	if site != nil {
		hosts := cluster.Hosts()
		for i := range site.Partitions {
			names, _ := slurm.Hosts(site.Partitions[i].Nodes) // the stage of Slurm reports an error
			for _, name := range names {
				for _, node := range slices.Concat(hosts.Own[name], hosts.Copies[name]) {
					member := cluster.Nodes[node].Name
					partitions[member] = append(partitions[member], i)
				}
			}
		}
	}
	return func(n *topology.Node) string {
		var flavors []int
		for i := range given {
			flavor := topology.Flavor{Labels: given[i].NodeLabels}
			if flavor.Has(n) {
				flavors = append(flavors, i)
			}
		}
		return fmt.Sprint(n.Taints, flavors, slices.Compact(partitions[n.Name]))
	}
}
