package slurm

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
)

// topologyRules holds what the site's topology plugin requires of a job's nodes.
type topologyRules struct {
	within      int32 // the level of which one domain must hold the job, or slurmsite.None
	mostDomains int   // 0 means any number
	segment     int32 // each domain holds a multiple of this many nodes; 0 means any number
	// countedAbove says how many levels above the leaf switches or base blocks those domains are.
	countedAbove int32
}

// leafLevel is that of leaf switches and base blocks, or that of hosts if there is no other.
func (a *admitter) leafLevel() int32 { return max(0, a.view.Cluster().HostLevel()-1) }

func (a *admitter) topologyRulesFor(nodes int, switches, segment int32) topologyRules {
	rules, leaf := topologyRules{within: a.site.Topology.Within}, a.leafLevel()
	switch plugin := a.site.Topology.Plugin; {
	case plugin == slurmsite.Tree:
		rules.mostDomains = int(switches)
	case plugin == slurmsite.Block && segment > 0 && int(segment) < nodes:
		level := a.smallestBlockFor(int(segment))
		if nodes%int(segment) == 0 && level != slurmsite.None { // Slurm accepts no segment that does not divide the job
			rules.segment, rules.countedAbove = segment, leaf-level
		}
	case plugin == slurmsite.Block:
		// The job lies in one block of the smallest size that holds it, and in the fewest of the next smaller size.
		level := a.smallestBlockFor(nodes)
		counted := min(level+1, leaf)
		size := a.placer.blockSizes[counted]
		rules.within = max(rules.within, level)
		rules.mostDomains, rules.countedAbove = (nodes+size-1)/size, leaf-counted
	}
	if rules.mostDomains == 1 {
		rules.within = leaf
	}
	return rules
}

// smallestBlockFor returns the lowest level whose blocks hold some nodes, or slurmsite.None.
func (a *admitter) smallestBlockFor(nodes int) int32 {
	level := a.leafLevel()
	for level >= 0 && a.placer.blockSizes[level] < nodes {
		level--
	}
	return level
}

// constrained reports whether enough free nodes may still not suit a job.
func (d *demand) constrained() bool {
	required := slices.ContainsFunc(d.sets, func(s podSet) bool { return s.Required >= 0 })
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
	if inSegments && a.keepWholeSegments(all, d.shape) < set.Count {
		return false
	}
	required := max(set.Required, d.shape.within)
	for level := max(a.leafLevel(), required); level >= max(0, required); level-- {
		a.groupByDomain(all, level)
		if g := a.placer.bestFit(set.Count); g.pods >= set.Count {
			a.fill(d, g, level+1, set.Count)
			return true
		}
	}
	if required >= 0 {
		return false
	}
	a.fill(d, all, 0, set.Count)
	return true
}

// fill takes the fewest domains of each level from one downwards: the largest ones, and then the
// best fit for the rest. A job that may use only some number of domains takes the largest anywhere.
func (a *admitter) fill(d *demand, g group, level, pods int32) {
	if d.shape.mostDomains > 0 {
		level = max(level, a.leafLevel()-d.shape.countedAbove)
	}
	for ; level <= a.leafLevel(); level++ {
		a.groupByDomain(g, level)
		g, pods = a.placer.takeLargest(pods)
	}
	a.placer.take(g, pods)
}

// keepWholeSegments drops the candidates of each block that make no whole segment, and returns
// how many are left.
func (a *admitter) keepWholeSegments(all group, shape topologyRules) (left int32) {
	p, segment := &a.placer, shape.segment
	a.groupByDomain(all, a.leafLevel()-shape.countedAbove)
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

func (a *admitter) domainsOf(parts []part, level int32) int {
	domains := make([]int32, len(parts))
	for i, pt := range parts {
		domains[i] = a.view.Cluster().DomainOf(pt.node, level)
	}
	slices.Sort(domains)
	return len(slices.Compact(domains))
}
