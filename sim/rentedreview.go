package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/rental"
)

// runWithRentedNodes is the algorithm of the pools. It replaces runControllers in each instant.
//
// No policy knows that a node is rented, and the pools place no pod. They only decide which nodes exist,
// and which of those the policy sees. Both follow from a rentalPlan, which books room for the waiting jobs
// in their order: on owned nodes, then on rented ones that exist, then on new ones.
func (e *Engine) runWithRentedNodes() {
	r := &e.rented
	e.drain()

	// 1. Close the rented nodes that the plan does not need, as a cordon would. So jobs prefer owned nodes.
	hasChanged := r.stale
	if hasChanged && r.hasRoom(e) {
		r.plan.make(e, beforeControllers)
		r.openAndClose(e)
	}

	// 2. The policy tries the jobs, and can then say why the others wait.
	e.runControllers()
	if !hasChanged && !r.stale && !r.plan.undecided {
		return
	}

	// 3. Launch and open nodes for the jobs that it has refused for lack of room, and let it try again.
	r.serveWaiting(e)

	// 4. Bill each node by its use, and remove those that have been idle for long enough.
	r.settle(e)
	if r.stale && r.plan.blocked { // their stock may now serve another rack
		e.runControllers()
		r.serveWaiting(e)
		r.settle(e)
	}
	if r.stale { // the controllers must hear of removed nodes
		e.runControllers()
		r.plan.outdated = true
	}
	r.stale = false

	// 5. Wake up for the next boot, removal, change of the stock, or job that has waited for long enough.
	r.schedule(e)
}

// serveWaiting closes and removes no node, so its loop ends.
func (r *rentedPools) serveWaiting(e *Engine) {
	for {
		if !r.plan.stillHolds(e) {
			r.plan.make(e, afterControllers)
		}
		r.launch(e)
		r.openAndClose(e)
		if !r.stale {
			break
		}
		e.runControllers()
	}
}

// hasRoom reports whether some node that has booted is not full, and so can be closed or opened.
func (r *rentedPools) hasRoom(e *Engine) bool {
	for i := range r.pools {
		for _, list := range r.pools[i].withRoom[rental.Idle:] {
			if slices.ContainsFunc(list, func(node int32) bool { return r.idleGPUs(e, node) > 0 }) {
				return true
			}
		}
	}
	return false
}

// idleGPUs is Engine.idleGPUs without a look at the cluster, whose nodes are too large for the cache.
func (r *rentedPools) idleGPUs(e *Engine, node int32) int64 {
	s := &e.nodes.status[node]
	return r.nodes[node].pool.milli - s.allocated - s.assumed
}

// openAndClose shows the controllers the nodes that the plan needs.
func (r *rentedPools) openAndClose(e *Engine) {
	mayClose := r.plan.phase == beforeControllers
	if all := r.plan.opensAll(); all != r.allOpen && (all || mayClose) {
		r.allOpen = all
		for _, node := range r.plan.open.collect(r) {
			r.watch(node)
		}
	}
	for _, node := range r.watched {
		if n := &r.nodes[node]; !n.launched || n.use == rental.Booting || n.takenAt != Never {
			continue
		}
		if open := r.isNeeded(e, node); open || mayClose {
			r.setClosed(e, node, !open)
		}
	}
}

// isNeeded reports whether a node should be open. One without a free GPU is, so that its pods can be preempted.
func (r *rentedPools) isNeeded(e *Engine, node int32) bool {
	return r.allOpen || r.plan.claims[node].kept || r.idleGPUs(e, node) == 0
}

// settle records what each watched node does from now on, and removes those that have been idle for long enough.
func (r *rentedPools) settle(e *Engine) {
	for _, node := range r.watched {
		n := &r.nodes[node]
		if !n.launched || n.use == rental.Booting {
			continue
		}
		r.setUse(e, node, r.plan.useOf(e, node))
		switch {
		case r.plan.claims[node].kept || !e.isEmpty(node):
			n.removeAt = Never
		case n.removeAt <= e.now, n.pool.Idle == 0:
			r.remove(e, node)
		case n.removeAt == Never:
			n.removeAt = e.now + n.pool.Idle
			n.pool.removals = append(n.pool.removals, removal{node, n.removeAt})
		}
	}
	r.watched = slices.DeleteFunc(r.watched, func(node int32) bool {
		n, s, c := &r.nodes[node], &e.nodes.status[node], &r.plan.claims[node]
		awaitsClosing := !s.closed && !r.isNeeded(e, node)
		n.watched = n.launched && (n.takenAt != Never || c.kept || c.held > 0 || s.assumed > 0 || awaitsClosing)
		if !n.watched && s.allocated == n.pool.milli {
			r.setListed(node, false)
		}
		return !n.watched
	})
}

// nextChangeOf returns when the next node of a pool that has no notice boots or is removed, or Never.
func (r *rentedPools) nextChangeOf(p *rentedPool) int64 {
	for len(p.removals) > 0 && r.nodes[p.removals[0].node].removeAt != p.removals[0].at {
		p.removals = p.removals[1:]
	}
	at := int64(Never)
	if len(p.removals) > 0 {
		at = p.removals[0].at
	}
	if booting := p.withRoom[rental.Booting]; len(booting) > 0 {
		at = min(at, r.nodes[booting[0]].launchedAt+p.Boot)
	}
	return at
}

// schedule plans the next event, and notes whether the run must wait for it.
func (r *rentedPools) schedule(e *Engine) {
	if r.nodes == nil {
		return
	}
	nodeAt, stockAt := int64(Never), int64(Never)
	booting, later := false, r.plan.dueAt != Never
	for _, node := range r.watched {
		n := &r.nodes[node]
		if !n.launched || n.takenAt == Never {
			continue
		}
		nodeAt = min(nodeAt, n.takenAt)
		if n.use == rental.Booting {
			nodeAt = min(nodeAt, n.launchedAt+n.pool.Boot)
		}
		// A node that has notice makes way for a new one, if the stock has risen again.
		later = later || n.pool.short && n.pool.counted < n.pool.stock
	}
	for i := range r.pools {
		p := &r.pools[i]
		nodeAt, booting = min(nodeAt, r.nextChangeOf(p)), booting || p.taken > 0
		later = later || p.awaitsRack && len(p.removals) > 0 // so does an idle node in another rack
		if steps := p.Stock[p.nextStep:]; len(steps) > 0 {
			stockAt = min(stockAt, steps[0].At)
			rises := func(s rental.Stock) bool { return s.Nodes > p.stock }
			later = later || p.short && slices.ContainsFunc(steps, rises)
		}
	}
	r.nodesDue, r.nodesCome, r.onlyBoot = nodeAt != Never, booting || later, !later
	if at := min(nodeAt, stockAt, r.plan.dueAt); at < r.wakeAt {
		r.wakeAt = at
		e.events.push(at, evRented, 0, r.self)
	}
}
