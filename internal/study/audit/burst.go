package audit

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file finds the one user or class that had most of the waiting for nodes.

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

// SlowClass names a queue, QOS, priority or busy week whose jobs had nine tenths of the waiting for nodes that all share, as in "queue low". It
// also returns the p95 wait in seconds of the others, which must have a fifth of the jobs and of the work. The name is "" if there
// is no such class. a may be nil.
func (a *Audit) SlowClass() (name string, othersP95 float64) {
	if a == nil || len(a.log.ByModel) > 1 {
		return "", 0
	}
	if a.Waiting.Nodes <= 0.5 {
		return a.heldUser()
	}

	measured := a.measuredJobs()
	allWaited, allWork := lists.Sum(lists.Map(measured, waitOf)), lists.Sum(lists.Map(measured, workOf))

	for _, classOf := range []func(Job) string{
		func(j Job) string { return "queue " + j.Queue },
		func(j Job) string { return "QOS " + j.QOS },
		func(j Job) string { return "priority " + strconv.Itoa(int(j.Priority)) },
		a.busyPeriod(measured, 7, "week"),
		a.busyPeriod(measured, 10, "ten days"), // with the backlog of a week
	} {
		for _, own := range lists.GroupBy(measured, classOf) {
			leavesOthers := 5*len(own) <= 4*len(measured) && lists.Sum(lists.Map(own, workOf)) <= 0.8*allWork
			if name := classOf(own[0]); name != "" && leavesOthers && lists.Sum(lists.Map(own, waitOf)) > 0.9*allWaited {
				return name, a.p95(func(j *Job) bool { return classOf(*j) != name })
			}
		}
	}
	return "", 0
}

// heldUser is SlowClass for the user whose jobs seem to have run in turn, if the p95 wait halves without those.
func (a *Audit) heldUser() (name string, othersP95 float64) {
	if !a.Detail.ShowsHolds() || a.Detail.Held.User == "" {
		return "", 0
	}
	user := a.Detail.Held.User
	othersP95 = a.p95(func(j *Job) bool { return j.User != user })
	hasOthers := slices.ContainsFunc(a.log.Jobs, func(j Job) bool { return j.User != user })
	if !hasOthers || 2*othersP95 > a.Detail.P95Seconds {
		return "", 0
	}
	return "user " + user, othersP95
}

func waitOf(j Job) float64 { return j.Start - j.Submit }
func workOf(j Job) float64 { return float64(float64(j.GPUs) * (j.End - j.Start)) }

// busyPeriod returns a function that names the days with most waiting for the jobs submitted in them, and is "" for the others.
// It is "" for all unless those had a demand of their own, as before a deadline: every log has a worst week.
func (a *Audit) busyPeriod(jobs []Job, days float64, noun string) func(Job) string {
	length := days * secondsOfDay
	jobs = bySubmission(jobs)

	var busiest []Job
	var waited, most float64
	first := 0
	for last, j := range jobs {
		waited += waitOf(j)
		for ; j.Submit-jobs[first].Submit > length; first++ {
			waited -= waitOf(jobs[first])
		}
		if waited > most {
			busiest, most = jobs[first:last+1], waited
		}
	}

	const lastDays = 5 * secondsOfDay
	end := jobs[len(jobs)-1].Submit
	rest := end - jobs[0].Submit - length
	work := func(of []Job) float64 { return lists.Sum(lists.Map(of, workOf)) }
	busyRate := 1.5 * (work(jobs) - work(busiest)) / max(1, rest)

	standsOut := rest >= 1.75*length && work(busiest) > busyRate*length
	mayLast := work(lists.Filter(jobs, func(j Job) bool { return j.Submit > end-lastDays })) > busyRate*lastDays
	if !standsOut || mayLast || a.Burst() != nil {
		return func(Job) string { return "" }
	}

	from, to := busiest[0].Submit, busiest[len(busiest)-1].Submit
	name := "the busy " + noun + " from " + cmp.Or(a.dateOf(from), "day "+strconv.Itoa(dayOf(from-jobs[0].Submit)))
	return func(j Job) string {
		if j.Submit < from || j.Submit > to {
			return ""
		}
		return name
	}
}
