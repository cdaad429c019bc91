package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/topology"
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
	if r.stale && r.hasRoom(e) {
		r.plan.make(e, beforeControllers)
		r.openAndClose(e)
	}

	// 2. The policy tries the jobs, and can then say why the others wait.
	e.runControllers()
	if !r.stale && !r.plan.undecided {
		return
	}

	// 3. Launch and open nodes for the jobs that it has refused for lack of room, and let it try again.
	// No node is closed or removed here, so the loop ends.
	for {
		r.plan.make(e, afterControllers)
		r.stale = false
		r.launch(e)
		r.openAndClose(e)
		if !r.stale {
			break
		}
		e.runControllers()
	}

	// 4. Bill each node by its use, and remove those that have been idle for long enough.
	r.settle(e)
	if r.stale { // the controllers must hear of removed nodes
		e.runControllers()
	}
	r.stale = false

	// 5. Wake up for the next boot, removal, change of the stock, or job that has waited for long enough.
	r.schedule(e)
}

// hasRoom reports whether some node that has booted is not full, and so can be closed or opened.
func (r *rentedPools) hasRoom(e *Engine) bool {
	hasRoom := func(node int32) bool { return !e.nodes.down[node] && e.idleGPUs(node) > 0 }
	return slices.ContainsFunc(r.pools, func(p rentedPool) bool { return slices.ContainsFunc(p.watched, hasRoom) })
}

// openAndClose shows the controllers the nodes that the plan needs. A node without a free GPU stays
// open, so that its pods can be preempted.
func (r *rentedPools) openAndClose(e *Engine) {
	for i := range r.pools {
		for _, node := range r.pools[i].watched {
			if n := &r.nodes[node]; !n.launched || n.use == rental.Booting || n.takenAt != Never {
				continue
			}
			open := r.plan.opensAll() || r.plan.claims[node].kept || e.idleGPUs(node) == 0
			if open || r.plan.phase == beforeControllers {
				r.setClosed(e, node, !open)
			}
		}
	}
}

// settle records what each node does from now on, and removes those that have been idle for long enough.
func (r *rentedPools) settle(e *Engine) {
	for i := range r.pools {
		p := &r.pools[i]
		for _, node := range p.watched {
			n := &r.nodes[node]
			if !n.launched || n.use == rental.Booting {
				continue
			}
			r.setUse(e, node, r.plan.useOf(e, node))
			if r.plan.claims[node].kept || !e.isEmpty(node) {
				n.removeAt = Never
				continue
			}
			n.removeAt = min(n.removeAt, e.now+p.Idle)
			if n.removeAt <= e.now {
				r.remove(e, node)
			}
		}
		p.watched = slices.DeleteFunc(p.watched, func(node int32) bool {
			n := &r.nodes[node]
			isFull := e.nodes.status[node].allocated == e.cfg.Cluster.Nodes[node].Allocatable[topology.GPU]
			works := isFull && n.use == rental.InUse && n.takenAt == Never
			n.watched = n.launched && !works
			return !n.watched
		})
	}
}

// schedule plans the next event, and notes whether the run must wait for it.
func (r *rentedPools) schedule(e *Engine) {
	if r.nodes == nil {
		return
	}
	nodeAt, stockAt := int64(Never), int64(Never)
	booting, later := false, r.plan.dueAt != Never
	for i := range r.pools {
		p := &r.pools[i]
		for _, node := range p.watched {
			n := &r.nodes[node]
			nodeAt = min(nodeAt, n.removeAt, n.takenAt)
			if n.use == rental.Booting {
				nodeAt = min(nodeAt, n.launchedAt+p.Boot)
				booting = booting || r.plan.claims[node].kept
			}
			// A node that has notice makes way for a new one, if the stock has risen again.
			later = later || p.short && n.takenAt != Never && p.counted < p.stock
		}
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
