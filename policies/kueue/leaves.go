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
// but honours GPU models, which are flavors. From 0.20 it checks each node too, with the job's earlier PodSets but
// without the pods of admitted jobs, since it does not learn their nodes.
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
			onNodes := p.fitOnNodes(v, plane, d, s)
			pods = min(pods, onNodes)
			beside = min(beside, p.besideLeader(v, plane, d, s, leader, onNodes))
		}
		p.leaves.Pods = append(p.leaves.Pods, pods)
		p.leaves.Beside = append(p.leaves.Beside, beside)
	}
	r.Leader = leader >= 0
	p.confine(v, plane, j, s, r)
	return p.search.Place(r, &p.leaves) && p.search.Pods() == r.Count && (leader < 0 || p.search.Leader >= 0)
}

// fitOnNode returns how many pods of a PodSet fit on a node beside the job's earlier PodSets.
func (p *placer) fitOnNode(v sim.View, plane sim.Plane, s, node int32) int32 {
	left := v.Free(plane)[node].Minus(p.onNodes.On(node))
	return min(v.Fitting(plane, s, node), count(v.PodRequest(s), &left))
}

// fitOnNodes sums fitOnNode over a leaf.
func (p *placer) fitOnNodes(v sim.View, plane sim.Plane, d, s int32) int32 {
	pods, leaf := v.Counts(plane, v.Shape(s))[d], &v.Cluster().Domains[d]
	for n := leaf.First; n < leaf.Last && !p.onNodes.IsEmpty(); n++ {
		pods -= v.Fitting(plane, s, n) - p.fitOnNode(v, plane, s, n)
	}
	return pods
}

// besideLeader returns how many of the pods that fit on the nodes of a leaf remain if the leader takes the node where it displaces
// fewest. It returns -1 if there is no leader, or no node for it.
func (p *placer) besideLeader(v sim.View, plane sim.Plane, d, s, leader, pods int32) int32 {
	most := int32(-1)
	leaf := &v.Cluster().Domains[d]
	for n := leaf.First; n < leaf.Last && leader >= 0; n++ {
		if p.fitOnNode(v, plane, leader, n) > 0 {
			left := v.Free(plane)[n].Minus(p.onNodes.On(n)).Minus(*v.PodRequest(leader))
			displaced := max(0, p.fitOnNode(v, plane, s, n)-count(v.PodRequest(s), &left))
			most = max(most, pods-displaced)
		}
	}
	return most
}

// takeNodes keeps the nodes on which a PodSet has counted from the job's later PodSets. A leader stands last in the list, and
// chooses first.
func (p *placer) takeNodes(v sim.View, plane sim.Plane, list []domainAssignment) {
	for _, t := range slices.Backward(list) {
		if p.checksNodes && t.domain < v.Cluster().HostDomain(0) {
			fitting := func(node int32) int32 { return p.fitOnNode(v, plane, t.set, node) }
			p.onNodes.Take(v.Cluster(), t.domain, v.PodRequest(t.set), t.count, fitting)
		}
	}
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
