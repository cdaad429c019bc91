package clusters

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// WithFullUplinks is Marked for a fabric. It adds labels.FullHosts where scaling or a purchase leaves a rack, or a
// domain above it, partly filled, because a switch does not lose uplinks when it has fewer hosts. A declared domain keeps
// its size, and a new one is at least as large as the smallest declared one.
func (c *Cluster) WithFullUplinks() *topology.Cluster {
	marked := c.Marked()
	if !c.Cut && !c.Copied && len(c.Bought) == 0 {
		return marked
	}
	marked = new(*marked)
	marked.Nodes = slices.Clone(marked.Nodes)
	for level, name := range c.Levels[:c.HostLevel()] {
		domainOf := func(n *topology.Node) string { return strings.Join(n.Path[:level+1], "/") }
		declared := map[string]int{}
		for i := range c.Declared.Nodes {
			if n := &c.Declared.Nodes[i]; n.Allocatable[topology.GPU] > 0 && !c.later[n.Name] {
				declared[domainOf(n)]++
			}
		}
		if len(declared) == 0 {
			continue
		}
		smallest := slices.Min(slices.Collect(maps.Values(declared)))
		for _, d := range c.Domains[c.LevelStart[level]:c.LevelStart[level+1]] {
			first := &marked.Nodes[d.First]
			if _, comesLater := first.Labels[labels.Later]; comesLater {
				continue
			}
			full := map[string]string{labels.FullHosts + name: strconv.Itoa(cmp.Or(declared[domainOf(first)], smallest))}
			first.Labels = lists.Merged(full, first.Labels)
		}
	}
	return marked
}
