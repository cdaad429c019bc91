package clusters

import (
	"maps"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/topology"
)

// LabelCPUNodes lets a job select the nodes without GPUs, as its partition did.
func (c *Cluster) LabelCPUNodes() {
	for _, nodes := range [][]topology.Node{c.Declared.Nodes, c.Nodes} {
		for i := range nodes {
			if nodes[i].Allocatable[topology.GPU] > 0 {
				continue
			}
			labels := map[string]string{hardware.CPUNodeLabel: "true"} // nodes may share their map
			maps.Copy(labels, nodes[i].Labels)
			nodes[i].Labels = labels
		}
	}
}
