package plugins

import (
	"math/bits"
)

// SampleSize mirrors numFeasibleNodesToFind: a falling share, but at least 5% and 100 nodes.
func SampleSize(nodes int) int {
	if nodes < 100 {
		return nodes
	}
	return max(100, nodes*max(5, 50-nodes/125)/100)
}

// maxSampledClasses is the number of classes above which scanning nodes is faster than Sample.
const maxSampledClasses = 64

// sampled is a feasible class of a sample.
type sampled struct {
	score int32
	nodes []uint64
}

// Sample equals a circular scan that starts at from and stops at enough feasible nodes. It returns
// the best node (the lowest of ties) or -1, and the start of the next search. It works on bit sets
// of classes; ok is false if there are too many classes, or nominated nodes.
func (f *Fleet) Sample(w *PodRequest, from int32, enough int) (node, next int32, ok bool) {
	if len(f.nominated) > 0 || !f.findSampled(w) {
		return -1, from, false
	}
	node, next = sampleClasses(f.sampled, int32(len(f.kindOf)), from, enough)
	return node, next, true
}

// sampleClasses samples n nodes, given their feasible classes.
func sampleClasses(classes []sampled, n, from int32, enough int) (node, next int32) {
	s := sampling{classes: classes, best: NotFeasible, node: -1, left: enough}
	if next = s.scan(from, n); s.left > 0 {
		if next = s.scan(0, from); s.left > 0 {
			next = from
		}
	}
	return s.node, next % n
}

// findSampled lists the classes that are feasible.
func (f *Fleet) findSampled(w *PodRequest) bool {
	live := f.groups.Live()
	if len(live) > maxSampledClasses {
		return false
	}
	f.sampled = f.sampled[:0]
	row := f.row(w.Shape)
	for _, class := range live {
		if score := f.scoreClass(row, w, class); score != NotFeasible {
			f.sampled = append(f.sampled, sampled{score, f.groups.Nodes(class)})
		}
	}
	return true
}

// sampling is the state of one Sample call.
type sampling struct {
	classes    []sampled
	best, node int32
	left       int // feasible nodes to be found
}

// scan visits the feasible nodes in [from, to) and returns where it stopped.
func (s *sampling) scan(from, to int32) int32 {
	for word := from >> 6; word<<6 < to && s.left > 0; word++ {
		mask := rangeMask(int(word), from, to)
		feasible := uint64(0)
		for i := range s.classes {
			feasible |= s.classes[i].nodes[word]
		}
		feasible &= mask
		if found := bits.OnesCount64(feasible); found < s.left {
			s.left -= found
		} else {
			last := nth(feasible, s.left)
			mask &= uint64(2)<<last - 1
			s.left, to = 0, word<<6+last+1
		}
		if feasible&mask != 0 {
			s.take(word, mask)
		}
	}
	return to
}

// take compares the nodes of a word.
func (s *sampling) take(word int32, mask uint64) {
	for i := range s.classes {
		c := &s.classes[i]
		nodes := c.nodes[word] & mask
		if nodes == 0 || c.score < s.best {
			continue
		}
		if node := word<<6 + int32(bits.TrailingZeros64(nodes)); c.score > s.best || node < s.node {
			s.best, s.node = c.score, node
		}
	}
}

// nth returns the position of a word's n-th set bit, counting n from 1.
func nth(word uint64, n int) int32 {
	for ; n > 1; n-- {
		word &= word - 1
	}
	return int32(bits.TrailingZeros64(word))
}
