package clusters

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// CPUNodeLabel has the value "true" on each node without GPUs, after LabelCPUNodes.
const CPUNodeLabel = "gangplan/without-gpus"

// LabelCPUNodes lets a job select the nodes without GPUs, as its partition did.
func (c *Cluster) LabelCPUNodes() {
	for _, nodes := range [][]topology.Node{c.Declared.Nodes, c.Nodes} {
		for i := range nodes {
			if nodes[i].Allocatable[topology.GPU] > 0 {
				continue
			}
			labels := map[string]string{CPUNodeLabel: "true"} // nodes may share their map
			maps.Copy(labels, nodes[i].Labels)
			nodes[i].Labels = labels
		}
	}
}

// KeepsToCPUNodes reports whether a job selects the nodes with CPUNodeLabel.
func KeepsToCPUNodes(j *workloads.Job) bool {
	isOfLabel := func(r topology.Requirement) bool { return r.Key == CPUNodeLabel }
	return len(j.PodSets) > 0 && slices.ContainsFunc(j.PodSets[0].NodeSelector, isOfLabel)
}
