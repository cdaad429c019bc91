package clusters

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// A log of Slurm gives the totals of an allocation, in the terms of its site. This file turns them into
// requests that mean the same on the scenario's nodes.

const (
	// ShardsLabel says into how many shards a node divides each of its GPUs.
	ShardsLabel = "gangplan/shards-per-gpu"
	// MigPrefix and a profile name a MIG slice, as NVIDIA's device plugin does.
	MigPrefix = "nvidia.com/mig-"
)

// IsWholeGPU reports whether one unit of a resource, such as amd.com/gpu, is by default a whole GPU.
func IsWholeGPU(resource string) bool { return strings.HasSuffix(resource, "/gpu") }

// IsBuiltIn reports whether a resource has a field of its own, and so is no extended one.
func IsBuiltIn(resource string) bool {
	return slices.Contains([]string{"gpu", "cpu", "memory", "pods"}, resource)
}

// setExtended gives a node its extended resources. problem is empty on success.
func setExtended(node *topology.Node, resources map[string]file.Amount, shares map[string]file.Milli) (field, problem string) {
	if len(resources)+len(shares) == 0 {
		return "", ""
	}
	node.Extended, node.GPUShares = file.Amounts(resources), map[string]int64{}
	for _, name := range slices.Sorted(maps.Keys(shares)) {
		if _, ok := resources[name]; !ok || shares[name] < 1 || shares[name] > topology.Milli {
			return "gpuShares", name + ": expected one of the node's resources, and a share from 0.001 to 1"
		}
	}
	left := node.Allocatable[topology.GPU]
	for _, name := range slices.Sorted(maps.Keys(resources)) {
		if IsBuiltIn(name) {
			return "resources", name + " is not an extended resource: expected it in its own field"
		}
		if shares[name] == 0 && !IsWholeGPU(name) {
			continue
		}
		share := cmp.Or(int64(shares[name]), topology.Milli)
		if node.Extended[name] > left/share {
			return "gpus", fmt.Sprintf("too few for %d of %s: expected all physical GPUs of the node", resources[name], name)
		}
		node.GPUShares[name], left = share, left-share*node.Extended[name]
	}
	return "", ""
}

// nameGPUs makes the default GPU resource an extended one, in thousandths, if any node offers its
// GPUs otherwise. The number of physical GPUs alone then no longer says where a pod fits.
func nameGPUs(nodes []topology.Node, gpuResource string) {
	if !slices.ContainsFunc(nodes, func(n topology.Node) bool { return len(n.GPUShares) > 0 }) {
		return
	}
	name := gpuResource
	for i := range nodes {
		n, own := &nodes[i], map[string]int64{}
		maps.Copy(own, n.Extended)
		n.Extended = own
		if len(n.GPUShares) > 0 {
			own[name] *= topology.Milli
		} else {
			own[name], n.GPUShares = n.Allocatable[topology.GPU], map[string]int64{name: topology.Milli}
		}
	}
}
