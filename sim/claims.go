package sim

import (
	"cmp"
	"math/bits"

	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

var accountOf = [...]ledger.Account{
	ReasonNone: ledger.BlockedLatency, ReasonBackoff: ledger.BlockedBackoff, ReasonGate: ledger.BlockedGate,
	ReasonOrder: ledger.BlockedOrder, ReasonLatency: ledger.BlockedLatency, ReasonPreemption: ledger.BlockedPreemption,
	ReasonInsufficient: ledger.BlockedInsufficient, ReasonQuota: ledger.BlockedQuota,
	ReasonShape: ledger.BlockedShape, ReasonTopology: ledger.BlockedTopology,
}

// SkipClaims spares a run the attribution of free GPUs to reasons, and of all GPUs to periods. The digest and the times of all
// jobs stay the same, but the blocked accounts, JobRow.Refusal, Transition.Why and Result.Usage mean nothing. Result.Idle
// is nil, and Result.Timeline has no buckets.
func (e *Engine) SkipClaims() {
	e.skipsClaims = true
	e.idle = nil
	e.SkipTimeline()
	for m := range e.unalloc { // no later instant takes the present claims back
		e.ledger.Clear(int32(m))
	}
}

// claim attributes the free GPUs to reasons, once per instant. Reservations claim first, then
// unbound pods, then queued jobs; the rest is no_demand. The walk visits only jobs that accept a
// GPU model that is left.
func (e *Engine) claim() {
	e.buf.modelsLeft, e.claimsUntil = 0, Never
	copy(e.buf.perModel, e.reserved)
	e.currentReservations(e.buf.perModel)
	if e.skipsClaims {
		return
	}
	e.bookRest()
	for m := range e.unalloc {
		left := e.ledger.Clear(int32(m))
		if r := min(left, e.buf.perModel[m]); r > 0 {
			e.ledger.Move(int32(m), ledger.NoDemand, ledger.BlockedReserved, r)
			left -= r
		}
		e.buf.unclaimed[m] = left
		if left > 0 {
			e.buf.modelsLeft |= 1 << m
		}
	}
	e.idle.dropClaims()
	e.claimList(&e.unbound)
	e.claimList(&e.queued)
	if e.idle != nil {
		dropIdleRuns(&e.unbound)
		dropIdleRuns(&e.queued)
	}
}

// fewWaiters is the length of a list up to which runs cost more than they save.
const fewWaiters = 4

func (e *Engine) claimList(l *waitList) {
	switch {
	case l.size == 0 || e.buf.modelsLeft == 0:
	case l.size > fewWaiters && l.mixed == 0:
		e.claimInRuns(l)
	default:
		l.rewind()
		for w := l.next(e.buf.modelsLeft); w != nil; w = l.next(e.buf.modelsLeft) {
			e.claimJob(w, allModels, 0)
		}
	}
}

// claimJob claims GPUs of some models, PodSet by PodSet, beyond the milli-GPU that a job has taken.
func (e *Engine) claimJob(w *waiter, models uint64, taken int64) {
	jb := &e.jobs[w.job]
	e.askReason(w)
	for i := range jb.ownSets {
		st, account := &jb.ownSets[i].setState, accountOf[w.waited]
		if st.gated && jb.state == Admitted && jb.podStep > 0 {
			account = ledger.BlockedGate
		}
		want := jb.claimOf(st)
		e.claimFor(w, models&cmp.Or(st.claimable, allModels), want-taken, account)
		taken = max(0, taken-want)
	}
}

// claimOf returns the milli-GPU of a PodSet's pods that are neither bound nor assumed.
func (jb *job) claimOf(s *setState) int64 {
	pods := s.count
	if jb.state == Admitted {
		pods = max(0, pods-s.bound-s.held-s.done)
	}
	return int64(pods) * s.request[topology.GPU]
}

// setFinalReason records why a job is pending at the end, whether or not GPUs are free.
func (e *Engine) setFinalReason(j int32) {
	if w := &e.jobs[j].waiter; w.lane != nil {
		e.askReason(w)
	}
}

func (e *Engine) askReason(w *waiter) {
	w.copyReasons()
	if j := w.job; e.jobs[j].state == Admitted {
		w.setReason(e.refineReason(j, e.whyUnbound(j)))
	} else {
		w.setReason(e.refineReason(j, e.whyQueued(j)))
	}
}

type lastReasons struct {
	waited  Reason // reason of its last claim since admission or the barrier
	refusal Reason // the last reason other than latency
}

func (l *lastReasons) setReason(why Reason) {
	l.waited = why
	if why.refuses() {
		l.refusal = why
	}
}

func (r Reason) refuses() bool { return r != ReasonNone && r != ReasonLatency }

// refineReason prefers ReasonInsufficient, because an attempt now would fail on that first.
func (e *Engine) refineReason(j int32, r Reason) Reason {
	if r != ReasonQuota && r != ReasonShape && r != ReasonTopology {
		return r
	}
	jb := &e.jobs[j]
	if len(e.unalloc) == 1 && e.owners.free == nil && !jb.neverFits && jb.request[topology.GPU] <= e.unalloc[0] {
		return r
	}
	var want int64
	var accepted uint64
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		st := &e.sets[s]
		if gpus := int64(st.count-st.bound-st.done-e.tx.Placeholders(s)) * st.request[topology.GPU]; gpus > 0 {
			want += gpus
			accepted |= st.claimable
			if st.claimable == 0 {
				accepted = ^uint64(0)
			}
		}
	}
	if accepted == ^uint64(0) {
		accepted = 0
	}
	if e.freeGPUs(accepted)-e.reservedForOthers(j, accepted) < want {
		return ReasonInsufficient
	}
	return r
}

