package kueue

import (
	"github.com/gangplan/gangplan/internal/scheduler/tas"
	"github.com/gangplan/gangplan/sim"
)

// confine restricts a request to the domain that the hook chooses. Whether a job can ever run does not depend on
// the hook, which may choose otherwise later.
func (p *placer) confine(v sim.View, plane sim.Plane, j, s int32, r *tas.Request) {
	if p.hooks == nil || plane == sim.Empty {
		return
	}
	d := p.hooks.domain(v, j, s, p.roomOf(v, plane, s))
	if d < 0 {
		return
	}
	r.Within = 1 + d
	r.Stops = false // the domains outside count as full
	p.confined[v.Queue(j)] = true
}

// roomOf returns how many pods of a PodSet fit in each domain down to the leaves. It is a copy, which a hook may sort.
func (p *placer) roomOf(v sim.View, plane sim.Plane, s int32) []int32 {
	if !p.aboveHosts(v) {
		p.room = append(p.room[:0], v.Counts(plane, v.Shape(s))...)
		return p.room
	}

	// Assignments above the host are in no node's count, so the sums begin at the leaves.
	firstLeaf, _ := v.Cluster().DomainsAt(p.search.LeafLevel())
	p.room = append(append(p.room[:0], make([]int32, firstLeaf)...), p.leaves.Pods...)
	for d := firstLeaf - 1; d >= 0; d-- {
		domain := &v.Cluster().Domains[d]
		for _, pods := range p.room[domain.FirstChild:domain.LastChild] {
			p.room[d] += pods
		}
	}
	return p.room
}

// hasConfined reports whether the hook has chosen a domain for some job of a queue. p may be nil.
func (p *placer) hasConfined(queue int32) bool {
	return p != nil && p.hooks != nil && p.confined[queue]
}
