package needs

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A Supply is the GPUs of one model that serve the same jobs. Slices can be used up beside free whole GPUs, and the reverse.
type Supply struct {
	Model string
	Slice string // an extended resource, such as nvidia.com/mig-3g.20gb; "" for whole GPUs
}

// String returns the model, and after it any slice without its vendor.
func (s Supply) String() string {
	if s.Slice == "" {
		return s.Model
	}
	return s.Model + " " + s.Slice[strings.LastIndexByte(s.Slice, '/')+1:]
}

// SlicesOf returns the sorted resources under which a node offers parts of its GPUs.
func SlicesOf(n *topology.Node) (resources []string) {
	for resource, share := range n.GPUShares {
		if share < topology.Milli && n.Extended[resource] > 0 {
			resources = append(resources, resource)
		}
	}
	slices.Sort(resources)
	return resources
}

// namedSlices leaves out the slices that are offered under the name of whole GPUs, since any job can get those.
func namedSlices(n *topology.Node) []string { return slices.DeleteFunc(SlicesOf(n), labels.IsGPU) }

func supplyFor(s *workloads.PodSet, n *topology.Node) Supply {
	for _, resource := range namedSlices(n) {
		if s.Extended[resource] > 0 {
			return Supply{n.GPUModel, resource}
		}
	}
	return Supply{Model: n.GPUModel}
}

// Capacity returns the milli-GPU of each supply on those nodes of a cluster that count.
func Capacity(c *topology.Cluster, counts func(node int32) bool) map[Supply]int64 {
	milli := map[Supply]int64{}
	for i := range c.Nodes {
		n := &c.Nodes[i]
		if !counts(int32(i)) {
			continue
		}

		whole := n.Allocatable[topology.GPU]
		for _, resource := range namedSlices(n) {
			sliced := min(whole, n.GPUShares[resource]*n.Extended[resource])
			milli[Supply{n.GPUModel, resource}] += sliced
			whole -= sliced
		}
		if whole < n.Allocatable[topology.GPU] { // the slices need not fill their GPUs
			whole = min(whole, wholeGPUsBesideSlices(n))
		}
		if whole > 0 {
			milli[Supply{Model: n.GPUModel}] += whole
		}
	}
	return milli
}

// wholeGPUsBesideSlices returns milli-GPU. A node counts its default resource in those already.
func wholeGPUsBesideSlices(n *topology.Node) (milli int64) {
	for resource, share := range n.GPUShares {
		switch amount := n.Extended[resource]; {
		case share < topology.Milli:
		case amount >= topology.Milli:
			milli += amount
		default:
			milli += amount * topology.Milli
		}
	}
	return milli
}

// HasSeveralSupplies reports whether some GPUs can be used up while others are free.
func (site *Site) HasSeveralSupplies() bool {
	hasSlices := func(n topology.Node) bool { return len(n.GPUShares) > 0 && len(namedSlices(&n)) > 0 }
	return site.HasSeveralModels() || slices.ContainsFunc(site.Cluster.Nodes, hasSlices)
}

// Name returns the same words for any order of some supplies, such as "a100 and h100".
func Name(supplies []Supply) string {
	names := lists.Map(supplies, Supply.String)
	slices.Sort(names)
	return strings.Join(names, " and ")
}

// AllNodes lets Capacity count every node.
func AllNodes(int32) bool { return true }

// QuotaIsCluster reports whether a queue, with what it may borrow, can get all that a cluster has of each resource.
func QuotaIsCluster(tree *quota.Tree, queue int32, cluster topology.Resources) bool {
	for resource, total := range cluster {
		var limit int64
		for fr := quota.FR(resource); int(fr.Flavor()) < tree.Flavors(); fr += quota.Resources {
			limit += min(tree.Potential(queue, fr), total)
		}
		if tree.Lists(queue, resource) && limit < total {
			return false
		}
	}
	return true
}
