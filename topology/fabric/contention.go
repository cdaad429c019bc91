package fabric

import (
	"iter"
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
// With hashed routes, the sum in the brackets grows to that of the busiest link, which is an increasing and concave function of it.
// d is then rounded up to a multiple of 2^-10.
//
// Solve iterates upwards to the least fixed point, with X in ns rounded up and d in 2^-32 rounded
// down. Updates are monotone, so the result is independent of their order and of history: an
// arrival continues from the current values, and a departure resets the values derived from it.
// Over the reals the fixed point is unique (Yates, IEEE JSAC 13(7), 1995).
//
// Pools that their jobs cannot saturate at private-link speed are skipped. The others are solved
// in rounds, busiest first: a job's time is mostly set by its busiest pool and then only adds
// load to the others, so few pools are solved twice.
type Contention struct {
	fabric  *Fabric
	slotOf  []int32 // first member by job; -1 is not on the fabric
	members []member
	free    []int32
	pools   []pool

	dirty    poolHeap // pools whose load changed
	deferred poolHeap // those that wait for the next round
	round    int64    // counts the rounds of all calls of Solve
	rising   []rising
	terms    int64   // bandwidth terms computed so far, the measure of work
	touched  []int32 // slots whose time may differ from the reported one
	changed  []int32
	stack    []int32 // pools whose load has fallen since the last Solve
}

// member is one exchange of a job on the fabric.
type member struct {
	job      int32
	next     int32 // the job's next member, or -1
	load     Load
	step     Step
	time     int64 // X
	duty     uint64
	idleDuty uint64
	level    int8
	reported int64 // time at the last Solve
	touched  bool
}

// pool is the uplink of a domain. Its members are unordered.
type pool struct {
	members   []poolMember
	kappa     int64  // of all members, in 1/kappaOne
	load      uint64 // sum of kappa x duty
	tight     uint64 // the largest tightness of a member
	solved    uint64 // load when last solved, which orders the pools after a reset
	round     int64  // in which it was last solved
	visits    int32  // in that round
	jobs      int32
	isHashed  bool // some member has had hashed flows, so tight no longer matters
	raised    bool // some use has raised set
	contended bool
	dirty     bool
}

// poolMember is a use in the list of its pool.
type poolMember struct {
	useRef
	// harmless is a load of the pool up to which it is known not to slow the member at all. The solver then need not look at the member.
	harmless uint64
}

// useRef identifies a member's use of a pool.
type useRef struct {
	slot, use int32
}

// NewContention returns an idle fabric for job indices below jobs.
func NewContention(f *Fabric, jobs int) *Contention {
	return &Contention{fabric: f, slotOf: slices.Repeat([]int32{-1}, jobs), pools: make([]pool, len(f.uplink))}
}

// Has reports whether a job is on the fabric.
func (c *Contention) Has(job int32) bool { return c.slotOf[job] >= 0 }

// AllReduce returns a job's communication time and bottleneck as of the last Solve.
func (c *Contention) AllReduce(job int32) Cost {
	m := &c.members[c.slotOf[job]]
	return Cost{m.time, m.level}
}

// Costs appends what AllReduce returns for each load of a job, in the order of Add.
func (c *Contention) Costs(job int32, costs []Cost) []Cost {
	for slot := range c.slots(job) {
		costs = append(costs, Cost{c.members[slot].time, c.members[slot].level})
	}
	return costs
}

// Estimate is Costs for a job that was added since the last Solve. It takes the loads of the others as they are.
func (c *Contention) Estimate(job int32, costs []Cost) []Cost {
	for slot := range c.slots(job) {
		costs = append(costs, c.costNow(&c.members[slot]))
	}
	return costs
}

// slots yields the members of a job.
func (c *Contention) slots(job int32) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		for slot := c.slotOf[job]; slot >= 0 && yield(slot); {
			slot = c.members[slot].next
		}
	}
}

