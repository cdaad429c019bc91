package slurm

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// placer holds the buffers of place.
type placer struct {
	weightTiers []nodeSet // the nodes up to each weight, ascending; nil if weights are equal
	blockSizes  []int     // by level: its size in BlockSizes, or else the most nodes in service in one domain

	parts      []part
	candidates nodeSet // the nodes with room for the PodSet that is being placed
	rooms      []int32 // by candidate, unless single
	set        int32   // its position
	single     bool
	groups     []group
	withCPUs   []slurmsite.Candidate
	taken      nodeSet // the nodes of parts
	inTier     nodeSet
	inDomain   nodeSet
	near       nodeSet
}

func (a *admitter) newPlacer() placer {
	c := a.view.Cluster()
	nodes := len(c.Nodes)
	p := placer{taken: newNodeSet(nodes), inTier: newNodeSet(nodes), inDomain: newNodeSet(nodes), near: newNodeSet(nodes)}
	p.candidates, p.rooms = newNodeSet(nodes), make([]int32, nodes)
	p.blockSizes = a.findBlockSizes()
	for _, most := range slices.Compact(slices.Sorted(slices.Values(a.site.NodeWeights))) {
		tier := newNodeSet(nodes)
		for node, weight := range a.site.NodeWeights {
			tier.put(int32(node), weight <= most)
		}
		p.weightTiers = append(p.weightTiers, tier)
	}
	return p
}

// place chooses nodes among allowed, or returns nil. usable holds those of them that have room for
// a pod of the first PodSet at the moment. The next call overwrites the result.
func (a *admitter) place(d *demand, allowed, usable nodeSet, m moment) []part {
	p := &a.placer
	if p.weightTiers == nil {
		return a.placeInDomain(d, allowed, usable, m)
	}
	for _, tier := range p.weightTiers {
		if p.inTier.setToBoth(allowed, tier) < d.nodeCount {
			continue
		}
		if parts := a.placeInDomain(d, p.inTier, usable, m); parts != nil {
			return parts
		}
	}
	return nil
}

// placeInDomain tries each domain in turn for a job whose several PodSets must share one. A single
// PodSet finds its best domain itself.
func (a *admitter) placeInDomain(d *demand, allowed, usable nodeSet, m moment) []part {
	if len(d.sets) == 1 || d.shape.within == slurmsite.None {
		return a.placeSets(d, allowed, usable, m)
	}
	c, inDomain := a.view.Cluster(), a.placer.inDomain
	first, end := c.DomainsAt(d.shape.within)
	for _, domain := range c.Domains[first:end] {
		clear(inDomain)
		for node := domain.First; node < domain.Last; node++ {
			inDomain.put(node, allowed.has(node))
		}
		if parts := a.placeSets(d, inDomain, usable, m); parts != nil {
			return parts
		}
	}
	return nil
}

func (a *admitter) placeSets(d *demand, allowed, usable nodeSet, m moment) []part {
	p := &a.placer
	p.parts = p.parts[:0]
	p.near.setToBoth(allowed, usable)
	if !a.placeSet(d, 0, p.near, m) {
		return nil
	}
	for i := int32(1); int(i) < len(d.sets); i++ {
		clear(p.taken)
		for _, pt := range p.parts {
			p.taken.add(pt.node)
		}
		underSameLeaves := a.site.Topology.Plugin != slurmsite.Flat && a.placeSet(d, i, a.nearParts(allowed), m)
		if !underSameLeaves && !a.placeSet(d, i, allowed, m) {
			return nil
		}
	}
	if d.shape.mostDomains > 0 && a.domainsOf(p.parts, a.leafLevel()-d.shape.countedAbove) > d.shape.mostDomains {
		return nil
	}
	return p.parts
}

// placeSet adds the parts of the i-th PodSet, and reports whether it found room for all its pods.
func (a *admitter) placeSet(d *demand, i int32, nodes nodeSet, m moment) bool {
	p, set := &a.placer, &d.sets[i]
	a.findCandidates(d, i, nodes, m)
	all := p.groupOf(0, int32(len(p.rooms)))
	switch {
	case all.pods < set.Count:
		return false
	case a.site.Topology.Plugin != slurmsite.Flat || set.Compact:
		return a.takeDomains(d, set, all)
	case a.site.Scheduler.TakesFullest && len(d.sets) == 1 && set.Count == 1:
		a.takeFullest(set, m)
		return true
	}
	p.groups = p.groups[:0]
	for first, end := range a.consecutive(p.candidates) {
		g := group{first, end, end - first}
		if !p.single || hardware.InService(a.view).Count() < len(p.rooms) {
			g = p.groupOf(first, end)
		}
		p.groups = append(p.groups, g)
		if g.pods == set.Count { // no later one fits better
			break
		}
	}
	p.take(p.takeLargest(set.Count))
	return true
}

