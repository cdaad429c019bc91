package kueue

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/admission"
)

// flavorLoop detects a livelock of a head that is retried at once because it has untried flavors.
// With several PodSets, some restart at their first flavor when another reaches its last, and Kueue
// retries forever. The loop would repeat unchanged, so the head waits for a change instead.
type flavorLoop struct {
	job   int32
	epoch int64 // admitter.epoch at the start
	tried []admission.Tried
	steps int // attempts since tried was saved
	until int // attempts after which tried is replaced

	// closed holds for the rest of the epoch. Several heads that loop see their repetitions in
	// different cycles, and would otherwise keep each other going.
	closed bool
}

// closes reports whether a head's last tried flavors have repeated within an epoch (Brent's algorithm).
func (r *flavorLoop) closes(job int32, epoch int64, tried []admission.Tried) bool {
	if r.job != job || r.epoch != epoch || r.until == 0 {
		*r = flavorLoop{job: job, epoch: epoch, tried: append(r.tried[:0], tried...), until: 1}
		return false
	}
	r.closed = r.closed || slices.Equal(r.tried, tried)
	if r.closed {
		return true
	}
	if r.steps++; r.steps == r.until {
		r.tried, r.steps, r.until = append(r.tried[:0], tried...), 0, 2*r.until
	}
	return false
}
