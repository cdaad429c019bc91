package kueue

import (
	"slices"

	"github.com/gangplan/gangplan/policies/tas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// aboveHosts reports whether the topology ends above the host. Pods are then assigned to leaves by
// summed capacity. If no single node of the leaf fits a pod, only the readiness timeout helps.
func (p *placer) aboveHosts(v sim.View) bool { return p.search.LeafLevel() < v.Cluster().HostLevel() }

// placeAbove searches leaves above the host. Like Kueue, it ignores the nodes' taints and labels
// but honours GPU models, which are flavors.
func (p *placer) placeAbove(v sim.View, plane sim.Plane, j, s, leader int32, r *tas.Request) bool {
	p.leaves.Pods, p.leaves.Beside = p.leaves.Pods[:0], p.leaves.Beside[:0]
	pod := v.PodRequest(s)
	first, last := v.Cluster().DomainsAt(p.search.LeafLevel())
	for d := first; d < last; d++ {
		avail := p.freeInLeaf(v, plane, d, s, v.AssignedFlavors(s))
		beside := int32(-1)
		p.leaves.Pods = append(p.leaves.Pods, min(count(pod, &avail), p.extendedRoom(v, plane, d, s, -1, v.AssignedFlavors(s))))
		if leader >= 0 {
			if request := v.PodRequest(leader); request.FitsIn(&avail) {
				avail = avail.Minus(*request)
				beside = min(count(pod, &avail), p.extendedRoom(v, plane, d, s, leader, v.AssignedFlavors(s)))
			}
		}
		p.leaves.Beside = append(p.leaves.Beside, beside)
	}
	r.Leader = leader >= 0
	p.confine(v, plane, j, s, r)
	return p.search.Place(r, &p.leaves) && p.search.Pods() == r.Count && (leader < 0 || p.search.Leader >= 0)
}

func count(pod, avail *topology.Resources) int32 {
	return int32(max(0, min(pod.CountIn(avail), topology.NoLimit/2)))
}

// freeInLeaf returns the unassigned capacity of a leaf's nodes that match a PodSet and flavors.
func (p *placer) freeInLeaf(v sim.View, plane sim.Plane, d, set int32, flavors uint64) topology.Resources {
	var avail topology.Resources
	c := v.Cluster()
	free := v.Free(plane)
	for n := c.Domains[d].First; n < c.Domains[d].Last; n++ {
		if v.Offers(n, set, flavors) {
			avail = avail.Plus(free[n])
		}
	}
	return avail.Minus(v.HeldWithin(plane, d))
}

// freeOf returns free capacity by node, for messages. A leaf's usage counts on its first node.
func (p *placer) freeOf(v sim.View) []topology.Resources {
	free := v.Free(sim.Assigned)
	if !p.aboveHosts(v) {
		return free
	}
	free = slices.Clone(free)
	first, last := v.Cluster().DomainsAt(p.search.LeafLevel())
	for d := first; d < last; d++ {
		n := v.Cluster().Domains[d].First
		free[n] = free[n].Minus(v.HeldWithin(sim.Assigned, d))
	}
	return free
}
