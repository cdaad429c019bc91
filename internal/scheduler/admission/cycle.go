package admission

import (
	"slices"

	"github.com/gangplan/gangplan/sim/quota"
)

// Status is the outcome of an entry.
type Status uint8

// Waiting is not admitted, Skipped lost its nomination to an earlier entry, Assumed is admitted.
const (
	Waiting Status = iota
	Skipped
	Assumed
)

// String returns Kueue's name of the status.
func (s Status) String() string { return [...]string{"", "skipped", "assumed"}[s] }

// Requeue says why an entry goes back to its queue.
type Requeue uint8

// Kueue's requeue reasons. Generic makes a workload inadmissible under BestEffortFIFO.
const (
	Generic Requeue = iota
	FailedAfterNomination
	PendingPreemption
)

// String returns Kueue's name of the reason.
func (r Requeue) String() string {
	return [...]string{"", "FailedAfterNomination", "PendingPreemption"}[r]
}

// Entry is a head and its outcome in a cycle.
type Entry struct {
	Workload int32
	Assignment
	Status  Status
	Requeue Requeue
	Skipped string    // why it was skipped
	noPlace bool      // it no longer fits because of the topology alone
	round   round     // under fair sharing, its key in the cohort of its queue
	peers   *peerList // nil for a head with a nomination of its own
}

func (e *Entry) clearOutcome() {
	e.Status, e.Requeue, e.Skipped, e.noPlace = Waiting, Generic, "", false
	e.peers = nil
}

// Blocked reports whether the entry needs preemption but has no targets.
func (e *Entry) Blocked() bool { return e.Mode == Preempt && len(e.Targets) == 0 && !e.Deferred }

// LacksPlace reports an entry that quota allows and the topology does not.
func (e *Entry) LacksPlace() bool {
	if n := len(e.Reasons); n == 0 || e.Reasons[n-1].Kind != NoPlace {
		return e.Skipped == NoLonger && e.noPlace
	}
	return true
}

// Cycle schedules one head per queue and returns the entries in processing order, valid until the
// next cycle. It leaves the tree unchanged: the caller charges admissions and evicts targets.
func (k *Scheduler) Cycle(heads []int32) []*Entry {
	k.instant++
	k.cycle++
	k.nominateAll(heads)
	k.presort()
	k.nominatePeers()
	mark := k.Tree.Mark()
	k.done, k.charged = k.done[:0], k.charged[:0]
	k.taken = 0
	k.inOrder()
	k.Tree.Undo(mark)
	k.endSimulation()
	k.clearVictims()
	k.peers.lists = k.peers.lists[:0]
	if k.taken > 0 {
		k.Room.Clear()
	}
	return k.done
}

// nominateAll makes entries of the heads, each nominated against the same state.
func (k *Scheduler) nominateAll(heads []int32) {
	for len(k.buffers) < len(heads) {
		k.buffers = append(k.buffers, Entry{})
	}
	k.entries = k.entries[:0]
	for i, w := range heads {
		k.entries, k.Work[w].entry = append(k.entries, k.freshEntry(w, &k.buffers[i])), int32(i)
	}
}

// freshEntry nominates a head, and returns its entry without an outcome.
func (k *Scheduler) freshEntry(w int32, buffer *Entry) *Entry {
	e := k.entryOf(w, buffer)
	e.clearOutcome()
	k.Work[w].followers = 0
	if k.Rules.FairSharing {
		e.round = k.firstRound(e)
	}
	return e
}

// saveLastAssignment stores the flavors that an entry has tried.
func (k *Scheduler) saveLastAssignment(e *Entry) {
	wl := &k.Work[e.Workload]
	m := &wl.last
	m.valid, m.generation, m.cycle = true, k.generation[wl.Queue], k.cycle
	m.tried = append(m.tried[:0], e.Tried...)
}

