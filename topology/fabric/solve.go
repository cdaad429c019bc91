package fabric

// visitsPerRound is how often Solve visits a pool before it lets all other dirty pools have their turn. Without a limit, a job
// that is scattered over many pools makes all busier ones converge again before each further one. With a single visit, the
// other pools are solved under loads that the busiest has yet to raise. The value affects only the speed, and was chosen
// on the works many-racks and contention-12500. A pool with hashed flows gets one visit, because no pool is then much busier than the rest.
const visitsPerRound = 3

// Solve iterates to the least fixed point. It returns the present jobs whose time changed since the
// last call, in ascending order. The slice is reused.
func (c *Contention) Solve() []int32 {
	c.resetRaised()
	for len(c.dirty) > 0 {
		c.solvePool(c.dirty.pop())

		if len(c.dirty) == 0 {
			c.round++
			c.dirty, c.deferred = c.deferred, c.dirty
		}
	}
	return c.report()
}

// solvePool raises the times of a pool's members until they agree with its load.
func (c *Contention) solvePool(id int32) {
	p := &c.pools[id]
	if p.round != c.round {
		p.round = c.round
		p.visits = 0
	}
	p.visits++

	for p.contended && c.findRising(p) {
		before := p.load
		c.raise(id)
		if p.load == before { // no other member can rise then
			break
		}
	}
	p.dirty, p.solved = false, p.load
}

// rising is a member that the pool being solved slows down.
type rising struct {
	*member
	use    *use
	before uint64 // the duty cycle that its other pools know
}

// findRising lists the members whose time is too short for the pool's load, and reports any.
func (c *Contention) findRising(p *pool) bool {
	c.rising = c.rising[:0]
	for i := range p.members {
		o := &p.members[i]
		if p.load <= o.harmless {
			continue
		}
		m := &c.members[o.slot]
		u := &m.load.uses[o.use]
		others := c.loadOfOthers(m, u, p)
		switch t := m.load.timeOf(c.termUnder(m, u, others)); {
		case t > m.time:
			u.raised, p.raised = true, true
			c.touch(o.slot)
			c.rising = append(c.rising, rising{m, u, m.duty})
		case t == m.load.Idle.Nanos: // the member's own load never falls below the idle one
			o.harmless = max(o.harmless, others+uint64(u.kappa)*m.idleDuty)
		}
	}
	return len(c.rising) > 0
}

// raise brings the rising members to their fixed point on one pool, and only then updates their
// other pools.
func (c *Contention) raise(id int32) {
	p := &c.pools[id]
	for again := true; again; {
		again = false
		for _, m := range c.rising {
			if t := m.load.timeOf(c.term(m.member, m.use, p)); t > m.time {
				before := m.duty
				m.setTime(t)
				p.load += uint64(m.use.kappa) * (m.duty - before)
				again = again || m.duty != before && len(c.rising) > 1 // a member's own duty does not change its term
			}
		}
	}
	for _, m := range c.rising {
		for i := range m.load.uses {
			if u := &m.load.uses[i]; u.pool != id && m.duty != m.before {
				c.pools[u.pool].load += uint64(u.kappa) * (m.duty - m.before)
				c.markDirty(u.pool)
			}
		}
	}
}

// term returns a member's bandwidth term in ns on one pool, under the other jobs' duty cycles.
func (c *Contention) term(m *member, u *use, p *pool) int64 {
	return c.termUnder(m, u, c.loadOfOthers(m, u, p))
}

func (c *Contention) termUnder(m *member, u *use, others uint64) int64 {
	c.terms++
	return max(m.load.private, u.crossing(others))
}

// loadOfOthers returns the load of a pool without that of a member's job.
func (c *Contention) loadOfOthers(m *member, u *use, p *pool) uint64 {
	others := p.load - uint64(u.kappa)*m.duty
	for ref := u.sibling; &c.members[ref.slot] != m; {
		sibling := &c.members[ref.slot]
		at := &sibling.load.uses[ref.use]
		others -= uint64(at.kappa) * sibling.duty
		ref = at.sibling
	}
	return others
}

// costNow returns a member's time and bottleneck under the present loads.
func (c *Contention) costNow(m *member) Cost {
	bw, worst := m.load.private, int32(-1)
	for i := range m.load.uses {
		u := &m.load.uses[i]
		if p := &c.pools[u.pool]; p.contended {
			if t := c.term(m, u, p); t > bw {
				bw, worst = t, u.pool
			}
		}
	}
	if t := m.load.timeOf(bw); worst >= 0 && t > m.load.Idle.Nanos {
		return Cost{t, int8(c.fabric.cluster.Domains[worst].Level)}
	}
	return m.load.Idle
}

// invalidate notes that a pool's load has fallen, so that the times that it raised may be too long.
func (c *Contention) invalidate(id int32) {
	if p := &c.pools[id]; p.raised {
		p.raised = false
		c.stack = append(c.stack, id)
	}
}

// resetRaised restores the idle time of each member that an invalid pool has raised, which
// invalidates its other pools. All remaining times derive from loads that still hold, so none lies
// above the least fixed point.
func (c *Contention) resetRaised() {
	for next := 0; next < len(c.stack); next++ {
		for _, o := range c.pools[c.stack[next]].members {
			m := &c.members[o.slot]
			if !m.load.uses[o.use].raised {
				continue
			}
			before := m.duty
			m.time, m.duty = m.load.Idle.Nanos, m.idleDuty
			c.touch(o.slot)
			for i := range m.load.uses {
				u := &m.load.uses[i]
				u.raised = false
				c.pools[u.pool].load -= uint64(u.kappa) * (before - m.duty)
				c.markDirty(u.pool)
				c.invalidate(u.pool)
			}
		}
	}
	c.stack = c.stack[:0]
}

func (c *Contention) markDirty(id int32) {
	if p := &c.pools[id]; p.contended && !p.dirty {
		c.enqueue(id)
	}
}

func (c *Contention) enqueue(id int32) {
	p := &c.pools[id]
	p.dirty = true

	heap := &c.dirty
	hasUsedItsVisits := p.round == c.round && (p.visits == visitsPerRound || p.isHashed && p.visits > 0)
	if hasUsedItsVisits {
		heap = &c.deferred
	}
	heap.push(dirtyPool{float64(max(p.load, p.solved)) / c.fabric.uplink[id], id})
}

// dirtyPool is a pool with its load per bandwidth. The order affects only the solver's speed.
type dirtyPool struct {
	busy float64
	id   int32
}

// poolHeap has the busiest pool first. container/heap would allocate for each push.
type poolHeap []dirtyPool

func (h *poolHeap) push(p dirtyPool) {
	*h = append(*h, p)
	list, i := *h, len(*h)-1
	for ; i > 0 && list[(i-1)/2].busy < p.busy; i = (i - 1) / 2 {
		list[i] = list[(i-1)/2]
	}
	list[i] = p
}

func (h *poolHeap) pop() int32 {
	list, n := *h, len(*h)-1
	top, last, i := list[0].id, list[n], 0
	for child := 1; child < n; child = 2*i + 1 {
		if child+1 < n && list[child+1].busy > list[child].busy {
			child++
		}
		if list[child].busy <= last.busy {
			break
		}
		list[i], i = list[child], child
	}
	list[i], *h = last, list[:n]
	return top
}
