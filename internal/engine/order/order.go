package order

import (
	"math"
	"slices"
)

// Key orders items: higher Priority first, then earlier Time, then lower Seq. Two items
// of one list must not have equal keys.
type Key struct {
	Priority int32
	Time     int64
	Seq      int64
}

// Less reports whether k comes before o.
func (k Key) Less(o Key) bool {
	if k.Priority != o.Priority {
		return k.Priority > o.Priority
	}
	if k.Time != o.Time {
		return k.Time < o.Time
	}
	return k.Seq < o.Seq
}

// Highest is the highest priority.
const Highest = math.MaxInt32

const levels = 8

// None stands for no item.
const None = -1

// tower holds the next node on each level. Node 0 is never used, and ends a level.
type tower [levels]int32

type node struct {
	key  Key
	next tower
	item int32
}

// Arena holds the links of items 0..n-1. An item can be in one list of the arena at a
// time.
type Arena struct {
	nodeOf []int32 // by item; 0 while the item is in no list
	nodes  []node
	free   int32 // first of the reusable nodes, which are linked on level 0
}

// NewArena makes room for n items, of which few are in lists at a time. The others take four bytes.
func NewArena(n int) *Arena {
	return &Arena{nodeOf: make([]int32, n), nodes: make([]node, 1, min(n, 1024)+1)}
}

// Grow makes room for one item more.
func (a *Arena) Grow() { a.nodeOf = append(a.nodeOf, 0) }

// Contains reports whether the item is in a list of the arena.
func (a *Arena) Contains(item int32) bool { return a.nodeOf[item] > 0 }

// Key returns the key of an item, which is zero while the item is in no list.
func (a *Arena) Key(item int32) Key { return a.nodes[a.nodeOf[item]].key }

func (a *Arena) take(item int32) (n int32) {
	switch {
	case a.Contains(item):
		panic("order: item inserted twice")
	case a.free != 0:
		n, a.free = a.free, a.nodes[a.free].next[0]
	default:
		a.makeRoom()
		n, a.nodes = int32(len(a.nodes)), append(a.nodes, node{})
	}
	a.nodeOf[item] = n
	return n
}

// makeRoom grows a long, full slice of nodes in a few large steps, up to a node for every item. The
// many small steps of append leave holes that exhaust a limited address space.
func (a *Arena) makeRoom() {
	const long, factor = 1 << 20, 4
	n := len(a.nodes)
	if n == cap(a.nodes) && n >= long {
		a.nodes = slices.Grow(a.nodes, min(factor*n, len(a.nodeOf)+1)-n)
	}
}

func (a *Arena) item(n int32) int32 {
	if n == 0 {
		return None
	}
	return a.nodes[n].item
}

// List is one sorted list over an arena.
type List struct {
	arena *Arena
	head  tower
	size  int
	top   int // levels in use
}

// NewList makes an empty list over the arena.
func NewList(a *Arena) List { return List{arena: a} }

// Len returns the number of items.
func (l *List) Len() int { return l.size }

// First returns the first item, or None.
func (l *List) First() int32 { return l.arena.item(l.head[0]) }

// FirstFrom returns the first item whose key does not come before k, or None.
func (l *List) FirstFrom(k Key) int32 {
	at := &l.head
	for lev := l.top - 1; lev >= 0; lev-- {
		at = l.arena.seek(at, lev, k)
	}
	return l.arena.item(at[0])
}

// Next returns the item after one of the list, or None.
func (l *List) Next(item int32) int32 {
	a := l.arena
	return a.item(a.nodes[a.nodeOf[item]].next[0])
}

// Insert adds an item that is in no list of the arena.
func (l *List) Insert(item int32, k Key) {
	a, h := l.arena, height(item)
	n := a.take(item)
	a.nodes[n].key, a.nodes[n].item = k, item
	l.size, l.top = l.size+1, max(l.top, h)
	at := &l.head
	for lev := l.top - 1; lev >= 0; lev-- {
		if at = a.seek(at, lev, k); lev < h {
			a.nodes[n].next[lev], at[lev] = at[lev], n
		}
	}
	if next := a.nodes[n].next[0]; next != 0 && a.nodes[next].key == k {
		panic("order: two items with one key")
	}
}

// Remove takes an item of this list out of it.
func (l *List) Remove(item int32) {
	a, n := l.arena, l.arena.nodeOf[item]
	if n == 0 {
		panic("order: item is in no list")
	}
	at := &l.head
	for lev := max(0, l.top-1); lev >= 0; lev-- {
		if at = a.seek(at, lev, a.nodes[n].key); at[lev] == n {
			at[lev] = a.nodes[n].next[lev]
		} else if lev == 0 {
			panic("order: item is in another list")
		}
	}
	for l.size--; l.top > 0 && l.head[l.top-1] == 0; {
		l.top--
	}
	a.nodeOf[item] = 0
	a.nodes[n].next[0], a.free = a.free, n
}

// seek walks a level to the last tower before k.
func (a *Arena) seek(at *tower, lev int, k Key) *tower {
	for n := at[lev]; n != 0 && a.nodes[n].key.Less(k); n = at[lev] {
		at = &a.nodes[n].next
	}
	return at
}

// height is random, from a mix of the item's bits. A quarter of the nodes of a low level reach the
// next, and an eighth of a high level's, so that the top level of ten million items is still short.
func height(item int32) int {
	const lowLevels = 3
	x := uint64(item+1) * 0x9e3779b97f4a7c15
	x ^= x >> 32
	h := 1
	for h <= lowLevels && x&3 == 0 {
		h++
		x >>= 2
	}
	for lowLevels < h && h < levels && x&7 == 0 {
		h++
		x >>= 3
	}
	return h
}
