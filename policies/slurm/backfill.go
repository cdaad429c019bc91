package slurm

import (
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
	chosen  sparseSet

	// unplanned holds the jobs of the cycle that did not start. The first of them are planned already.
	unplanned  []*entry
	planned    int
	overtakers []overtaker

	hopeful  nodeSet // where the first PodSet of the job that may start next has room
	wanted   nodeSet // the same for all its PodSets
	searches int64   // calls of lastRival
}

func newPlanner(nodes int) planner {
	return planner{profile: profile{nodes: nodes, answer: newNodeSet(nodes)},
		base: newNodeSet(nodes), hopeful: newNodeSet(nodes), wanted: newNodeSet(nodes)}
}

// backfillMemo is what a cycle has learnt about a demand. Free nodes only shrink during a cycle, so
// what holds for one time limit holds for all longer ones.
type backfillMemo struct {
	cycle    int64
	hadNodes bool  // enough nodes were free, whether or not they were reserved
	tooLong  int64 // the shortest time limit that cannot start now

	plannedLength int64 // of the last job that was planned
	plannedFrom   int64 // where its search succeeded, or sim.Never
	progress      searchProgress

	// The last search for a rival that it was not, and the shortest time limit for which that held.
	harmlessIn, harmlessLength int64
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

// backfill is a cycle of the backfill scheduler. Slurm plans every job that cannot start. Here such
// a job is planned only once a later one could start on nodes that it, or a job after it, might
// reserve. The starts are the same.
func (a *admitter) backfill(tx *sim.Tx) (progress bool) {
	p := &a.planner
	p.cycles++
	p.profile.reset()
	p.unplanned, p.planned, p.overtakers = p.unplanned[:0], 0, p.overtakers[:0]
	a.findOpenNodes(a.work.open)
	starts := 0
	for _, e := range a.entriesToTest() {
		outdated := progress && !a.awaitsPlan(e) // by a start in this cycle
		if outdated || e.job.array.isThrough(p.cycles) {
			continue
		}
		if !a.mayStartNow(e) || !a.planRivals(e) || !a.startBesidePlans(tx, e) {
			p.unplanned = append(p.unplanned, e)
			if x := e.job.array; x != nil {
				x.reserved.jobs++
			}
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

// startBesidePlans starts a job, or has it preempt, on nodes that no earlier job has reserved.
func (a *admitter) startBesidePlans(tx *sim.Tx, e *entry) bool {
	d, allowed := e.option.demand, a.work.allowed
	allowed.setToBoth(a.work.open, d.partition.nodes)
	a.reservations.restrict(allowed, a.reservations.named(d.reservation), tx.Now(), e.length)
	allowed.subtract(a.reservedDuring(tx.Now(), e.length))
	switch a.startOrPreempt(tx, e, allowed) {
	case waits:
		if e.overLimit == "" { // the jobs of others have the same demand
			a.memo(d).tooLong = e.length
		}
		return false
	case started:
		if p := &a.planner; p.planned < len(p.unplanned) {
			p.overtakers = append(p.overtakers, overtaker{a.jobs.At(e.job.id).run, len(p.unplanned)})
		}
	}
	return true
}

func (a *admitter) awaitsPlan(e *entry) bool {
	return !e.job.left && e.job.preemption == nil && a.withinLimits(e)
}

// entriesToTest applies the bounds on the depth of a cycle.
func (a *admitter) entriesToTest() []*entry {
	s, cycle := &a.site.Scheduler, a.planner.cycles
	bounded := s.MaxJobUser > 0 || s.MaxJobPartition > 0
	entries, tested := a.queue.inOrder(), a.planner.tested[:0]
	walked, depth := 0, 0
	for ; walked < len(entries) && depth < s.MaxJobTest; walked++ {
		e := entries[walked]
		if !a.awaitsPlan(e) {
			continue
		}
		if !e.job.array.countsInCycle(cycle) {
			tested = append(tested, e)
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
		if x := e.job.array; x != nil {
			x.tested.jobs++
		}
		tested = append(tested, e)
		depth++
	}
	a.queue.tidy(walked)
	a.planner.tested = tested
	return tested
}

// mayStartNow is false only for an entry that cannot start in the rest of the cycle.
func (a *admitter) mayStartNow(e *entry) bool {
	d, now := e.option.demand, a.view.Now()
	memo := a.memo(d)
	if e.length >= memo.tooLong {
		return false
	}
	nodes := a.planner.hopeful
	nodes.setToBoth(a.work.open, d.partition.nodes)
	if nodes.setToBoth(nodes, a.readyBy(d.future, now)) < d.need || d.preemptor == nil && !a.hasTotalRoom(d) {
		memo.tooLong = 0
		return false
	}
	memo.hadNodes = true
	a.reservations.restrict(nodes, a.reservations.named(d.reservation), now, e.length)
	if nodes.subtract(a.reservedDuring(now, e.length)) < d.need {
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
		if !knownFromNodes && a.view.Total(sim.Assigned, set.Shape) < int64(set.Count) {
			return false
		}
	}
	return true
}
