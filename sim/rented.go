package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/topology"
)

// The pools of a Config and their times in a Result, which only package rental can reach.
type (
	rentalInput  = rental.Input
	rentalOutput = rental.Output
)

// rentedPools is the capacitySource of the rented nodes, which are absent unless they have booted.
// runWithRentedNodes tells how they come and go.
type rentedPools struct {
	self    uint32
	pools   []rentedPool
	nodes   []rentedNode // by node of the cluster; nil if no pool has a node
	holders []int32      // waiting jobs that may have pods on rented nodes, or assigned to them
	plan    rentalPlan

	stale     bool  // a job or a node has changed since the last review
	wakeAt    int64 // of the event that is scheduled, or Never
	nodesDue  bool  // a node is about to boot or to be removed
	nodesCome bool  // a waiting job can expect nodes
	onlyBoot  bool  // it expects none but those that boot
}

type rentedPool struct {
	*rental.Pool
	absent []int32 // nodes that can be launched, the next one last
	// watched has the launched nodes but those that are full of working pods, which need no review.
	watched  []int32
	counted  int // launched nodes that have no notice
	stock    int
	nextStep int // in Stock
	time     rental.Time

	// The plan sets these.
	toLaunch int
	short    bool // a job lacks more nodes than the pool has for it
}

func (p *rentedPool) launchable() int { return min(len(p.absent), p.stock-p.counted) }

// rentedNode is the state of a node of a pool. Times that do not apply are Never.
type rentedNode struct {
	pool              *rentedPool // nil for an owned node
	launched, watched bool
	use               rental.Use
	since             int64 // of that use
	launchedAt        int64
	removeAt          int64 // if it stays empty
	takenAt           int64 // after a notice
}

func (r *rentedPools) isRented(node int32) bool { return r.nodes != nil && r.nodes[node].pool != nil }

func (r *rentedPools) start(e *Engine, self uint32) {
	r.self, r.wakeAt = self, Never
	given := rental.PoolsOf(&e.cfg.rentalInput)
	r.pools = make([]rentedPool, len(given))
	for i := range given {
		p := &r.pools[i]
		*p = rentedPool{Pool: &given[i], absent: slices.Clone(given[i].Nodes), stock: len(given[i].Nodes)}
		slices.Reverse(p.absent)
		if r.nodes == nil && len(p.Nodes) > 0 {
			r.nodes = make([]rentedNode, len(e.cfg.Cluster.Nodes))
			r.plan = newRentalPlan(e.cfg)
			e.endless.on = true
		}
		for _, node := range p.Nodes {
			r.nodes[node].pool = p
			e.nodes.status[node].absent = true
			e.takeDown(node, DoMaintain)
		}
		r.followStock(e, p)
	}
	r.schedule(e)
}

// mayAdd no longer counts on nodes that boot once so many have come in vain that the run is in a livelock.
func (r *rentedPools) mayAdd(e *Engine) bool {
	return r.nodesCome && (!r.onlyBoot || e.livelock.futile < e.futileLimit())
}

// awaitedBy reports whether a job lacks nodes that a pool will deliver.
func (r *rentedPools) awaitedBy(e *Engine, j int32) bool {
	return r.nodesCome && e.jobs[j].renter.mayRent
}

// apply makes the changes that depend on time alone. The review that follows makes the others.
func (r *rentedPools) apply(e *Engine, _ event) {
	if r.wakeAt > e.now {
		return
	}
	r.wakeAt, r.stale = Never, true
	for i := range r.pools {
		p := &r.pools[i]
		r.followStock(e, p)
		for _, node := range p.watched {
			switch n := &r.nodes[node]; {
			case !n.launched:
			case n.takenAt <= e.now:
				r.remove(e, node)
			case n.use == rental.Booting && n.launchedAt+p.Boot <= e.now:
				r.finishBoot(e, node)
			}
		}
	}
}

// followStock gives notice for the nodes beyond the stock: first for those that do no work, then for
// the newest.
func (r *rentedPools) followStock(e *Engine, p *rentedPool) {
	for p.nextStep < len(p.Stock) && p.Stock[p.nextStep].At <= e.now {
		p.stock = p.Stock[p.nextStep].Nodes
		p.nextStep++
	}
	if p.counted <= p.stock {
		return
	}
	var nodes []int32
	for _, node := range slices.Backward(p.Nodes) {
		if n := &r.nodes[node]; n.launched && n.takenAt == Never {
			nodes = append(nodes, node)
		}
	}
	slices.SortStableFunc(nodes, func(a, b int32) int {
		m, n := &r.nodes[a], &r.nodes[b]
		return cmp.Or(cmp.Compare(m.use, n.use), cmp.Compare(n.launchedAt, m.launchedAt))
	})
	for _, node := range nodes[:p.counted-p.stock] {
		r.nodes[node].takenAt = e.now + p.Notice
		r.watch(node)
		r.setClosed(e, node, true)
	}
	p.counted = p.stock
}

// notePod is told of each pod that comes to a node or leaves it, in any plane.
func (r *rentedPools) notePod(w *clusterState, j, node int32) {
	if !r.isRented(node) || !r.nodes[node].launched {
		return
	}
	r.watch(node)
	if jb := &w.jobs[j]; jb.state == Queued || jb.state == Admitted {
		jb.renter.rents = true
		r.listHolder(j, &jb.renter)
	}
}