// Add puts a job on the fabric. The load is copied. A job with several exchanges is added once for
// each; they do not contend with one another.
func (c *Contention) Add(job int32, l *Load, step Step) {
	slot := c.allocSlot()
	link := &c.slotOf[job]
	for *link >= 0 {
		link = &c.members[*link].next
	}
	*link = slot
	m := &c.members[slot]
	uses := append(m.load.uses[:0], l.uses...)
	*m = member{job: job, next: -1, load: *l, step: step, reported: -1, level: l.Idle.Level}
	m.load.uses = uses
	m.setTime(l.Idle.Nanos)
	m.idleDuty = m.duty
	c.touch(slot)
	for i := range uses {
		u, ref := &uses[i], useRef{slot, int32(i)}
		p := &c.pools[u.pool]
		u.at, u.sibling = int32(len(p.members)), ref
		if other := c.useBy(job, p, slot); other != nil {
			u.sibling, other.sibling = other.sibling, ref
		} else {
			u.first = true
			p.jobs++
		}
		p.members = append(p.members, poolMember{useRef: ref})
		p.kappa += int64(u.kappa)
		p.load += uint64(u.kappa) * m.duty
		p.tight = max(p.tight, u.tightness(l.private))
		p.isHashed = p.isHashed || u.grain.flow > 0
		p.contended = p.canSaturate()
		c.markDirty(u.pool)
	}
}

// useBy returns a use of a pool by a member of the job that was added before slot, or nil.
func (c *Contention) useBy(job int32, p *pool, slot int32) *use {
	if c.slotOf[job] == slot {
		return nil
	}
	for _, o := range slices.Backward(p.members) {
		if m := &c.members[o.slot]; m.job == job {
			return &m.load.uses[o.use]
		}
	}
	return nil
}

// Remove takes a job off the fabric.
func (c *Contention) Remove(job int32) {
	for slot := range c.slots(job) {
		m := &c.members[slot]
		for i := range m.load.uses {
			c.leave(&m.load.uses[i], m)
			c.invalidate(m.load.uses[i].pool)
		}
		m.job = -1
		c.free = append(c.free, slot)
	}
	c.slotOf[job] = -1
}

func (c *Contention) leave(u *use, m *member) {
	p := &c.pools[u.pool]
	last := len(p.members) - 1
	moved := p.members[last]
	p.members[u.at] = moved
	c.members[moved.slot].load.uses[moved.use].at = u.at
	p.members = p.members[:last]
	if u.first {
		p.jobs--
	}
	p.solved -= min(p.solved, uint64(u.kappa)*m.duty)
	p.kappa -= int64(u.kappa)
	p.load -= uint64(u.kappa) * m.duty
	if !p.isHashed && u.tightness(m.load.private) == p.tight {
		p.tight = 0
		for _, o := range p.members {
			other := &c.members[o.slot]
			p.tight = max(p.tight, other.load.uses[o.use].tightness(other.load.private))
		}
	}
	p.contended = p.canSaturate()
}

// canSaturate reports whether several jobs can fill the pool at the speed of their private
// links. Hashed flows can fill one link of it at any load.
func (p *pool) canSaturate() bool {
	hi, lo := bits.Mul64(uint64(p.kappa), p.tight)
	return p.jobs > 1 && (p.isHashed || hi > 0 || lo > fullDuty*kappaOne)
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

// setTime sets X and the duty cycle.
func (m *member) setTime(t int64) {
	m.time = t
	m.duty = m.load.dutyAt(t, m.step)
}

func (c *Contention) touch(slot int32) {
	if m := &c.members[slot]; !m.touched {
		m.touched = true
		c.touched = append(c.touched, slot)
	}
}

func (c *Contention) report() []int32 {
	c.changed = c.changed[:0]
	for _, slot := range c.touched {
		m := &c.members[slot]
		m.touched = false
		if m.job >= 0 && m.time != m.reported {
			m.reported, m.level = m.time, c.costNow(m).Level
			c.changed = append(c.changed, m.job)
		}
	}
	c.touched = c.touched[:0]
	slices.Sort(c.changed)
	return slices.Compact(c.changed)
}
