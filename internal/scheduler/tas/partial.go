package tas

import "slices"

// With Preset.PartialSlices, the pods that fill no whole slice form a shorter one, the tail. Like the others, it must lie
// in one domain of the slice level. The search still counts whole slices, and asks how many a domain holds beside the tail.

// A burden is what a domain holds beside whole slices.
type burden uint8

const (
	withTail burden = 1 << iota
	withLeader
	numBurdens
)

// noRoom is the capacity of a domain for a burden that it cannot hold.
const noRoom = -1

// capacities are the whole slices that fit in a domain, by burden.
type capacities [numBurdens]int32

// join returns the capacities of two domains together. Each part of a burden goes where it costs least.
func (a capacities) join(b capacities) capacities {
	both := capacities{noRoom, noRoom, noRoom, noRoom}
	for ofA, inA := range a {
		for ofB, inB := range b {
			if ofA&ofB == 0 && inA != noRoom && inB != noRoom {
				both[ofA|ofB] = max(both[ofA|ofB], inA+inB)
			}
		}
	}
	return both
}

// noDomains is the capacities to which join adds the first domain.
var noDomains = capacities{0, noRoom, noRoom, noRoom}

// fillBeside counts the capacities of all domains from the slice level up. It follows fillCounts.
func (s *Search) fillBeside() {
	s.beside = slices.Grow(s.beside[:0], len(s.st))[:len(s.st)]
	besideTail := func(pods int32) int32 {
		if pods < s.tail {
			return noRoom
		}
		return (pods - s.tail) / s.size
	}
	for d, end := s.cluster.DomainsAt(s.level); d < end; d++ {
		t := &s.st[d]
		s.beside[d] = capacities{t.slices, besideTail(t.pods), noRoom, noRoom}
		if t.leader > 0 {
			s.beside[d][withLeader], s.beside[d][withLeader|withTail] = t.slicesL, besideTail(t.podsL)
		}
	}

	for level := s.level - 1; level >= 0; level-- {
		for d, end := s.cluster.DomainsAt(level); d < end; d++ {
			s.beside[d] = noDomains
			for c := s.child[d].first; c < s.child[d].last; c++ {
				s.beside[d] = s.beside[d].join(s.beside[c])
			}
		}
	}
}

func tailAnd(leaders int32) burden {
	if leaders > 0 {
		return withTail | withLeader
	}
	return withTail
}

// closest returns the domain that takes some whole slices, the tail and any leader, or -1. BestFit takes the one with the
// fewest slices beside those, and then with the fewest in all. LeastFreeCapacity takes the first.
func (s *Search) closest(list []int32, need, leaders int32) int32 {
	best, b := int32(-1), tailAnd(leaders)
	rank := func(d int32) []int32 { return []int32{s.beside[d][b], s.beside[d][b&^withTail]} }
	for _, d := range list {
		if s.beside[d][b] >= need && (best < 0 || s.r.Algo == BestFit && slices.Compare(rank(d), rank(best)) < 0) {
			best = d
		}
	}
	return best
}

// chooseOneWithTail is chooseOne. The pool is sorted by whole slices, so its first domain need not hold the tail.
func (s *Search) chooseOneWithTail() bool {
	s.top = s.pool[0]
	d := s.closest(s.pool, s.need(), s.leaders())
	if d >= 0 {
		s.chosen = append(s.chosen, d)
	}
	return d >= 0
}

// widenForTail adds a domain of a list to the chosen ones, unless one of those has room for the tail beside its slices.
func (s *Search) widenForTail(list []int32) bool {
	left, leaders := s.need(), s.leaders()
	for _, d := range s.chosen {
		b := tailAnd(leaders)
		assigned := min(left, s.beside[d][b&^withTail])
		if s.beside[d][b] >= assigned {
			return true
		}
		left, leaders = left-assigned, 0
	}

	d := s.firstUnused(list, s.chosen)
	if d >= 0 {
		s.chosen = append(s.chosen, d)
	}
	return d >= 0
}

// firstUnused returns the first domain of a list that is not among some others and holds the tail, or -1.
func (s *Search) firstUnused(list, used []int32) int32 {
	for _, d := range list {
		if s.beside[d][withTail] != noRoom && !slices.Contains(used, d) {
			return d
		}
	}
	return -1
}

// leaderFirstWithTail is leaderFirst. The leader and the tail compete for the same room, so both are counted together.
func (s *Search) leaderFirstWithTail(list []int32, need int32) {
	// after[i] has the domains behind the one at i.
	after := make([]capacities, len(list))
	rest := noDomains
	for i := len(list) - 1; i >= 0; i-- {
		after[i], rest = rest, rest.join(s.beside[list[i]])
	}

	before := noDomains
	for i, d := range list {
		others := before.join(after[i])
		others[withLeader], others[withLeader|withTail] = noRoom, noRoom
		if s.beside[d].join(others)[withLeader|withTail] >= need {
			copy(list[1:i+1], list[:i])
			list[0] = d
			return
		}
		before = before.join(s.beside[d])
	}
}

// takeWithTail is takeFrom for whole slices and the tail. The tail goes with the last slices if that takes no larger
// domain, or else into the first domain in use that has room, or else into an unused one.
func (s *Search) takeWithTail(list []int32, a amount) bool {
	before := len(s.next)
	host := int32(-1)
	for i := range list {
		if host < 0 && s.closeWithTail(list[i:], a) {
			return true
		}

		isDone := s.take(list[i:], &a)
		last := s.next[len(s.next)-1]
		if host < 0 && s.beside[last][tailAnd(s.st[last].leader)] >= s.st[last].pods/s.size {
			host = last
		}
		if !isDone {
			continue
		}

		if host >= 0 {
			s.st[host].pods += s.tail
			return true
		}
		if unused := s.firstUnused(list, s.next[before:]); unused >= 0 {
			s.assignWithTail(unused, 0, 0)
			return true
		}
		break
	}
	s.next = s.next[:before]
	return false
}

// closeWithTail gives all that is left to one domain, if that holds no more whole slices than the one which would
// take them without the tail.
func (s *Search) closeWithTail(list []int32, a amount) bool {
	whole := tailAnd(a.leaders) &^ withTail
	usual := list[0]
	if s.beside[usual][whole] < a.left {
		return false
	}
	if s.r.Algo == BestFit {
		usual = s.tightest(list, a)
	} else {
		list = list[:1]
	}

	d := s.closest(list, a.left, a.leaders)
	if d < 0 || s.beside[d][whole] > s.beside[usual][whole] {
		return false
	}
	s.assignWithTail(d, a.left, a.leaders)
	return true
}

func (s *Search) assignWithTail(d, slices, leaders int32) {
	s.next = append(s.next, d)
	t := &s.st[d]
	t.slices, t.leader, t.pods = slices, leaders, slices*s.size+s.tail
}

// moveTailLast puts the slots of the tail's domain at the end, so that the ranks of each slice stay in one domain.
func (s *Search) moveTailLast() {
	for i := 0; i < len(s.Slots); {
		first, domain := i, s.above(s.Slots[i].Leaf, s.level)
		var pods int32
		for ; i < len(s.Slots) && s.above(s.Slots[i].Leaf, s.level) == domain; i++ {
			pods += s.Slots[i].Count
		}
		if pods%s.size != 0 {
			s.Slots = append(s.Slots, s.Slots[first:i]...)
			s.Slots = slices.Delete(s.Slots, first, i)
			return
		}
	}
}
