package workload

import (
	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

// This file adds listed or synthetic jobs to those of the base.

// delayToPeriod lets the added jobs that precede the period of a sorted log arrive at its start. They would otherwise widen the
// period by a time of which the log lacks most jobs.
func (l *Log) delayToPeriod(added, log *joblist.List, r *stage.Report) {
	carriesEarlierOnes := l.Cut != nil && l.Cut.From > 0 // see cutAddition
	if log.Len() == 0 || carriesEarlierOnes {
		return
	}
	start := log.Job(0).Submit
	if start > 0 && log.Template(0).Carried {
		start += 2 // ns, so that they follow the running jobs and the backlog
	}

	delayed := 0
	for _, j := range added.Edit() {
		if j.Submit < start {
			*j = *movedCopy(j, j.ID, start)
			delayed++
		}
	}
	if delayed == 0 {
		return
	}

	note := r.Assume
	if isBurst := delayed > 1; isBurst {
		note = r.Warn
	}
	note("additions-before-log", "%s when the period of the log begins, at %s, since submit counts from the log's oldest job",
		text.CountOf(delayed, "added job arrives", "added jobs arrive together"), file.Duration(start/1e9*1e9))
}

// checkLateAdditions returns the last submission of the log if some added jobs follow it, and otherwise 0. It can warn of those,
// since nothing then competes with them.
func checkLateAdditions(log demand.Arrivals, additions []*joblist.List, warns bool, r *stage.Report) int64 {
	late := 0
	for _, addition := range additions {
		late += lateJobsOf(addition, log)
	}
	if late == 0 {
		return 0
	}

	if warns {
		r.Warn("additions-after-log", "%s submitted after the log ends, at %s, when the cluster is emptier than it will be: "+
			"add jobs within the period of the log", text.CountOf(late, "added job is", "added jobs are"), file.Duration(log.Last/1e9*1e9))
	}
	return log.Last
}

// lateJobsOf counts those of some added jobs that follow a log. A log whose jobs all arrive at once has no end.
func lateJobsOf(added *joblist.List, log demand.Arrivals) (late int) {
	for i := range added.Len() {
		if submit, _ := added.Times(i); log.Period() > 0 && submit > log.First+log.Period() {
			late++
		}
	}
	return late
}

func addJobs(jobs, addition *joblist.List, r *stage.Report) {
	r.Assume("added-jobs", "a further source adds %s to the workload's %s", text.Count(addition.Len(), "job"), text.Number(float64(jobs.Len()), 0))
	for _, j := range addition.All() {
		jobs.Append(j)
	}
	withinLimit(decode.At("workload"), limits.Jobs, int64(jobs.Len()), r)
	limitPods(jobs, r)
	jobs.Sort()
}
