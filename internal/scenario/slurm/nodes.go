package slurm

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// A partition grows with the cluster. A reservation or a drain keeps its size.
const withCopies, withoutCopies = true, false

// nodes returns the nodes of the hostlist in the field nodes at p, or all nodes if it is empty.
func (s *siteResolver) nodes(p decode.Path, hostlist string, copies bool) (nodes []int32) {
	if hostlist == "" {
		for node := range int32(len(s.cluster.Nodes)) {
			nodes = append(nodes, node)
		}
		return nodes
	}
	names, err := slurm.Hosts(hostlist)
	if err != nil {
		s.report.Fail(p.To("nodes"), "%v", err)
	}
	for _, name := range names {
		own, known := s.hosts.Own[name]
		if !known {
			s.report.Fail(p.To("nodes"), "%s", clusters.UnknownNode(name, s.cluster.Cluster))
			break
		}
		nodes = append(nodes, own...)
		if copies {
			nodes = append(nodes, s.hosts.Copies[name]...)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// drains returns the actions that cordon a node while any of its drains lasts.
func (s *siteResolver) drains() (actions []sim.Action) {
	var edges []sim.Action
	for i, given := range s.given.Drains {
		p := decode.At("slurm", "drains", i)
		s.checkPeriod(p, given.Start, given.End)
		nodes := s.nodes(p, given.Nodes, withoutCopies)
		start, end := max(0, int64(given.Start)-s.shift), int64(given.End)-s.shift
		if given.End != 0 && end <= start {
			continue
		}
		for _, node := range nodes {
			edges = append(edges, sim.Action{Time: start, Do: sim.DoCordon, Node: node, Job: -1, Rank: workloads.AllPods})
			if given.End != 0 {
				edges = append(edges, sim.Action{Time: end, Do: sim.DoUncordon, Node: node, Job: -1, Rank: workloads.AllPods})
			}
		}
	}

	slices.SortStableFunc(edges, func(a, b sim.Action) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Do, b.Do)) })

	lasting := make([]int, len(s.cluster.Nodes))
	for _, edge := range edges {
		before := lasting[edge.Node]
		if edge.Do == sim.DoCordon {
			lasting[edge.Node]++
		} else {
			lasting[edge.Node]--
		}
		if before == 0 || lasting[edge.Node] == 0 {
			actions = append(actions, edge)
		}
	}
	return actions
}
