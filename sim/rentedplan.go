package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/rental"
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
	phase     reviewPhase
	claims    []nodeClaims // by node
	claimed   []int32      // the nodes whose claims may not be zero
	queues    []queuePlan
	open      openNodes
	scarce    scarceRoom
	bookings  []booking // of the job that is being placed
	needsRack bool      // it must have some of its pods in one rack

	asked    []askedJob
	outdated bool // by a change that calls for no review of its own

	dueAt       int64 // when the next job that lacks room has waited for long enough, or Never
	undecided   bool  // the policy has yet to try a job that lacks room
	blocked     bool  // a job cannot start even with rented nodes
	awaitsUsage bool  // a job lacks headroom, but the Binder's usage may be out of date
	reserved    bool  // such a job has reserved nodes
	preempts    bool  // a job waits for its victims
	owned       bool  // the policy has yet to try a job that has room on owned nodes
}

// askedJob is a job whose place in a plan depends on why its policy lets it wait.
type askedJob struct {
	job      int32
	isBehind bool // an earlier job of its queue cannot start
	outcome  planOutcome
}

type planOutcome uint8

const (
	heldBack       planOutcome = iota
	hasRoomAlready             // in its topology assignment
	fitsOwned
	needsPool
)

// nodeClaims is what the waiting jobs want of a node.
type nodeClaims struct {
	booked  topology.Resources
	kept    bool  // a job needs it
	partial bool  // that job lacks other nodes
	held    int64 // milli-GPU that such jobs have on it already
}

// renter is what the pools keep of a job.
type renter struct {
	rents   bool // it has had pods on rented nodes
	listed  bool // in rentedPools.holders
	waits   bool
	since   int64 // of this wait, which a start ends
	refused bool  // when the policy was last asked, it had tried the job
	mayRent bool  // the last refusal was one that more nodes can end

	needsNoAtomic bool // the last plan had room for it outside the atomic pools
}

// start ends a wait. If the job is interrupted, it may keep its nodes before the policy has tried it again.
func (r *renter) start() { r.waits, r.mayRent = false, true }

func (r *renter) isHeldBack() bool { return r.refused && !r.mayRent }

// maxShortJobs bounds the work of a review behind a long backlog. Later jobs get their turn as the
// earlier ones start.
const maxShortJobs = 32

func newRentalPlan(cfg *Config) rentalPlan {
	return rentalPlan{claims: make([]nodeClaims, len(cfg.Cluster.Nodes)), queues: make([]queuePlan, len(cfg.Queues)), dueAt: Never}
}

// opensAll reports whether the policy should see all rented nodes. A job that cannot start may
// preempt pods on any of them, or reserve them. That waits for the jobs that can take owned nodes.
func (p *rentalPlan) opensAll() bool { return p.preempts || p.blocked && !p.owned }

func (p *rentalPlan) make(e *Engine, phase reviewPhase) {
	p.reset(e, phase)
	e.rented.stale, p.outdated, p.asked = false, false, p.asked[:0]
	p.keepHeldNodes(e)
	p.bookIdleReservations(e)
	p.open.isKnown = false
	short := 0
	for _, list := range [...]*waitList{&e.unbound, &e.queued} {
		list.rewind()
		for w := list.next(allModels); w != nil && short < maxShortJobs; w = list.next(allModels) {
			if p.addJob(e, w.job) {
				short++
			}
		}
	}
	p.noteUntried(e)
}

// stillHolds reports whether a new plan after the controllers would equal this one. Most instants change neither a
// node nor an answer of the policy, and asking costs far less than placing.
func (p *rentalPlan) stillHolds(e *Engine) bool {
	if e.rented.stale || p.outdated {
		return false
	}
	p.phase, p.preempts = afterControllers, false
	for _, a := range p.asked {
		jb := &e.jobs[a.job]
		if jb.lane == nil && a.outcome != hasRoomAlready {
			return false
		}
		if jb.lane == nil {
			continue
		}
		mayRent := jb.renter.mayRent
		p.askPolicy(e, a)
		if jb.renter.mayRent != mayRent || jb.renter.isHeldBack() != (a.outcome == heldBack) {
			return false
		}
	}
	p.noteUntried(e)
	return true
}

// noteUntried records whether the policy has yet to try some of the jobs.
func (p *rentalPlan) noteUntried(e *Engine) {
	p.owned, p.undecided = false, p.awaitsUsage
	for _, a := range p.asked {
		switch jb := &e.jobs[a.job]; {
		case jb.lane == nil || jb.renter.refused:
		case a.outcome == needsPool:
			p.undecided = true
		default:
			p.owned = true
		}
	}
	p.undecided = p.undecided || p.blocked && p.owned
}

func (p *rentalPlan) reset(e *Engine, phase reviewPhase) {
	for _, node := range p.claimed {
		p.claims[node] = nodeClaims{}
	}
	for i := range e.rented.pools {
		e.rented.pools[i].resetPlan()
	}
	clear(p.queues)
	p.scarce = scarceRoom{p.scarce.lists[:0], p.scarce.visited[:0]}
	p.phase, p.claimed, p.dueAt = phase, p.claimed[:0], Never
	p.awaitsUsage, p.blocked, p.preempts = false, false, false
}

