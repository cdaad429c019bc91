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

// takeSlicesWithLeader is takeSlices while the leader is still unplaced.
func (s *Search) takeSlicesWithLeader(list []int32, a *amount) bool {
	d := list[0]
	if s.r.Algo == BestFit && s.holds(d, a.left, a.leaders) {
		d = s.tightestSlices(list, a.left, a.leaders)
	}
	s.next = append(s.next, d)
	t := &s.st[d]
	if s.holds(d, a.left, a.leaders) {
		t.slices, t.leader, t.pods = a.left, a.leaders, a.left*a.size
		return true
	}
	t.slicesL = min(t.slicesL, a.left)
	t.leader = min(t.leader, a.leaders)
	t.pods = t.slicesL * a.size
	a.leaders -= t.leader
	a.left -= t.slicesL
	return false
}

// takePodsWithLeader is the same for pods. It reproduces a bug of older Kueue versions: if the
// first child cannot hold all pods, they lose the leader and assign more pods than they count.
func (s *Search) takePodsWithLeader(list []int32, a *amount) bool {
	d := list[0]
	if s.r.Algo == BestFit && s.st[d].podsL >= a.left && s.st[d].leader >= a.leaders {
		d = s.tightestPods(list, a.left, a.leaders)
	}
	s.next = append(s.next, d)
	t := &s.st[d]
	if t.podsL >= a.left && t.leader >= a.leaders {
		t.leader, t.pods = a.leaders, a.left
		return true
	}
	if !s.r.Hosts {
		a.left -= t.podsL
		a.leaders -= t.leader
		t.podsL, t.leader = min(t.podsL, a.left), min(t.leader, a.leaders)
		return false
	}
	t.leader = min(t.leader, a.leaders)
	t.pods = min(t.podsL, a.left)
	a.leaders -= t.leader
	a.left -= t.pods
	return false
}