// takeFullest places a job of one pod, for which there are candidates.
func (a *admitter) takeFullest(set *podSet, m moment) {
	p := &a.placer
	p.withCPUs = p.withCPUs[:0]
	for node := range p.candidates.all() {
		free := a.nodes.supplyAt(node, set, m).resources[topology.CPU]
		p.withCPUs = append(p.withCPUs, slurmsite.Candidate{Node: node, FreeCPU: free})
	}
	p.parts = append(p.parts, part{slurmsite.FullestNode(p.withCPUs), 1, p.set})
}

// findCandidates sets the candidates for the i-th PodSet among some nodes. It looks at single nodes
// only where an availability does not answer for them.
func (a *admitter) findCandidates(d *demand, i int32, nodes nodeSet, m moment) {
	p, set := &a.placer, &d.sets[i]
	p.set, p.single = i, set.single
	copy(p.candidates, nodes)
	known := set.single && (i == 0 || !m.trial)
	if known && i > 0 {
		ready := set.free
		if m.preemptor != nil {
			ready = set.future
		}
		p.candidates.setToBoth(nodes, a.readyBy(ready, m.time))
		for _, pt := range p.parts {
			p.candidates.put(pt.node, p.candidates.has(pt.node) && a.mayShare(d, pt, set) && a.room(d, i, pt.node, m) > 0)
		}
	}
	if known && !m.actual {
		return
	}
	for node := range p.candidates.all() {
		pods := int32(1)
		if !known {
			pods = a.room(d, i, node, m)
		}
		if m.actual {
			pods = min(pods, a.nodes.actualRoom(node, set))
		}
		p.rooms[node] = pods
		p.candidates.put(node, pods > 0)
	}
}

// mayShare is false if a part alone leaves no room on its node for a pod of a later PodSet.
func (a *admitter) mayShare(d *demand, pt part, later *podSet) bool {
	first := &d.sets[pt.set]
	gpus := int64(pt.pods)*first.Request[topology.GPU] + later.Request[topology.GPU]
	return !d.onePerNode && gpus <= a.view.Free(sim.Empty)[pt.node][topology.GPU]
}

// room returns how many pods of the i-th PodSet a node can take beside the parts chosen so far.
func (a *admitter) room(d *demand, i, node int32, m moment) int32 {
	p, set := &a.placer, &d.sets[i]
	shared := i > 0 && p.taken.has(node)
	if shared && d.onePerNode || !a.nodes.suits(node, set) {
		return 0
	}
	s := a.nodes.supplyAt(node, set, m)
	for k := 0; shared && k < len(p.parts); k++ {
		if pt := p.parts[k]; pt.node == node {
			s.take(&d.sets[pt.set], pt.pods)
		}
	}
	return s.room(set)
}

// group is the candidates among the nodes [first, end), with the pods for which they have room.
type group struct{ first, end, pods int32 }

func (p *placer) groupOf(first, end int32) group {
	g := group{first: first, end: end}
	if p.single {
		g.pods = p.candidates.countIn(first, end)
		return g
	}
	for node := p.candidates.nextIn(first); node < end; node = p.candidates.nextIn(node + 1) {
		g.pods = min(g.pods+p.rooms[node], mostPods)
	}
	return g
}

// mostPods keeps sums of room from overflowing. No job has as many pods.
const mostPods = 1 << 30

// bestFit returns the first of the smallest groups that hold some pods, or else the first of the
// largest.
func (p *placer) bestFit(pods int32) group {
	// The unsigned difference puts every group that is too small behind all that are large enough.
	largest, leastSpare := int32(0), uint32(math.MaxUint32)
	for _, g := range p.groups {
		largest, leastSpare = max(largest, g.pods), min(leastSpare, uint32(g.pods-pods))
	}
	size := largest
	if largest >= pods {
		size = pods + int32(leastSpare)
	}
	return p.groups[slices.IndexFunc(p.groups, func(g group) bool { return g.pods == size })]
}

// takeLargest takes whole groups until one holds the rest of the pods, and returns both. The groups
// must hold all pods together.
func (p *placer) takeLargest(pods int32) (last group, rest int32) {
	for {
		best := p.bestFit(pods)
		if best.pods >= pods {
			return best, pods
		}
		for i := 0; i < len(p.groups) && pods > best.pods; i++ {
			if g := &p.groups[i]; g.pods == best.pods {
				p.take(*g, g.pods)
				pods -= g.pods
				g.pods = 0
			}
		}
	}
}

// take fills the first nodes of a group.
func (p *placer) take(g group, pods int32) {
	for node := g.first; pods > 0; node++ {
		node = p.candidates.nextIn(node)
		pt := part{node, 1, p.set}
		if !p.single {
			pt.pods = min(p.rooms[node], pods)
		}
		p.parts = append(p.parts, pt)
		pods -= pt.pods
	}
}
