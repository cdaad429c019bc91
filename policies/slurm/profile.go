package slurm

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/sim"
)

// profile holds the nodes that a backfill cycle has reserved over time. Running jobs are not in it.
type profile struct {
	steps []step    // by time; the last lasts for ever
	spare []nodeSet // from earlier cycles
	nodes int
}

type step struct {
	from     int64
	reserved nodeSet
}

func (p *profile) reset() {
	for _, s := range p.steps {
		p.spare = append(p.spare, s.reserved)
	}
	p.steps = append(p.steps[:0], step{0, p.newSet()})
	clear(p.steps[0].reserved)
}

// newSet returns a set with any content.
func (p *profile) newSet() nodeSet {
	last := len(p.spare) - 1
	if last < 0 {
		return newNodeSet(p.nodes)
	}
	s := p.spare[last]
	p.spare = p.spare[:last]
	return s
}

// at returns the index of the step that includes a time.
func (p *profile) at(time int64) int {
	return sort.Search(len(p.steps), func(i int) bool { return p.steps[i].from > time }) - 1
}

// split returns the index of a step that begins at a time.
func (p *profile) split(time int64) int {
	i := p.at(time)
	if p.steps[i].from == time {
		return i
	}
	added := step{time, p.newSet()}
	copy(added.reserved, p.steps[i].reserved)
	p.steps = slices.Insert(p.steps, i+1, added)
	return i + 1
}

// reserve takes the nodes of some parts for [from, to).
func (p *profile) reserve(parts []part, from, to int64) {
	first, end := p.split(from), p.split(to)
	for _, s := range p.steps[first:end] {
		for _, pt := range parts {
			s.reserved.add(pt.node)
		}
	}
}

// overlaps reports whether a node of some parts is reserved within [from, to).
func (p *profile) overlaps(parts []part, from, to int64) bool {
	for i := p.at(from); i < len(p.steps) && p.steps[i].from < to; i++ {
		if p.steps[i].reserved.touches(parts) {
			return true
		}
	}
	return false
}

// keepUnreserved removes the nodes that are reserved within [from, to], and reports whether some
// number of them is left. If not, it may stop early.
func (p *profile) keepUnreserved(nodes nodeSet, from, to int64, number int) bool {
	for i := p.at(from); i < len(p.steps) && p.steps[i].from <= to; i++ {
		if nodes.subtract(p.steps[i].reserved) < number {
			return false
		}
	}
	return true
}

// nextRelease returns the first time after another at which the reservation of one of some nodes
// ends, or sim.Never.
func (p *profile) nextRelease(nodes nodeSet, after int64) int64 {
	for i := p.at(after) + 1; i < len(p.steps); i++ {
		earlier, later := p.steps[i-1].reserved, p.steps[i].reserved
		for k := range nodes {
			if nodes[k]&earlier[k]&^later[k] != 0 {
				return p.steps[i].from
			}
		}
	}
	return sim.Never
}
