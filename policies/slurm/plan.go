package slurm

import (
	"sort"

	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
)

// searchProgress is what a search among running jobs has ruled out. It holds for any subset of the
// nodes, for as long as the same jobs run.
type searchProgress struct {
	epoch    int64
	passed   int   // this many of the first running jobs are not in the way
	tooEarly int64 // too few nodes have room by then
}

// reservedDuring returns the nodes that are reserved at some time of a job's run, its end included.
func (a *admitter) reservedDuring(start, length int64) nodeSet {
	return a.planner.profile.reservedWithin(period{start, min(slurmcore.After(start, length), a.profileEnd())})
}

func (a *admitter) windowEnd() int64 { return slurmcore.After(a.view.Now(), a.site.Scheduler.Window) }

// profileEnd is where reservations are cut off. Every one of them begins before it.
func (a *admitter) profileEnd() int64 {
	return slurmcore.After(a.windowEnd(), a.site.Scheduler.Resolution)
}

// plan reserves the nodes of a job's earliest start, and leaves them in planner.chosen. It returns
// when the reservation begins, or sim.Never. Like Slurm, it looks for nodes that are unreserved from
// some time on, asks when the running jobs leave enough of them, and tries again later if by then
// other reservations have ended or begun.
func (a *admitter) plan(e *entry) (reservedFrom int64) {
	if e.option.qos != nil && e.option.qos.NoReserve {
		return sim.Never
	}
	d, p, now := e.option.demand, &a.planner, a.view.Now()
	memo, own := a.memo(d), a.reservations.named(d.reservation)
	windowEnd, allowed := a.windowEnd(), a.work.allowed
	from := now
	if own != nil {
		from = max(from, own.Start)
	}
	if e.length >= memo.plannedLength {
		from = max(from, memo.plannedFrom)
	} else {
		memo.progress = searchProgress{}
	}
	memo.plannedLength, memo.plannedFrom = e.length, sim.Never
	if from > windowEnd || a.earliestFor(d.future, d.need) > windowEnd {
		return sim.Never
	}
	p.base.setToBoth(a.work.open, d.partition.nodes)
	for from <= windowEnd {
		copy(allowed, p.base)
		later := min(a.reservations.restrict(allowed, own, from, e.length), p.profile.nextRelease(p.base, from))
		parts, start := a.earliest(e, allowed, from, min(later, windowEnd))
		if parts != nil && a.reserve(parts, start, e.length) {
			memo.plannedFrom = from
			return a.roundDown(start)
		}
		memo.progress = searchProgress{}
		if parts != nil && start > from {
			from = start
		} else {
			from = later
		}
	}
	return sim.Never
}

func (a *admitter) roundDown(time int64) int64 { return time - time%a.site.Scheduler.Resolution }

// reserve adds a job to the profile unless it overlaps another.
func (a *admitter) reserve(parts []part, start, length int64) bool {
	p, from := &a.planner, a.roundDown(start)
	to := a.roundDown(min(slurmcore.After(start, length), a.profileEnd()))
	p.chosen = p.chosen[:0].appendNodes(parts)
	return p.profile.reserve(p.chosen, from, max(to, from+a.site.Scheduler.Resolution))
}

// earliest returns nodes that are unreserved for a job's time from one time on, and when it can
// start on them. The parts are nil if that is after a deadline.
func (a *admitter) earliest(e *entry, allowed nodeSet, from, deadline int64) (parts []part, start int64) {
	d := e.option.demand
	if a.earliestFor(d.future, d.need) > deadline {
		return nil, 0
	}
	if allowed.subtract(a.reservedDuring(from, e.length)) < d.nodeCount || allowed.common(a.readyBy(d.future, deadline)) < d.need {
		return nil, 0
	}
	parts, start = a.afterRunningJobs(d, allowed, deadline)
	return parts, max(start, from)
}

// afterRunningJobs returns the nodes that a job gets once running jobs have left enough, and the
// time at which they have. Slurm does not try each end. It removes the running jobs in batches, each
// reaching twice as far as the last, so the time is that of the last end in a batch.
func (a *admitter) afterRunningJobs(d *demand, allowed nodeSet, deadline int64) ([]part, int64) {
	now, running, known := a.view.Now(), a.nodes.running, &d.progress
	if known.epoch != a.epoch {
		*known = searchProgress{epoch: a.epoch, tooEarly: a.earliestFor(d.future, d.need) - 1}
	}
	usable := a.work.usable
	enoughBy := func(time int64) bool {
		if time > known.tooEarly && usable.setToBoth(allowed, a.readyBy(d.future, time)) < d.need {
			known.tooEarly = time
		}
		return time > known.tooEarly
	}
	if enoughBy(now) {
		if parts := a.place(d, allowed, usable, moment{time: now, preemptor: d.preemptor}); parts != nil {
			return parts, now
		}
	}

	inTheWay := func(r *run) bool { return allowed.touches(r.nodes) && d.preemptor.leaves(r) > now }
	for known.passed < len(running) && !inTheWay(running[known.passed]) {
		known.passed++
	}
	running = running[known.passed:]
	if len(running) == 0 {
		return nil, 0
	}
	reach := a.site.Scheduler.FirstBatch
	base := (running[0].end/reach + 1) * reach
	for bound := int64(0); bound < min(deadline, running[len(running)-1].end); reach = slurmcore.After(reach, reach) {
		bound = slurmcore.After(base, reach)
		if !enoughBy(bound) {
			continue
		}
		last := sort.Search(len(running), func(i int) bool { return running[i].end > bound }) - 1
		for !inTheWay(running[last]) { // the first one is
			last--
		}
		if running[last].end > deadline {
			break
		}
		if parts := a.place(d, allowed, usable, moment{time: bound, preemptor: d.preemptor}); parts != nil {
			return parts, running[last].end
		}
	}
	return nil, 0
}
