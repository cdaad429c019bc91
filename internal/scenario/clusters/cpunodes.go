package clusters

import (
	"github.com/gangplan/gangplan/internal/base/lists"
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
			nodes[i].Labels = lists.Merged(map[string]string{hardware.CPUNodeLabel: "true"}, nodes[i].Labels) // nodes may share their map
		}
	}
}
