package hardware

import (
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// CPUNodeLabel has the value "true" on each node without GPUs, if the jobs of a log keep to those nodes.
const CPUNodeLabel = "gangplan/without-gpus"

// KeepsToCPUNodes reports whether a job selects the nodes with CPUNodeLabel.
func KeepsToCPUNodes(j *workloads.Job) bool {
	isOfLabel := func(r topology.Requirement) bool { return r.Key == CPUNodeLabel }
	return len(j.PodSets) > 0 && slices.ContainsFunc(j.PodSets[0].NodeSelector, isOfLabel)
}
