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
	for i := range s {
		s[i] = a[i] & b[i]
		size += bits.OnesCount64(s[i])
	}
	return size
}

// setTo makes s a copy of o with some more nodes.
func (s nodeSet) setTo(o nodeSet, more []int32) {
	copy(s, o)
	for _, node := range more {
		s.add(node)
	}
}

// subtract removes the nodes of o, and returns how many are left.
func (s nodeSet) subtract(o nodeSet) (size int) {
	for i := range s {
		s[i] &^= o[i]
		size += bits.OnesCount64(s[i])
	}
	return size
}

// common returns the size of the intersection.
func (s nodeSet) common(o nodeSet) (size int) {
	for i := range s {
		size += bits.OnesCount64(s[i] & o[i])
	}
	return size
}

// touches reports whether a part is on a node of the set.
func (s nodeSet) touches(parts []part) bool {
	for _, pt := range parts {
		if s.has(pt.node) {
			return true
		}
	}
	return false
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

// nextIn returns the first node of the set from a node on, or a number past all nodes.
func (s nodeSet) nextIn(from int32) int32 { return s.next(from, 0) }

// nextOut is nextIn for the nodes that are not in the set.
func (s nodeSet) nextOut(from int32) int32 { return s.next(from, ^uint64(0)) }

func (s nodeSet) next(from int32, invert uint64) int32 {
	wanted := ^uint64(0) << (from & 63)
	for i := int(from >> 6); i < len(s); i++ {
		if word := (s[i] ^ invert) & wanted; word != 0 {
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
