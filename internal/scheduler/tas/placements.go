package tas

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/workloads"
)

// Placement chooses domains for plain requests. Slices, leaders and balancing always use ByKueue.
type Placement uint8

// The placements. Only ByKueue mirrors upstream.
const (
	ByKueue Placement = iota
	RackAware
	FewestDomains
	SpreadOut
	KeepWhole
)

// PlacementNames are the names of the placements.
var PlacementNames = [...]string{"kueue", "rack-aware", "fewest-domains", "spread", "keep-whole"}

// PlaceBy is PlaceShape with a placement. whole, for KeepWhole, is each domain's capacity when
// empty. ByKueue and RackAware use the index; the others scan their starting level.
func (s *Search) PlaceBy(p Placement, r *Request, x *capacity.Index, shape capacity.Shape, whole []int32) bool {
	if p == ByKueue || !r.plain(s.leaf) {
		return s.PlaceShape(r, x, shape)
	}
	n := *r
	n.Packs = false
	if n.Mode == workloads.TopologyUnconstrained && p != FewestDomains {
		n.Level = max(0, s.leaf-1) // racks first, then hosts
	}
	if p == RackAware {
		n.Algo = LeastFreeCapacity
		return s.placePlain(&n, x, shape)
	}
	n.Algo = BestFit
	s.begin(&n)
	c := chooser{s, p, x.Counts(shape), whole}
	if p == SpreadOut {
		return c.spread(x, shape)
	}
	level, ok := c.start()
	if !ok {
		return s.failPlain(x, shape, level)
	}
	for ; level < s.leaf; level++ {
		c.poolBelow()
		c.choose()
	}
	s.readPlain(c.counts)
	return true
}

// chooser is one search with a placement.
type chooser struct {
	*Search
	by            Placement
	counts, whole []int32
}

// start is chooseLevel for a placement.
func (c *chooser) start() (level int32, ok bool) {
	for level = c.r.Level; ; level-- {
		c.poolWith(level)
		if d := c.single(c.pool, c.r.Count); d >= 0 {
			c.chosen = append(c.chosen[:0], d)
			return level, true
		}
		if c.r.Mode == workloads.TopologyRequired {
			return level, false
		}
		if level == 0 || c.r.Mode != workloads.TopologyPreferred {
			return level, c.choose()
		}
	}
}

// poolWith fills the pool with a level's domains that have capacity.
func (c *chooser) poolWith(level int32) {
	c.pool = c.pool[:0]
	first, last := c.cluster.DomainsAt(level)
	for d := first; d < last; d++ {
		if c.counts[d] > 0 {
			c.pool = append(c.pool, d)
		}
	}
}

// poolBelow fills the pool with the chosen domains' children that have capacity.
func (c *chooser) poolBelow() {
	c.poolChildren()
	c.pool = slices.DeleteFunc(c.pool, func(d int32) bool { return c.counts[d] <= 0 })
}

// single returns the tightest domain that fits need, or -1. KeepWhole prefers partly used ones.
func (c *chooser) single(list []int32, need int32) int32 {
	best := int32(-1)
	for _, d := range list {
		if c.counts[d] >= need && (best < 0 || c.tighter(d, best)) {
			best = d
		}
	}
	return best
}

func (c *chooser) tighter(a, b int32) bool {
	if x, y := c.intact(a), c.intact(b); x != y {
		return y
	}
	if c.counts[a] != c.counts[b] {
		return c.counts[a] < c.counts[b]
	}
	return c.rank[a] < c.rank[b]
}

// intact reports whether the placement is KeepWhole and the domain is empty.
func (c *chooser) intact(d int32) bool { return c.by == KeepWhole && c.counts[d] == c.whole[d] }

// choose takes domains of the pool for the whole count.
func (c *chooser) choose() bool {
	if c.by == FewestDomains {
		return c.chooseFewest()
	}
	return c.choosePartlyUsed()
}

