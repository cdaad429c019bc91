package scenario

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// nodeFinder returns the position of a node.
type nodeFinder func(name string) (int32, bool)

// newNodeFinder also accepts a name whose numbers are padded with other zeros, because the padding of
// generated names changes with their count.
func newNodeFinder(names []string) nodeFinder {
	index := make(map[string]int32, 2*len(names))
	for i, name := range slices.Backward(names) {
		index[text.Unpadded(name)] = int32(i)
	}
	for i, name := range names {
		index[name] = int32(i)
	}
	return func(name string) (int32, bool) {
		i, ok := index[name]
		if !ok {
			i, ok = index[text.Unpadded(name)]
		}
		return i, ok
	}
}

func namesOf(nodes []topology.Node) []string {
	names := make([]string, len(nodes))
	for i := range nodes {
		names[i] = nodes[i].Name
	}
	return names
}

func selectsNodes(e *file.Event) bool { return e.Nodes != "" || e.Domain != "" || e.Selector != nil }

// remainingNodes is eventNodes for a cluster that scale.cluster may have cut. An event may name nodes of
// the declared cluster that are gone, and allCut reports that it has no others.
func (r *resolver) remainingNodes(p decode.Path, e *file.Event, find nodeFinder) (nodes []int32, allCut bool) {
	if isCut := 0 < r.Scale.Cluster && r.Scale.Cluster < 1; !isCut {
		return r.eventNodes(p, e, find), false
	}
	scaled := &resolver{File: r.File, cluster: r.cluster}
	nodes = scaled.eventNodes(p, e, find)
	if scaled.errs.Len() == 0 {
		return nodes, false
	}
	declared := &resolver{File: r.File, cluster: r.jobNodes}
	named := declared.eventNodes(p, e, newNodeFinder(namesOf(r.jobNodes.Nodes)))
	if declared.errs.Len() > 0 {
		return r.eventNodes(p, e, find), false // reports the error
	}
	index := nodeIndex(r.cluster)
	nodes = nil
	for _, n := range named {
		if kept, ok := index[r.jobNodes.Nodes[n].Name]; ok {
			nodes = append(nodes, kept)
		}
	}
	return nodes, nodes == nil
}

// eventNodes returns the node of an event, or the nodes that meet all of nodes, domain and selector.
func (r *resolver) eventNodes(p decode.Path, e *file.Event, find nodeFinder) (nodes []int32) {
	if e.Node != "" {
		n, ok := find(e.Node)
		if !ok {
			r.fail(p.To("node"), "%s", unknownNode(e.Node, r.cluster))
		}
		return []int32{n}
	}
	if !selectsNodes(e) {
		return nil
	}
	before := r.errs.Len()
	first, last := r.eventDomain(p.To("domain"), e.Domain)
	listed := r.listedIn(p.To("nodes"), e.Nodes, find)
	for n := first; n < last; n++ {
		if (listed == nil || listed[n]) && r.matches(n, e.Selector) {
			nodes = append(nodes, n)
		}
	}
	if nodes == nil && r.errs.Len() == before {
		r.fail(p, "no node is selected: check nodes, domain and selector against the cluster")
	}
	return nodes
}

// eventDomain returns the nodes [first, last) of a domain, which is named by the end of its path.
func (r *resolver) eventDomain(p decode.Path, name string) (first, last int32) {
	c := r.cluster
	if name == "" {
		return 0, int32(len(c.Nodes))
	}
	var names, found []string
	for _, d := range c.Domains[:c.HostDomain(0)] {
		whole := strings.Join(c.Nodes[d.First].Path[:d.Level+1], "/")
		if strings.HasSuffix("/"+text.Unpadded(whole), "/"+text.Unpadded(name)) {
			first, last, found = d.First, d.Last, append(found, whole)
		}
		names = append(names, d.Name)
	}
	switch {
	case found == nil:
		r.fail(p, "%s: expected the name of a domain above the host%s", decode.Quote(name), text.Hint(name, names[:min(len(names), 10_000)]))
	case len(found) > 1:
		r.fail(p, "%s names several domains: expected one of %s", decode.Quote(name), text.Few(found, 3))
	}
	return first, last
}

// listedIn marks the nodes of a hostlist, whose names may end in *. It returns nil for no list.
func (r *resolver) listedIn(p decode.Path, hostlist string, find nodeFinder) []bool {
	if hostlist == "" {
		return nil
	}
	listed := make([]bool, len(r.cluster.Nodes))
	names, err := slurm.Hosts(hostlist)
	if err != nil {
		r.fail(p, "%v", err)
	}
	for _, name := range names {
		prefix, isPattern := strings.CutSuffix(name, "*")
		if isPattern {
			for n := range listed {
				listed[n] = listed[n] || strings.HasPrefix(r.cluster.Nodes[n].Name, prefix)
			}
			continue
		}
		n, ok := find(name)
		if !ok {
			r.fail(p, "%s", unknownNode(name, r.cluster))
			break
		}
		listed[n] = true
	}
	return listed
}

// matches reports whether a node has the labels of a selector. A level and gpuModel count as labels.
func (r *resolver) matches(node int32, selector map[string]string) bool {
	c, n := r.cluster, &r.cluster.Nodes[node]
	for key, want := range selector {
		got, has := n.Labels[key]
		switch level := c.Level(key); {
		case has:
		case level >= 0:
			got, want = text.Unpadded(c.Domains[c.DomainOf(node, level)].Name), text.Unpadded(want)
		case key == "gpuModel" && n.Model >= 0:
			got = c.Models[n.Model]
		default:
			return false
		}
		if got != want {
			return false
		}
	}
	return true
}
