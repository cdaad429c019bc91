package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// leanestNode returns the resources of the node that has least of one of them for each of its GPUs.
func leanestNode(s *scenario.Scenario, r topology.Resource) (leanest topology.Resources) {
	for i := range s.Config.Cluster.Nodes {
		node := s.Config.Cluster.Nodes[i].Allocatable
		isFirst := leanest[topology.GPU] == 0
		if node[topology.GPU] > 0 && (isFirst || node[r]*leanest[topology.GPU] < leanest[r]*node[topology.GPU]) {
			leanest = node
		}
	}
	return leanest
}

// shareOf returns as much of a node's resource as belongs to the GPUs of a pod.
func shareOf(node, pod topology.Resources, r topology.Resource) int64 {
	return node[r] * pod[topology.GPU] / max(1, node[topology.GPU])
}

func exceedsShare(s *scenario.Scenario, r topology.Resource) bool {
	node := leanestNode(s, r)
	exceeds := func(set workloads.PodSet) bool { return set.Request[r] > shareOf(node, set.Request, r) }
	for j := range s.Config.DistinctTemplates() {
		if slices.ContainsFunc(j.PodSets, exceeds) {
			return true
		}
	}
	return false
}

// withinShares lowers the requests for some resources to the shares of the pods. It does not remove them, because a scheduler
// that scores nodes by them would then place pods otherwise.
func withinShares(s *scenario.Scenario, resources []topology.Resource) *scenario.Scenario {
	nodes := lists.Map(resources, func(r topology.Resource) topology.Resources { return leanestNode(s, r) })
	return withEachJob(s, func(job *workloads.Job) {
		job.PodSets = slices.Clone(job.PodSets)
		for k := range job.PodSets {
			request := &job.PodSets[k].Request
			for i, r := range resources {
				request[r] = min(request[r], shareOf(nodes[i], *request, r))
			}
		}
	})
}

// resourcesInWords names CPUs or memory, with the columns of the log that have their requests.
func resourcesInWords(s *scenario.Scenario, resources []topology.Resource) string {
	names := map[topology.Resource]string{topology.CPU: "CPUs", topology.Memory: "memory"}
	words := text.List(lists.Map(resources, func(r topology.Resource) string { return names[r] }))
	columns := lists.Distinct(lists.Filter(lists.Map(resources, s.RequestColumn), func(title string) bool { return title != "" }))
	if len(columns) == 0 {
		return words
	}
	return words + " (" + text.Plural(len(columns), "column ", "columns ") + text.OneLine(text.List(columns)) + ")"
}
