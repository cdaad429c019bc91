package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/model/userlimit"
	"github.com/gangplan/gangplan/topology"
)

// This file keeps each user within a limit of GPUs, under any policy.
//
// Slurm checks such a limit when it starts a job, so under its policies only the admitted jobs count. The schedulers of Kubernetes
// know no users. The engine therefore keeps a job from them until its user has room for it, as a controller in front of the
// scheduler would. The job counts from then until it ends, and keeps the place of its submission in the queue.

// userLimiter is an Admitter that admits no job for which View.IsAtUserLimit holds.
type userLimiter interface{ KeepsUserLimits() }

// userTable has the use of each user who has a limit.
type userTable struct {
	limits    *userlimit.Limits // nil if no user has one
	holdsBack bool              // the Admitter is no userLimiter
	byName    map[string]*userUse
}

// userUse is in milli-GPU.
type userUse struct {
	limit, used int64
	heldBack    []int32 // in the order of their waitKey
}

func newUserTable(cfg *Config, admitter Admitter) userTable {
	limits := hardware.Of(cfg).UserLimits
	if limits == nil {
		return userTable{}
	}
	_, keepsLimits := admitter.(userLimiter)
	return userTable{limits: limits, holdsBack: !keepsLimits, byName: map[string]*userUse{}}
}

// userOf returns nil if no limit applies to a job.
func (e *Engine) userOf(j int32) *userUse {
	if e.users.limits == nil {
		return nil
	}
	name := e.users.limits.Limiting(e.template(j))
	if name == "" {
		return nil
	}
	u := e.users.byName[name]
	if u == nil {
		u = &userUse{limit: e.users.limits.Of(name)}
		e.users.byName[name] = u
	}
	return u
}

// IsAtUserLimit reports whether a job waits, and would take its user beyond the scenario's userLimits.
func (v View) IsAtUserLimit(j int32) bool {
	u, jb := v.e.userOf(j), &v.e.jobs[j]
	return u != nil && (jb.state == Queued || jb.state == Backoff) && !jb.countsForUser && u.used+jb.milliGPUs > u.limit
}

// exceedsUserLimit reports whether a job is too large for its user's limit by itself.
func (e *Engine) exceedsUserLimit(j int32) bool {
	u := e.userOf(j)
	return u != nil && e.jobs[j].milliGPUs > u.limit
}

func (e *Engine) describeUserLimit(j int32) string {
	const gpu = int(topology.GPU)
	return "needs " + podsets.Amount(gpu, e.jobs[j].milliGPUs, nil) + ", and its user may have at most " + podsets.Quantity(gpu, e.userOf(j).limit)
}

// countForUser lets the GPUs of a job count towards its user's limit, or ends that.
func (e *Engine) countForUser(j int32, counts bool) {
	u, jb := e.userOf(j), &e.jobs[j]
	if u == nil || jb.countsForUser == counts {
		return
	}
	jb.countsForUser = counts
	if counts {
		u.used += jb.milliGPUs
	} else {
		u.used -= jb.milliGPUs
	}
}

// countAdmissionForUser is countForUser for a job that gains or loses its admission.
func (e *Engine) countAdmissionForUser(j int32, isAdmitted bool) {
	if !e.users.holdsBack {
		e.countForUser(j, isAdmitted)
	}
}

// holdBackForUser reports whether a queued job must be kept from the Admitter. A job that never fits takes no room, since it would
// never give that back.
func (e *Engine) holdBackForUser(j int32) bool {
	u, jb := e.userOf(j), &e.jobs[j]
	switch {
	case u == nil || !e.users.holdsBack:
		return false
	case jb.neverFits:
		return e.exceedsUserLimit(j)
	case !e.tx.View.IsAtUserLimit(j):
		e.countForUser(j, true)
		return false
	}

	at, _ := slices.BinarySearchFunc(u.heldBack, j, func(held, added int32) int {
		if e.waitKey(held).Less(e.waitKey(added)) {
			return -1
		}
		return 1
	})
	u.heldBack = slices.Insert(u.heldBack, at, j)
	e.claimChanged(j)
	return true
}

// isHeldBackForUser reports whether the engine keeps a job from the Admitter.
func (e *Engine) isHeldBackForUser(j int32) bool {
	return e.users.holdsBack && e.tx.View.IsAtUserLimit(j)
}

// releaseUserRoom passes the room of a job that has ended to the jobs that were held back, as far as each fits. The engine may be in
// the middle of a change, so events of the same instant reveal them.
func (e *Engine) releaseUserRoom(ended int32) {
	u := e.userOf(ended)
	if u == nil {
		return
	}
	e.countForUser(ended, false)
	u.heldBack = slices.DeleteFunc(u.heldBack, func(j int32) bool {
		if j == ended {
			return true
		}
		if u.used+e.jobs[j].milliGPUs > u.limit {
			return false
		}
		e.countForUser(j, true)
		e.events.push(e.now, evVisible, j, e.jobs[j].gen)
		return true
	})
}
