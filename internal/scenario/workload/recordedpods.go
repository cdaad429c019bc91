package workload

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// recordedPodGPUs tests the guessed pods of a log against its recorded starts. They are refuted if they would have overfilled the
// nodes above some size, while the log fits those with smaller pods. It returns the least such size in GPUs, or 0.
func recordedPodGPUs(jobs *joblist.List, log *recorded.Log, on Platform) int64 {
	if !someTemplate(jobs, needs.HasGuessedPods) {
		return 0
	}

	site := on.withQueues(on.Cluster.DeclaredSite())
	inReplay, inLog := needs.NewFinder(site, needs.InReplay), needs.NewFinder(site, needs.InLog)
	sizes := lists.Map(site.Cluster.Nodes, func(n topology.Node) int64 { return n.Allocatable[topology.GPU] })
	overfillsNodesAbove := func(size int64, finder *needs.Finder) bool {
		capacity := lists.Sum(lists.Filter(sizes, func(own int64) bool { return own > size }))
		_, isClear := ExcessOverNodes(useOfNodesAbove(size, jobs, log, finder), capacity)
		return isClear
	}

	if overfillsNodesAbove(0, inLog) { // the log comes from another cluster
		return 0
	}
	for _, size := range slices.Sorted(slices.Values(lists.Distinct(sizes))) {
		isSmall := size >= topology.Milli && size < on.Cluster.NodeGPUs*topology.Milli
		if isSmall && overfillsNodesAbove(size, inReplay) && !overfillsNodesAbove(size, inLog) {
			return size / topology.Milli
		}
	}
	return 0
}

// useOfNodesAbove returns the recorded use of the pods that can use only nodes with more than some milli-GPU.
func useOfNodesAbove(size int64, jobs *joblist.List, log *recorded.Log, finder *needs.Finder) (steps []demand.Step) {
	confined := map[*workloads.Job]int64{} // milli-GPU, by template
	for template, attempt := range log.Attempts(jobs) {
		gpus, isKnown := confined[template]
		if !isKnown {
			for i := range template.PodSets {
				if s := &template.PodSets[i]; finder.SmallestNode(template, s) > size {
					gpus += int64(s.Count) * s.Request[topology.GPU]
				}
			}
			confined[template] = gpus
		}

		if isService := attempt.Length >= workloads.MaxTime; !isService {
			steps = demand.Hold(steps, attempt.Start, attempt.Length, gpus)
		}
	}
	return steps
}