// choosePartlyUsed takes partly used domains before empty ones, largest first, until one fits.
func (c *chooser) choosePartlyUsed() bool {
	slices.SortStableFunc(c.pool, func(a, b int32) int {
		if x, y := c.intact(a), c.intact(b); x != y {
			if x {
				return 1
			}
			return -1
		}
		return c.largestFirst(a, b)
	})
	c.chosen = c.chosen[:0]
	left := c.r.Count
	for i, d := range c.pool {
		if last := c.single(c.pool[i:], left); last >= 0 {
			c.chosen = append(c.chosen, last)
			return true
		}
		c.chosen = append(c.chosen, d)
		left -= c.counts[d]
	}
	return false
}

// chooseFewest takes the fewest domains, with the least spare capacity. Domains of equal capacity
// are interchangeable, so it considers only as many of them as it can need.
func (c *chooser) chooseFewest() bool {
	if d := c.single(c.pool, c.r.Count); d >= 0 {
		c.chosen = append(c.chosen[:0], d)
		return true
	}
	for _, d := range c.pool {
		n := c.counts[d]
		c.st[d] = domainState{pods: n, slices: n, podsL: n, slicesL: n}
	}
	e, fits := c.greedy()
	if !fits {
		return false
	}
	c.sortByCapacity(c.pool)
	kept, same := c.pool[:0], int32(0)
	for i, d := range c.pool {
		if same++; i == 0 || c.counts[d] != c.counts[kept[len(kept)-1]] {
			same = 1
		}
		if same <= e.domains {
			kept = append(kept, d)
		}
	}
	c.pool = kept
	if !c.cheapestSet(c.pool, false) {
		return false
	}
	slices.SortStableFunc(c.chosen, c.largestFirst) // only the last domain may stay partly empty
	return true
}

// spread distributes pods evenly at every level, within one domain if the request asks for that.
func (c *chooser) spread(x *capacity.Index, shape capacity.Shape) bool {
	level, ok := c.spreadFrom(x, shape)
	if !ok {
		return c.failPlain(x, shape, level)
	}
	for ; level < c.leaf; level++ {
		c.next = c.next[:0]
		for _, d := range c.chosen {
			c.pool = c.appendChildren(c.pool[:0], d)
			c.shareEvenly(c.st[d].pods)
		}
		c.swap()
	}
	c.readResult()
	return true
}

// spreadFrom picks the starting level and sets its shares.
func (c *chooser) spreadFrom(x *capacity.Index, shape capacity.Shape) (level int32, ok bool) {
	one := c.r.Mode == workloads.TopologyRequired || c.r.Mode == workloads.TopologyPreferred
	for level = c.r.Level; one; level-- {
		if d := x.Largest(shape, level); d >= 0 && c.counts[d] >= c.r.Count {
			c.st[d] = domainState{pods: c.r.Count}
			c.chosen = append(c.chosen[:0], d)
			return level, true
		}
		if c.r.Mode == workloads.TopologyRequired {
			return level, false
		}
		if level == 0 {
			break
		}
	}
	if x.Total(shape) < int64(c.r.Count) {
		return 0, false
	}
	c.poolWith(0)
	c.next = c.next[:0]
	c.shareEvenly(c.r.Count)
	c.swap()
	return 0, true
}

// shareEvenly splits n pods evenly over the pool. Remainders go to the largest domains.
func (c *chooser) shareEvenly(n int32) {
	slices.SortStableFunc(c.pool, func(a, b int32) int { return c.largestFirst(b, a) })
	for i, d := range c.pool { // smallest first, so that the excess passes to larger domains
		share := min(c.counts[d], n/int32(len(c.pool)-i))
		c.st[d] = domainState{pods: share}
		n -= share
		if share > 0 {
			c.next = append(c.next, d)
		}
	}
}

func (c *chooser) largestFirst(a, b int32) int {
	return cmp.Or(int(c.counts[b]-c.counts[a]), c.byName(a, b))
}
