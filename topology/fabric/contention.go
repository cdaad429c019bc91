package fabric

import (
	"math/bits"
	"slices"
)

// Contention is the fluid model of shared uplinks. A job sees each other job's traffic weighted by
// that job's duty cycle d, the fraction of its step spent communicating.
//
//	X_j = time of an all-reduce with the bandwidth term
//	      max( private, max over pools of V_j (kappa_j + sum over others of d_k kappa_k) / C )
//	d_k = X_k / step of k
//
// Solve iterates upwards to the least fixed point, with X in ns rounded up and d in 2^-32 rounded
// down. Updates are monotone, so the result is independent of their order and of history: an
// arrival continues from the current values, and a departure resets every job it could have slowed.
// Over the reals the fixed point is unique (Yates, IEEE JSAC 13(7), 1995).
//
// Pools that their jobs cannot saturate at private-link speed are skipped.
type Contention struct {
	fabric  *Fabric
	slotOf  []int32 // by job; -1 is not on the fabric
	members []member
	free    []int32
	pools   []pool

	round   uint32
	dirty   []int32 // pools whose load changed
	current []int32 // dirty pools of the current round
	touched []int32 // slots whose time may differ from the reported one
	changed []int32
	stack   []int32
}

// member is a job on the fabric.
type member struct {
	job      int32
	load     Load
	step     Step
	time     int64 // X
	duty     uint64
	level    int8
	reported int64 // time at the last Solve
	round    uint32
	touched  bool
	inStack  bool
}

// pool is the uplink of a domain. Its members are unordered.
type pool struct {
	members   []useRef
	kappa     int64  // of all members, in 1/kappaOne
	load      uint64 // sum of kappa x duty
	tight     uint64 // the largest tightness of a member
	contended bool
	dirty     bool
}

// useRef identifies a member's use of a pool.
type useRef struct {
	slot, use int32
}

// NewContention returns an idle fabric for job indices below jobs.
func NewContention(f *Fabric, jobs int) *Contention {
	c := &Contention{fabric: f, slotOf: make([]int32, jobs), pools: make([]pool, len(f.uplink))}
	for j := range c.slotOf {
		c.slotOf[j] = -1
	}
	return c
}

// Has reports whether a job is on the fabric.
func (c *Contention) Has(job int32) bool { return c.slotOf[job] >= 0 }

// AllReduce returns a job's communication time and bottleneck as of the last Solve.
func (c *Contention) AllReduce(job int32) Cost {
	m := &c.members[c.slotOf[job]]
	return Cost{m.time, m.level}
}

// Add puts a job on the fabric. The load is copied.
func (c *Contention) Add(job int32, l *Load, step Step) {
	slot := c.allocSlot()
	c.slotOf[job] = slot
	m := &c.members[slot]
	uses := append(m.load.uses[:0], l.uses...)
	*m = member{job: job, load: *l, step: step, reported: -1, round: m.round}
	m.load.uses = uses
	m.reset()
	c.touch(slot)
	for i := range uses {
		u := &uses[i]
		p := &c.pools[u.pool]
		u.at = int32(len(p.members))
		p.members = append(p.members, useRef{slot, int32(i)})
		p.kappa += int64(u.kappa)
		p.load += uint64(u.kappa) * m.duty
		p.tight = max(p.tight, u.tightness(l.private))
		if p.contended = p.canSaturate(); p.contended {
			c.markDirty(u.pool)
		}
	}
}

// Remove takes a job off the fabric.
func (c *Contention) Remove(job int32) {
	slot := c.slotOf[job]
	c.resetComponent(slot)
	m := &c.members[slot]
	for i := range m.load.uses {
		c.leave(&m.load.uses[i], m)
	}
	c.slotOf[job] = -1
	m.job = -1
	c.free = append(c.free, slot)
}

func (c *Contention) leave(u *use, m *member) {
	p := &c.pools[u.pool]
	last := len(p.members) - 1
	moved := p.members[last]
	p.members[u.at] = moved
	c.members[moved.slot].load.uses[moved.use].at = u.at
	p.members = p.members[:last]
	p.kappa -= int64(u.kappa)
	p.load -= uint64(u.kappa) * m.duty
	if u.tightness(m.load.private) == p.tight {
		p.tight = 0
		for _, o := range p.members {
			other := &c.members[o.slot]
			p.tight = max(p.tight, other.load.uses[o.use].tightness(other.load.private))
		}
	}
	p.contended = p.canSaturate()
}

