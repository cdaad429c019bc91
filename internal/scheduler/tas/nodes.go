package tas

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// NodeUsage is what the earlier PodSets of one Workload take on the nodes below leaves that are above the host. Kueue does not
// learn the nodes of admitted pods, but it remembers those that it has counted on until the Workload is placed.
type NodeUsage struct {
	used  []topology.Resources // by node
	taken []int32              // the nodes with usage
	order []int32              // scratch
}

// On returns the usage of a node.
func (u *NodeUsage) On(node int32) topology.Resources {
	if len(u.taken) == 0 {
		return topology.Resources{}
	}
	return u.used[node]
}

// IsEmpty reports whether no node has usage.
func (u *NodeUsage) IsEmpty() bool { return len(u.taken) == 0 }

// Take puts pods on the nodes of a leaf, first on those where fewest fit. fitting returns that number, given the usage so far.
func (u *NodeUsage) Take(c *topology.Cluster, leaf int32, pod *topology.Resources, pods int32, fitting func(node int32) int32) {
	if u.used == nil {
		u.used = make([]topology.Resources, len(c.Nodes))
	}
	u.order = u.order[:0]
	for node := c.Domains[leaf].First; node < c.Domains[leaf].Last; node++ {
		u.order = append(u.order, node)
	}
	rank := func(node int32) int32 { return c.Domains[c.HostDomain(node)].NameRank }
	slices.SortStableFunc(u.order, func(a, b int32) int {
		return cmp.Or(cmp.Compare(fitting(a), fitting(b)), cmp.Compare(rank(a), rank(b)))
	})
	for _, node := range u.order {
		if n := min(pods, fitting(node)); n > 0 {
			u.used[node], u.taken = u.used[node].Plus(pod.Times(int64(n))), append(u.taken, node)
			pods -= n
		}
	}
}

// Clear ends the usage.
func (u *NodeUsage) Clear() {
	for _, node := range u.taken {
		u.used[node] = topology.Resources{}
	}
	u.taken = u.taken[:0]
}
