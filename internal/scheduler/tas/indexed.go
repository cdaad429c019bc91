package tas

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/workloads"
)

// PlaceShape is Place for an indexed pod shape, with hosts as leaves. Plain requests are answered
// from the index. A request with Leader or Within needs Place.
func (s *Search) PlaceShape(r *Request, x *capacity.Index, shape capacity.Shape) bool {
	if r.plain(s.leaf) {
		return s.placePlain(r, x, shape)
	}
	leaves := Leaves{Pods: x.Counts(shape)[s.cluster.LevelStart[s.leaf]:]}
	return s.Place(r, &leaves)
}

// placePlain places a request without slices, leader or balancing, in the order of the index.
func (s *Search) placePlain(r *Request, x *capacity.Index, shape capacity.Shape) bool {
	s.begin(r)
	counts := x.Counts(shape)
	level, ok := s.plainLevel(x, shape, counts)
	if !ok {
		return false
	}
	for ; level < s.leaf; level++ {
		s.keyChildren(counts)
		s.takeKeys(level+1, counts)
	}
	s.readPlain(counts)
	return true
}

// plainLevel is chooseLevel with the order of the index.
func (s *Search) plainLevel(x *capacity.Index, shape capacity.Shape, counts []int32) (level int32, ok bool) {
	need := s.r.Count
	for level = s.r.Level; ; level-- {
		if d := x.Smallest(shape, level, need); d >= 0 {
			s.tied = s.tied[:0]
			s.chosen = append(s.chosen, s.nextTied(x, shape, d))
			return level, true
		}
		if s.r.Mode == workloads.TopologyRequired {
			return level, s.failPlain(x, shape, level)
		}
		if level == 0 || s.r.Mode != workloads.TopologyPreferred {
			break
		}
	}
	if x.Total(shape) < int64(need) {
		return level, s.failPlain(x, shape, level)
	}
	s.plainMany(x, shape, level, counts)
	return level, true
}

// failPlain notes how many pods would have fit: in one domain if one is required, else in all.
func (s *Search) failPlain(x *capacity.Index, shape capacity.Shape, level int32) bool {
	if s.r.Mode != workloads.TopologyRequired {
		return s.fail(level, int32(x.Total(shape)))
	}
	if d := x.Largest(shape, level); d >= 0 {
		return s.fail(level, x.Counts(shape)[d])
	}
	return s.fail(level, 0)
}

// plainMany takes whole domains in order until one holds the rest (the tightest, for BestFit). A
// domain tighter than the current one is still unused, because the walk descends.
func (s *Search) plainMany(x *capacity.Index, shape capacity.Shape, level int32, counts []int32) {
	walk, left := x.Descend(shape, level), s.r.Count
	if s.r.Algo == LeastFreeCapacity {
		walk = x.Ascend(shape, level)
	}
	s.tied = s.tied[:0]
	d, n := walk.Next()
	for ; n < left; d, n = walk.Next() {
		s.chosen = append(s.chosen, s.nextTied(x, shape, d))
		left -= n
	}
	if s.r.Algo == BestFit {
		if t := x.Smallest(shape, level, left); counts[t] < n {
			d, s.tied = t, s.tied[:0]
		}
	}
	s.chosen = append(s.chosen, s.nextTied(x, shape, d))
}

// nextTied is breakTie for the index, which orders domains with equal room by name. It is called for each of those domains in
// turn, and returns the domain that takes its place. Siblings have the same ancestors, so tied has only the next child of each
// parent, and the one that is taken stands first.
func (s *Search) nextTied(x *capacity.Index, shape capacity.Shape, byName int32) int32 {
	domains := s.cluster.Domains
	level := domains[byName].Level
	if !s.r.Packs || level == 0 {
		return byName
	}
	counts := x.Counts(shape)
	room, isNewParent := counts[byName], true
	if len(s.tied) > 0 {
		taken := s.tied[0]
		sibling := x.FirstWith(shape, level, room, s.rank[taken]+1)
		switch {
		case counts[taken] != room:
			s.tied = s.tied[:0]
		case sibling >= 0 && domains[sibling].Parent == domains[taken].Parent:
			s.tied[0], isNewParent = sibling, false
		default:
			s.tied = s.tied[:copy(s.tied, s.tied[1:])]
		}
	}
	if len(s.tied) == 0 {
		for d := byName; d >= 0; d = x.FirstWith(shape, level, room, s.rankAfter[domains[d].Parent]) {
			s.tied = append(s.tied, d)
		}
	}

	for i := 1; isNewParent && i < len(s.tied); i++ {
		d, best := s.tied[i], s.tied[0]
		p, q := domains[d].Parent, domains[best].Parent
		for p != q && counts[p] == counts[q] {
			p, q = domains[p].Parent, domains[q].Parent
		}
		if p != q && counts[p] < counts[q] || p == q && s.rank[d] < s.rank[best] {
			s.tied[0], s.tied[i] = d, best
		}
	}
	return s.tied[0]
}

