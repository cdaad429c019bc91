package audit

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file finds the one user whose burst had most of the waiting for nodes.

// Burst returns nil unless one user's submissions of one day waited for nodes, and had over half of all waiting. The log must
// have six days and other users. a may be nil.
func (a *Audit) Burst() *metrics.RecordedBurst {
	if a == nil || a.Seconds < 6*secondsOfDay {
		return nil
	}
	type submission struct {
		user           string
		time, forNodes float64
	}
	var all []submission
	for i, j := range a.measuredJobs() {
		all = append(all, submission{j.User, j.Submit, a.waits[i].Nodes - a.waits[i].backlog})
	}
	slices.SortStableFunc(all, func(a, b submission) int { return cmp.Compare(a.time, b.time) })
	byUser := lists.GroupBy(all, func(s submission) string { return s.user })

	var burst metrics.RecordedBurst
	waited := max(1, lists.Sum(lists.Map(a.waits, Causes.sum)))
	for _, own := range byUser {
		first, seconds := 0, 0.0
		for last, s := range own {
			seconds += s.forNodes
			for ; s.time-own[first].time > secondsOfDay; first++ {
				seconds -= own[first].forNodes
			}
			if seconds/waited > burst.Share {
				burst = metrics.RecordedBurst{User: s.user, Jobs: last - first + 1, Share: seconds / waited}
			}
		}
	}

	const fewestJobs = 20
	if burst.Share <= 0.5 || burst.Jobs < fewestJobs || burst.User == "" || len(byUser) < 2 {
		return nil
	}
	burst.OthersP95Seconds = a.p95(func(j *Job) bool { return j.User != burst.User })
	return &burst
}
