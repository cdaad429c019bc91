package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A scarcity is the CPUs or the memory for which jobs wait beside free GPUs, if fewer nodes would do without that.
type scarcity struct {
	resources []topology.Resource
	columns   []string // of the log, as far as it has any
	nodes     int      // that meet the targets without it
	isToday   bool     // those are today's
}

// findScarcity repeats a purchase with requests that cannot run out before the GPUs do. It returns nil unless that saves nodes.
func (s *search) findScarcity(f *PolicyResult) (*scarcity, error) {
	if f.Choice == nil || s.q.rents || f.Choice.point.Nodes() <= s.q.todaysNodes {
		return nil, nil
	}
	toBuy := f.Choice.point.Nodes() - s.q.todaysNodes

	// 1. Only a resource of which some pod asks for more than its GPUs' share can run out first.
	exceeded := lists.Filter([]topology.Resource{topology.CPU, topology.Memory}, func(r topology.Resource) bool { return exceedsShare(s.q.given, r) })
	var suspects [][]topology.Resource
	for _, r := range exceeded {
		suspects = append(suspects, []topology.Resource{r})
	}
	if len(exceeded) > 1 {
		suspects = append(suspects, exceeded)
	}

	// 2. Name the one that saves most nodes, and both only if together they save more.
	var found *scarcity
	for _, resources := range suspects {
		fewer, saves, err := s.leastPurchase(f.Choice, toBuy-1, func(smaller *scenario.Scenario) *scenario.Scenario { return withinShares(smaller, resources) })
		if err != nil {
			return nil, err
		}
		if !saves {
			continue
		}

		toBuy = fewer
		columns := slices.DeleteFunc(lists.Map(resources, s.q.given.RequestColumn), func(title string) bool { return title == "" })
		found = &scarcity{resources: resources, columns: lists.Distinct(columns), nodes: s.q.todaysNodes + toBuy, isToday: toBuy == 0}
		if found.isToday {
			break
		}
	}
	return found, nil
}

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
	jobs := &joblist.List{}
	for j := range s.Config.NumJobs() {
		job := s.Config.Job(j)
		job.PodSets = slices.Clone(job.PodSets)
		for k := range job.PodSets {
			request := &job.PodSets[k].Request
			for i, r := range resources {
				request[r] = min(request[r], shareOf(nodes[i], *request, r))
			}
		}
		jobs.Append(&job)
	}

	lowered, config := *s, *s.Config
	config.Source = jobs
	lowered.Config = &config
	return &lowered
}

// notes returns nil for nil.
func (c *scarcity) notes() notice.List {
	if c == nil {
		return nil
	}

	names := map[topology.Resource]string{topology.CPU: "CPUs", topology.Memory: "memory"}
	lacking := text.List(lists.Map(c.resources, func(r topology.Resource) string { return names[r] }))
	if len(c.columns) > 0 {
		lacking += " (" + text.Plural(len(c.columns), "column ", "columns ") + text.OneLine(text.List(c.columns)) + ")"
	}

	nodes := text.Count(c.nodes, "node")
	if c.isToday {
		nodes = "today's " + nodes
	}
	return notice.List{notice.Doubt(ScarceResource, "This purchase is for %s, and not for GPUs. "+
		"If no job asked for more than its GPUs' share of a node, %s would meet the target.", lacking, nodes)}
}
