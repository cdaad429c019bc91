package kube

import (
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
)

// noteLostGPUs records the GPUs that a node's device plugin has marked as unhealthy.
func (d *Dump) noteLostGPUs(node *Object) {
	for _, m := range decode.Members(decode.Child(node.node, "status", "capacity")) {
		resource := m.Key.Value
		if !labels.IsGPU(resource) {
			continue
		}
		capacity, _ := Quantity(topology.GPU, scalar(m.Value)) // 0 if it is invalid
		allocatable, isValid := Quantity(topology.GPU, node.text("status", "allocatable", resource))
		if !isValid || allocatable >= capacity {
			continue
		}
		if d.lostGPUs == nil {
			d.lostGPUs = map[string]stuck.Amounts{}
		}
		d.lostGPUs[node.Name] = stuck.Amounts{strings.Clone(resource): capacity - allocatable}
	}
}

// lostWithPlugin returns the GPUs of a node whose device plugin is gone, or nil. The kubelet then sets their capacity to
// 0 too, so only the label of GPU Feature Discovery still counts them. offers has the devices of DRA as well.
func (d *Dump) lostWithPlugin(n *Item[Node], offers stuck.Amounts) stuck.Amounts {
	const vendor, resource = "nvidia.com/", "nvidia.com/gpu"
	count, err := strconv.ParseUint(n.T.Metadata.Labels[resource+".count"], 10, 10)
	if err != nil || count == 0 || len(d.Devices()[n.Name]) > 0 {
		return nil
	}

	// A node may offer its GPUs in another way: as slices, as shares, or to virtual machines.
	for name, amount := range offers {
		mayBeGPUs := labels.IsAccelerator(name) || strings.HasPrefix(name, vendor) || strings.Contains(name, "gpu")
		if mayBeGPUs && amount > 0 {
			return nil
		}
	}

	// Without the resource, a plugin has never run there. That is as it should be under DRA, whose slices a dump may lack.
	offersResource := func(other *Item[Node]) bool {
		_, isListed := other.T.Status.Allocatable[resource]
		return isListed
	}
	if !offersResource(n) && (len(d.claims) > 0 || lists.Find(d.Nodes, offersResource) == nil) {
		return nil
	}
	return stuck.Amounts{resource: int64(count) * topology.Milli}
}
