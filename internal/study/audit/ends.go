package audit

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file reads what a held job waited for from the job that ended just before its start. One of its own user suggests a
// dependency, and any other one a resource.

// ends are the sorted times at which some jobs ended.
type ends []float64

func endsOf(jobs []job) ends {
	return slices.Sorted(slices.Values(lists.Map(jobs, func(j job) float64 { return j.End })))
}

// precede reports whether a job ended just before a time in seconds, other than one that ended at except.
func (e ends) precede(time, except float64) bool {
	at, _ := slices.BinarySearch(e, time-schedulerLag)
	return at < len(e) && e[at] <= time && e[at] != except
}

// isReleasedByEnds reports whether four fifths of the held time ended with another job, beyond what chance gives.
// Only the time right before a start counts, since any job starts after an end on a full cluster.
func (s *sweep) isReleasedByEnds() bool {
	var all, squares, released, byChance float64
	ends := endsOf(s.jobs)
	for _, j := range s.jobs {
		all += j.heldFor
		squares += float64(j.heldFor * j.heldFor)
		if ends.precede(j.Start, j.End) {
			released += j.heldFor
		}
		if midWait := float64((j.Submit + j.Start) / 2); ends.precede(midWait, j.End) {
			byChance += j.heldFor
		}
	}

	const fewest = 15 // jobs of equal weight
	restsOnFewJobs := all*all < fewest*squares
	jobsEndAllTheTime := 4*byChance >= 3*all
	return !restsOnFewJobs && !jobsEndAllTheTime && released-byChance > 0.8*(all-byChance)
}

// WastesGPUs reports whether a named cause kept jobs from GPUs that were free. More nodes shorten such waiting, unlike a hold.
func (a *Audit) WastesGPUs() bool {
	return a.Cause(metrics.CauseFewerNodes, metrics.CausePartOfNode, metrics.CauseReservation) != nil
}

// RoomLackedNodes reports whether more nodes surely help the jobs that seemed to have room. Those waited behind a blocked job, or the
// leading cause is a drain, or a lack of CPUs or memory.
func (a *Audit) RoomLackedNodes() bool {
	switch cause := a.Recorded().Leading(); {
	case a.InOrder:
		return true
	case cause.Is(metrics.CauseFewerNodes):
		return cause.Evidence.Held.Ceiling.IsTemporary
	case cause.Is(metrics.CausePartOfNode):
		return cause.Evidence.Held.Lacked != ""
	}
	return false
}

// MayHaveLackedNodes is WastesGPUs, or that the jobs with room started as those of other users ended.
func (a *Audit) MayHaveLackedNodes() bool {
	return a.WastesGPUs() || a.heldUntilEnds && a.Cause(metrics.CauseInTurn) == nil
}

// inTurn explains the waiting with room, or at a peak of its user that is no limit, of a job that started as another of that user ended.
func (q *inquiry) inTurn() *finding {
	endsByUser := map[string]ends{}
	for _, j := range q.log.Jobs {
		endsByUser[j.User] = append(endsByUser[j.User], j.End)
	}
	if len(endsByUser) == 1 { // every end is then one of the same user
		return nil
	}
	delete(endsByUser, "")
	for _, own := range endsByUser {
		slices.Sort(own)
	}

	isUnboundUser := func(g *group) bool { return g.kind == metrics.OfUser && g.bound == usage{} }
	explains := func(j *job, open Causes) Causes {
		if !endsByUser[j.User].precede(j.Start, j.End) {
			return Causes{}
		}
		part := j.atPeaksOf(isUnboundUser, open)
		if hadRoomBeforeEnd := j.heldFor > schedulerLag; hadRoomBeforeEnd {
			part.Held = open.Held
		}
		return part
	}

	held := q.sweep.longestHeld()
	held.InChains = true
	held.User = q.mainUserOf(explains)
	return &finding{metrics.CauseDetail{Held: held}, explains}
}

// mainUserOf returns the one with most of the explained seconds, or "".
func (q *inquiry) mainUserOf(explains func(*job, Causes) Causes) string {
	var all float64
	byUser := map[string]float64{}
	for i, j := range q.jobs {
		seconds := explains(j, q.open[i]).sum()
		all += seconds
		byUser[j.User] += seconds
	}

	for _, j := range q.jobs {
		if 2*byUser[j.User] > all {
			return j.User
		}
	}
	return ""
}
