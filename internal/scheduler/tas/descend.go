package tas

// descend (phase 2b) distributes the pods from the chosen domains to the leaves. Above the slice
// level it pools the children of all chosen domains. Below it, and after balanced placement, each
// domain's pods stay in that domain. If a domain holds less than phase 1 counted, descend returns
// false and the result is incomplete.
func (s *Search) descend(level int32, balanced bool) bool {
	whole := amount{s.need(), s.leaders(), s.size, true}
	ok := s.takeFrom(s.chosen, whole)
	s.swap()
	for ; level < min(s.leaf, s.level) && !balanced; level++ {
		s.poolChildren()
		s.sortByCapacity(s.pool)
		ok = s.takeFrom(s.pool, whole) && ok
		s.swap()
	}
	for ; level < s.leaf; level++ {
		for _, d := range s.chosen {
			ok = s.shareOut(d, s.unitBelow(level)) && ok
		}
		s.swap()
	}
	return ok
}

// swap advances the chosen domains to the next level.
func (s *Search) swap() { s.chosen, s.next = s.next, s.chosen[:0] }

// poolChildren makes the children of all chosen domains the pool.
func (s *Search) poolChildren() {
	s.pool = s.pool[:0]
	for _, d := range s.chosen {
		s.pool = s.appendChildren(s.pool, d)
	}
}

func (s *Search) appendChildren(list []int32, d int32) []int32 {
	dom := &s.cluster.Domains[d]
	for c := dom.FirstChild; c < dom.LastChild; c++ {
		list = append(list, c)
	}
	return list
}

// unitBelow returns the slice size in which the domains of a level distribute their pods.
func (s *Search) unitBelow(level int32) int32 {
	if level < s.level {
		return s.size
	}
	return max(1, s.sizeAt[level+1])
}

// shareOut gives the pods of a domain to its children.
func (s *Search) shareOut(d, unit int32) bool {
	s.pool = s.appendChildren(s.pool[:0], d)
	s.sortByCapacity(s.pool)
	t := s.st[d]
	if unit == 1 {
		return s.takeFrom(s.pool, amount{t.pods, t.leader, 1, false})
	}
	for _, c := range s.pool {
		s.st[c].slices = s.st[c].pods / unit
		s.st[c].slicesL = s.st[c].podsL / unit
	}
	return s.takeFrom(s.pool, amount{t.pods / unit, t.leader, unit, true})
}

// amount is the remainder to place: slices of size pods, or single pods, and leaders.
type amount struct {
	left    int32
	leaders int32
	size    int32
	slices  bool
}

// takeFrom takes whole domains in order until one holds the rest (the tightest, for BestFit). It
// appends them to next and stores their counts in st. On failure it appends nothing.
func (s *Search) takeFrom(list []int32, a amount) bool {
	before := len(s.next)
	s.leaderFirst(list, a)
	if s.tail > 0 && a.slices {
		return s.takeWithTail(list, a)
	}
	for i := range list {
		done := false
		switch {
		case a.leaders > 0 && a.slices:
			done = s.takeSlicesWithLeader(list[i:], &a)
		case a.leaders > 0:
			done = s.takePodsWithLeader(list[i:], &a)
		case a.slices:
			done = s.takeSlices(list[i:], &a)
		default:
			done = s.takePods(list[i:], &a)
		}
		if done {
			return true
		}
	}
	s.next = s.next[:before]
	return false
}

// takeSlices takes slices from the first of the list.
func (s *Search) takeSlices(list []int32, a *amount) bool {
	d := list[0]
	if s.r.Algo == BestFit && s.st[d].slices >= a.left {
		d = s.tightestSlices(list, a.left, 0)
	}
	s.next = append(s.next, d)
	t := &s.st[d]
	t.leader = 0
	if t.slices >= a.left {
		t.slices, t.pods = a.left, a.left*a.size
		return true
	}
	t.pods = t.slices * a.size
	a.left -= t.slices
	return false
}

// takePods takes pods from the first of the list.
func (s *Search) takePods(list []int32, a *amount) bool {
	d := list[0]
	if s.r.Algo == BestFit && s.st[d].pods >= a.left {
		d = s.tightestPods(list, a.left, 0)
	}
	s.next = append(s.next, d)
	t := &s.st[d]
	t.leader = 0
	if t.pods >= a.left {
		t.pods = a.left
		return true
	}
	a.left -= t.pods
	return false
}
