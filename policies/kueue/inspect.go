package kueue

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// These methods let the conformance suites load and read a recorded state. They are not API.
// They need a first call of Sync before any cycle, which numbers the workloads like the jobs.

// Scheduler returns the state of the scheduling cycle.
func (k *admitter) Scheduler() *admission.Scheduler { return k.scheduler }

// Restore admits a queued job with a given usage, as if it had reserved quota at a time.
func (k *admitter) Restore(tx *sim.Tx, j int32, at int64, usage []quota.Item) {
	k.dequeue(j)
	k.scheduler.Hold(j, at, usage)
	tx.AdmitUsing(j, k.scheduler.Holding(j))
	tx.Commit()
}

// Sync handles the pending signals, as the next cycle would before it takes the heads.
func (k *admitter) Sync(v sim.View) {
	k.groupsAbove = math.MaxInt // the suites read an entry for every head
	for j := len(k.work); j < v.Jobs(); j++ {
		k.track(v, int32(j))
	}
	k.handleSignals(v)
	k.flush(v)
}

// CycleAll makes a cycle over every cohort tree, as Kueue does. It returns the entries, and
// the queues that Cycle alone would have left out because nothing changed in their tree.
func (k *admitter) CycleAll(tx *sim.Tx) (entries []*admission.Entry, unchanged []int32) {
	k.Sync(tx.View)
	for q := range k.queues {
		if k.queues[q].tree.dirtyIn != k.cycle {
			unchanged = append(unchanged, int32(q))
		}
	}
	k.markAllDirty()
	k.entries, k.heads, k.idleUntil = nil, k.heads[:0], 0
	k.Cycle(tx)

	// refuseForQuota has decided without entries. The suites still check its effect on the queues.
	if k.entries == nil && len(k.heads) > 0 && !k.passThrough {
		k.entries = k.scheduler.Cycle(k.heads)
	}
	return k.entries, unchanged
}

// StatusChanged handles the event that follows an update of a pending job's status: without PreserveScan,
// Kueue forgets the flavors that it has tried. Simulations have no such event, so it counts as a change from outside,
// after which a repetition of the tried flavors proves no loop.
func (k *admitter) StatusChanged(j int32) {
	if k.rules.PreserveScan {
		return
	}
	if k.scheduler.Pending(j) {
		k.epoch++
		k.markDirty(k.queueOf(j).tree)
	}
	k.scheduler.Forget(j)
}

// Waiting returns the active and the inadmissible jobs of a ClusterQueue, in queue order.
func (k *admitter) Waiting(v sim.View, queue int32) (active, inadmissible []int32) {
	q := &k.queues[queue]
	for j := range int32(v.Jobs()) {
		if v.Queue(j) != queue || !k.waits(j) {
			continue
		}
		list := &active
		if k.isParked(j) {
			list = &inadmissible
		}
		at := 0
		for j != q.sticky && at < len(*list) && ((*list)[at] == q.sticky || k.before((*list)[at], j)) {
			at++
		}
		*list = slices.Insert(*list, at, j)
	}
	return active, inadmissible
}
