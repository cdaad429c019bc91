package scenario

import (
	"cmp"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

func selectsNodes(e *file.Event) bool { return e.Nodes != "" || e.Domain != "" || e.Selector != nil }

// remainingNodes is eventNodes for a cluster that scale.cluster may have cut. An event may name nodes of
// the declared cluster that are gone, or of a pool without stock, and allCut reports that it has no others.
func remainingNodes(p decode.Path, e *file.Event, find clusters.NodeFinder, cluster *clusters.Cluster, r *stage.Report) (nodes []int32, allCut bool) {
	if !cluster.Cut && cluster.Stocked == nil && cluster.WithRetired == nil {
		return eventNodes(p, e, find, cluster.Cluster, r), false
	}
	// The trials have reports of their own, whose errors nobody sees.
	scaled := stage.NewReport(&file.File{})
	nodes = eventNodes(p, e, find, cluster.Cluster, scaled)
	if scaled.Errors.Len() == 0 {
		return nodes, false
	}
	for _, larger := range []*topology.Cluster{cmp.Or(cluster.WithRetired, cluster.Declared), cmp.Or(cluster.Stocked, cluster.Cluster)} {
		trial := stage.NewReport(&file.File{})
		named := eventNodes(p, e, clusters.NewNodeFinder(clusters.NamesOf(larger.Nodes)), larger, trial)
		if trial.Errors.Len() > 0 {
			continue
		}
		index := clusters.NodeIndex(cluster.Cluster)
		nodes = nil
		for _, n := range named {
			if kept, ok := index[larger.Nodes[n].Name]; ok {
				nodes = append(nodes, kept)
			}
		}
		return nodes, nodes == nil
	}
	return eventNodes(p, e, find, cluster.Cluster, r), false // reports the error
}

// eventNodes returns the node of an event, or the nodes that meet all of nodes, domain and selector.
func eventNodes(p decode.Path, e *file.Event, find clusters.NodeFinder, c *topology.Cluster, r *stage.Report) (nodes []int32) {
	if e.Node != "" {
		n, ok := find(e.Node)
		if !ok {
			r.Fail(p.To("node"), "%s", clusters.UnknownNode(e.Node, c))
		}
		return []int32{n}
	}
	if !selectsNodes(e) {
		return nil
	}
	before := r.Errors.Len()
	first, last := eventDomain(p.To("domain"), e.Domain, c, r)
	listed := listedIn(p.To("nodes"), e.Nodes, find, c, r)
	for n := first; n < last; n++ {
		if (listed == nil || listed[n]) && matches(n, e.Selector, c) {
			nodes = append(nodes, n)
		}
	}
	if nodes == nil && r.Errors.Len() == before {
		r.Fail(p, "no node is selected: check nodes, domain and selector against the cluster")
	}
	return nodes
}

// eventDomain returns the nodes [first, last) of a domain, which is named by the end of its path.
func eventDomain(p decode.Path, name string, c *topology.Cluster, r *stage.Report) (first, last int32) {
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
		r.Fail(p, "%s: expected the name of a domain above the host%s", decode.Quote(name), text.Hint(name, names[:min(len(names), 10_000)]))
	case len(found) > 1:
		r.Fail(p, "%s names several domains: expected one of %s", decode.Quote(name), text.Few(found, 3))
	}
	return first, last
}

// listedIn marks the nodes of a hostlist, whose names may end in *. It returns nil for no list.
func listedIn(p decode.Path, hostlist string, find clusters.NodeFinder, c *topology.Cluster, r *stage.Report) []bool {
	if hostlist == "" {
		return nil
	}
	listed := make([]bool, len(c.Nodes))
	names, err := slurm.Hosts(hostlist)
	if err != nil {
		r.Fail(p, "%v", err)
	}
	for _, name := range names {
		prefix, isPattern := strings.CutSuffix(name, "*")
		if isPattern {
			for n := range listed {
				listed[n] = listed[n] || strings.HasPrefix(c.Nodes[n].Name, prefix)
			}
			continue
		}
		n, ok := find(name)
		if !ok {
			r.Fail(p, "%s", clusters.UnknownNode(name, c))
			break
		}
		listed[n] = true
	}
	return listed
}

// matches reports whether a node has the labels of a selector. A level and gpuModel count as labels.
func matches(node int32, selector map[string]string, c *topology.Cluster) bool {
	n := &c.Nodes[node]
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
