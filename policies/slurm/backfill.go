package slurm

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
)

// planner holds the state and the buffers of the two schedulers.
type planner struct {
	mainPasses, cycles int64
	// lackedDevices says that a job found too little of single GPUs, so the exit of any pod may help.
	lackedDevices bool

	profile profile
	tested  []*entry
	base    nodeSet
}

func newPlanner(nodes int) planner {
	return planner{profile: profile{nodes: nodes}, base: newNodeSet(nodes)}
}

// backfillMemo is what a cycle has learnt about a demand. Free nodes only shrink during a cycle, so
// what holds for one time limit holds for all longer ones.
type backfillMemo struct {
	cycle    int64
	hadNodes bool  // enough nodes were free, whether or not they were reserved
	tooLong  int64 // the shortest time limit that cannot start now

	plannedLength int64 // of the last job that was planned
	plannedFrom   int64 // where its search succeeded, or sim.Never
}

func (a *admitter) memo(d *demand) *backfillMemo {
	if d.cycle != a.planner.cycles {
		d.backfillMemo = backfillMemo{cycle: a.planner.cycles, tooLong: sim.Never, plannedLength: sim.Never}
	}
	return &d.backfillMemo
}

// cycleCount counts the jobs of a user or a partition in one backfill cycle.
type cycleCount struct {
	cycle int64
	jobs  int
}

// full reports whether the count has reached a bound, of which 0 means none.
func (c *cycleCount) full(cycle int64, bound int) bool {
	if c.cycle != cycle {
		*c = cycleCount{cycle: cycle}
	}
	return bound > 0 && c.jobs >= bound
}

// backfill is a cycle of the backfill scheduler.
func (a *admitter) backfill(tx *sim.Tx) (progress bool) {
	a.planner.cycles++
	a.planner.profile.reset()
	a.findOpenNodes(a.work.open)
	tested, starts := a.entriesToTest(), 0
	hopeful := 0 // no entry between the present one and this can start
	for i, e := range tested {
		hopeful = max(hopeful, i)
		for hopeful < len(tested) && !a.mayStartNow(tested[hopeful]) {
			hopeful++
		}
		if hopeful == len(tested) {
			break
		}
		if !a.awaitsPlan(e) || a.plan(tx, e, hopeful == i) == waits {
			continue
		}
		progress = true
		starts++
		if starts == a.site.Scheduler.MaxJobStart {
			break
		}
	}
	return progress
}

func (a *admitter) awaitsPlan(e *entry) bool {
	return !e.job.left && e.job.preemption == nil && a.withinLimits(e)
}

// entriesToTest applies the bounds on the depth of a cycle.
func (a *admitter) entriesToTest() []*entry {
	s, cycle := &a.site.Scheduler, a.planner.cycles
	bounded := s.MaxJobUser > 0 || s.MaxJobPartition > 0
	entries, tested, walked := a.queue.inOrder(), a.planner.tested[:0], 0
	for ; walked < len(entries) && len(tested) < s.MaxJobTest; walked++ {
		e := entries[walked]
		if !a.awaitsPlan(e) {
			continue
		}
		if bounded {
			ofUser, ofPartition := e.option.association.tested, &e.option.partition.tested
			if ofUser.full(cycle, s.MaxJobUser) || ofPartition.full(cycle, s.MaxJobPartition) {
				continue
			}
			ofUser.jobs++
			ofPartition.jobs++
		}
		tested = append(tested, e)
	}
	a.queue.tidy(walked)
	a.planner.tested = tested
	return tested
}

// mayStartNow is false only for an entry that cannot start in the rest of the cycle.
func (a *admitter) mayStartNow(e *entry) bool {
	d, now := e.option.demand, a.view.Now()
	memo := a.memo(d)
	if e.length >= memo.tooLong || !a.awaitsPlan(e) {
		return false
	}
	nodes := a.work.usable
	nodes.setToBoth(a.work.open, d.partition.nodes)
	if nodes.setToBoth(nodes, a.readyBy(d.future, now)) < d.need || d.preemptor == nil && !a.hasTotalRoom(d) {
		memo.tooLong = 0
		return false
	}
	memo.hadNodes = true
	a.reservations.restrict(nodes, a.reservations.named(d.reservation), now, e.length)
	if !a.planner.profile.keepUnreserved(nodes, now, slurmcore.After(now, e.length), d.need) {
		memo.tooLong = e.length
		return false
	}
	return true
}

// hasTotalRoom reports whether the whole cluster has room for each PodSet alone.
func (a *admitter) hasTotalRoom(d *demand) bool {
	for i := range d.sets {
		set := &d.sets[i]
		knownFromNodes := i == 0 && set.single
		if !knownFromNodes && a.view.Total(sim.Assigned, set.shape) < int64(set.count) {
			return false
		}
	}
	return true
}

