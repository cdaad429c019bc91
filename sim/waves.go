package sim

import (
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// A job with completions runs its pods in waves, as a batch Job does. If the last wave is smaller,
// the spare pods are reclaimable and release their quota.

// nextWave saves the progress of a finished wave and starts the next, if there is one.
func (e *Engine) nextWave(j int32) bool {
	jb, spec := &e.jobs[j], e.template(j)
	if jb.completed += jb.ready; jb.completed >= spec.Completions {
		return false
	}
	e.settle(j)
	e.stopRunning(j, ledger.Held)
	e.noteSafeProgress(j)
	for p := jb.podBase; p < jb.podBase+jb.slots; p++ {
		if e.pods.At(p).state == PodReady || e.pods.At(p).state == PodStarting {
			e.emit(Evict, j, p-jb.podBase, e.pods.At(p).node, 1)
		}
	}
	e.removePods(j, 0)
	jb.remaining = ledger.Shl32(jb.duration)
	jb.safe = jb.remaining
	jb.podStep, jb.lostPods, jb.noPodsUntil = 0, 0, 0
	if left := spec.Completions - jb.completed; left < jb.pods {
		e.unassignFrom(j, left)
		e.count(j, WantedGPUs, int64(left-jb.pods)*e.sets[jb.setBase].request[topology.GPU])
		e.grant(jb.setBase, left, left)
		e.after(e.cfg.Timing.FinishLag, evReclaim, j)
	}
	e.joinWaiting(j, &e.unbound)
	e.firstWave(j, e.cfg.Timing.ReadyLag)
	return true
}

// unassignFrom ends the topology assignment of the ranks from the n-th on.
func (e *Engine) unassignFrom(j, n int32) {
	jb := &e.jobs[j]
	for p := jb.podBase + n; p < jb.podBase+jb.slots; p++ {
		e.unassignPod(p)
	}
}

// pending returns the size of the next wave.
func (e *Engine) pending(j, full int32) int32 {
	if n := e.template(j).Completions; n > 0 {
		return min(full, n-e.jobs[j].completed)
	}
	return full
}
