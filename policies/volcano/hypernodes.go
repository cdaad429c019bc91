package volcano

import (
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// hyperNode is a domain of the cluster. The level above the host is tier 1, and a root is added
// above the highest. Hosts are tier 0, which only jobs that require one host search.
type hyperNode struct {
	tier, parent int32
	first, last  int32 // nodes
	placed       int32 // see countPlaced

	capacity, allocatable topology.Resources // of all nodes but spares, and of those that are up
	used                  topology.Resources // with pipelined pods
	idleAtOpen            topology.Resources // future idle when the session began
}

func (h *hyperNode) has(node int32) bool { return h.first <= node && node < h.last }

func (s *scheduler) buildHyperNodes() {
	c := s.v.Cluster()
	s.root, s.firstHost = int32(len(c.Domains)), c.HostDomain(0)
	for _, d := range c.Domains {
		h := hyperNode{tier: c.HostLevel() - d.Level, parent: d.Parent, first: d.First, last: d.Last}
		if d.Parent < 0 {
			h.parent = s.root
		}
		s.hyperNodes = append(s.hyperNodes, h)
	}
	s.hyperNodes = append(s.hyperNodes,
		hyperNode{tier: c.HostLevel() + 1, parent: -1, last: int32(len(c.Nodes))})
	for n := range c.Nodes {
		if !hardware.InService(s.v).Has(int32(n)) { // a spare, since a run begins with all other nodes
			continue
		}
		for h := range s.ancestors(int32(n)) {
			h.capacity = h.capacity.Plus(c.Nodes[n].Allocatable)
		}
	}
}

// ancestors yields a node's HyperNodes, from the host to the root.
func (s *scheduler) ancestors(node int32) iter.Seq[*hyperNode] {
	return func(yield func(*hyperNode) bool) {
		for h := s.firstHost + node; h >= 0 && yield(&s.hyperNodes[h]); {
			h = s.hyperNodes[h].parent
		}
	}
}

func (s *scheduler) leaf(node int32) int32 { return s.hyperNodes[s.firstHost+node].parent }

// commonAncestor returns the lowest HyperNode that contains both. a may be -1 for none.
func (s *scheduler) commonAncestor(a, b int32) int32 {
	for a >= 0 && a != b {
		if s.hyperNodes[a].tier < s.hyperNodes[b].tier {
			a = s.hyperNodes[a].parent
		} else {
			b = s.hyperNodes[b].parent
		}
	}
	return b
}

// below returns the HyperNodes [first, last) of a tier in the subtree of one.
func (s *scheduler) below(id, tier int32) (first, last int32) {
	h, c := &s.hyperNodes[id], s.v.Cluster()
	if tier == h.tier {
		return id, id + 1
	}
	level := c.HostLevel() - tier
	return c.DomainOf(h.first, level), c.DomainOf(h.last-1, level) + 1
}

// highestTier returns a job's highestTierAllowed, or -1. Volcano turns soft into hard at the root.
func (s *scheduler) highestTier(id int32) int32 {
	if !s.network.enabled {
		return -1
	}
	c, tier, mode := s.v.Cluster(), int32(-1), s.settings.Get("mode")
	for i := range s.v.Template(id).PodSets {
		switch r := &s.v.Template(id).PodSets[i].Topology; {
		case r.Mode == workloads.TopologyRequired:
			tier = max(tier, c.HostLevel()-c.Level(r.Level))
		case r.Mode == workloads.TopologyPreferred:
			mode = "soft"
		case r.Mode != workloads.TopologyNone && mode == "hard":
			mode = "none"
		}
	}
	switch level := s.settings.Get("level"); {
	case tier >= 0 || mode == "none":
		return tier
	case mode == "soft":
		return s.hyperNodes[s.root].tier
	case level != "":
		return c.HostLevel() - c.Level(level)
	}
	return 1
}

// GroupLevel tells the rented pools the level of the HyperNode that must have room for a job's MinResources.
func (b binder) GroupLevel(v sim.View, id int32) (level int32, ok bool) {
	tier := b.highestTier(id)
	return max(-1, v.Cluster().HostLevel()-tier), tier >= 0
}

// syncDomain recovers a job's domain from its running pods, and forgets it once there are none.
func (s *scheduler) syncDomain(j *job) {
	if j.highestTier < 0 || j.count[running] == 0 {
		j.domain = -1
		return
	}
	if j.domain >= 0 {
		return
	}
	for pod, last := s.v.PodsOf(j.id); pod < last; pod++ {
		if t := s.tasks.At(pod); t.status == running {
			j.domain = s.commonAncestor(j.domain, s.leaf(t.node))
		}
	}
}

func hasTopology(j *job) bool { return j.highestTier >= 0 }

func (s *scheduler) snapshotIdle() {
	if !s.network.enabled || !slices.ContainsFunc(s.single, hasTopology) &&
		!slices.ContainsFunc(s.backlog, func(p *peers) bool { return hasTopology(p.jobs[0]) }) {
		return
	}
	for i := range s.firstHost + 1 {
		h := &s.hyperNodes[i]
		if i == s.firstHost {
			h = &s.hyperNodes[s.root]
		}
		h.idleAtOpen = h.allocatable.Minus(h.used)
	}
	for _, n := range s.unsettled {
		for h := range s.ancestors(n) {
			if h.tier > 0 {
				h.idleAtOpen = h.idleAtOpen.Plus(s.v.Releasing(n))
			}
		}
	}
}
