package sim

// After each release Kueue refuses the classes of its backlog one by one, in a cycle each. These
// cycles cost simulated time, so each is an instant, but nearly all of them leave the engine nothing to do.

// refuser is an Admitter that can tell the cycles in which the engine has nothing to do.
type refuser interface {
	// OnlyRefused reports whether the last cycle made progress, but changed neither the cluster nor any
	// reason that the engine has asked for.
	OnlyRefused() bool
}

// findRefuser leaves out a policy with a controller of the user's, which may act in any instant, and
// rented pools, which read the reasons of all jobs.
func (e *Engine) findRefuser() {
	_, hasOwnBinder := e.bind.controller.(*watchedController)
	if !hasOwnBinder && e.rented.nodes == nil {
		e.refuser, _ = e.admit.controller.(refuser)
	}
}

// passRefusals begins an instant. While the Admitter only refuses jobs, and nothing else is due up to
// its next cycle, it moves on to that cycle. Step completes the instant at which it stops. The results
// are those of a Step for each cycle, bit for bit.
func (e *Engine) passRefusals() {
	d := &e.admit
	if !e.continuesCycles() {
		return
	}
	e.events.drop()
	e.activity.idleWakes++
	d.woken(e.now)

	// Refusals change none of these times.
	due := min(e.events.peek(), e.claimsUntil, e.bind.controller.NextWake(), d.controller.NextWake())
	if e.cfg.Until > 0 {
		due = min(due, e.cfg.Until)
	}

	for e.now+d.cost < due && e.activity.idleWakes < wakeLimit {
		e.runController(d)
		if !d.again || !e.refuser.OnlyRefused() {
			return
		}

		// What is left of scheduling the wake-up and of handling it. Follow's budget counts events.
		e.events.seq++
		e.activity.idleWakes++
		d.wakeAt = Never
		e.advanceTo(d.busyUntil)
	}
}

// continuesCycles reports whether the instant begins with the end of an Admitter cycle that only refused jobs, in a
// run that can neither end nor deadlock before some other event.
func (e *Engine) continuesCycles() bool {
	d := &e.admit
	if e.refuser == nil || !d.again || d.busyUntil != e.now || e.events.due[0].kind != evAdmitterWake {
		return false
	}
	isLive := e.activity.running > 0 && e.livelock.futile < e.futileLimit() && !e.livelock.paused
	return isLive && len(d.signals) == 0 && !e.bind.unfinished() && e.refuser.OnlyRefused()
}
