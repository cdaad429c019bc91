package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/uint128"
)

// deadlockDetector tracks the jobs that have GPUs and do not run.
type deadlockDetector struct {
	holding    int
	holdingSet uint64   // XOR of the hashes of these jobs
	reported   []uint64 // sets that have their verdict

	largest    Hold
	largestSum uint128.Uint128 // its milli-GPU x ns
}

// detectDeadlock reports jobs that hold GPUs while nothing runs, starts, terminates or is due.
func (e *Engine) detectDeadlock() {
	if e.deadlock.holding == 0 || e.activity.running > 0 || e.activity.startingPods > 0 || e.terminating.live > 0 ||
		slices.Contains(e.deadlock.reported, e.deadlock.holdingSet) || e.admit.unfinished() || e.bind.unfinished() || e.policy.Binder.Undecided() ||
		e.changePending() || e.holderAwaitsCapacity() {
		return
	}
	e.deadlock.reported = append(e.deadlock.reported, e.deadlock.holdingSet)
	e.addVerdict(e.deadlockAt(e.now))
}

func (e *Engine) deadlockAt(time int64) Finding {
	var jobs []int32
	held := "GPUs"
	for _, j := range slices.Sorted(slices.Values(e.active)) {
		if e.jobs[j].holding {
			jobs = append(jobs, j)
			if e.jobs[j].roles != nil {
				held = "room on nodes"
			}
		}
	}
	return Finding{Kind: Deadlock, Time: time, Jobs: jobs, Detail: "these jobs hold " + held + ", none has all its pods, and nothing is due that could change it"}
}

// changePending reports whether an event that can free a GPU is scheduled and alive.
func (e *Engine) changePending() bool { return e.changePendingUntil(Never) }

func (e *Engine) changePendingUntil(time int64) bool {
	for ev := range e.events.all() {
		if ev.time <= time && !ev.kind.passive() && e.alive(ev) {
			return true
		}
	}
	return false
}

func mix(x uint64) uint64 { return rng.ID2(x, 0x9e3779b97f4a7c15) }
