package kube

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/topology"
)

// RestoreHardware changes the nodes from what is in service at the moment of the dump to what is installed, on which a log of
// earlier jobs has run. It returns the nodes that were cordoned or not ready, and by node the GPUs that were lost.
func (d *Dump) RestoreHardware() (closed []string, lostGPUs map[string]int64) {
	lostGPUs = map[string]int64{}
	for i := range d.Nodes {
		item := &d.Nodes[i]
		node := &item.T

		now := d.nodeNow(item)
		for resource, lost := range now.LostGPUs {
			installed := (now.Allocatable[resource] + lost) / topology.Milli
			node.Status.Allocatable = merged(node.Status.Allocatable, Amounts{resource: strconv.FormatInt(installed, 10)})
			lostGPUs[item.Name] += lost / topology.Milli
		}

		ready := condition(node.Status.Conditions, "Ready").Status
		if node.Spec.Unschedulable || ready != "" && ready != "True" {
			closed = append(closed, item.Name)
		}
		node.Spec.Unschedulable = false
		node.Status.Conditions = nil
	}

	d.lostGPUs = nil
	slices.Sort(closed)
	return closed, lostGPUs
}
