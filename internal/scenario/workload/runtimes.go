package workload

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file applies the rules that scale run times, or cut them at a limit.

// A retimer changes the run times of jobs, and keeps account of that.
type retimer struct {
	shares map[int64]float64 // of its run time that a changed job keeps, by row

	// What the rules have set for the current job, or 0. As with any field, the last one wins.
	factor float64
	limit  file.Duration

	limits      []string
	cutJobs     int
	cutGPUHours float64
}

// changeOf checks a rule that changes run times, and returns the function that notes it for retime.
func (t *retimer) changeOf(p decode.Path, set *file.JobChanges, r *stage.Report) func(*workloads.Job) {
	if !reflect.DeepEqual(*set, file.JobChanges{DurationFactor: set.DurationFactor, MaxDuration: set.MaxDuration}) {
		r.Fail(p, "durationFactor and maxDuration are a what-if, and the other fields describe today's jobs: expected a rule of its own for those")
	}
	if set.MaxDuration != 0 {
		t.limits = lists.AppendNew(t.limits, set.MaxDuration.String())
	}

	return func(j *workloads.Job) {
		if slices.ContainsFunc(j.PodSets, func(s workloads.PodSet) bool { return s.Role.IsTask() }) {
			r.Fail(p, "the pods of job %s have durations of their own: change those, or leave the job out under when", decode.Quote(j.ID))
		}
		t.factor, t.limit = cmp.Or(set.DurationFactor, t.factor), cmp.Or(set.MaxDuration, t.limit)
	}
}

// retime changes a job once all rules have seen it, so that it is cut only once, and no factor stretches it past its limit.
func (t *retimer) retime(j *workloads.Job) {
	factor, limit, before := t.factor, t.limit, j.Duration
	t.factor, t.limit = 0, 0
	if isService := before >= workloads.MaxTime; isService || before == 0 || factor == 0 && limit == 0 {
		return
	}

	scale(j, cmp.Or(factor, 1))
	if limit != 0 {
		t.cut(j, int64(limit))
	}
	t.shares[j.Row] = float64(j.Duration) / float64(before)
}

// scale raises the limits of a slower job too, as its user would. It would otherwise fail at them.
func scale(j *workloads.Job, factor float64) {
	times := func(ns int64) int64 { return int64(min(float64(ns)*factor, float64(workloads.MaxTime-1))) }
	j.Duration = max(1, times(j.Duration))
	j.TimeLimit = max(j.TimeLimit, times(j.TimeLimit))
	if j.RequestedTime != workloads.Unlimited {
		j.RequestedTime = max(j.RequestedTime, times(j.RequestedTime))
	}
}

// cut also lets a scheduler plan with the limit.
func (t *retimer) cut(j *workloads.Job, limit int64) {
	if cmp.Or(j.RequestedTime, j.TimeLimit) > limit {
		j.RequestedTime = limit
	}
	work := j.Work()
	if work <= limit {
		return
	}

	waves := work / j.Duration
	j.Duration = max(1, limit/waves)
	if hasRun := !j.Cancels() || j.RecordedWait != 0; hasRun {
		t.cutJobs++
		t.cutGPUHours += float64(j.TotalGPUs()) / topology.Milli * float64(work-limit) / 3600e9
	}
}

// note says what the limits cost. The waits fall because that work is gone, so the figure follows every headline.
func (t *retimer) note(scale *file.Scale, r *stage.Report) {
	limit := text.Alternatives(t.limits)
	cost := fmt.Sprintf("The limit of %s ends %s early, and cuts off %s GPU-hours of work", limit, text.Count(t.cutJobs, "job"), text.Number(t.cutGPUHours, 0))
	switch {
	case t.limits == nil:
	case t.cutJobs == 0:
		r.Doubt(notice.CutOff, "The limit of %s ends no job.", limit)
	case scale.ChangesDemand():
		r.Doubt(notice.CutOff, "%s, before the demand is scaled.", cost)
	default:
		r.Doubt(notice.CutOff, "%s.", cost)
	}
}
