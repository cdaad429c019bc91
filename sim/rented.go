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
	owned   int32        // the nodes before the rented ones
	holders []int32      // waiting jobs that may have pods on rented nodes, or assigned to them
	watched []int32      // launched nodes that have changed, have a notice or a claim, or are yet to be closed
	allOpen bool         // the other nodes are open
	plan    rentalPlan

	stale     bool  // a job or a node has changed since the last review
	wakeAt    int64 // of the event that is scheduled, or Never
	nodesDue  bool  // a node is about to boot or to be removed
	nodesCome bool  // a waiting job can expect nodes
	onlyBoot  bool  // it expects none but those that boot
}

// rentedNode is the state of a node of a pool. Times that do not apply are Never.
type rentedNode struct {
	pool              *rentedPool // nil for an owned node
	launched, watched bool
	listed            bool // in its pool's withRoom
	use               rental.Use
	since             int64 // of that use
	launchedAt        int64
	removeAt          int64 // if it stays empty
	takenAt           int64 // after a notice
}

func (r *rentedPools) isRented(node int32) bool { return r.nodes != nil && node >= r.owned }

func (r *rentedPools) start(e *Engine, self uint32) {
	r.self, r.wakeAt = self, Never
	given := rental.PoolsOf(&e.cfg.rentalInput)
	r.pools = make([]rentedPool, len(given))
	for i := range given {
		p := &r.pools[i]
		*p = newRentedPool(&given[i], e.cfg.Cluster)
		if r.nodes == nil && len(p.Nodes) > 0 {
			r.nodes = make([]rentedNode, len(e.cfg.Cluster.Nodes))
			r.owned = p.first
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

// provisionedAt returns the time from which the readiness timeout of an admitted job runs, or 0 for its admission.
// Kueue admits a Workload only once its ProvisioningRequest is met, so the time is now while an atomic request waits.
func (r *rentedPools) provisionedAt(e *Engine, j int32) (at int64) {
	jb := &e.jobs[j]
	if r.nodes == nil || jb.started {
		return 0
	}
	for id := jb.podBase; id < jb.podBase+jb.slots; id++ {
		if pd := e.pods.At(id); pd.node >= 0 && r.isRented(pd.node) && r.nodes[pd.node].pool.Atomic {
			at = max(at, pd.boundAt)
		}
	}
	requests := jb.lane != nil && jb.renter.mayRent && !jb.renter.needsNoAtomic
	for i := 0; requests && i < len(r.pools); i++ {
		p := &r.pools[i]
		switch {
		case !p.Atomic || !e.suits(j, p):
		case r.nodesCome, p.counted > 0 && e.activity.running > 0: // a request that can never be met must time out
			return e.now
		default:
			at = max(at, p.bootedAt)
		}
	}
	return at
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
		for booting := &p.withRoom[rental.Booting]; len(*booting) > 0 && r.nodes[(*booting)[0]].launchedAt+p.Boot <= e.now; {
			r.finishBoot(e, (*booting)[0])
		}
		for ; len(p.removals) > 0 && p.removals[0].at <= e.now; p.removals = p.removals[1:] {
			r.watch(p.removals[0].node)
		}
	}
	for _, node := range r.watched { // they include all that have a notice
		switch n := &r.nodes[node]; {
		case !n.launched:
		case n.takenAt <= e.now:
			r.remove(e, node)
		case n.use == rental.Booting && n.launchedAt+n.pool.Boot <= e.now:
			r.finishBoot(e, node)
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
		r.setListed(node, false)
		r.setClosed(e, node, true)
	}
	p.counted = p.stock
}

// notePod is told of each pod that comes to a node or leaves it, in any plane.
func (r *rentedPools) notePod(w *clusterState, p Plane, j, node int32) {
	if r.nodes == nil {
		return
	}
	withinAssignment := p == Physical && w.nodes.planes[Assigned].used[node][topology.Pods] > 0
	r.plan.outdated = r.plan.outdated || !withinAssignment
	if !r.isRented(node) || !r.nodes[node].launched {
		return
	}
	r.watch(node)
	if jb := &w.jobs[j]; jb.state == Queued || jb.state == Admitted {
		jb.renter.rents = true
		r.listHolder(j, &jb.renter)
	}
}

// noteSignal calls for a review, unless a pod only comes or goes within the room of its topology assignment.
func (r *rentedPools) noteSignal(e *Engine, k SignalKind, pod int32) {
	if r.nodes == nil || r.stale || k == JobReady {
		return
	}
	if pod >= 0 && e.pods.Has(pod) {
		pd := e.pods.At(pod)
		hasEnded := k == NodeFreed && !e.jobs[pd.job].disrupted // the release of the assignment signals too
		changesNoBill := k == PodCreated || k == PodBound && !r.isRented(pd.pin) || hasEnded
		if pd.assigned && pd.pin >= 0 && changesNoBill {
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
	r.plan.outdated = r.plan.outdated || e.jobs[j].firstAdmit >= 0 // a new job has its signal yet to come
	if job.rents {
		r.listHolder(j, job)
		r.stale = r.stale || e.jobs[j].started // its next pod may be assigned to a node that is closed
	}
}

func (r *rentedPools) listHolder(j int32, job *renter) {
	if !job.listed {
		job.listed, r.holders = true, append(r.holders, j)
	}
}

// watch has the next review visit a launched node.
func (r *rentedPools) watch(node int32) {
	if n := &r.nodes[node]; n.launched && !n.watched {
		n.watched, r.watched = true, append(r.watched, node)
		r.setListed(node, true)
	}
}

// setListed puts a node into the list of its use, or takes it out.
func (r *rentedPools) setListed(node int32, listed bool) {
	n := &r.nodes[node]
	listed = listed && n.takenAt == Never
	switch list := &n.pool.withRoom[n.use]; {
	case listed && !n.listed:
		*list = append(*list, node)
	case !listed && n.listed:
		at := slices.Index(*list, node)
		*list = slices.Delete(*list, at, at+1)
	}
	n.listed = listed
}

// launch starts the nodes that the plan has chosen.
func (r *rentedPools) launch(e *Engine) {
	for i := range r.pools {
		p := &r.pools[i]
		for _, node := range p.toLaunch {
			p.counted++
			r.nodes[node] = rentedNode{pool: p, launched: true, watched: r.nodes[node].watched, use: rental.Booting,
				since: e.now, launchedAt: e.now, removeAt: Never, takenAt: Never}
			r.setListed(node, true)
			e.lastTransition = e.now
			if p.Boot == 0 {
				r.finishBoot(e, node)
			}
		}
		p.toLaunch = p.toLaunch[:0]
	}
}

func (r *rentedPools) finishBoot(e *Engine, node int32) {
	r.nodes[node].pool.bootedAt = e.now
	r.watch(node)
	r.setUse(e, node, rental.Idle)
	e.nodes.status[node].absent = false
	e.bringUp(node)
	e.noteNews()
}

// remove gives a node back, and ends its pods. The controllers know at once, because they had notice.
func (r *rentedPools) remove(e *Engine, node int32) {
	n := &r.nodes[node]
	r.bill(e, n, e.now)
	e.lastTransition = e.now
	if n.takenAt == Never {
		n.pool.counted--
	}
	r.setListed(node, false)
	n.launched, n.removeAt = false, Never
	n.pool.giveBack(node)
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
	wasStale := r.stale
	e.applyStatus(node)
	r.stale = wasStale // the plan does without a node that it closes
	if !closed {
		e.signalUp(node)
	}
}

// setUse counts as a transition for the end of the run, so that a run lasts until its last node is
// removed, and its bill is complete.
func (r *rentedPools) setUse(e *Engine, node int32, use rental.Use) {
	if n := &r.nodes[node]; n.use != use {
		r.bill(e, n, e.now)
		r.setListed(node, false)
		n.use, e.lastTransition = use, e.now
		r.setListed(node, true)
	}
}

func (*rentedPools) bill(e *Engine, n *rentedNode, until int64) {
	milli := n.pool.milli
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
