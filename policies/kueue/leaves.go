package kueue

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/tas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// aboveHosts reports whether the topology ends above the host. Pods are then assigned to leaves by
// summed capacity. If no single node of the leaf fits a pod, only the readiness timeout helps.
func (p *placer) aboveHosts(v sim.View) bool { return p.search.LeafLevel() < v.Cluster().HostLevel() }

// placeAbove searches leaves above the host. Before 0.20, Kueue ignores the nodes' sizes, taints and labels
// but honours GPU models, which are flavors. From 0.20 it checks each node too, though without the pods that it has
// assigned, since it does not learn their nodes.
func (p *placer) placeAbove(v sim.View, plane sim.Plane, j, s, leader int32, r *tas.Request) bool {
	p.leaves.Pods, p.leaves.Beside = p.leaves.Pods[:0], p.leaves.Beside[:0]
	pod := v.PodRequest(s)
	first, last := v.Cluster().DomainsAt(p.search.LeafLevel())
	for d := first; d < last; d++ {
		avail := p.freeInLeaf(v, plane, d, s, v.AssignedFlavors(s))
		beside := int32(-1)
		pods := min(count(pod, &avail), p.extendedRoom(v, plane, d, s, -1, v.AssignedFlavors(s)))
		if leader >= 0 {
			if request := v.PodRequest(leader); request.FitsIn(&avail) {
				avail = avail.Minus(*request)
				beside = min(count(pod, &avail), p.extendedRoom(v, plane, d, s, leader, v.AssignedFlavors(s)))
			}
		}
		if p.checksNodes {
			pods = min(pods, v.Counts(plane, v.Shape(s))[d])
			beside = min(beside, besideLeader(v, plane, d, s, leader))
		}
		p.leaves.Pods = append(p.leaves.Pods, pods)
		p.leaves.Beside = append(p.leaves.Beside, beside)
	}
	r.Leader = leader >= 0
	p.confine(v, plane, j, s, r)
	return p.search.Place(r, &p.leaves) && p.search.Pods() == r.Count && (leader < 0 || p.search.Leader >= 0)
}

// besideLeader returns how many pods fit on the nodes of a leaf if the leader takes the one where it displaces fewest.
// It returns -1 if there is no leader, or no node for it.
func besideLeader(v sim.View, plane sim.Plane, d, s, leader int32) int32 {
	most := int32(-1)
	leaf := &v.Cluster().Domains[d]
	for n := leaf.First; n < leaf.Last && leader >= 0; n++ {
		if v.Fitting(plane, leader, n) > 0 {
			left := v.Free(plane)[n].Minus(*v.PodRequest(leader))
			displaced := max(0, v.Fitting(plane, s, n)-count(v.PodRequest(s), &left))
			most = max(most, v.Counts(plane, v.Shape(s))[d]-displaced)
		}
	}
	return most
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
