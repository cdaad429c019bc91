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
		s.sortByCapacityThen(s.pool, s.byName) // the ancestors are chosen already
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
		if s.take(list[i:], &a) {
			return true
		}
	}
	s.next = s.next[:before]
	return false
}

// take takes from the first of the list, or from the tightest that holds all the rest. It reports whether nothing is left.
func (s *Search) take(list []int32, a *amount) bool {
	holdsRest := func(d int32) bool { return s.roomFor(d, *a) >= a.left && s.st[d].leader >= a.leaders }
	d := list[0]
	if s.r.Algo == BestFit && holdsRest(d) {
		d = s.tightest(list, *a)
	}
	s.next = append(s.next, d)
	t := &s.st[d]
	if holdsRest(d) {
		t.leader, t.pods = a.leaders, a.left*a.size
		if a.slices {
			t.slices = a.left
		}
		return true
	}
	if a.leaders > 0 && !a.slices && !s.r.Hosts {
		// A bug of older Kueue versions: they lose the leader, and assign more pods than they count.
		a.left -= t.podsL
		a.leaders -= t.leader
		t.podsL, t.leader = min(t.podsL, a.left), min(t.leader, a.leaders)
		return false
	}
	taken := min(s.roomFor(d, *a), a.left)
	if a.leaders > 0 && a.slices {
		t.slicesL = taken
	}
	t.leader, t.pods = min(t.leader, a.leaders), taken*a.size
	a.leaders -= t.leader
	a.left -= taken
	return false
}

// roomFor returns a domain's capacity in the unit of an amount, beside its leader if it has one.
func (s *Search) roomFor(d int32, a amount) int32 {
	avail, beside := s.capacityOf(d, a.slices)
	if a.leaders > 0 {
		return beside
	}
	return avail
}
