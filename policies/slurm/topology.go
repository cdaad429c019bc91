package slurm

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
)

// topologyRules holds what the site's topology plugin requires of a job's nodes.
type topologyRules struct {
	within     int32 // the level of which one domain must hold the job, or slurmsite.None
	mostLeaves int   // leaf switches or base blocks; 0 means any number
	segment    int32 // each base block holds a multiple of this many nodes; 0 means any number
}

// leafLevel is that of leaf switches and base blocks, or that of hosts if there is no other.
func (a *admitter) leafLevel() int32 { return max(0, a.view.Cluster().HostLevel()-1) }

func (a *admitter) topologyRulesFor(nodes int, switches, segment int32) topologyRules {
	rules, leaf := topologyRules{within: a.site.Topology.Within}, a.leafLevel()
	switch plugin, sizes := a.site.Topology.Plugin, a.placer.blockSizes; {
	case plugin == slurmsite.Tree:
		rules.mostLeaves = int(switches)
	case plugin == slurmsite.Block && segment > 0 && int(segment) < nodes:
		if nodes%int(segment) == 0 { // Slurm accepts no other segment
			rules.segment = segment
		}
	case plugin == slurmsite.Block:
		rules.mostLeaves = (nodes + sizes[leaf] - 1) / sizes[leaf]
		for level := range leaf + 1 {
			if sizes[level] >= nodes {
				rules.within = max(rules.within, level)
			}
		}
	}
	if rules.mostLeaves == 1 {
		rules.within = leaf
	}
	return rules
}

// constrained reports whether enough free nodes may still not suit a job.
func (d *demand) constrained() bool {
	required := slices.ContainsFunc(d.sets, func(s podSet) bool { return s.required >= 0 })
	return required || d.shape != topologyRules{within: slurmsite.None}
}

// groupByDomain sets the groups to the domains of a level that have candidates within a group.
func (a *admitter) groupByDomain(within group, level int32) {
	p, c := &a.placer, a.view.Cluster()
	p.groups = p.groups[:0]
	for first := p.candidates.nextIn(within.first); first < within.end; {
		end := c.Domains[c.DomainOf(first, level)].Last
		p.groups = append(p.groups, p.groupOf(first, end))
		first = p.candidates.nextIn(end)
	}
}

// takeDomains takes the smallest domain of the lowest level that holds a PodSet. It fails if that
// level is above the required one.
func (a *admitter) takeDomains(d *demand, set *podSet, all group) bool {
	inSegments := d.shape.segment > 0 && len(d.sets) == 1 && set.single
	if inSegments && a.keepWholeSegments(all, d.shape.segment) < set.count {
		return false
	}
	required := max(set.required, d.shape.within)
	for level := max(a.leafLevel(), required); level >= max(0, required); level-- {
		a.groupByDomain(all, level)
		if g := a.placer.bestFit(set.count); g.pods >= set.count {
			a.fill(d, g, level+1, set.count)
			return true
		}
	}
	if required >= 0 {
		return false
	}
	a.fill(d, all, 0, set.count)
	return true
}

// fill takes the fewest domains of each level from one downwards: the largest ones, and then the
// best fit for the rest. A job that may use only some number of leaves takes the largest anywhere.
func (a *admitter) fill(d *demand, g group, level, pods int32) {
	if d.shape.mostLeaves > 0 {
		level = max(level, a.leafLevel())
	}
	for ; level <= a.leafLevel(); level++ {
		a.groupByDomain(g, level)
		g, pods = a.placer.takeLargest(pods)
	}
	a.placer.take(g, pods)
}

// keepWholeSegments drops the candidates of each base block that make no whole segment, and returns
// how many are left.
func (a *admitter) keepWholeSegments(all group, segment int32) (left int32) {
	p := &a.placer
	a.groupByDomain(all, a.leafLevel())
	for _, g := range p.groups {
		for node := g.end - 1; g.pods%segment != 0; node-- {
			if p.candidates.has(node) {
				p.candidates.remove(node)
				g.pods--
			}
		}
		left += g.pods
	}
	return left
}

// nearParts returns the allowed nodes under the leaves of the parts chosen so far.
func (a *admitter) nearParts(allowed nodeSet) nodeSet {
	p, c := &a.placer, a.view.Cluster()
	clear(p.near)
	for _, pt := range p.parts {
		if p.near.has(pt.node) {
			continue
		}
		leaf := &c.Domains[c.DomainOf(pt.node, a.leafLevel())]
		for node := leaf.First; node < leaf.Last; node++ {
			p.near.put(node, allowed.has(node))
		}
	}
	return p.near
}

func (a *admitter) leavesOf(parts []part) int {
	leaves := make([]int32, len(parts))
	for i, pt := range parts {
		leaves[i] = a.view.Cluster().DomainOf(pt.node, a.leafLevel())
	}
	slices.Sort(leaves)
	return len(slices.Compact(leaves))
}
