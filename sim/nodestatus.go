package sim

import (
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// nodeStatus holds the reasons why a node is out of service. They overlap, so each is kept by itself,
// and nodes.down and nodes.cordoned are derived from them. An Action sets a flag, which the next
// opposite Action clears. Whatever has a known end is counted instead.
type nodeStatus struct {
	allocated int64          // milli-GPU of its bound and terminating pods, and of placeholders
	assumed   int64          // milli-GPU of its assumed pods, which are unallocated whatever its status
	idleIn    ledger.Account // of its other GPUs; NoDemand stands for all unallocated accounts
	bookedFor uint64         // the owners for which its idle GPUs are booked as reserved

	absent   bool // not delivered yet, retired, or not rented at present
	failed   bool
	cordoned bool
	standby  bool // it is up, and its pool does not need it
	closed   bool // it is rented, and the waiting jobs have room without it
	outages  int32
	cordons  int32

	spare bool  // one of SparePool.Spares
	pool  int32 // in Engine.pools
	tally nodeTally
}

func (s *nodeStatus) isDown() bool { return s.absent || s.failed || s.outages > 0 }

func (e *Engine) changeNode(do ActionKind, node int32) {
	if e.rented.isRented(node) {
		e.rented.change(e, do, node)
		return
	}
	s := &e.nodes.status[node]
	switch do {
	case DoUp, DoAdd:
		s.failed = false
		s.absent = s.absent && do != DoAdd
		e.bringUp(node)
	case DoCordon:
		e.cordon(node)
	case DoUncordon:
		e.uncordon(node)
	case DoRetire:
		s.absent = true
		e.takeDown(node, DoDelete)
	default:
		if do != DoMaintain {
			e.countFailure(node)
		}
		s.failed = true
		e.takeDown(node, do)
	}
}

func (e *Engine) beginOutage(node int32, do ActionKind) {
	if e.rented.isRented(node) {
		e.rented.lose(e, do, node)
		return
	}
	e.nodes.status[node].outages++
	e.takeDown(node, do)
}

func (e *Engine) endOutage(node int32) {
	if e.rented.isRented(node) {
		return
	}
	e.nodes.status[node].outages--
	e.bringUp(node)
}

func (e *Engine) takeDown(node int32, do ActionKind) {
	if !e.nodes.down[node] {
		e.nodeDown(node, do)
		e.setStandby(node, false)
	}
	e.nodeChanged(node)
}

// bringUp brings a node back empty, unless it has another reason to be down.
func (e *Engine) bringUp(node int32) {
	s := &e.nodes.status[node]
	if e.nodes.down[node] && !s.isDown() {
		e.nodes.down[node] = false
		e.signalPlace(NodeUp, node)
		e.setStandby(node, s.pool != noPool)
	}
	e.nodeChanged(node)
}

func (e *Engine) cordon(node int32) {
	e.nodes.cordonGen[node]++
	e.nodes.status[node].cordoned = true
	e.applyStatus(node)
}

// uncordon wakes the schedulers at once, although the taint stays until the node controller acts.
func (e *Engine) uncordon(node int32) {
	if !e.nodes.status[node].cordoned {
		return
	}
	e.signalUp(node)
	if d := e.cfg.Timing.Untaint; d > 0 {
		e.events.push(e.now+d, evUntaint, node, e.nodes.cordonGen[node])
		return
	}
	e.untaint(node)
}

func (e *Engine) untaint(node int32) {
	e.nodes.status[node].cordoned = false
	e.applyStatus(node)
	e.signalUp(node)
}

// countCordon begins a cordon that has a known end, or ends one if by is -1.
func (e *Engine) countCordon(node, by int32) {
	if e.rented.isRented(node) {
		return
	}
	e.nodes.status[node].cordons += by
	e.applyStatus(node)
	if by < 0 {
		e.signalUp(node)
	}
}

func (e *Engine) signalUp(node int32) {
	if !e.nodes.down[node] {
		e.signalPlace(NodeUp, node)
	}
}

// nodeChanged must follow each change that can call for a spare, or release one.
func (e *Engine) nodeChanged(node int32) {
	e.applyStatus(node)
	e.balance(&e.pools[e.nodes.status[node].pool])
	e.logAvailability()
}

// applyStatus brings the planes, the ledger and the tallies up to date with a node's status.
func (e *Engine) applyStatus(node int32) {
	s := &e.nodes.status[node]
	e.nodes.cordoned[node] = s.cordoned || s.cordons > 0 || s.standby || s.closed
	e.rented.stale = true
	e.refreshAll(node)
	e.updateTally(node)
	e.updateService(node)

	account, owners := e.idleAccount(node), e.reservedFor(node)
	if m := e.nodes.model[node]; m >= 0 {
		idle := e.idleGPUs(node)
		e.ledger.Move(m, s.idleIn, account, idle)
		e.countIdle(s, m, -idle)
		s.idleIn, s.bookedFor = account, owners
		e.allocations.touchNodes()
		e.countIdle(s, m, idle)
	}
}

// idleGPUs returns the milli-GPU of a node that are in its account idleIn.
func (w *clusterState) idleGPUs(node int32) int64 {
	s := &w.nodes.status[node]
	return w.cfg.Cluster.Nodes[node].Allocatable[topology.GPU] - s.allocated - s.assumed
}

// countAssumed keeps the GPUs of assumed pods among the unallocated ones, where the policy's claim
// finds them.
func (w *clusterState) countAssumed(node, model int32, milli int64) {
	s := &w.nodes.status[node]
	s.assumed += milli
	if s.idleIn != ledger.NoDemand {
		w.countIdle(s, model, -milli)
		w.unalloc[model] += milli
		w.ledger.Move(model, s.idleIn, ledger.NoDemand, milli)
	}
}

// claimable returns the free milli-GPU of a node that a policy's reservation can claim.
func (w *clusterState) claimable(node int32) int64 {
	if w.nodes.status[node].idleIn != ledger.NoDemand {
		return 0
	}
	return max(0, w.nodes.planes[Physical].free[node][topology.GPU])
}

func (e *Engine) idleAccount(node int32) ledger.Account {
	switch s := &e.nodes.status[node]; {
	case s.absent:
		return ledger.Absent
	case e.nodes.down[node]:
		return ledger.Down
	case s.standby:
		return ledger.Spare
	case s.cordoned || s.cordons > 0:
		return ledger.Cordoned
	case e.reservedFor(node) != 0:
		return ledger.Reserved
	}
	return ledger.NoDemand
}

// countIdle adds idle GPUs of a node to the free ones, if some job may take them.
func (w *clusterState) countIdle(s *nodeStatus, model int32, milli int64) {
	switch s.idleIn {
	case ledger.NoDemand:
		w.unalloc[model] += milli
	case ledger.Reserved:
		w.unalloc[model] += milli
		w.owners.countFree(s.bookedFor, model, milli)
	}
}

func (e *Engine) refreshAll(node int32) {
	e.refresh(Physical, node)
	e.refresh(Assigned, node)
	e.refresh(Vacant, node)
	if e.nodes.status[node].spare {
		e.refresh(Empty, node)
	}
}
