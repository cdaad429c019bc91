package tas

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/workloads"
)

// chooseLevel (phase 2a) picks the starting domains. A preferred request moves up until one fits.
func (s *Search) chooseLevel() (level int32, ok bool) {
	for level = s.r.Level; ; level-- {
		s.poolLevel(level)
		if s.chooseOne() {
			return level, true
		}
		switch {
		case s.r.Mode == workloads.TopologyRequired:
			return level, s.fail(level, s.bestOfPool())
		case level == 0 || s.r.Mode != workloads.TopologyPreferred:
			return level, s.chooseMany(level)
		}
	}
}

// poolLevel fills the pool with the domains of a level, those that can host the leader first.
func (s *Search) poolLevel(level int32) {
	s.pool = s.appendLevel(s.pool[:0], level)
	s.sortForLeader(s.pool)
}

// chooseOne picks one domain that fits the whole request. LeastFreeCapacity takes the first that
// fits the slices; before 0.19 it ignores the leader.
func (s *Search) chooseOne() bool {
	if s.tail > 0 {
		return s.chooseOneWithTail()
	}
	need, leaders := s.need(), s.leaders()
	top := s.pool[0]
	if s.r.Algo == LeastFreeCapacity {
		for _, d := range s.pool {
			if s.st[d].slices >= need && !(s.r.Hosts && leaders > 0 && !s.holds(d, need, leaders)) {
				s.chosen = append(s.chosen, d)
				return true
			}
		}
	} else if s.holds(top, need, leaders) {
		top = s.tightest(s.pool, amount{need, leaders, s.size, true})
	}
	s.top = top
	if s.holds(top, need, leaders) {
		s.chosen = append(s.chosen, top)
		return true
	}
	return false
}

// holds reports whether a domain holds slices beside a leader.
func (s *Search) holds(d, slices, leaders int32) bool {
	return s.st[d].slicesL >= slices && s.st[d].leader >= leaders
}

// bestOfPool returns the slice count that a failed required request reports. With a leader it is
// that of the tightest domain beside the leader, even if the leader does not fit there.
func (s *Search) bestOfPool() int32 {
	if s.r.Algo == LeastFreeCapacity {
		return s.st[s.pool[len(s.pool)-1]].pods
	}
	return s.st[s.top].slices
}

// chooseMany picks several domains of the pool: first for the leader, then by capacity.
func (s *Search) chooseMany(level int32) bool {
	need, leaders := s.need(), s.leaders()
	left, taken := need, 0
	s.leaderFirst(s.pool, amount{need, leaders, s.size, true})
	for ; leaders > 0 && taken < len(s.pool) && s.st[s.pool[taken]].leader > 0; taken++ {
		d := s.pool[taken]
		if s.r.Algo == BestFit && s.st[d].slicesL >= left {
			d = s.tightest(s.pool[taken:], amount{left, leaders, s.size, true})
		}
		s.chosen = append(s.chosen, d)
		leaders -= s.st[d].leader
		left -= s.st[d].slicesL
	}
	if leaders > 0 {
		return s.fail(level, s.leaders()-leaders)
	}
	rest := s.pool[taken:]
	s.sortByCapacity(rest)
	for i := 0; left > 0 && i < len(rest); i++ {
		d := rest[i]
		if s.r.Stops && s.st[d].slices == 0 {
			break
		}
		if s.r.Algo == BestFit && s.st[d].slices >= left {
			d = s.tightest(rest[i:], amount{left, 0, s.size, true})
		}
		s.chosen = append(s.chosen, d)
		left -= s.st[d].slices
	}
	if left > 0 {
		return s.fail(level, need-left)
	}
	if s.tail > 0 && !s.widenForTail(rest) {
		return s.fail(level, need)
	}
	return true
}

// tightest returns the first domain with the least capacity that suffices beside any leader, or list[0] if
// none is tighter. Since 0.19 the leaders must fit too.
func (s *Search) tightest(list []int32, a amount) int32 {
	best, least := list[0], s.roomFor(list[0], a)
	for _, d := range list {
		if s.r.Hosts && s.st[d].leader < a.leaders {
			continue
		}
		if n := s.roomFor(d, a); n >= a.left && n < least {
			best, least = d, n
		}
	}
	return best
}

// sortForLeader orders by whether a leader fits, then by slices beside it, most first
// (least first for LeastFreeCapacity), then the fewest pods beside it, then by breakTie.
func (s *Search) sortForLeader(list []int32) {
	sign := s.sign()
	slices.SortStableFunc(list, func(a, b int32) int {
		x, y := &s.st[a], &s.st[b]
		switch {
		case x.leader != y.leader:
			return int(y.leader - x.leader)
		case x.slicesL != y.slicesL:
			return sign * (int(x.slicesL) - int(y.slicesL))
		case x.podsL != y.podsL:
			return int(x.podsL) - int(y.podsL)
		}
		return s.breakTie(a, b, x.leader > 0)
	})
}

// sortByCapacity orders by slices, descending (ascending for LeastFreeCapacity), then by fewest
// pods, then by breakTie. Below the slice level all slice counts are 0, so the fullest come first.
func (s *Search) sortByCapacity(list []int32) {
	s.sortByCapacityThen(list, func(a, b int32) int { return s.breakTie(a, b, false) })
}

func (s *Search) sortByCapacityThen(list []int32, tie func(a, b int32) int) {
	sign := s.sign()
	slices.SortStableFunc(list, func(a, b int32) int {
		x, y := &s.st[a], &s.st[b]
		switch {
		case x.slices != y.slices:
			return sign * (int(x.slices) - int(y.slices))
		case x.pods != y.pods:
			return int(x.pods) - int(y.pods)
		}
		return tie(a, b)
	})
}

// breakTie orders two domains of a level that have equal room. With Packs, the one whose parent has less room comes first, then
// the one whose grandparent has, and so on. The name decides last.
func (s *Search) breakTie(a, b int32, besideLeader bool) int {
	domains := s.cluster.Domains
	for p, q := domains[a].Parent, domains[b].Parent; s.r.Packs && p != q; p, q = domains[p].Parent, domains[q].Parent {
		x, y := &s.st[p], &s.st[q]
		order := cmp.Or(cmp.Compare(x.slices, y.slices), cmp.Compare(x.pods, y.pods))
		if besideLeader {
			order = cmp.Or(cmp.Compare(x.slicesL, y.slicesL), cmp.Compare(x.podsL, y.podsL))
		}
		if order != 0 {
			return order
		}
	}
	return s.byName(a, b)
}

func (s *Search) sign() int {
	if s.r.Algo == LeastFreeCapacity {
		return 1
	}
	return -1
}

func (s *Search) byName(a, b int32) int {
	return int(s.rank[a] - s.rank[b])
}

func (s *Search) appendLevel(list []int32, level int32) []int32 {
	for d, last := s.cluster.DomainsAt(level); d < last; d++ {
		list = append(list, d)
	}
	return list
}