// whyUnbound asks the Binder, unless the pods do not exist yet.
func (e *Engine) whyUnbound(j int32) Reason {
	jb := &e.jobs[j]
	if jb.podStep == 0 {
		return ReasonLatency
	}
	if jb.onlyGatedLeft() {
		return ReasonGate
	}
	if jb.refusedSets > 0 {
		return ReasonQuota
	}
	return e.policy.Binder.Why(e.tx.View, j)
}

// onlyGatedLeft reports whether all unbound pods of an admitted job wait for their dependencies.
func (jb *job) onlyGatedLeft() bool {
	if jb.roles == nil {
		return false
	}
	for i := range jb.ownSets {
		if s := &jb.ownSets[i]; !s.gated && s.bound+s.done < s.count {
			return false
		}
	}
	return true
}

func (e *Engine) whyQueued(j int32) Reason {
	switch jb := &e.jobs[j]; {
	case e.isSuspendedForQuota(j), e.isHeldBackForUser(j):
		return ReasonQuota
	case jb.state == Backoff && jb.requeueAt > e.now:
		e.claimsUntil = min(e.claimsUntil, jb.requeueAt)
		return ReasonBackoff
	case jb.state == Backoff || !jb.visible:
		return ReasonLatency
	}
	return e.policy.Admitter.Why(e.tx.View, j)
}

// claimFor takes up to want milli-GPU of a set of models, in cluster order. w is nil for a group.
func (e *Engine) claimFor(w *waiter, models uint64, want int64, to ledger.Account) {
	for models &= e.buf.modelsLeft; models != 0 && want > 0; models &= models - 1 {
		m := bits.TrailingZeros64(models)
		take := min(want, e.buf.unclaimed[m])
		if e.buf.unclaimed[m] -= take; e.buf.unclaimed[m] == 0 {
			e.buf.modelsLeft &^= 1 << m
		}
		want -= take
		if e.idle != nil && w != nil && (w.run == nil || !w.run.claimed) {
			e.idle.claimOnce(w.job, int32(m), take)
		}
		e.ledger.Move(int32(m), ledger.NoDemand, to, take)
	}
}

// freeGPUs is the milli-GPU on schedulable nodes, unallocated and of an accepted model.
func (w *clusterState) freeGPUs(models uint64) int64 {
	var n int64
	if models == 0 {
		for _, f := range w.unalloc {
			n += f
		}
		return n
	}
	for rest := models &^ (1 << 63); rest != 0; rest &= rest - 1 {
		n += w.unalloc[bits.TrailingZeros64(rest)]
	}
	return n
}
