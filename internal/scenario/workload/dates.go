package workload

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

// This file turns the dates of listed and synthetic jobs into times, and places a single added job within its log.

// timeZero returns the date of time 0. It is the zero value unless the log has dates, or the scenario states one.
func (l *Log) timeZero(spec Spec) time.Time {
	if stated, notDate := file.ParseWallClock(spec.StartDate); notDate == nil {
		return file.InZone(stated, l.Start.Location())
	}
	return l.Start
}

// withoutDates returns a workload whose submissions count from time 0. An earlier date becomes time 0, since the first job of a
// log comes some time after the midnight of its date.
func (l *Log) withoutDates(spec Spec, r *stage.Report) *file.Workload {
	given, start := spec.Workload, l.timeZero(spec)
	fromTimeZero := func(p decode.Path, submit file.Moment) file.Moment {
		if start.IsZero() {
			r.Fail(p, "%s: time 0 has no date: give a time such as 12d, set startDate, or simulate a log with dates at its own pace", submit)
			return 0
		}
		return file.Moment(max(0, submit.Since(start)))
	}

	if slices.ContainsFunc(given.Jobs, func(j file.Job) bool { return j.Submit.IsDate() }) {
		given = new(*given)
		given.Jobs = slices.Clone(given.Jobs)
		for i := range given.Jobs {
			if job := &given.Jobs[i]; job.Submit.IsDate() {
				job.Submit = fromTimeZero(decode.At("workload", "jobs", i, "submit"), job.Submit)
			}
		}
	}
	if mix := given.Synthetic; mix != nil && mix.Submit.IsDate() {
		given = new(*given)
		given.Synthetic = new(*mix)
		given.Synthetic.Submit = fromTimeZero(decode.At("workload", "synthetic", "submit"), mix.Submit)
	}
	return given
}

// An AddedJob is the only job that a scenario adds to its log.
type AddedJob struct {
	ID     string
	Submit int64 // in ns from time 0; negative for an earlier date
	// IsOutside says that the log, or the period of it that is replayed, has no other jobs then.
	IsOutside bool
}

// onlyAddedJob returns Workload.Added, and doubts an answer about a job outside the log. The sources must be complete.
func (w *Workload) onlyAddedJob(stated *file.Workload, r *stage.Report) *AddedJob {
	if stated.Trace == nil || stated.Synthetic != nil || len(stated.Jobs) != 1 {
		return nil
	}
	entry := &stated.Jobs[0]
	if entry.Count > 1 || entry.Arrivals == file.RandomArrivals {
		return nil
	}

	log, start := demand.ArrivalsOf(w.Sources[0]), w.Log.timeZero(w.spec)
	job := &AddedJob{ID: file.Numbered(entry.ID, 0, entry.Count), Submit: entry.Submit.Since(start)}
	isEarly := entry.Submit.IsDate() && job.Submit+demand.Day <= log.First
	isLate := log.Period() > 0 && job.Submit > log.First+log.Period()
	isCutOut := w.Listed.Len() == 0 || w.Listed.Template(0).Carried
	job.IsOutside = isEarly || isLate || isCutOut
	if !job.IsOutside {
		job.Submit, _ = w.Listed.Times(0) // it may have been put off until the log begins
		return job
	}

	r.Doubt(notice.JobOutsideLog, "the added job %s is submitted at %s, but the replayed jobs arrive from %s to %s, so gangplan cannot tell how long it would wait",
		decode.Quote(job.ID), entry.Submit, file.MomentAt(log.First, start), file.MomentAt(log.Last, start))
	return job
}