// plan starts a job, or reserves the nodes of its earliest start. Like Slurm, it looks for nodes
// that are unreserved from some time on, asks when the running jobs leave enough of them, and tries
// again later if by then other reservations have ended or begun.
func (a *admitter) plan(tx *sim.Tx, e *entry, mayStart bool) outcome {
	d, p, now := e.option.demand, &a.planner, tx.Now()
	memo, own := a.memo(d), a.reservations.named(d.reservation)
	windowEnd := slurmcore.After(now, a.site.Scheduler.Window)
	allowed := a.work.allowed
	p.base.setToBoth(a.work.open, d.partition.nodes)
	if mayStart {
		copy(allowed, p.base)
		a.reservations.restrict(allowed, own, now, e.length)
		p.profile.keepUnreserved(allowed, now, slurmcore.After(now, e.length), 0)
		if result := a.startOrPreempt(tx, e, allowed); result != waits {
			return result
		}
		memo.tooLong = min(memo.tooLong, e.length)
	}
	if e.option.qos != nil && e.option.qos.NoReserve {
		return waits
	}

	from := now
	if own != nil {
		from = max(from, own.Start)
	}
	if e.length >= memo.plannedLength {
		from = max(from, memo.plannedFrom)
	}
	memo.plannedLength, memo.plannedFrom = e.length, sim.Never
	for from <= windowEnd {
		copy(allowed, p.base)
		later := min(a.reservations.restrict(allowed, own, from, e.length), p.profile.nextRelease(p.base, from))
		parts, start := a.earliest(e, allowed, from, min(later, windowEnd))
		if parts == nil {
			from = later
			continue
		}
		if a.reserve(parts, start, e.length, windowEnd) {
			memo.plannedFrom = from
			break
		}
		if start > from {
			from = start
		} else {
			from = later
		}
	}
	return waits
}

// reserve adds a job to the profile unless it overlaps another.
func (a *admitter) reserve(parts []part, start, length, windowEnd int64) bool {
	resolution := a.site.Scheduler.Resolution
	from := start / resolution * resolution
	to := min(slurmcore.After(start, length), slurmcore.After(windowEnd, resolution)) / resolution * resolution
	to = max(to, from+resolution)
	if a.planner.profile.overlaps(parts, from, to) {
		return false
	}
	a.planner.profile.reserve(parts, from, to)
	return true
}

// earliest returns nodes that are unreserved for a job's time from one time on, and when it can
// start on them. The parts are nil if that is after a deadline.
func (a *admitter) earliest(e *entry, allowed nodeSet, from, deadline int64) (parts []part, start int64) {
	d, p := e.option.demand, &a.planner
	to := slurmcore.After(from, e.length)
	inTime := a.work.usable
	if inTime.setToBoth(allowed, a.readyBy(d.future, deadline)) < d.need || !p.profile.keepUnreserved(inTime, from, to, d.need) {
		return nil, 0
	}
	if !p.profile.keepUnreserved(allowed, from, to, d.nodeCount) {
		return nil, 0
	}
	parts, start = a.afterRunningJobs(d, allowed, deadline)
	return parts, max(start, from)
}

// afterRunningJobs returns the nodes that a job gets once running jobs have left enough, and the
// time at which they have. Slurm does not try each end. It removes the running jobs in batches, each
// reaching twice as far as the last, so the time is that of the last end in a batch.
func (a *admitter) afterRunningJobs(d *demand, allowed nodeSet, deadline int64) ([]part, int64) {
	now, firstBatch := a.view.Now(), a.site.Scheduler.FirstBatch
	placeAt := func(time int64) []part {
		if a.work.usable.setToBoth(allowed, a.readyBy(d.future, time)) < d.need {
			return nil
		}
		return a.place(d, allowed, a.work.usable, moment{time: time, preemptor: d.preemptor})
	}
	if parts := placeAt(now); parts != nil {
		return parts, now
	}
	inTheWay := func(r *run) bool { return d.preemptor.leaves(r) > now && allowed.touches(r.parts) }
	running := a.nodes.running
	first := slices.IndexFunc(running, inTheWay)
	if first < 0 {
		return nil, 0
	}
	base := (running[first].end/firstBatch + 1) * firstBatch
	running = running[first:]
	for reach := firstBatch; len(running) > 0 && running[0].end <= deadline; reach = slurmcore.After(reach, reach) {
		bound := slurmcore.After(base, reach)
		size := sort.Search(len(running), func(i int) bool { return running[i].end > bound })
		ending := running[:size]
		running = running[size:]
		if size == 0 || allowed.common(a.readyBy(d.future, bound)) < d.need {
			continue
		}
		last := size - 1
		for last >= 0 && !inTheWay(ending[last]) {
			last--
		}
		if last < 0 {
			continue
		}
		if ending[last].end > deadline {
			break
		}
		if parts := placeAt(bound); parts != nil {
			return parts, ending[last].end
		}
	}
	return nil, 0
}
