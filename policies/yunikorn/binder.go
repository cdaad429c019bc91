package yunikorn

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/slots"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/verify/probe"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/policies/internal/scopes"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

type binder struct {
	config
	shim  probe.Shim // nil in simulations
	v     sim.View
	tx    *sim.Tx
	terms *batch.Terms
	tree
	nodeCache

	apps        slots.Table[*application] // by job
	submissions int64
	classes     []*class       // by id; the first is nil
	changes     scopes.Changes // of the scopes of the queues
	timers      []timer        // by time
	signals     []sim.Signal
	stale       []*application
	expired     []*application // their placeholders have timed out, and are about to be deleted

	cycle       int64
	progress    bool  // of the current cycle
	settled     bool  // the last search failed, and nothing has changed since
	preempted   bool  // the last cycle ended with a preemption
	searchRound int64 // counts the searches for a preemptor

	// Buffers of preemption.
	preemptors             []*group
	candidates, everywhere []victim
}

func (b *binder) Reset(v sim.View) {
	*b = binder{config: b.config, shim: b.shim, v: v, terms: batch.NewTerms(v),
		tree: b.buildTree(v.Quota(), hardware.SpecOf(v).LimitGrowth), classes: []*class{nil},
		apps: slots.New[*application](v.Jobs())}
	b.resetNodes()
	b.dropSuspendedLimits()
}

func (b *binder) Signals(signals []sim.Signal) { b.signals = append(b.signals, signals...) }

func (b *binder) Cycle(tx *sim.Tx) bool {
	b.tx, b.progress = tx, false
	b.cycle++
	b.readSignals()
	b.fireTimers()
	if b.root.pending[topology.Pods] == 0 {
		b.releaseExpired()
		return b.progress
	}
	b.syncNodes()
	if !b.settled {
		sortQueues(b.root, b.capacity)
		b.settled = !b.decide()
	}
	if b.settled {
		b.releaseExpired()
	}
	return b.progress || !b.settled
}

// decide makes one placement, reservation or preemption, and reports whether there was any.
func (b *binder) decide() bool {
	// The core's cycles are much shorter than the deletion of a pod, so all asks that are due
	// preempt before the first of them gets its node.
	if b.preempted && b.preemptForAny() {
		return true
	}
	return b.root.anyLeaf(b.placeReserving) || b.root.anyLeaf(b.placeOrReserve) || b.preemptForAny()
}

func (b *binder) preemptForAny() bool {
	b.searchRound++
	b.preempted = b.preemption && b.root.anyLeaf(b.preempt)
	return b.preempted
}

// readSignals reads the current state of every pod that a signal names.
func (b *binder) readSignals() {
	for _, s := range b.signals {
		if s.Kind == sim.QuotaChanged {
			b.syncQuota()
		}
		if s.Job < 0 || s.Kind == sim.JobReady || s.Kind == sim.PodBound {
			continue
		}
		b.settled = false
		a, admitted := *b.apps.At(s.Job), b.v.State(s.Job) == sim.Admitted
		switch {
		case a == nil && admitted && s.Kind == sim.PodCreated:
			a = b.submit(s.Job)
		case a == nil:
			continue
		case !admitted || s.Kind == sim.JobEvicted:
			b.remove(a)
			continue
		}
		if s.Pod >= 0 {
			b.track(a, s.Pod, b.placeOf(s.Pod))
		}
		if !a.stale {
			a.stale, b.stale = true, append(b.stale, a)
		}
	}
	for _, a := range b.stale {
		if a.stale = false; *b.apps.At(a.job) == a {
			b.update(a)
		}
	}
	b.signals, b.stale = b.signals[:0], b.stale[:0]
}

func (b *binder) placeOf(pod int32) int32 {
	if b.v.PodState(pod) == sim.PodAbsent || b.shim != nil && !b.shim.Sent(pod) {
		return absent
	}
	return b.v.NodeOf(pod)
}

func (b *binder) NextWake() int64 {
	if i := slices.IndexFunc(b.timers, timer.armed); i >= 0 {
		return b.timers[i].at
	}
	return sim.Never
}

func (b *binder) Undecided() bool { return b.NextWake() != sim.Never }
