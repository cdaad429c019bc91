package tas

// leaderFirst moves to the front the first domain that can host the leader within the spare
// capacity, as Kueue does since 0.19. Phase 1 assumed the cheapest child, so one exists.
func (s *Search) leaderFirst(list []int32, a amount) {
	if !s.r.Hosts || a.leaders == 0 {
		return
	}
	if s.tail > 0 && a.slices {
		s.leaderFirstWithTail(list, a.left)
		return
	}
	spare := -a.left
	for _, d := range list {
		avail, _ := s.capacityOf(d, a.slices)
		spare += avail
	}
	for i, d := range list {
		if avail, beside := s.capacityOf(d, a.slices); s.st[d].leader < a.leaders || avail-beside > spare {
			continue
		}
		copy(list[1:i+1], list[:i])
		list[0] = d
		return
	}
}

// capacityOf returns a domain's capacity in slices or pods, alone and beside a leader.
func (s *Search) capacityOf(d int32, slices bool) (avail, beside int32) {
	if t := &s.st[d]; slices {
		return t.slices, t.slicesL
	}
	return s.st[d].pods, s.st[d].podsL
}
