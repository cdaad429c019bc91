package slurm

import (
	"iter"
	"math/bits"
)

// nodeSet has a bit for each node. All sets of a run have the same length.
type nodeSet []uint64

func newNodeSet(nodes int) nodeSet { return make(nodeSet, (nodes+63)/64) }

func nodeSetOf(nodes int, members []int32) nodeSet {
	s := newNodeSet(nodes)
	for _, node := range members {
		s.add(node)
	}
	return s
}

// setPool holds sets for reuse.
type setPool []nodeSet

// take returns an empty set.
func (p *setPool) take(nodes int) nodeSet {
	last := len(*p) - 1
	if last < 0 {
		return newNodeSet(nodes)
	}
	s := (*p)[last]
	*p = (*p)[:last]
	clear(s)
	return s
}

func (s nodeSet) has(node int32) bool { return s[node>>6]>>(node&63)&1 != 0 }
func (s nodeSet) add(node int32)      { s[node>>6] |= 1 << (node & 63) }
func (s nodeSet) remove(node int32)   { s[node>>6] &^= 1 << (node & 63) }

func (s nodeSet) put(node int32, member bool) {
	if member {
		s.add(node)
	} else {
		s.remove(node)
	}
}

// setToBoth makes s the intersection of a and b, either of which may be s, and returns its size.
func (s nodeSet) setToBoth(a, b nodeSet) (size int) {
	a, b = a[:len(s)], b[:len(s)]
	for i := range s {
		word := a[i] & b[i]
		s[i] = word
		size += bits.OnesCount64(word)
	}
	return size
}

// subtract removes the nodes of o, and returns how many are left.
func (s nodeSet) subtract(o nodeSet) (size int) {
	o = o[:len(s)]
	for i := range s {
		word := s[i] &^ o[i]
		s[i] = word
		size += bits.OnesCount64(word)
	}
	return size
}

// common returns the size of the intersection.
func (s nodeSet) common(o nodeSet) (size int) {
	o = o[:len(s)]
	for i := range s {
		size += bits.OnesCount64(s[i] & o[i])
	}
	return size
}

func (s nodeSet) include(o nodeSet) {
	o = o[:len(s)]
	for i := range s {
		s[i] |= o[i]
	}
}

// sparseSet is a set of few nodes, as the words of a nodeSet that are not zero. A word may recur.
type sparseSet []setWord

type setWord struct {
	index int32
	bits  uint64
}

// appendNodes adds the nodes of some parts.
func (few sparseSet) appendNodes(parts []part) sparseSet {
	for _, pt := range parts {
		if len(few) == 0 || few[len(few)-1].index != pt.node>>6 {
			few = append(few, setWord{index: pt.node >> 6})
		}
		few[len(few)-1].bits |= 1 << (pt.node & 63)
	}
	return few
}

func (s nodeSet) touches(few sparseSet) bool {
	for _, w := range few {
		if s[w.index]&w.bits != 0 {
			return true
		}
	}
	return false
}

// subtractAll removes some nodes, and returns how many are left.
func (s nodeSet) subtractAll(few sparseSet) int {
	for _, w := range few {
		s[w.index] &^= w.bits
	}
	return s.common(s)
}

func (s nodeSet) addAll(few sparseSet) {
	for _, w := range few {
		s[w.index] |= w.bits
	}
}

// all yields the nodes in ascending order.
func (s nodeSet) all() iter.Seq[int32] {
	return func(yield func(int32) bool) {
		for i, word := range s {
			for ; word != 0; word &= word - 1 {
				if !yield(int32(i<<6 + bits.TrailingZeros64(word))) {
					return
				}
			}
		}
	}
}

// runs yields the ranges [first, end) of consecutive nodes in the set.
func (s nodeSet) runs() iter.Seq2[int32, int32] {
	return func(yield func(first, end int32) bool) {
		var first int32
		var carry uint64 // the last bit of the word before
		for i, word := range s {
			for edges := word ^ (word<<1 | carry); edges != 0; edges &= edges - 1 {
				node := int32(i<<6 + bits.TrailingZeros64(edges))
				if begins := word&edges&-edges != 0; begins {
					first = node
				} else if !yield(first, node) {
					return
				}
			}
			carry = word >> 63
		}
		if carry != 0 {
			yield(first, int32(len(s)<<6))
		}
	}
}

// nextIn returns the first node of the set from a node on, or a number past all nodes.
func (s nodeSet) nextIn(from int32) int32 {
	wanted := ^uint64(0) << (from & 63)
	for i := int(from >> 6); i < len(s); i++ {
		if word := s[i] & wanted; word != 0 {
			return int32(i<<6 + bits.TrailingZeros64(word))
		}
		wanted = ^uint64(0)
	}
	return int32(len(s) << 6)
}

// countIn returns how many of the nodes [first, end) are in the set.
func (s nodeSet) countIn(first, end int32) int32 {
	count := 0
	for first < end {
		width := min(end-first, 64-first&63)
		count += bits.OnesCount64(s[first>>6] >> (first & 63) << (64 - width))
		first += width
	}
	return int32(count)
}
