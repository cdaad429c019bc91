package fabric

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// Packings returns compact placements on the empty cluster for pods of the given milli-GPU, in rank
// order. They begin in the largest domain of each level, and either fill every domain or only a
// power of two of its hosts, which keeps groups of ranks whole. They do not depend on bandwidths.
// There is none if the pods do not fit.
func (f *Fabric) Packings(podGPUs []int32) [][]Pod {
	var all [][]Pod
	for _, order := range f.fitting(podGPUs).packing {
		pods := f.pack(order, podGPUs)
		if pods != nil && !slices.ContainsFunc(all, func(p []Pod) bool { return slices.Equal(p, pods) }) {
			all = append(all, pods)
		}
	}
	return all
}

// pack fills nodes one after the other. It returns nil if they do not suffice.
func (f *Fabric) pack(nodes, podGPUs []int32) []Pod {
	pods := make([]Pod, 0, len(podGPUs))
	if !f.fill(nodes, podGPUs, func(p Pod) { pods = append(pods, p) }) {
		return nil
	}
	return pods
}

// fill is pack without its list, so that Best need not allocate.
func (f *Fabric) fill(nodes, podGPUs []int32, place func(Pod)) (fits bool) {
	used := int64(0)
	for _, g := range podGPUs {
		for len(nodes) > 0 && used+int64(g) > f.cluster.Nodes[nodes[0]].Allocatable[topology.GPU] {
			nodes, used = nodes[1:], 0
		}
		if len(nodes) == 0 {
			return false
		}
		place(Pod{nodes[0], g})
		used += int64(g)
	}
	return true
}

// packingOrders returns the distinct node orders of Packings.
func (f *Fabric) packingOrders() [][]int32 {
	var nodes []int32
	for i := range f.cluster.Nodes {
		if f.idealGPUs(&f.cluster.Nodes[i]) > 0 {
			nodes = append(nodes, int32(i))
		}
	}
	var orders [][]int32
	host := f.cluster.HostLevel()
	for _, aligned := range []bool{false, true} {
		order := nodes
		for l := host; l >= 0; l-- {
			domainOf := func(node int32) int32 { return f.cluster.DomainOf(node, l) }
			if l == host {
				domainOf = func(node int32) int32 { return f.nvlink[node] }
			}
			order = f.largestFirst(order, domainOf, aligned)
			if !slices.ContainsFunc(orders, func(o []int32) bool { return slices.Equal(o, order) }) {
				orders = append(orders, order)
			}
		}
	}
	return orders
}

// largestFirst groups nodes by domain, those with most GPUs first. If aligned, it keeps only a
// power of two of each domain's nodes.
func (f *Fabric) largestFirst(nodes []int32, domainOf func(int32) int32, aligned bool) []int32 {
	gpus, hosts := make([]int64, len(f.cluster.Domains)), make([]uint32, len(f.cluster.Domains))
	for _, n := range nodes {
		gpus[domainOf(n)] += f.cluster.Nodes[n].Allocatable[topology.GPU]
		hosts[domainOf(n)]++
	}
	kept, taken := make([]int32, 0, len(nodes)), make([]uint32, len(hosts))
	for _, n := range nodes {
		if d := domainOf(n); !aligned || taken[d] < 1<<(bits.Len32(hosts[d])-1) {
			taken[d]++
			kept = append(kept, n)
		}
	}
	slices.SortStableFunc(kept, func(a, b int32) int {
		a, b = domainOf(a), domainOf(b)
		return cmp.Or(cmp.Compare(gpus[b], gpus[a]), cmp.Compare(a, b))
	})
	return kept
}
