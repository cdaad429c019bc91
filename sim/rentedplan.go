package sim

import (
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// reviewPhase says whether the controllers have tried the waiting jobs of this instant.
type reviewPhase uint8

const (
	beforeControllers reviewPhase = iota
	afterControllers
)

// A rentalPlan says which rented nodes the waiting jobs need. It places their pods on paper, in the
// order in which the jobs wait, and the policy then places them as it likes. rentedfit.go finds the room.
type rentalPlan struct {
	phase    reviewPhase
	claims   []nodeClaims // by node
	claimed  []int32      // the nodes whose claims are not zero
	offers   nodeOffers
	steps    int64     // the nodes and jobs that it has looked at
	bookings []booking // of the job that is being placed
	launches []int     // by pool: how many nodes to launch
	queues   []queuePlan
	touched  []int32 // the queues whose plans are not zero

	short     []bool // by pool: a job lacks more nodes than it has
	dueAt     int64  // when the next job that lacks room has waited for long enough, or Never
	undecided bool   // the policy has yet to try a job that lacks room
	blocked   bool   // a job cannot start even with rented nodes
	preempts  bool   // a job waits for its victims
	owned     bool   // the policy has yet to try a job that has room on owned nodes
}

// nodeClaims is what the waiting jobs want of a node.
type nodeClaims struct {
	listed  bool // in rentalPlan.claimed
	booked  topology.Resources
	kept    bool  // a job needs it
	partial bool  // that job lacks other nodes
	held    int64 // milli-GPU that such jobs have on it already
}

type queuePlan struct {
	listed   bool  // in rentalPlan.touched
	quota    int64 // milli-GPU that are left after the earlier jobs
	headroom int64 // likewise, of a limitingBinder
	blocked  bool  // an earlier job cannot start
}

// limitingBinder is a Binder that enforces quotas itself, on jobs that were admitted without any.
type limitingBinder interface {
	GPUHeadroom(queue int32) (milli int64)
}

// renter is what the pools keep of a job.
type renter struct {
	rents   bool // it has had pods on rented nodes
	listed  bool // in rentedPools.holders
	waits   bool
	since   int64 // of this wait, which a start ends
	refused bool  // when the policy was last asked, it had tried the job
	mayRent bool  // the last refusal was one that more nodes can end
}

// start ends a wait. If the job is interrupted, it may keep its nodes before the policy has tried it again.
func (r *renter) start() { r.waits, r.mayRent = false, true }

// maxShortJobs bounds the work of a review behind a long backlog. Later jobs get their turn as the
// earlier ones start.
const maxShortJobs = 32

func newRentalPlan(cfg *Config) rentalPlan {
	pools := len(rental.PoolsOf(cfg))
	return rentalPlan{claims: make([]nodeClaims, len(cfg.Cluster.Nodes)), queues: make([]queuePlan, len(cfg.Queues)),
		launches: make([]int, pools), short: make([]bool, pools), offers: nodeOffers{at: make([]int32, len(cfg.Cluster.Nodes))}, dueAt: Never}
}

// opensAll reports whether the policy should see all rented nodes. A job that cannot start may
// preempt pods on any of them, or reserve them. That waits for the jobs that can take owned nodes.
func (p *rentalPlan) opensAll() bool { return p.preempts || p.blocked && !p.owned }

func (p *rentalPlan) make(e *Engine, phase reviewPhase) {
	p.reset(phase)
	p.keepHeldNodes(e)
	p.offers.collect(e)
	p.steps += int64(len(p.offers.list))
	short := 0
	for _, list := range [...]*waitList{&e.unbound, &e.queued} {
		list.rewind()
		for w := list.next(allModels); w != nil && short < maxShortJobs; w = list.next(allModels) {
			p.steps++
			if p.addJob(e, w.job) {
				short++
			}
		}
	}
	p.undecided = p.undecided || p.blocked && p.owned
}

func (p *rentalPlan) reset(phase reviewPhase) {
	for _, node := range p.claimed {
		p.claims[node] = nodeClaims{}
	}
	for _, q := range p.touched {
		p.queues[q] = queuePlan{}
	}
	clear(p.launches)
	clear(p.short)
	p.phase, p.claimed, p.touched, p.dueAt = phase, p.claimed[:0], p.touched[:0], Never
	p.undecided, p.blocked, p.preempts, p.owned = false, false, false, false
}

func (p *rentalPlan) claim(node int32) *nodeClaims {
	c := &p.claims[node]
	if !c.listed {
		c.listed, p.claimed = true, append(p.claimed, node)
	}
	return c
}

// keepHeldNodes claims the rented nodes on which waiting jobs have pods, placeholders or assignments.
func (p *rentalPlan) keepHeldNodes(e *Engine) {
	r := &e.rented
	holders := r.holders[:0]
	for _, j := range r.holders {
		jb := &e.jobs[j]
		if jb.state != Admitted || jb.lane == nil {
			if e.live(j) {
				jb.renter.listed = false
			}
			continue
		}
		holders = append(holders, j)
		p.steps += int64(jb.slots)
		hold := func(node, set int32) {
			if r.isRented(node) && !jb.running {
				r.watch(node)
				p.claim(node).held += e.sets[set].request[topology.GPU]
			}
		}
		for id := jb.podBase; id < jb.podBase+jb.slots; id++ {
			switch pd := e.pods.At(id); {
			case pd.node >= 0:
				hold(pd.node, pd.set)
			case pd.assigned && pd.pin >= 0 && !pd.done:
				p.claim(pd.pin).kept = true
			}
		}
		for set := jb.setBase; set < jb.setBase+jb.sets; set++ {
			for _, placeholder := range e.sets[set].placeholders {
				hold(placeholder.node, set)
				p.claim(placeholder.node).kept = true
			}
		}
	}
	r.holders = holders
}

// addJob claims nodes for a waiting job. It reports whether the job looked for room in vain.
func (p *rentalPlan) addJob(e *Engine, j int32) (short bool) {
	jb := &e.jobs[j]
	queue := p.queueOf(e, jb.queue)

	// 1. More nodes do not help a job that lacks quota, or that its policy holds back.
	want := jb.request[topology.GPU]
	needsQuota := jb.state != Admitted && !jb.charged && !e.hasDefaultQuota(jb.queue)
	_, unbound := e.lacks(j)
	if needsQuota && want > queue.quota || unbound > max(0, queue.headroom) {
		p.blocked, queue.blocked = true, true
		return false
	}
	if p.phase == afterControllers {
		p.askPolicy(e, j, queue)
	}
	if jb.renter.refused && !jb.renter.mayRent {
		p.blocked, queue.blocked = true, true
		return false
	}
	if needsQuota {
		queue.quota -= want
	}
	queue.headroom -= unbound

	// 2. Look for room on owned nodes, then on launched ones, then on new ones.
	p.bookings = p.bookings[:0]
	complete := p.place(e, j, true)
	if complete && !p.booksRented(e) {
		p.owned = p.owned || !jb.renter.refused
		return false
	}
	p.undecided = p.undecided || !jb.renter.refused
	if complete {
		p.keepBooked(e, !p.booksOnlyReady(e))
		return false
	}

	// 3. The job stays short. It keeps what the pools that deliver node by node have for it.
	p.unbook(0)
	p.blocked, queue.blocked = true, true
	p.place(e, j, false)
	if p.booksRented(e) {
		p.keepBooked(e, true)
	} else {
		p.unbook(0)
	}
	suitsSome := false
	for i := range e.rented.pools {
		pool := &e.rented.pools[i]
		if !e.suits(j, pool) {
			continue
		}
		suitsSome, p.short[i] = true, true
		if at := jb.renter.since + pool.After; at > e.now && jb.renter.mayRent && pool.counted < pool.stock {
			p.dueAt = min(p.dueAt, at)
		}
	}
	return suitsSome
}

func (p *rentalPlan) queueOf(e *Engine, q int32) *queuePlan {
	queue := &p.queues[q]
	if !queue.listed {
		queue.listed, p.touched = true, append(p.touched, q)
		queue.quota, queue.headroom = e.gpuQuota(q, e.quota.Available), Never
		if b, ok := e.policy.Binder.(limitingBinder); ok && !e.hasDefaultQuota(q) {
			queue.headroom = b.GPUHeadroom(q)
		}
	}
	return queue
}

// gpuQuota sums an amount of a queue over its flavors, in milli-GPU. A quota without GPUs limits none.
func (e *Engine) gpuQuota(q int32, amount func(int32, quota.FR) int64) (milli int64) {
	if !e.quota.Lists(q, int(topology.GPU)) {
		return Never
	}
	for flavor := range int32(e.quota.Flavors()) {
		milli += amount(q, e.quota.Of(flavor, int(topology.GPU)))
	}
	return milli
}

// askPolicy learns whether more nodes can help a job. While an attempt is due, the last answer holds.
func (p *rentalPlan) askPolicy(e *Engine, j int32, queue *queuePlan) {
	jb := &e.jobs[j]
	var why Reason
	if jb.state == Admitted {
		why = e.whyUnbound(j)
	} else {
		why = e.whyQueued(j)
	}
	jb.renter.refused = why.refuses()
	switch why {
	case ReasonNone, ReasonLatency, ReasonBackoff:
	case ReasonGate:
		jb.renter.mayRent = false
	case ReasonPreemption:
		jb.renter.mayRent, p.preempts = false, true
	case ReasonOrder:
		jb.renter.mayRent = !queue.blocked
	case ReasonQuota:
		jb.renter.mayRent = e.quotaGrowsWithNodes(j, queue)
	default:
		jb.renter.mayRent = true
	}
}

// quotaGrowsWithNodes reports whether a job that is refused for its quota would get more with more nodes.
func (e *Engine) quotaGrowsWithNodes(j int32, queue *queuePlan) bool {
	jb := &e.jobs[j]
	_, want := e.lacks(j)
	isVolcano := e.policy.PodsAtOnce != nil
	if e.hasDefaultQuota(jb.queue) {
		_, limitsInBinder := e.policy.Binder.(limitingBinder)
		hitsSlurmLimit := e.cfg.Slurm != nil && !isVolcano && !limitsInBinder && want <= queue.quota
		return !hitsSlurmLimit
	}
	// Volcano gives a queue at most its share of the nodes that exist.
	bound := e.series.queues[jb.queue].present[BoundGPUs]
	return isVolcano && bound+want <= e.gpuQuota(jb.queue, e.quota.Potential)
}

func (p *rentalPlan) booksRented(e *Engine) bool {
	for _, b := range p.bookings {
		if e.rented.isRented(b.node) {
			return true
		}
	}
	return false
}

func (p *rentalPlan) booksOnlyReady(e *Engine) bool {
	for _, b := range p.bookings {
		if e.nodes.down[b.node] {
			return false
		}
	}
	return true
}

func (p *rentalPlan) keepBooked(e *Engine, partial bool) {
	for _, b := range p.bookings {
		if c := p.claim(b.node); e.rented.isRented(b.node) {
			c.kept, c.partial = true, c.partial || partial
		}
	}
}

// useOf returns what a node that has booted does under the plan.
func (p *rentalPlan) useOf(e *Engine, node int32) rental.Use {
	c, used := &p.claims[node], &e.nodes.planes[Physical].used[node]
	switch {
	case used[topology.GPU] > c.held:
		return rental.InUse
	case c.held > 0 || c.partial:
		return rental.PartialGang
	case used[topology.Pods] > 0:
		return rental.InUse
	}
	return rental.Idle
}
