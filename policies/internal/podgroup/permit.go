package podgroup

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// permit is a group whose assumed pods wait for the rest.
type permit struct {
	job      int32
	deadline int64
	// idle marks a wait that repeats the previous one on an unchanged cluster. All further rounds
	// would be equal, so they are skipped until something changes.
	idle bool
}

// waitOrReject handles a group that lacks at least short pods.
func (b *binder) waitOrReject(tx *sim.Tx, j int32, short int64) {
	var members int64
	for set, end := tx.SetsOf(j); set < end; set++ {
		members += int64(tx.MinMember(set))
	}
	tolerated := members * b.WaitPercent / 100
	if short == members || short > tolerated || b.place(tx, j, -1) > tolerated {
		b.rollback(tx)
		b.reject(tx, j)
		return
	}
	if len(b.placed) == 0 {
		return
	}
	for _, p := range b.placed {
		tx.HoldUntil(p.pod, sim.Never)
	}
	tx.Commit()
	b.placed = b.placed[:0]
	if !slices.ContainsFunc(b.permits, func(p permit) bool { return p.job == j }) {
		b.permits = append(b.permits, permit{j, tx.Now() + b.PermitTimeout, slices.Contains(b.timedOut, j)})
	}
	b.requeue(tx.View, j)
}

// reject releases the nodes of a group's pods that wait in Permit.
func (b *binder) reject(tx *sim.Tx, j int32) {
	if !b.dropPermit(j) {
		return
	}
	for pod, end := tx.PodsOf(j); pod < end; pod++ {
		if tx.PodState(pod) == sim.PodAssumed {
			tx.Release(pod)
		}
	}
}

func (b *binder) dropPermit(j int32) (found bool) {
	before := len(b.permits)
	b.permits = slices.DeleteFunc(b.permits, func(p permit) bool { return p.job == j })
	return len(b.permits) < before
}

// expire rejects the first group whose timeout has passed, and reports whether there was one.
func (b *binder) expire(tx *sim.Tx) bool {
	i := slices.IndexFunc(b.permits, func(p permit) bool { return !p.idle && p.deadline <= tx.Now() })
	if i < 0 {
		return false
	}
	j := b.permits[i].job
	b.timedOut = append(b.timedOut, j)
	b.backOff(tx, j)
	return true
}

// backOff rejects a group that waits in Permit, and lets all other groups go first.
func (b *binder) backOff(tx *sim.Tx, j int32) {
	b.reject(tx, j)
	b.dequeue(j)
	tx.Reclassify(j)
	b.backingOff = append(b.backingOff, j)
}

// resumePermits gives idle waits the deadline of the round that they are in by now, and drops
// those of jobs that have lost their pods.
func (b *binder) resumePermits(v sim.View) {
	b.permits = slices.DeleteFunc(b.permits, func(p permit) bool { return v.State(p.job) != sim.Admitted })
	for i := range b.permits {
		if p := &b.permits[i]; p.idle {
			rounds := (max(0, v.Now()-p.deadline) + b.PermitTimeout - 1) / b.PermitTimeout
			p.idle, p.deadline = false, p.deadline+rounds*b.PermitTimeout
		}
	}
}

// NextWake implements sim.Controller.
func (b *binder) NextWake() int64 {
	at := b.nextDue()
	for _, p := range b.permits {
		if !p.idle {
			at = min(at, p.deadline)
		}
	}
	return at
}

// Undecided implements sim.Binder.
func (b *binder) Undecided() bool { return b.NextWake() != sim.Never }