func (p *rentalPlan) claim(node int32) *nodeClaims {
	p.claimed = append(p.claimed, node)
	return &p.claims[node]
}

// keep claims a node, if it is rented and has booted. Its pool counts those that have not.
func (p *rentalPlan) keep(e *Engine, node int32) (isKept bool) {
	if isKept = e.rented.isRented(node) && !e.nodes.down[node]; isKept {
		p.claim(node).kept = true
		e.rented.watch(node)
	}
	return isKept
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
				p.keep(e, pd.pin)
			}
		}
		for set := jb.setBase; set < jb.setBase+jb.sets; set++ {
			for _, placeholder := range e.sets[set].placeholders {
				hold(placeholder.node, set)
				p.keep(e, placeholder.node)
			}
		}
	}
	r.holders = holders
}

// addJob claims nodes for a waiting job. It reports whether the job looked for room in vain.
func (p *rentalPlan) addJob(e *Engine, j int32) (short bool) {
	job, queue := &e.jobs[j].renter, p.queueOf(e, e.jobs[j].queue)

	// 1. More nodes do not help a job that lacks quota, or that its policy holds back.
	if !p.onlyLacksRoom(e, j, queue) {
		p.blocked, queue.blocked = true, true
		return false
	}

	// 2. Look for room on owned nodes, then on launched ones, then on new ones.
	p.bookings, p.needsRack = p.bookings[:0], false
	complete := p.place(e, j, true)
	isAtomic := func(b booking) bool { return e.rented.isRented(b.node) && e.rented.nodes[b.node].pool.Atomic }
	job.needsNoAtomic = complete && !slices.ContainsFunc(p.bookings, isAtomic)
	outcome := &p.asked[len(p.asked)-1].outcome
	if complete && !p.booksRented(e) {
		*outcome = fitsOwned
		if len(p.bookings) == 0 {
			*outcome = hasRoomAlready
		}
		queue.charge(e, j)
		return false
	}
	*outcome = needsPool
	if complete {
		lacksNodes := slices.ContainsFunc(p.bookings, func(b booking) bool { return e.nodes.down[b.node] })
		p.keepBooked(e, lacksNodes)
		queue.charge(e, j)
		return false
	}

	// 3. The job stays short. It keeps what the pools that deliver node by node have for it.
	p.unbook(0)
	p.blocked, queue.blocked = true, true
	if p.mayGetSomeNodes(e, j) {
		p.place(e, j, false)
	}
	if p.booksRented(e) {
		p.keepBooked(e, true)
		queue.charge(e, j)
	} else {
		p.unbook(0)
	}

	// 4. It waits for the pools that suit it: for their stock, or until it has waited for long enough.
	for i := range e.rented.pools {
		pool := &e.rented.pools[i]
		if !e.suits(j, pool) {
			continue
		}
		short, pool.short = true, true
		pool.awaitsRack = pool.awaitsRack || p.needsRack && len(pool.racks) > 1
		if at := job.since + pool.After; at > e.now && job.mayRent && pool.counted < pool.stock {
			p.dueAt = min(p.dueAt, at)
		}
	}
	return short
}

// onlyLacksRoom reports whether nothing but room can keep a job from starting.
func (p *rentalPlan) onlyLacksRoom(e *Engine, j int32, queue *queuePlan) bool {
	jb := &e.jobs[j]
	if jb.quotaToReserve() > queue.quota && e.fewestUnplacedGPUs(j) > queue.quota {
		return false
	}
	if queue.lacksHeadroom(e, j) {
		p.awaitsUsage = e.policy.Binder.Undecided()
		return false
	}
	asked := askedJob{j, queue.blocked, heldBack}
	p.asked = append(p.asked, asked)
	if p.phase == afterControllers {
		p.askPolicy(e, asked)
	}
	return !jb.renter.isHeldBack()
}

// askPolicy learns whether more nodes can help a job. While an attempt is due, the last answer holds.
func (p *rentalPlan) askPolicy(e *Engine, a askedJob) {
	j, jb := a.job, &e.jobs[a.job]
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
		jb.renter.mayRent = !a.isBehind || p.reserved
	case ReasonQuota:
		jb.renter.mayRent = !e.tx.View.IsAtUserLimit(j) && e.quotaGrowsWithNodes(j)
	default:
		jb.renter.mayRent = true
	}
}

func (p *rentalPlan) booksRented(e *Engine) bool {
	return slices.ContainsFunc(p.bookings, func(b booking) bool { return e.rented.isRented(b.node) })
}

func (p *rentalPlan) keepBooked(e *Engine, partial bool) {
	for _, b := range p.bookings {
		if p.keep(e, b.node) && partial {
			p.claims[b.node].partial = true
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