// keyChildren lists the chosen domains' children with capacity, as sort keys: count, then name.
func (s *Search) keyChildren(counts []int32) {
	s.keys = s.keys[:0]
	for _, d := range s.chosen {
		span := s.child[d]
		for c := span.first; c < span.last; c++ {
			n := counts[c]
			if n == 0 {
				continue
			}
			if s.r.Algo == BestFit {
				n = -1 - n
			}
			s.keys = append(s.keys, uint64(uint32(n))<<32|uint64(uint32(s.rank[c])))
		}
	}
}

// takeKeys is takeFrom over keys. One pass usually finds a single domain that fits. Otherwise a
// heap sorts only the keys that are taken.
func (s *Search) takeKeys(level int32, counts []int32) {
	s.chosen = s.chosen[:0]
	left, best := s.r.Count, s.r.Algo == BestFit
	byRank := s.byRank[s.cluster.LevelStart[level]:]
	if best {
		if k, ok := tightestKey(s.keys, left); ok {
			s.chosen = append(s.chosen, byRank[uint32(k)])
			return
		}
	}
	heapify(s.keys)
	for left > 0 {
		k := s.keys[0]
		d := byRank[uint32(k)]
		if best && counts[d] >= left {
			k, _ = tightestKey(s.keys, left)
			d = byRank[uint32(k)]
		}
		s.chosen = append(s.chosen, d)
		left -= counts[d]
		s.keys = popKey(s.keys)
	}
}

// tightestKey returns the first key with the least count >= need. BestFit keys hold ^count.
func tightestKey(keys []uint64, need int32) (best uint64, ok bool) {
	limit := uint32(-1 - need)
	var avail uint32
	for _, k := range keys {
		n := uint32(k >> 32)
		if n > limit {
			continue
		}
		if !ok || n > avail || n == avail && uint32(k) < uint32(best) {
			best, avail, ok = k, n, true
		}
	}
	return best, ok
}

// heapify makes keys a heap with the smallest first.
func heapify(keys []uint64) {
	for i := len(keys)/2 - 1; i >= 0; i-- {
		siftDown(keys, i)
	}
}

func popKey(keys []uint64) []uint64 {
	last := len(keys) - 1
	keys[0] = keys[last]
	keys = keys[:last]
	if last > 0 {
		siftDown(keys, 0)
	}
	return keys
}

func siftDown(keys []uint64, i int) {
	k := keys[i]
	for {
		c := 2*i + 1
		if c >= len(keys) {
			break
		}
		if c+1 < len(keys) && keys[c+1] < keys[c] {
			c++
		}
		if keys[c] >= k {
			break
		}
		keys[i] = keys[c]
		i = c
	}
	keys[i] = k
}

// readPlain converts the chosen leaves to slots. Every leaf but the last is filled completely.
func (s *Search) readPlain(counts []int32) {
	base, left := s.cluster.LevelStart[s.leaf], s.r.Count
	s.keys = s.keys[:0]
	for i, d := range s.chosen {
		s.keys = append(s.keys, uint64(s.rank[d])<<32|uint64(i))
	}
	last := len(s.chosen) - 1
	for _, d := range s.chosen[:last] {
		left -= counts[d]
	}
	slices.Sort(s.keys)
	for _, k := range s.keys {
		d := s.chosen[uint32(k)]
		n := counts[d]
		if int(uint32(k)) == last {
			n = left
		}
		s.Slots = append(s.Slots, Slot{Leaf: d - base, Count: n})
	}
}
