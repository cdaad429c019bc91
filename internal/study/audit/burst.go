package audit

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file finds the one user or queue that had most of the waiting for nodes.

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
	for i, j := range lists.Filter(a.log.Jobs, func(j Job) bool { return !j.Unmeasured }) {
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

// SlowQueue returns the queue whose jobs had four fifths of the waiting for nodes that all share, and the p95 wait in seconds of
// the others. Those must have a third of the jobs and of the work. The name is "" if there is no such queue. a may be nil.
func (a *Audit) SlowQueue() (name string, othersP95 float64) {
	if a == nil || a.Waiting.Nodes <= 0.5 || len(a.log.ByModel) > 1 {
		return "", 0
	}
	measured := lists.Filter(a.log.Jobs, func(j Job) bool { return !j.Unmeasured })
	waited := func(j Job) float64 { return j.Start - j.Submit }
	work := func(j Job) float64 { return float64(j.GPUs) * (j.End - j.Start) }
	allWaited, allWork := lists.Sum(lists.Map(measured, waited)), lists.Sum(lists.Map(measured, work))

	for _, own := range lists.GroupBy(measured, func(j Job) string { return j.Queue }) {
		leavesOthers := 3*len(own) <= 2*len(measured) && 3*lists.Sum(lists.Map(own, work)) <= 2*allWork
		if name := own[0].Queue; leavesOthers && lists.Sum(lists.Map(own, waited)) > 0.8*allWaited {
			return name, a.p95(func(j *Job) bool { return j.Queue != name })
		}
	}
	return "", 0
}