// noteSignal calls for a review, unless a pod only moves on towards the owned node that it was assigned.
func (r *rentedPools) noteSignal(e *Engine, k SignalKind, pod int32) {
	if r.nodes == nil || k == JobReady {
		return
	}
	if k == PodCreated || k == PodBound {
		if pd := e.pods.At(pod); pd.assigned && pd.pin >= 0 && !r.isRented(pd.pin) {
			return
		}
	}
	r.stale = true
}

// noteWait is told of each job that begins to wait for admission or for nodes.
func (r *rentedPools) noteWait(e *Engine, j int32) {
	job := &e.jobs[j].renter
	if !job.waits {
		job.waits, job.since = true, e.now
	}
	job.refused = false
	if job.rents {
		r.listHolder(j, job)
	}
}

func (r *rentedPools) listHolder(j int32, job *renter) {
	if !job.listed {
		job.listed, r.holders = true, append(r.holders, j)
	}
}

func (r *rentedPools) watch(node int32) {
	if n := &r.nodes[node]; !n.watched {
		n.watched = true
		n.pool.watched = append(n.pool.watched, node)
	}
}

// launch starts the nodes that the plan has chosen.
func (r *rentedPools) launch(e *Engine) {
	for i := range r.pools {
		p := &r.pools[i]
		for range p.toLaunch {
			node := p.absent[len(p.absent)-1]
			p.absent = p.absent[:len(p.absent)-1]
			p.counted++
			r.nodes[node] = rentedNode{pool: p, launched: true, watched: r.nodes[node].watched, use: rental.Booting,
				since: e.now, launchedAt: e.now, removeAt: Never, takenAt: Never}
			r.watch(node)
			e.lastTransition = e.now
			if p.Boot == 0 {
				r.finishBoot(e, node)
			}
		}
	}
}

func (r *rentedPools) finishBoot(e *Engine, node int32) {
	r.setUse(e, node, rental.Idle)
	e.nodes.status[node].absent = false
	e.bringUp(node)
}

// remove gives a node back, and ends its pods. The controllers know at once, because they had notice.
func (r *rentedPools) remove(e *Engine, node int32) {
	n := &r.nodes[node]
	r.bill(e, n, e.now)
	e.lastTransition = e.now
	if n.takenAt == Never {
		n.pool.counted--
	}
	n.launched = false
	n.pool.absent = append(n.pool.absent, node)
	s := &e.nodes.status[node]
	s.absent, s.closed = true, false
	if !e.isEmpty(node) {
		e.takeDown(node, DoMaintain)
		return
	}
	// Like a cordon, this needs no signal, on which Kueue would search all its Workloads for the node.
	e.nodes.down[node] = true
	e.nodeChanged(node)
}

// change applies an action to a rented node. Only those that take it down concern it, because the pool
// alone says when it takes pods.
func (r *rentedPools) change(e *Engine, do ActionKind, node int32) {
	switch do {
	case DoDown, DoUnreachable, DoDelete:
		e.countFailure(node)
		r.lose(e, do, node)
	case DoMaintain:
		r.lose(e, do, node)
	}
}

// lose gives back a node that goes down. Nobody waits for its repair, since the pool can launch another.
func (r *rentedPools) lose(e *Engine, do ActionKind, node int32) {
	if !e.nodes.down[node] {
		e.nodeDown(node, do)
		r.remove(e, node)
	}
}

func (r *rentedPools) setClosed(e *Engine, node int32, closed bool) {
	s := &e.nodes.status[node]
	if s.closed == closed {
		return
	}
	s.closed = closed
	e.applyStatus(node)
	if !closed {
		e.signalUp(node)
	}
}

// setUse counts as a transition for the end of the run, so that a run lasts until its last node is
// removed, and its bill is complete.
func (r *rentedPools) setUse(e *Engine, node int32, use rental.Use) {
	if n := &r.nodes[node]; n.use != use {
		r.bill(e, n, e.now)
		n.use, e.lastTransition = use, e.now
	}
}

func (*rentedPools) bill(e *Engine, n *rentedNode, until int64) {
	milli := e.cfg.Cluster.Nodes[n.pool.Nodes[0]].Allocatable[topology.GPU]
	inWindow := e.window.overlap(n.since, until)
	n.pool.time.InWindow[n.use].AddProduct(uint64(milli), uint64(inWindow))
	n.pool.time.Outside.AddProduct(uint64(milli), uint64(until-n.since-inWindow))
	n.since = until
}

// closeBill returns the time of each pool once the window is closed. Like the ledger, it extends the
// state at the run's own end to the end of the window.
func (r *rentedPools) closeBill(e *Engine) (times []rental.Time) {
	for i := range r.pools {
		p := &r.pools[i]
		for _, node := range p.Nodes {
			n := &r.nodes[node]
			if !n.launched {
				continue
			}
			r.bill(e, n, max(e.now, e.window.To))
			if n.use == rental.PartialGang {
				p.time.Held++
			}
		}
		times = append(times, p.time)
	}
	return times
}
