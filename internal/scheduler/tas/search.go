package tas

import (
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Slot is a number of pods on one leaf. If leaves are hosts, leaf i is node i.
type Slot struct {
	Leaf  int32
	Count int32
}

// Search places one PodSet at a time. It reuses its buffers, and allocates only to grow them.
type Search struct {
	cluster *topology.Cluster
	leaf    int32 // lowest level of the topology

	child  []span  // by domain: its children
	rank   []int32 // by domain: its rank by name within its level
	byRank []int32 // by start of the level + rank: the domain

	rankAfter []int32 // by domain: the first rank after those of its children
	tied      []int32 // see nextTied

	r      Request
	size   int32                     // of the outermost slices
	level  int32                     // of the outermost slices
	tail   int32                     // pods of the partial slice, or 0
	beside []capacities              // by domain id; filled only with a tail
	sizeAt [topology.MaxLevels]int32 // of inner slices, by level; 0: none
	st     []domainState             // by domain id
	saved  []domainState             // backup of st during balanced placement
	top    int32                     // the best domain of the last level tried
	chosen []int32                   // domains that take part, at the level reached
	next   []int32                   // the same, of the level below
	pool   []int32                   // domains to choose from
	keys   []uint64                  // of the pool, in indexed.go
	dp     dpTable                   // of balanced placement

	Slots   []Slot  // result of the last successful Place, sorted by leaf name, but for a partial slice
	Leader  int32   // the leaf of the leader, or -1
	Failure Failure // why the last Place failed
}

// domainState holds a domain's capacity, and later its assignment. L means beside a leader.
type domainState struct {
	pods, slices   int32
	podsL, slicesL int32
	leader         int32
}

// Failure reports that only Fit of Want slices fit at Level. Contradiction means that phase 2
// placed less than phase 1 counted, which a leader can cause. Kueue then admits the Workload with
// the partial result in Slots, which may be empty.
type Failure struct {
	Fit, Want     int32
	Level         int32
	Contradiction bool
}

// NewSearch returns a Search for a topology whose lowest level is leaf: the host or above.
func NewSearch(c *topology.Cluster, leaf int32) *Search {
	n := c.LevelStart[leaf+1]
	s := &Search{cluster: c, leaf: leaf, st: make([]domainState, n), Leader: -1,
		child: make([]span, n), rank: make([]int32, n), byRank: make([]int32, n), rankAfter: make([]int32, n)}
	for i := range n {
		d := &c.Domains[i]
		s.child[i], s.rank[i] = span{d.FirstChild, d.LastChild}, d.NameRank
		s.byRank[c.LevelStart[d.Level]+d.NameRank] = i
		if d.Parent >= 0 {
			s.rankAfter[d.Parent] = max(s.rankAfter[d.Parent], d.NameRank+1)
		}
	}
	return s
}

// span is the children of a domain.
type span struct{ first, last int32 }

// LeafLevel returns the lowest level of the topology.
func (s *Search) LeafLevel() int32 { return s.leaf }

// Place reports whether all pods fit on the leaves. It sets Slots and Leader, or Failure.
func (s *Search) Place(r *Request, in *Leaves) bool {
	s.begin(r)
	s.fillCounts(in)
	if s.tail > 0 {
		s.fillBeside()
	}
	level, done := int32(0), false
	if r.Balanced && r.Mode == workloads.TopologyPreferred && s.tail == 0 { // Kueue balances only whole slices
		level, done = s.balance()
	}
	if !done {
		var ok bool
		if level, ok = s.chooseLevel(); !ok {
			return false
		}
	}
	kept := s.descend(level, done)
	s.readResult()
	if !kept {
		s.Failure = Failure{Fit: s.need(), Want: s.need(), Level: level, Contradiction: true}
	}
	return kept
}

// begin prepares the buffers for a request.
func (s *Search) begin(r *Request) {
	s.r = *r
	s.size, s.level, s.tail = r.sliceSize(), r.sliceLevel(s.leaf), r.tail()
	s.sizeAt = [topology.MaxLevels]int32{}
	for i := int32(1); i < r.NLayers; i++ {
		for l := r.Layers[i-1].Level + 1; l <= r.Layers[i].Level; l++ {
			s.sizeAt[l] = r.Layers[i].Size
		}
	}
	s.chosen, s.next = s.chosen[:0], s.next[:0]
	s.Slots, s.Leader = s.Slots[:0], -1
}

// leaders is the number of leaders asked for.
func (s *Search) leaders() int32 {
	if s.r.Leader {
		return 1
	}
	return 0
}

// need is the number of slices asked for.
func (s *Search) need() int32 { return s.r.Count / s.size }

// fail notes how many slices would have fit.
func (s *Search) fail(level, fit int32) bool {
	s.Failure = Failure{Fit: fit, Want: s.need() + min(1, s.tail), Level: level}
	return false
}

// readResult turns the chosen leaves into slots, in the order of their names.
func (s *Search) readResult() {
	base := s.cluster.LevelStart[s.leaf]
	for _, d := range s.chosen {
		if s.st[d].leader > 0 {
			s.Leader = d - base
		}
		if n := s.st[d].pods; n > 0 {
			s.Slots = append(s.Slots, Slot{Leaf: d - base, Count: n})
		}
	}
	s.sortSlots()
	if s.tail > 0 {
		s.moveTailLast()
	}
}

// Pods is the number of pods in Slots.
func (s *Search) Pods() int32 {
	var n int32
	for _, slot := range s.Slots {
		n += slot.Count
	}
	return n
}

// sortSlots orders the answer by the names of the leaves. Ranks of pods follow it.
func (s *Search) sortSlots() {
	base := s.cluster.LevelStart[s.leaf]
	slices.SortStableFunc(s.Slots, func(a, b Slot) int { return int(s.rank[base+a.Leaf] - s.rank[base+b.Leaf]) })
}