// canSaturate reports whether several members can fill the pool at the speed of their private
// links.
func (p *pool) canSaturate() bool {
	hi, lo := bits.Mul64(uint64(p.kappa), p.tight)
	return len(p.members) > 1 && (hi > 0 || lo > fullDuty*kappaOne)
}

func (c *Contention) allocSlot() int32 {
	if n := len(c.free); n > 0 {
		slot := c.free[n-1]
		c.free = c.free[:n-1]
		return slot
	}
	c.members = append(c.members, member{})
	return int32(len(c.members) - 1)
}

// reset restores the member's uncontended time.
func (m *member) reset() {
	m.time, m.level = m.load.Idle.Nanos, m.load.Idle.Level
	m.duty = m.step.duty(m.time)
}

func (c *Contention) touch(slot int32) {
	if m := &c.members[slot]; !m.touched {
		m.touched = true
		c.touched = append(c.touched, slot)
	}
}

func (c *Contention) markDirty(pool int32) {
	if p := &c.pools[pool]; !p.dirty {
		p.dirty = true
		c.dirty = append(c.dirty, pool)
	}
}

// resetComponent resets every member connected to slot through pools that can saturate.
func (c *Contention) resetComponent(slot int32) {
	c.stack = append(c.stack[:0], slot)
	c.members[slot].inStack = true
	for next := 0; next < len(c.stack); next++ {
		m := &c.members[c.stack[next]]
		for i := range m.load.uses {
			if p := &c.pools[m.load.uses[i].pool]; p.contended {
				c.markDirty(m.load.uses[i].pool)
				c.stackMembers(p)
			}
		}
	}
	for _, s := range c.stack {
		m := &c.members[s]
		m.inStack = false
		c.touch(s)
		before := m.duty
		m.reset()
		c.updateLoads(m, before)
	}
}

func (c *Contention) stackMembers(p *pool) {
	for _, o := range p.members {
		if m := &c.members[o.slot]; !m.inStack {
			m.inStack = true
			c.stack = append(c.stack, o.slot)
		}
	}
}

// updateLoads applies a change of the member's duty cycle to its pools.
func (c *Contention) updateLoads(m *member, before uint64) {
	if m.duty == before {
		return
	}
	for i := range m.load.uses {
		u := &m.load.uses[i]
		c.pools[u.pool].load += uint64(u.kappa) * (m.duty - before) // modulo 2^64, also downwards
		if c.pools[u.pool].contended {
			c.markDirty(u.pool)
		}
	}
}

// Solve iterates to the least fixed point. It returns the present jobs whose time changed since the
// last call, in ascending order. The slice is reused.
func (c *Contention) Solve() []int32 {
	for len(c.dirty) > 0 {
		c.current, c.dirty = c.dirty, c.current[:0]
		c.round++
		for _, p := range c.current {
			c.pools[p].dirty = false
		}
		for _, p := range c.current {
			if c.pools[p].contended {
				c.visit(&c.pools[p])
			}
		}
	}
	return c.report()
}

// visit updates every member of a pool that was not updated in this round.
func (c *Contention) visit(p *pool) {
	for _, o := range p.members {
		m := &c.members[o.slot]
		if m.round == c.round {
			continue
		}
		m.round = c.round
		if t, level := c.timeOf(m); t > m.time {
			before := m.duty
			m.time, m.level = t, level
			m.duty = m.step.duty(t)
			c.touch(o.slot)
			c.updateLoads(m, before)
		}
	}
}

// timeOf returns X_j under the current duty cycles of the other jobs.
func (c *Contention) timeOf(m *member) (int64, int8) {
	bw, level := m.load.private, m.load.Idle.Level
	for i := range m.load.uses {
		u := &m.load.uses[i]
		p := &c.pools[u.pool]
		if !p.contended {
			continue
		}
		if t := u.crossing(p.load - uint64(u.kappa)*m.duty); t > bw {
			bw, level = t, c.fabric.levelOfDomain(u.pool)
		}
	}
	return m.load.timeOf(bw), level
}

// levelOfDomain is the topology level of a domain above the host.
func (f *Fabric) levelOfDomain(domain int32) int8 {
	level := int8(0)
	for f.cluster.LevelStart[level+1] <= domain {
		level++
	}
	return level
}

func (c *Contention) report() []int32 {
	c.changed = c.changed[:0]
	for _, slot := range c.touched {
		m := &c.members[slot]
		m.touched = false
		if m.job >= 0 && m.time != m.reported {
			m.reported = m.time
			c.changed = append(c.changed, m.job)
		}
	}
	c.touched = c.touched[:0]
	slices.Sort(c.changed)
	return c.changed
}
