package plugins

import (
	"math/bits"
	"slices"
)

// Groups partitions nodes into equivalence classes, so that a decision visits each class once. An
// empty class keeps its number until that is needed, which keeps cached results valid.
type Groups[K comparable] struct {
	ids     map[K]int32
	classes []group[K]
	ages    []uint32 // per class, grows when its number is given to another
	first   []int32  // per class, its lowest node
	sizes   []int32  // per class, its nodes
	live    []int32  // classes with nodes, in no order
	classOf []int32  // per node; -1 for none
	words   int
	idle    []int32 // ring of classes without nodes, oldest first
	oldest  int
	waiting int // in the ring
}

type group[K comparable] struct {
	key    K
	at     int32 // position in live
	inRing bool
	nodes  []uint64
}

// NewGroups returns Groups in which no node has a class yet.
func NewGroups[K comparable](nodes int) *Groups[K] {
	most := 2*nodes + 64 // at most nodes classes are live; the rest are cached
	return &Groups[K]{ids: map[K]int32{}, classOf: slices.Repeat([]int32{-1}, nodes), words: (nodes + 63) / 64,
		classes: make([]group[K], 0, most), ages: make([]uint32, most),
		sizes: make([]int32, most), first: make([]int32, most), idle: make([]int32, most)}
}

// Live returns the non-empty classes, unordered. The slice is valid until the next change.
func (g *Groups[K]) Live() []int32 { return g.live }

// Most returns the exclusive upper bound of class numbers.
func (g *Groups[K]) Most() int { return cap(g.classes) }

// Key returns the key of a class.
func (g *Groups[K]) Key(class int32) *K { return &g.classes[class].key }

// Age returns the generation of a class number. It is never 0.
func (g *Groups[K]) Age(class int32) uint32 { return g.ages[class] }

// Nodes returns the nodes of a class as a bit set, until the next change.
func (g *Groups[K]) Nodes(class int32) []uint64 { return g.classes[class].nodes }

// First and Size describe the nodes of a class that is alive; Of is a node's class or -1.
func (g *Groups[K]) First(class int32) int32 { return g.first[class] }
func (g *Groups[K]) Size(class int32) int32  { return g.sizes[class] }
func (g *Groups[K]) Of(node int32) int32     { return g.classOf[node] }

// File moves a node to the class of a key.
func (g *Groups[K]) File(node int32, key K) {
	class, known := g.ids[key]
	if known && class == g.classOf[node] {
		return
	}
	g.Drop(node)
	if !known {
		class = g.number(key)
	}
	c := &g.classes[class]
	if g.sizes[class] == 0 {
		c.at, g.first[class] = int32(len(g.live)), node
		g.live = append(g.live, class)
	}
	g.sizes[class]++
	g.first[class] = min(g.first[class], node)
	c.nodes[node>>6] |= 1 << (node & 63)
	g.classOf[node] = class
}

// Drop removes a node from its class.
func (g *Groups[K]) Drop(node int32) {
	class := g.classOf[node]
	if class < 0 {
		return
	}
	g.classOf[node] = -1
	c := &g.classes[class]
	c.nodes[node>>6] &^= 1 << (node & 63)
	if g.sizes[class]--; g.sizes[class] == 0 {
		g.retire(class)
		return
	}
	if g.first[class] == node {
		g.first[class] = c.after(node)
	}
}

// after returns the class's first node >= node, which must exist.
func (c *group[K]) after(node int32) int32 {
	word := int(node >> 6)
	w := c.nodes[word] &^ (1<<(node&63) - 1)
	for w == 0 {
		word++
		w = c.nodes[word]
	}
	return int32(word<<6 + bits.TrailingZeros64(w))
}

// retire removes an empty class from live.
func (g *Groups[K]) retire(class int32) {
	c := &g.classes[class]
	last := g.live[len(g.live)-1]
	g.live[c.at] = last
	g.classes[last].at = c.at
	g.live = g.live[:len(g.live)-1]
	if !c.inRing {
		c.inRing = true
		g.idle[(g.oldest+g.waiting)%len(g.idle)] = class
		g.waiting++
	}
}

// number allocates a class number: an unused one, or that of the class empty for longest.
func (g *Groups[K]) number(key K) int32 {
	if len(g.classes) < cap(g.classes) {
		class := int32(len(g.classes))
		g.classes = append(g.classes, group[K]{key: key, nodes: make([]uint64, g.words)})
		g.ids[key], g.ages[class] = class, 1
		return class
	}
	for {
		class := g.idle[g.oldest]
		g.oldest = (g.oldest + 1) % len(g.idle)
		g.waiting--
		c := &g.classes[class]
		c.inRing = false
		if g.sizes[class] > 0 {
			continue // in use again
		}
		delete(g.ids, c.key)
		c.key = key
		g.ages[class]++
		g.ids[key] = class
		return class
	}
}
