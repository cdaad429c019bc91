package kubescheduler

import (
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// cells partitions the nodes that a pod may use into bit sets within which its terms and images
// see no difference. A search then evaluates one node per cell. There are as many cells as
// combinations of pod counts, which is far fewer than domains.
type cells struct {
	words int
	bits  []uint64 // cell after cell
	mask  []uint64
	left  []int32 // domains that partition has yet to mark
}

func (c *cells) len() int           { return len(c.bits) / c.words }
func (c *cells) get(i int) []uint64 { return c.bits[i*c.words:][:c.words] }

// first returns the lowest node of a cell.
func (c *cells) first(i int) int32 {
	at := slices.IndexFunc(c.get(i), func(word uint64) bool { return word != 0 })
	return int32(at<<6 + bits.TrailingZeros64(c.get(i)[at]))
}

// mark adds the nodes [first, last) to the mask.
func (c *cells) mark(first, last int32) {
	if first >= last {
		return
	}
	words, from := c.mask[first>>6:(last-1)>>6], ^uint64(0)<<(first&63)
	for i := range words {
		words[i] |= from
		from = ^uint64(0)
	}
	c.mask[(last-1)>>6] |= from & (^uint64(0) >> (-last & 63))
}

// split divides every cell that lies partly in the mask, and clears the mask.
func (c *cells) split() {
	for i := range c.len() {
		var inside, outside uint64
		for w, word := range c.get(i) {
			if inside, outside = inside|word&c.mask[w], outside|word&^c.mask[w]; inside != 0 && outside != 0 {
				c.bits = append(c.bits, c.mask...)
				old, added := c.get(i), c.get(c.len()-1)
				for w, marked := range added {
					old[w], added[w] = old[w]&^marked, old[w]&marked
				}
				break
			}
		}
	}
	clear(c.mask)
}

// partition computes the cells of a pod, as some of its counters and its image divide them.
func (k *binder) partition(v sim.View, pod int32, reads []ref, nodesWithImage []int32) {
	c, cluster := &k.cells, v.Cluster()
	from, to := span(v, pod)
	c.mark(from, to)
	c.bits = append(c.bits[:0], c.mask...)
	clear(c.mask)
	// A random tie is drawn among the first nodes of the cells, so each range needs its own.
	byRange := k.RandomTies && v.Within(pod) >= 0
	mark := func(first, last int32) {
		if !byRange {
			c.mark(first, last)
		} else if first < to && last > from {
			c.mark(from, first)
			c.split()
			c.mark(from, last)
			c.split()
		}
	}
	if byRange {
		for _, node := range nodesWithImage {
			mark(node, node+1)
		}
	} else if len(nodesWithImage) > 0 {
		k.markImage(v, pod, nodesWithImage, c.mask)
		c.split()
	}
	for _, r := range reads {
		y := k.counters.get(v.JobOf(pod), r)
		domains := cluster.Domains[cluster.LevelStart[y.level]:]
		for left := append(c.left[:0], y.touched...); len(left) > 0; c.split() {
			count, rest := y.count(left[0]), left[:0]
			for _, d := range left {
				if y.count(d) == count {
					mark(domains[d].First, domains[d].Last)
				} else {
					rest = append(rest, d)
				}
			}
			left, c.left = rest, rest
		}
	}
}

// scanCells covers all nodes that a pod may use, and lists those that can have the highest score.
func (k *binder) scanCells(v sim.View, pod int32, a *podTerms, nodesWithImage []int32) {
	var reads []ref
	if a != nil {
		reads = a.reads
	}
	k.partition(v, pod, reads, nodesWithImage)
	k.list, k.sampled = k.list[:0], false
	w := k.request(v, pod)
	k.fleet.Rank(w)
	for i := range k.cells.len() {
		if k.allows(v, pod, k.cells.first(i), a) {
			k.list = k.fleet.BestAmong(w, k.cells.get(i), k.list)
		}
	}
	k.scoreTerms(v, pod, a)
}

// allowedNodes returns the bit set of the nodes that pass a pod's terms, or nil if none is required.
// It overwrites the cells.
func (k *binder) allowedNodes(v sim.View, pod int32, a *podTerms) []uint64 {
	if a == nil || len(a.required) == 0 {
		return nil
	}
	k.partition(v, pod, a.required, nil)
	allowed := k.cells.get(0)
	if !k.allows(v, pod, k.cells.first(0), a) {
		clear(allowed)
	}
	for i := 1; i < k.cells.len(); i++ {
		if k.allows(v, pod, k.cells.first(i), a) {
			for w, word := range k.cells.get(i) {
				allowed[w] |= word
			}
		}
	}
	return allowed
}
