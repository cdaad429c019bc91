package plugins

import (
	"math/bits"
	"slices"
)

// SampleSize mirrors numFeasibleNodesToFind: a falling share, but at least 5% and 100 nodes.
func SampleSize(nodes int) int {
	if nodes < 100 {
		return nodes
	}
	return max(100, nodes*max(5, 50-nodes/125)/100)
}

// sampler keeps the nodes of each class as a bit set of their positions in the search order.
type sampler struct {
	order    []int32    // position -> node
	position []int32    // node -> position
	members  [][]uint64 // by class
	rising   []int32    // node -> end of the nodes from it on whose positions rise, such as its zone
	groups   *Groups[NodeState]

	singles []uint64   // scratch: positions of the feasible classes of one node
	sets    [][]uint64 // scratch: members of the other feasible classes
}

// window is the circular range of positions [from, end). It has all positions if they are equal.
type window struct{ from, end int32 }

func (w window) has(at int32) bool { return uint32(at-w.from) <= uint32(w.end-1-w.from) }

func newSampler(order []int32, groups *Groups[NodeState]) sampler {
	n := int32(len(order))
	s := sampler{order: order, groups: groups, position: make([]int32, n), rising: make([]int32, n),
		singles: make([]uint64, (n+63)/64)}
	for at, node := range order {
		s.position[node] = int32(at)
	}
	for node := n - 1; node >= 0; node-- {
		if s.rising[node] = node + 1; node+1 < n && s.position[node] < s.position[node+1] {
			s.rising[node] = s.rising[node+1]
		}
	}
	return s
}

// SetOrder sets the order in which samples visit the nodes. Call it before the first Sync.
func (f *Fleet) SetOrder(nodes []int32) { f.sampler = newSampler(nodes, f.groups) }

// toggle adds a node to a class (-1: none), or removes it.
func (s *sampler) toggle(class, node int32) {
	for int(class) >= len(s.members) {
		s.members = append(s.members, make([]uint64, len(s.singles)))
	}
	if at := s.position[node]; class >= 0 {
		s.members[class][at>>6] ^= 1 << (at & 63)
	}
}

// SampleWith equals a circular scan that starts at position from and stops at enough feasible
// nodes. It returns the best node or -1, and the start of the next search. Among equal scores the
// lowest tieBreak wins, or the lowest node if tieBreak is nil.
func (f *Fleet) SampleWith(w *PodRequest, from int32, enough int, tieBreak func(node int32) uint64) (node, next int32) {
	return f.sampler.sample(f.listFeasible(w), from, enough, tieBreak)
}

func (s *sampler) sample(classes []feasibleClass, from int32, enough int, tieBreak func(int32) uint64) (node, next int32) {
	node, total := bestOf(classes)
	w := window{from, from}
	if total > 0 && total >= enough {
		w.end = s.end(classes, from, enough)
	}
	if total == 0 || tieBreak == nil && w.has(s.position[node]) {
		return node, w.end
	}
	score := int32(NotFeasible)
	for _, c := range classes {
		if c.score < score {
			continue
		}
		if n := s.lowest(c, w); n >= 0 && (c.score > score || n < node) {
			node, score = n, c.score
		}
	}
	if tieBreak != nil {
		for _, c := range classes {
			if c.score == score {
				node = s.draw(c, w, node, tieBreak)
			}
		}
	}
	return node, w.end
}

// unite prepares word for some classes.
func (s *sampler) unite(classes []feasibleClass) {
	clear(s.singles)
	s.sets = s.sets[:0]
	for _, c := range classes {
		if at := s.position[c.first]; c.size == 1 {
			s.singles[at>>6] |= 1 << (at & 63)
		} else {
			s.sets = append(s.sets, s.members[c.class])
		}
	}
}

// word returns the i-th word of the positions of the united classes.
func (s *sampler) word(i int) uint64 {
	word := s.singles[i]
	for _, set := range s.sets {
		word |= set[i]
	}
	return word
}

// end returns the position after the first left nodes of the classes, from a position on.
func (s *sampler) end(classes []feasibleClass, from int32, left int) int32 {
	s.unite(classes)
	for i, skipped := int(from>>6), uint64(1)<<(from&63)-1; ; skipped = 0 {
		word := s.word(i) &^ skipped
		found := bits.OnesCount64(word)
		if found >= left {
			return (int32(i<<6) + nth(word, left) + 1) % int32(len(s.order))
		}
		left -= found
		if i++; i == len(s.singles) {
			i = 0
		}
	}
}

// lowest returns the lowest node of a class in a window, or -1.
func (s *sampler) lowest(c feasibleClass, w window) int32 {
	node := c.first
	for node >= 0 && !w.has(s.position[node]) {
		if c.size == 1 {
			return -1
		}
		next := s.rising[node]
		if s.position[node] < w.from {
			before, _ := slices.BinarySearch(s.position[node:next], w.from)
			next = node + int32(before)
		}
		node = s.groups.Next(c.class, next, int32(len(s.order)))
	}
	return node
}

// draw returns the node with the lowest tieBreak among best and the nodes of a class in a window.
func (s *sampler) draw(c feasibleClass, w window, best int32, tieBreak func(int32) uint64) int32 {
	lowest := tieBreak(best)
	try := func(node int32) {
		if drawn := tieBreak(node); drawn < lowest {
			best, lowest = node, drawn
		}
	}
	between := func(first, last int32) {
		for i := int(first >> 6); i<<6 < int(last); i++ {
			for word := s.members[c.class][i] & rangeMask(i, first, last); word != 0; word &= word - 1 {
				try(s.order[i<<6+bits.TrailingZeros64(word)])
			}
		}
	}
	switch {
	case c.size == 1:
		if w.has(s.position[c.first]) {
			try(c.first)
		}
	case w.from < w.end:
		between(w.from, w.end)
	default:
		between(w.from, int32(len(s.order)))
		between(0, w.end)
	}
	return best
}

// nth returns the position of a word's n-th set bit, counting n from 1.
func nth(word uint64, n int) int32 {
	for ; n > 1; n-- {
		word &= word - 1
	}
	return int32(bits.TrailingZeros64(word))
}

// SampleAmong is the scan of SampleWith over a bit set of nodes (nil: all). It returns every node
// that it finds, in the storage of list. It visits only the feasible nodes.
func (f *Fleet) SampleAmong(w *PodRequest, from int32, enough int, nodes []uint64, list []Candidate) (_ []Candidate, next int32) {
	s := &f.sampler
	if list = list[:0]; len(f.listFeasible(w)) == 0 {
		return list, from
	}
	s.unite(f.feasible)
	class, c := int32(-1), Candidate{}
	for _, part := range [...]window{{from, int32(len(s.order))}, {0, from}} {
		for i := int(part.from >> 6); i<<6 < int(part.end); i++ {
			word := s.word(i)
			if word == 0 {
				continue
			}
			for word &= rangeMask(i, part.from, part.end); word != 0; word &= word - 1 {
				at := i<<6 + bits.TrailingZeros64(word)
				node := s.order[at]
				if f.filtered++; nodes != nil && nodes[node>>6]>>(node&63)&1 == 0 {
					continue
				}
				if class < 0 || class != f.groups.Of(node) {
					class = f.groups.Of(node)
					c, _ = f.Candidate(w, node)
				}
				list = append(list, c)
				if list[len(list)-1].Node = node; len(list) == enough {
					return list, int32((at + 1) % len(s.order))
				}
			}
		}
	}
	return list, from
}
