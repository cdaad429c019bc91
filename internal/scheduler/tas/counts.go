package tas

import (
	"math"

	"github.com/gangplan/gangplan/topology"
)

// Leaves holds the number of pods that fit on each leaf.
type Leaves struct {
	Pods   []int32 // pods that fit
	Beside []int32 // pods that fit beside the leader, -1 where it does not fit; unused without a leader
}

// Fill counts the pods that fit on each leaf, alone and beside a leader (nil for none). Each pod
// needs a pod slot. A leaf sums its nodes, except those marked in skip, which may be nil.
func (l *Leaves) Fill(c *topology.Cluster, leaf int32, free []topology.Resources, pod, leader *topology.Resources, skip []bool) {
	first, last := c.DomainsAt(leaf)
	l.Pods, l.Beside = l.Pods[:0], l.Beside[:0]
	for d := first; d < last; d++ {
		avail, open := leafCapacity(&c.Domains[d], free, skip)
		pods, beside := int32(0), int32(-1)
		if open {
			pods = count32(pod, &avail)
		}
		if open && leader != nil && leader.CountIn(&avail) > 0 {
			avail = avail.Minus(*leader)
			beside = count32(pod, &avail)
		}
		l.Pods = append(l.Pods, pods)
		l.Beside = append(l.Beside, beside)
	}
}

// leafCapacity sums the free resources of a leaf's nodes and reports whether any node counts.
func leafCapacity(d *topology.Domain, free []topology.Resources, skip []bool) (avail topology.Resources, open bool) {
	for n := d.First; n < d.Last; n++ {
		if skip == nil || !skip[n] {
			avail, open = avail.Plus(free[n]), true
		}
	}
	return avail, open
}

func count32(r, avail *topology.Resources) int32 {
	return int32(min(r.CountIn(avail), math.MaxInt32/4))
}

// fillCounts (phase 1) counts the pods that fit in every domain, from the leaves up.
func (s *Search) fillCounts(in *Leaves) {
	first, last := s.cluster.DomainsAt(s.leaf)
	within := topology.Domain{Last: math.MaxInt32}
	if s.r.Within > 0 {
		within = s.cluster.Domains[s.r.Within-1]
	}
	for d := first; d < last; d++ {
		if dom := &s.cluster.Domains[d]; dom.First < within.First || dom.Last > within.Last {
			s.st[d] = domainState{}
			continue
		}
		t := domainState{pods: in.Pods[d-first]}
		t.podsL = t.pods
		if s.r.Leader && in.Beside[d-first] >= 0 {
			t.leader, t.podsL = 1, in.Beside[d-first]
		}
		if s.leaf == s.level {
			t.slices, t.slicesL = t.pods/s.size, t.podsL/s.size
		}
		s.st[d] = t
	}
	for level := s.leaf - 1; level >= 0; level-- {
		for d, end := s.cluster.DomainsAt(level); d < end; d++ {
			s.fillDomain(s.st, d, level, s.sizeAt[level+1])
		}
	}
}

// fillDomain sums a domain's children, rounded down to inner slices. The leader's cost is the
// smallest loss of any child.
func (s *Search) fillDomain(st []domainState, d, level, inner int32) {
	var sum domainState
	lostPods, lostSlices := int32(math.MaxInt32), int32(math.MaxInt32)
	dom := &s.cluster.Domains[d]
	for c := dom.FirstChild; c < dom.LastChild; c++ {
		t := st[c]
		if inner > 0 {
			t.pods -= t.pods % inner
			t.podsL -= t.podsL % inner
		}
		sum.pods += t.pods
		sum.slices += t.slices
		sum.leader = max(sum.leader, t.leader)
		if t.leader > 0 || !s.r.Hosts {
			lostPods = min(lostPods, t.pods-t.podsL)
			lostSlices = min(lostSlices, t.slices-t.slicesL)
		}
	}
	if s.r.Hosts && sum.leader == 0 {
		lostPods, lostSlices = 0, 0
		if s.r.Leader {
			lostPods, lostSlices = sum.pods, sum.slices
		}
	}
	sum.podsL, sum.slicesL = sum.pods-lostPods, sum.slices-lostSlices
	if level == s.level {
		sum.slices, sum.slicesL = sum.pods/s.size, sum.podsL/s.size
	}
	st[d] = sum
}
