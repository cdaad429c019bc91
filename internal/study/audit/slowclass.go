package audit

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// A Class is a queue, QOS, priority, user or busy week whose jobs had nearly all waiting.
type Class struct {
	Name      string  // as in "queue low"
	OthersP95 float64 // the recorded wait of the other jobs, in seconds
	From, To  float64 // the first and last submission of a busy week, in seconds; otherwise 0
}

// SlowClass returns the one with four fifths of the waiting for nodes that all share, or nil. The other jobs must be a fifth of
// the log and of its work, and have at most a third of its p95 wait. a may be nil.
func (a *Audit) SlowClass() *Class {
	if a == nil || a.mayHaveWaitedForOwnNodes(a.Peak) {
		return nil
	}
	if a.Waiting.Nodes <= 0.5 {
		return a.heldUser()
	}

	measured := a.measuredJobs()
	allWaited, allWork := lists.Sum(lists.Map(measured, waitOf)), lists.Sum(lists.Map(measured, workOf))

	divisions := []func(*Job) Class{
		func(j *Job) Class { return Class{Name: "queue " + j.Queue} },
		func(j *Job) Class { return Class{Name: "QOS " + j.QOS} },
		a.classOfPriority,
	}
	if a.Burst() == nil { // which says more about a user or a week
		divisions = append(slices.Insert(divisions, 0, classOfUser), a.busyPeriod(measured, 7, "week"), a.busyPeriod(measured, 10, "ten days"))
	}

	for _, classOf := range divisions {
		for _, own := range lists.GroupBy(measured, classOf) {
			class := classOf(own[0])
			leavesOthers := 5*len(own) <= 4*len(measured) && lists.Sum(lists.Map(own, workOf)) <= 0.8*allWork
			if class.Name == "" || !leavesOthers || lists.Sum(lists.Map(own, waitOf)) <= 0.8*allWaited {
				continue
			}

			class.OthersP95 = a.p95(func(j *Job) bool { return classOf(j).Name != class.Name })
			if 3*class.OthersP95 <= a.P95() {
				return &class
			}
		}
	}
	return nil
}

func (a *Audit) classOfPriority(j *Job) Class {
	own := a.log.Tiers.At(j.Priority)
	if own.Names == nil {
		return Class{Name: own.String()}
	}
	return Class{Name: "tier " + own.Name()}
}

func classOfUser(j *Job) Class {
	if j.User == "" {
		return Class{}
	}
	return Class{Name: "user " + j.User}
}

// heldUser is SlowClass for the user whose jobs waited at a limit, if the p95 wait halves without those.
func (a *Audit) heldUser() *Class {
	if a.Detail == nil || a.Detail.Limit == nil || a.Detail.Limit.OthersP95Seconds == nil {
		return nil
	}

	user := a.Detail.Limit.Names[0]
	othersP95 := *a.Detail.Limit.OthersP95Seconds
	hasOthers := slices.ContainsFunc(a.log.Jobs, func(j Job) bool { return j.User != user })
	if !hasOthers || 2*othersP95 > a.Detail.P95Seconds {
		return nil
	}
	return &Class{Name: "user " + user, OthersP95: othersP95}
}

func waitOf(j *Job) float64 { return j.Start - j.Submit }
func workOf(j *Job) float64 { return float64(float64(j.GPUs) * (j.End - j.Start)) }

// busyPeriod returns a function that names the days with most waiting for the jobs submitted in them, and no class for the others.
// It names none unless those had a demand of their own, as before a deadline: every log has a worst week.
func (a *Audit) busyPeriod(jobs []*Job, days float64, noun string) func(*Job) Class {
	length := float64(days * secondsOfDay)
	jobs = bySubmission(jobs)

	var busiest []*Job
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
	work := func(of []*Job) float64 { return lists.Sum(lists.Map(of, workOf)) }
	busyRate := 1.5 * (work(jobs) - work(busiest)) / max(1, rest)

	standsOut := rest >= 1.75*length && work(busiest) > busyRate*length
	mayLast := work(lists.Filter(jobs, func(j *Job) bool { return j.Submit > end-lastDays })) > busyRate*lastDays
	endsLog := busiest != nil && busiest[len(busiest)-1].Submit > end-float64(2*secondsOfDay)
	if !standsOut || mayLast || endsLog {
		return func(*Job) Class { return Class{} }
	}

	from, to := busiest[0].Submit, busiest[len(busiest)-1].Submit
	name := "the busy " + noun + " from " + cmp.Or(a.dateOf(from), "day "+strconv.Itoa(dayOf(from-jobs[0].Submit)))
	return func(j *Job) Class {
		if j.Submit < from || j.Submit > to {
			return Class{}
		}
		return Class{Name: name, From: from, To: to}
	}
}
