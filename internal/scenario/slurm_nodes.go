package scenario

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// hostIndex finds the nodes that a name in a hostlist stands for.
type hostIndex struct {
	// own has every name from before scale.cluster. The list is empty if scaling removed the node.
	own    map[string][]int32
	copies map[string][]int32 // those that scale.cluster added
}

// copySuffix is what topology.Multiply appends to the name of a copy.
var copySuffix = regexp.MustCompile(`-x\d+$`)

func (r *resolver) newHostIndex() hostIndex {
	x := hostIndex{own: map[string][]int32{}, copies: map[string][]int32{}}
	for i := range r.jobNodes.Nodes {
		x.own[r.jobNodes.Nodes[i].Name] = nil
	}
	for i := range r.cluster.Nodes {
		name := r.cluster.Nodes[i].Name
		if _, original := x.own[name]; original {
			x.own[name] = []int32{int32(i)}
			continue
		}
		name = copySuffix.ReplaceAllString(name, "")
		x.copies[name] = append(x.copies[name], int32(i))
	}
	for _, pool := range r.out.Config.Spares { // they join the partitions of the node that they copy
		name := copySuffix.ReplaceAllString(r.cluster.Nodes[pool.Nodes[len(pool.Nodes)-1]].Name, "")
		x.copies[name] = append(x.copies[name], pool.Spares...)
	}
	for _, entry := range r.File.Cluster.Nodes {
		for k := range entry.Count {
			name := numbered(entry.Name, k, entry.Count)
			x.own[entry.Name] = append(x.own[entry.Name], x.own[name]...)
			x.copies[entry.Name] = append(x.copies[entry.Name], x.copies[name]...)
		}
	}
	return x
}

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
		s.fail(p.To("nodes"), "%v", err)
	}
	for _, name := range names {
		own, known := s.hosts.own[name]
		if !known {
			s.fail(p.To("nodes"), "%s", unknownNode(name, s.cluster))
			break
		}
		nodes = append(nodes, own...)
		if copies {
			nodes = append(nodes, s.hosts.copies[name]...)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// drains adds actions that cordon a node while any of its drains lasts.
func (s *siteResolver) drains() {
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
	if edges == nil {
		return
	}
	slices.SortStableFunc(edges, func(a, b sim.Action) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Do, b.Do)) })
	actions := s.out.Config.Actions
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
	slices.SortStableFunc(actions, func(a, b sim.Action) int { return cmp.Compare(a.Time, b.Time) })
	s.out.Config.Actions = actions
}