// leavesFlavors reports whether some resource has untried flavors.
func (a *Assignment) leavesFlavors() bool { return len(a.Tried) > 0 }

// process decides an entry, given the usage of the earlier ones.
func (k *Scheduler) process(e *Entry) {
	k.done = append(k.done, e)
	q := k.Work[e.Workload].Queue
	recompute := k.Rules.RecomputeOverlap && k.overlaps(e)
	if recompute && k.nominateWithoutVictims(e) {
		e.Mode, e.Deferred = Preempt, true
	}
	fits := !e.Deferred && k.stillFits(e, q)
	if !fits && e.noPlace && k.Rules.PlaceAgain && !recompute {
		k.nominateAgain(e)
		fits = k.stillFits(e, q)
	}
	switch {
	case e.Deferred:
		k.accept(e, q)
	case e.Mode == NoFit:
	case e.Blocked():
		if k.reservesIfBlocked(q) {
			k.reserve(e, q)
		}
	case k.overlaps(e):
		k.skip(e, Overlaps)
	case !fits:
		k.skip(e, NoLonger)
	default:
		k.accept(e, q)
	}
}

// nominateAgain renominates, in the same flavors, an entry that lost its domains. It may preempt.
func (k *Scheduler) nominateAgain(e *Entry) {
	k.showSimulation()
	k.again = append(k.again[:0], e.Sets...)
	k.pinned, k.triedOnce = k.again, append(k.triedOnce[:0], e.Tried...)
	k.Forget(e.Workload)
	k.nominate(e.Workload, &e.Assignment)
	if k.Rules.TriedSet { // a group that still has a flavor goes on from where the first nomination was
		for i := range e.Tried {
			t := &e.Tried[i]
			t.Flavors = triedIn(k.triedOnce, t.Set, t.Group)
		}
		e.Tried = slices.DeleteFunc(e.Tried, func(t Tried) bool { return t.Flavors == 0 })
	}
	k.saveLastAssignment(e)
	k.pinned = nil
}

// showSimulation invalidates the rankings that earlier entries changed.
func (k *Scheduler) showSimulation() {
	k.shown = true
	for _, q := range k.charged {
		k.ranks.touch(q)
	}
}

func (k *Scheduler) endSimulation() {
	if k.shown {
		k.showSimulation()
		k.shown = false
	}
}

// reservesIfBlocked is false if a queue could take its quota back from any borrower.
func (k *Scheduler) reservesIfBlocked(q int32) bool {
	return k.Tree.Queue(q).Preemption.Reclaim != quota.Any
}

// reserve withholds a blocked head's usage from later entries, up to the nominal quota or, if it
// borrows, the borrowing limit. Without ReservesNoLess, the amount beyond the limit is negative, which lowers
// the queue's usage but not the cohort's.
func (k *Scheduler) reserve(e *Entry, q int32) {
	for _, it := range e.Usage {
		v, used := it.Amount, k.Tree.Usage(q, it.FR)
		limit := k.Tree.BorrowingLimit(q, it.FR)
		switch {
		case e.Level == 0:
			v = max(0, min(v, k.Tree.Nominal(q, it.FR)-used))
		case limit.Set:
			v = min(v, k.Tree.Nominal(q, it.FR)+limit.N-used)
		}
		if v > 0 || !k.Rules.ReservesNoLess {
			k.Tree.Use(q, it.FR, v)
		}
	}
	k.charged = append(k.charged, q)
	k.reserveDomains(e)
}

// reserveDomains withholds an entry's domains; for a blocked head, those of the empty topology.
func (k *Scheduler) reserveDomains(e *Entry) {
	mayHaveLater := len(k.done) < len(k.entries) || len(k.peers.lists) > 0
	if k.Room != nil && mayHaveLater {
		k.taken++
		k.Room.Take(e.Workload, &e.Assignment)
	}
}

