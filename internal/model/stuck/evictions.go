package stuck

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Evictions is what Kueue's evictions have left of a job. It is zero for a job that they do not concern now.
type Evictions struct {
	// Unready is since when the job's pods have not all been ready. It is zero unless a readiness timeout has followed.
	Unready  time.Time
	Requeues int // after all its readiness timeouts; 0 if Kueue has kept no count

	// EndedAttempts is the time of the job's ended admissions, and 0 if Kueue has kept no sum. Admitted is when the present
	// one began, or zero.
	EndedAttempts time.Duration
	Admitted      time.Time

	Evicted      time.Time // zero if Kueue has reserved quota for it again
	Deactivation string    // the cause for which Kueue has set spec.active to false, or ""
	KeptGPUs     float64   // of quota that the eviction has not released
	Accelerator  string    // as in Gang
}

// RequeuingLimit is the Deactivation of a job that has reached Kueue's backoffLimitCount.
const RequeuingLimit = "RequeuingLimitExceeded"

// diagnoseEvicted returns nil unless a job is in trouble after an eviction by Kueue.
func (s *Snapshot) diagnoseEvicted(j *Job) *Gang {
	e := j.Evictions
	var g Gang
	switch {
	case s.keepsQuota(j):
		g = s.lackOf(j, j.podAfterEviction())
		g.BookedGPUs = e.KeptGPUs
	case e.Deactivation != "": // it needs no grace, since nothing would start it again
		g = s.lackOf(j, Pod{State: deactivated, StateSince: e.Evicted})
	case !e.Unready.IsZero():
		// Each attempt has new pods, whose own grace may never end.
		g = s.lackOf(j, j.missingPodOfAttempt())
		g.Since = e.Unready.UTC()
		g.Seconds = s.At.Sub(e.Unready).Seconds()
		if !g.isOverdue() {
			return nil
		}

		attempts := e.timeOfAttempts(s.At)
		g.Seconds = attempts.Seconds()
		if attempts > 0 {
			g.Since = s.At.Add(-attempts).UTC()
		}
	default:
		return nil
	}

	g.Requeues, g.Deactivation = e.Requeues, e.Deactivation
	g.Accelerator = cmp.Or(g.Accelerator, e.Accelerator)
	return &g
}

// timeOfAttempts returns how long a job in a requeue loop has been admitted, or 0 if that is unknown. Unready cannot give
// that time, because Kueue sets it when the job enters its queue. It only bounds the sum, which also has any earlier run.
func (e Evictions) timeOfAttempts(now time.Time) time.Duration {
	if e.EndedAttempts == 0 {
		return 0
	}

	attempts := e.EndedAttempts
	if !e.Admitted.IsZero() {
		attempts += max(0, now.Sub(e.Admitted))
	}
	return min(attempts, now.Sub(e.Unready))
}

// keepsQuota reports whether an evicted job has kept its quota for the grace, beyond the time that its pods may take to exit.
func (s *Snapshot) keepsQuota(j *Job) bool {
	mayStillExit := func(p Pod) bool { return p.State == Terminating && s.At.Sub(p.StateSince) < grace }
	return j.Evictions.KeptGPUs > 0 && s.At.Sub(j.Evictions.Evicted) >= grace && !slices.ContainsFunc(j.Bound, mayStillExit)
}

// podAfterEviction is missingPod for a job that keeps its quota. It names a pod that is left, if there is one.
func (j *Job) podAfterEviction() Pod {
	left := Pod{State: quotaKept, StateSince: j.Evictions.Evicted}
	if len(j.Bound) > 0 {
		left.Name, left.Node = j.Bound[0].Name, j.Bound[0].Node
	}
	return left
}

// missingPodOfAttempt is missingPod for a job that Kueue does not find ready, whatever its pods show.
func (j *Job) missingPodOfAttempt() Pod {
	missing, isIncomplete := j.missingPod()
	isEvicted := !j.Evictions.Evicted.IsZero()
	switch {
	case isEvicted && j.HasQuota:
		return Pod{State: stopping, StateSince: j.Evictions.Evicted}
	case isIncomplete:
		return missing
	}
	return Pod{State: notReady, StateSince: j.Evictions.Unready}
}

// SetEvictions records the evictions of a job whose pods are known. Kueue requeues a job for any pod that is not ready,
// so such a job needs them all, even if they work independently.
func (j *Job) SetEvictions(e Evictions) {
	j.Evictions = e
	if e.Unready.IsZero() || !e.Evicted.IsZero() {
		return
	}

	pods := lists.Filter(slices.Concat(j.Bound, j.Waiting), func(p Pod) bool { return !p.IsOptional && p.State != Terminating })
	if j.Needs < len(pods) || cmp.Or(j.Evidence, Unknown) == Unknown {
		j.Needs = max(j.Needs, len(pods))
		j.Evidence = Likely
	}
}

// isEvicted reports whether the job's cause is what an eviction has left, and not the want of a pod.
func (g Gang) isEvicted() bool {
	return g.Cause == deactivated || g.Cause == quotaKept || g.Cause == stopping
}

// isInRequeueLoop reports whether Kueue will go on trying a job that has timed out.
func (g Gang) isInRequeueLoop() bool {
	return g.Requeues > 0 && g.Cause != deactivated && g.Cause != quotaKept
}

// hasUnknownAge reports whether the job is in a requeue loop of whose attempts Kueue has kept no sum.
func (g Gang) hasUnknownAge() bool { return g.isInRequeueLoop() && g.Seconds == 0 }
