package audit

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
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
	const schedulerLag = 3 * 60 // seconds
	at, _ := slices.BinarySearch(e, time-schedulerLag)
	return at < len(e) && e[at] <= time && e[at] != except
}

// releasedBy returns the share of the held time of some groups that ended with a job of the same group, beyond what chance gives.
// Only the time right before a start counts, since any job starts after an end on a full cluster.
func releasedBy(groups ...[]job) float64 {
	var all, squares, released, byChance float64
	for _, jobs := range groups {
		own := endsOf(jobs)
		for _, j := range jobs {
			all += j.heldFor
			squares += float64(j.heldFor * j.heldFor)
			if own.precede(j.Start, j.End) {
				released += j.heldFor
			}
			if midWait := float64((j.Submit + j.Start) / 2); own.precede(midWait, j.End) {
				byChance += j.heldFor
			}
		}
	}

	const fewest = 15 // jobs of equal weight
	restsOnFewJobs := all*all < fewest*squares
	jobsEndAllTheTime := 4*byChance >= 3*all
	if restsOnFewJobs || jobsEndAllTheTime {
		return 0
	}
	return (released - byChance) / (all - byChance)
}

func (s *sweep) isReleasedByEnds() bool { return releasedBy(s.jobs) > 0.8 }

// MayHaveLackedNodes reports whether the jobs that waited beside free GPUs seem to have been kept from them by other jobs, or by a
// Ceiling. More nodes may end such waiting, unlike a hold.
func (a *Audit) MayHaveLackedNodes() bool {
	return a.HadCeiling() || a.WasFragmented() || a.heldUntilEnds && !a.Detail.ShowsHolds()
}

// adoptDependencies is adoptHolds for the held jobs that started as another of their user ended, if most held time is like that.
// Such a job was not eligible while the cluster was full either.
func (s *sweep) adoptDependencies(all Causes) bool {
	if 10*all.Held < all.sum() {
		return false
	}

	// The tasks of a sweep also start as their siblings end, if they lack whole nodes or memory. Those are no evidence.
	named := s.jobsWithUsers()
	for i := range named {
		if named[i].mayLackNode {
			named[i].heldFor, named[i].waited.Held = 0, 0
		}
	}
	users := byUser(named)
	if 2*heldSeconds(named) < all.Held || releasedBy(users...) <= 0.7 || s.scarceResource() != "" {
		return false
	}

	endsByUser := map[string]ends{}
	for _, own := range users {
		if 2*len(own) > len(s.jobs) { // the jobs of that user free most resources too
			return false
		}
		endsByUser[own[0].User] = endsOf(own)
	}
	for i, j := range s.jobs {
		if j.waited.Held > 0 && endsByUser[j.User].precede(j.Start, j.End) {
			s.jobs[i].heldUntil = j.Start
		}
	}
	s.hasDependencies = true
	return true
}