// overlaps reports whether an earlier entry has one of the targets already.
func (k *Scheduler) overlaps(e *Entry) bool {
	for _, t := range e.Targets {
		if k.isVictim[t.Workload] {
			return true
		}
	}
	return false
}

func (k *Scheduler) addVictim(w int32) {
	root := k.Tree.Root(k.Work[w].Queue)
	k.victims, k.victimsIn[root], k.isVictim[w] = append(k.victims, w), append(k.victimsIn[root], w), true
}

func (k *Scheduler) clearVictims() {
	for _, w := range k.victims {
		k.isVictim[w] = false
		root := k.Tree.Root(k.Work[w].Queue)
		k.victimsIn[root] = k.victimsIn[root][:0]
	}
	k.victims = k.victims[:0]
}

func (k *Scheduler) skip(e *Entry, why string) {
	e.Status, e.Requeue, e.Skipped = Skipped, FailedAfterNomination, why
	if !k.Rules.PreserveScan {
		k.Work[e.Workload].last.valid = false
	}
}

// stillFits rechecks an entry with the earlier entries admitted and all their targets and its own
// removed. It sets noPlace if only the topology fails.
func (k *Scheduler) stillFits(e *Entry, q int32) bool {
	if e.noPlace = false; e.Mode == NoFit || e.Blocked() || k.taken == 0 && k.overlaps(e) {
		return false
	}
	fits := k.stillHasQuota(e, q)
	e.noPlace = fits && !k.stillHasDomains(e)
	return fits && !e.noPlace
}

// stillHasQuota removes the earlier victims of the entry's cohort tree only if it has to.
func (k *Scheduler) stillHasQuota(e *Entry, q int32) bool {
	if len(e.Targets)+len(k.victims) == 0 {
		return k.covers(&e.Assignment, q)
	}
	mark := k.Tree.Mark()
	for _, t := range e.Targets {
		if !k.isVictim[t.Workload] {
			k.free(t.Workload)
		}
	}
	fits := k.covers(&e.Assignment, q)
	if !fits {
		for _, w := range k.victimsIn[k.Tree.Root(q)] {
			k.free(w)
		}
		fits = k.covers(&e.Assignment, q)
	}
	k.Tree.Undo(mark)
	return fits
}

func (k *Scheduler) covers(a *Assignment, q int32) bool {
	for _, it := range a.Usage {
		if it.Amount > k.Tree.Available(q, it.FR) {
			return false
		}
	}
	return true
}

// stillHasDomains reports whether earlier entries left the entry's topology assignment free.
func (k *Scheduler) stillHasDomains(e *Entry) bool {
	if k.taken == 0 {
		return true
	}
	k.eachVictim(e, k.Room.Leave)
	fits := k.Room.StillFits(e.Workload)
	k.eachVictim(e, k.Room.Return)
	return fits
}

// free removes a workload's usage from the tree.
func (k *Scheduler) free(w int32) { k.Tree.FreeAll(k.Work[w].Queue, k.Work[w].holds) }

// eachVictim calls f for the victims of all earlier entries and of this one, each once.
func (k *Scheduler) eachVictim(e *Entry, f func(int32)) {
	for _, v := range k.victims {
		f(v)
	}
	for _, t := range e.Targets {
		if !k.isVictim[t.Workload] {
			f(t.Workload)
		}
	}
}

// accept reserves an entry's quota and domains for this cycle only; a preemptor competes again.
func (k *Scheduler) accept(e *Entry, q int32) {
	k.Tree.UseAll(q, e.Usage)
	k.charged = append(k.charged, q)
	for _, t := range e.Targets {
		k.addVictim(t.Workload)
	}
	k.reserveDomains(e)
	if e.Mode == Preempt {
		e.Requeue = PendingPreemption
		if e.Deferred { // it keeps its saved nominations, since it is often deferred again
			k.Work[e.Workload].last.valid = false
		} else {
			k.Forget(e.Workload)
		}
		return
	}
	e.Status = Assumed
}
