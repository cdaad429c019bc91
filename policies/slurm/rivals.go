package slurm

import (
	"slices"

	"github.com/gangplan/gangplan/policies/internal/slurmcore"
)

// overtaker is a job that has started ahead of some that are not planned yet.
type overtaker struct {
	run    *run
	passed int // this many of planner.unplanned come before it
}

// planRivals plans the jobs before an entry as far as they can matter to it, and reports whether it
// may still start. It needs the nodes that mayStartNow has left in planner.hopeful.
func (a *admitter) planRivals(e *entry) bool {
	p := &a.planner
	end := len(p.unplanned)
	for batch := 8; p.planned < end; batch *= 2 { // each reservation may rule out some rivals
		end = a.lastRival(e, end) + 1
		if p.planned < end && !a.planUpTo(min(end, p.planned+batch), e) {
			a.memo(e.option.demand).tooLong = e.length
			return false
		}
	}
	return true
}

// planUpTo plans the jobs before a position, for as long as an entry may still start.
func (a *admitter) planUpTo(end int, e *entry) (mayStart bool) {
	p := &a.planner
	// A job is planned without those that started after its turn.
	for _, o := range p.overtakers {
		a.nodes.remove(o.run)
		a.epoch++
	}
	putBack := 0
	for mayStart = true; mayStart && p.planned < end; p.planned++ {
		for ; putBack < len(p.overtakers) && p.overtakers[putBack].passed <= p.planned; putBack++ {
			a.nodes.add(p.overtakers[putBack].run)
			a.epoch++
		}
		from := a.plan(p.unplanned[p.planned])
		if from-a.view.Now() <= e.length && p.hopeful.touches(p.chosen) {
			mayStart = p.hopeful.subtractAll(p.chosen) >= e.option.need
		}
	}
	p.overtakers = slices.Delete(p.overtakers, 0, putBack)
	for _, o := range p.overtakers {
		a.nodes.add(o.run)
		a.epoch++
	}
	return mayStart
}

// lastRival returns the position of the last job before end that might reserve, while an entry would
// run, a node on which the entry has room. Without one it is that of the last planned job.
func (a *admitter) lastRival(e *entry, end int) int {
	p, d, now := &a.planner, e.option.demand, a.view.Now()
	last := end - 1
	if d.preemptor != nil || a.plansAll {
		return last
	}
	copy(p.wanted, p.hopeful)
	for i := 1; i < len(d.sets); i++ {
		p.wanted.include(a.readyBy(d.sets[i].free, now))
	}
	horizon := min(a.windowEnd(), slurmcore.After(slurmcore.After(now, e.length), a.site.Scheduler.Resolution))
	p.searches++
	for ; last >= p.planned; last-- {
		other := p.unplanned[last]
		memo := a.memo(other.option.demand)
		if memo.harmlessIn == p.searches && other.length >= memo.harmlessLength {
			continue
		}
		if a.mayReserve(other, p.wanted, horizon) {
			break
		}
		memo.harmlessIn, memo.harmlessLength = p.searches, other.length
	}
	return last
}

// mayReserve is false if running jobs and reservations keep an entry from some nodes until after a
// time.
func (a *admitter) mayReserve(e *entry, nodes nodeSet, time int64) bool {
	d, open, usable := e.option.demand, a.work.allowed, a.work.usable
	if d.preemptor != nil {
		return true
	}
	copy(open, d.partition.nodes)
	// Whenever it starts by then, it needs its nodes from then until its earliest end.
	earliestEnd := min(a.windowEnd(), slurmcore.After(a.view.Now(), e.length)-a.site.Scheduler.Resolution)
	if time <= earliestEnd {
		open.subtract(a.planner.profile.reservedWithin(period{time, earliestEnd}))
	}
	for i := range d.sets {
		copy(usable, a.readyBy(d.sets[i].free, time))
		for _, o := range a.planner.overtakers {
			usable.addAll(o.run.nodes) // they may not have started at its turn
		}
		ready := usable.setToBoth(usable, open)
		if i == 0 && ready < d.need {
			return false
		}
		if usable.common(nodes) > 0 {
			return true
		}
	}
	return false
}
