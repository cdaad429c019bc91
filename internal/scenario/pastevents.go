package scenario

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// LogContradictsEvents reports whether the jobs that really started during some outage used more GPUs at once than it leaves.
// The cluster of the log then did not have that outage. It is false for a log without recorded starts.
func (s *Scenario) LogContradictsEvents() bool {
	runs, absences := s.recordedRuns(), absencesOf(s.Config)
	if runs == nil {
		return false
	}

	lastStart := runs[len(runs)-1].Start
	for _, a := range absences {
		for from := range a.startsUntil(lastStart) {
			to := min(from+a.length, lastStart+1)
			used := peakOfStarts(runs, from, to)
			if used > 0 && used > gpusLeft(s.Config.Cluster, absences, from, to) {
				return true
			}
		}
	}
	return false
}

// An Outage is a time in ns for which the events of a scenario take some milli-GPU away.
type Outage struct{ From, To, GPUs int64 }

// OutagesUntil returns those that begin by some time. Nodes that never return have none.
func (s *Scenario) OutagesUntil(last int64) (outages []Outage) {
	for _, a := range absencesOf(s.Config) {
		if a.from+a.length >= workloads.MaxTime {
			continue
		}
		gpus := lists.Sum(lists.Map(a.nodes, func(node int32) int64 { return s.Config.Cluster.Nodes[node].Allocatable[topology.GPU] }))
		for from := range a.startsUntil(last) {
			outages = append(outages, Outage{from, from + a.length, gpus})
		}
	}
	return outages
}

// recordedRuns returns the attempts that began within the period of the log, in the order of their starts.
func (s *Scenario) recordedRuns() (runs []recorded.Attempt) {
	for job, attempt := range s.Attempts() {
		if wasRunning := job.Carried && attempt.Wait == 0; !wasRunning {
			runs = append(runs, attempt)
		}
	}
	slices.SortStableFunc(runs, func(a, b recorded.Attempt) int { return cmp.Compare(a.Start, b.Start) })
	return runs
}

// peakOfStarts returns the most milli-GPU that the runs which began in [from, to) used at once. Earlier runs prove
// nothing, since a drained node lets them finish.
func peakOfStarts(runs []recorded.Attempt, from, to int64) int64 {
	first, _ := slices.BinarySearchFunc(runs, from, func(r recorded.Attempt, at int64) int { return cmp.Compare(r.Start, at) })
	var steps []demand.Step
	for _, r := range runs[first:] {
		if r.Start >= to {
			break
		}
		steps = r.AppendTo(steps)
	}
	return demand.Peak(steps)
}

// An absence is a period in which some nodes take no new pods, and which may recur.
type absence struct {
	nodes               []int32
	from, length, every int64 // ns
	times               int64
}

// absencesOf reads both the calendar and the single actions.
func absencesOf(c *sim.Config) (absences []absence) {
	removes := []sim.ActionKind{sim.DoDown, sim.DoDelete, sim.DoUnreachable, sim.DoCordon, sim.DoRetire, sim.DoMaintain}
	restores := []sim.ActionKind{sim.DoUp, sim.DoAdd, sim.DoUncordon}

	events := slices.Clone(c.Calendar)
	for _, a := range c.Actions {
		if a.Node >= 0 {
			events = append(events, sim.CalendarEntry{Do: a.Do, At: a.Time, Nodes: []int32{a.Node}})
		}
	}
	returns := lists.Filter(events, func(e sim.CalendarEntry) bool { return slices.Contains(restores, e.Do) })

	for _, e := range events {
		if !slices.Contains(removes, e.Do) {
			continue
		}
		a := absence{nodes: e.Nodes, from: e.At, length: e.For, every: e.Every, times: 1}
		switch {
		case !e.Ends:
			a.length = firstReturn(returns, e) - e.At
		case e.Every > 0:
			a.times = cmp.Or(e.Times, math.MaxInt64)
		}

		// An event on a domain has become one action for each node.
		last := len(absences) - 1
		if last >= 0 && absences[last].hasTimesOf(a) {
			absences[last].nodes = slices.Concat(absences[last].nodes, a.nodes)
		} else {
			absences = append(absences, a)
		}
	}
	return absences
}

// startsUntil yields the ns at which an absence begins, up to some time.
func (a absence) startsUntil(last int64) iter.Seq[int64] {
	return func(yield func(int64) bool) {
		for k := int64(0); k < a.times && a.from+k*a.every <= last; k++ {
			if !yield(a.from + k*a.every) {
				return
			}
		}
	}
}

func (a absence) hasTimesOf(b absence) bool {
	return a.from == b.from && a.length == b.length && a.every == b.every && a.times == b.times
}

// firstReturn returns the ns at which some node of an event is back, or workloads.MaxTime.
func firstReturn(returns []sim.CalendarEntry, gone sim.CalendarEntry) int64 {
	first := int64(workloads.MaxTime)
	isGone := func(node int32) bool { return slices.Contains(gone.Nodes, node) }
	for _, back := range returns {
		at := back.At
		if back.Every > 0 && at < gone.At {
			at += (gone.At - at + back.Every - 1) / back.Every * back.Every
		}
		if at >= gone.At && slices.ContainsFunc(back.Nodes, isGone) {
			first = min(first, at)
		}
	}
	return first
}

// covers reports whether one occurrence lasts for all of [from, to).
func (a absence) covers(from, to int64) bool {
	begin := a.from
	if a.every > 0 && from > a.from {
		begin += min((from-a.from)/a.every, a.times-1) * a.every
	}
	return begin <= from && to <= begin+a.length
}

// gpusLeft returns the milli-GPU of all nodes but those that are absent for all of [from, to).
func gpusLeft(c *topology.Cluster, absences []absence, from, to int64) int64 {
	var gone []int32
	for _, a := range absences {
		if a.covers(from, to) {
			gone = append(gone, a.nodes...)
		}
	}
	slices.Sort(gone)

	left := c.Capacity()[topology.GPU]
	for _, node := range slices.Compact(gone) {
		left -= c.Nodes[node].Allocatable[topology.GPU]
	}
	return left
}
