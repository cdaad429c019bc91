package slurm

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/sim"
)

// profile holds the nodes that a backfill cycle has reserved over time. Running jobs are not in it.
type profile struct {
	steps []step // by time; the last lasts for ever
	spare []step // from earlier cycles, for their memory
	nodes int

	// The last answer of reservedWithin, which reserve keeps right. Similar jobs follow each other.
	asked  period
	answer nodeSet
}

// period is the times [from, to].
type period struct{ from, to int64 }

type step struct {
	from     int64
	reserved nodeSet
	ending   sparseSet // the nodes of the reservations that end where the step begins
}

func (p *profile) reset() {
	p.spare = append(p.spare, p.steps...)
	p.steps = append(p.steps[:0], p.newStep(0))
	clear(p.steps[0].reserved)
	clear(p.answer)
}

// newStep returns a step whose reserved nodes the caller must set.
func (p *profile) newStep(from int64) step {
	last := len(p.spare) - 1
	if last < 0 {
		return step{from: from, reserved: newNodeSet(p.nodes)}
	}
	old := p.spare[last]
	p.spare = p.spare[:last]
	return step{from, old.reserved, old.ending[:0]}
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
	added := p.newStep(time)
	copy(added.reserved, p.steps[i].reserved)
	p.steps = slices.Insert(p.steps, i+1, added)
	return i + 1
}

// reserve takes some nodes for [from, to), unless one of them is reserved then.
func (p *profile) reserve(nodes sparseSet, from, to int64) bool {
	for i := p.at(from); i < len(p.steps) && p.steps[i].from < to; i++ {
		if p.steps[i].reserved.touches(nodes) {
			return false
		}
	}
	first, end := p.split(from), p.split(to)
	for _, s := range p.steps[first:end] {
		s.reserved.addAll(nodes)
	}
	p.steps[end].ending = append(p.steps[end].ending, nodes...)
	if from <= p.asked.to && p.asked.from < to {
		p.answer.addAll(nodes)
	}
	return true
}

// reservedWithin returns the nodes that are reserved at some time in a period. The next call
// overwrites the result.
func (p *profile) reservedWithin(asked period) nodeSet {
	if asked == p.asked {
		return p.answer
	}
	p.asked = asked
	clear(p.answer)
	for i := p.at(asked.from); i < len(p.steps) && p.steps[i].from <= asked.to; i++ {
		p.answer.include(p.steps[i].reserved)
	}
	return p.answer
}

// nextRelease returns the first time after another at which the reservation of one of some nodes
// ends, or sim.Never.
func (p *profile) nextRelease(nodes nodeSet, after int64) int64 {
	for i := p.at(after) + 1; i < len(p.steps); i++ {
		s := &p.steps[i]
		for _, w := range s.ending {
			if w.bits&nodes[w.index]&^s.reserved[w.index] != 0 {
				return s.from
			}
		}
	}
	return sim.Never
}
