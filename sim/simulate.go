package sim

import "github.com/gangplan/gangplan/topology"

// DryRun calls f with a transaction and rolls it back, so that code with only a View can ask a
// what-if question. f must reverse its own SimulateUsage and SimulateRemoval calls, and must not
// commit or use an operation that Rollback cannot undo. DryRun panics with an *InvariantError if
// f leaves a simulation open or causes a transition or an event.
func (v View) DryRun(f func(tx *Tx)) {
	e, tx := v.e, &v.e.tx
	mark, digest, events := tx.Savepoint(), e.digest, e.events.seq
	usage, removals := tx.simulatedUsage, tx.simulatedRemovals
	f(tx)
	e.must(e.digest == digest && e.events.seq == events && tx.simulatedUsage == usage &&
		tx.simulatedRemovals == removals, "a dry run changed the cluster")
	tx.Rollback(mark)
}

// SimulateUsage adds r to the usage of a host or a higher domain in a plane. Rollback does not
// undo it: the caller passes the negated amount before the cycle ends.
func (tx *Tx) SimulateUsage(p Plane, domain int32, r topology.Resources) {
	tx.simulatedUsage = tx.simulatedUsage.Plus(r)
	if host := tx.Cluster().HostDomain(0); domain >= host {
		tx.e.take(p, domain-host, &r, 1)
	} else {
		tx.e.takeWithin(p, domain, r)
	}
}

// SimulateRemoval removes a job's pods and assignment from the nodes, or restores them, for a
// victim search. Unlike Evict it leaves quota alone. The caller restores every job, in any order,
// before the cycle ends.
func (tx *Tx) SimulateRemoval(j int32, gone bool) {
	by := int64(1)
	if gone {
		by = -1
	}
	tx.simulatedRemovals -= by
	tx.e.simulatePodRemoval(j, by)
}

// SimulatePodRemoval is SimulateRemoval for one pod that has a node. Its assignment stays.
func (tx *Tx) SimulatePodRemoval(pod int32, gone bool) {
	by := int64(1)
	if gone {
		by = -1
	}
	tx.simulatedRemovals -= by
	tx.e.simulateOnNode(tx.e.pods.At(pod), by)
}

func (e *Engine) simulateOnNode(pd *pod, by int64) {
	e.takePod(Physical, pd.node, pd.set, by)
	e.releaseGPUs(pd.node, pd.gpus, -e.sets[pd.set].ask.Milli*int32(by))
}

// simulateEviction releases a job's nodes and quota if by is -1, and restores them if it is 1.
func (e *Engine) simulateEviction(j int32, by int64) {
	e.simulatePodRemoval(j, by)
	switch jb := &e.jobs[j]; {
	case !jb.charged:
	case by < 0:
		e.quota.FreeAll(jb.queue, jb.holds)
	default:
		e.quota.UseAll(jb.queue, jb.holds)
	}
}

func (e *Engine) simulatePodRemoval(j int32, by int64) {
	jb := &e.jobs[j]
	for p := jb.podBase; p < jb.podBase+jb.slots; p++ {
		pd := e.pods.At(p)
		if pd.node >= 0 {
			e.simulateOnNode(pd, by)
		}
		if pd.assigned {
			e.takeAssigned(p, by)
		}
	}
}
