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

// This file turns the dates of listed and synthetic jobs into times, and places the added jobs within their log.

// timeZero returns the date of time 0. It is the zero value unless the log has dates, or the scenario states one.
func (l *Log) timeZero(spec Spec) time.Time {
	if stated, notDate := file.ParseWallClock(spec.StartDate); notDate == nil {
		return file.InZone(stated, l.Start.Location())
	}
	return l.Start
}

// withoutDates returns a workload whose submissions count from time 0. An earlier time on the same day becomes time 0, since the
// first job of a log comes some time after midnight. So does any earlier date of a single job, of which placeAdditions then
// says that it is outside the log. Several jobs would all move, so their earlier date is an error.
func (l *Log) withoutDates(spec Spec, r *stage.Report) *file.Workload {
	given, start := spec.Workload, l.timeZero(spec)
	fromTimeZero := func(p decode.Path, submit file.Moment) file.Moment {
		switch {
		case start.IsZero():
			r.Fail(p, "%s: time 0 has no date: give a time such as 12d, set startDate, or simulate a log with dates at its own pace", submit)
			return 0
		case isOnEarlierDay(submit, start, 0) && !addsOneJob(spec.Workload):
			r.Fail(p, "%s is before the first job: expected a date from %s on", submit, start.Format(time.DateOnly))
		}
		return file.Moment(max(0, submit.Since(start)))
	}

	if addsJobsOnDates(given) {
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

// isOnEarlierDay reports whether a moment is a date before the day of a time, which is in ns from a start.
func isOnEarlierDay(m file.Moment, start time.Time, at int64) bool {
	return m.IsDate() && m.DateIn(start.Location()).Format(time.DateOnly) < start.Add(time.Duration(at)).Format(time.DateOnly)
}

func addsOneJob(w *file.Workload) bool {
	return w.Trace != nil && w.Synthetic == nil && len(w.Jobs) == 1 && w.Jobs[0].Count <= 1 && w.Jobs[0].Arrivals != file.RandomArrivals
}

// Additions says where the jobs that a scenario adds to its log lie.
type Additions struct {
	// AreOutside says that most of them arrive when the log, or the period of it that is replayed, has no other jobs.
	AreOutside bool

	// These are set only if there is exactly one job.
	ID      string
	Submit  int64 // in ns from time 0; negative for an earlier date
	IsInUTC bool  // its dates are, although the log's dates have another offset
}

// placeAdditions returns Workload.Added, and doubts an answer about jobs outside the log. The sources must be complete.
func (w *Workload) placeAdditions(stated *file.Workload, r *stage.Report) (added Additions) {
	if stated.Trace == nil || len(w.Sources) < 2 {
		return added
	}
	log, start := demand.ArrivalsOf(w.Sources[0]), w.Log.timeZero(w.spec)
	from, to := file.MomentAt(log.First, start), file.MomentAt(log.Last, start)

	all, late := 0, 0
	for _, source := range w.Sources[1:] {
		all, late = all+source.Len(), late+lateJobsOf(source, log)
	}
	added.AreOutside = 2*late > all
	noteAddedInMaintenance(w.Sources[0], w.Listed, r)
	if !addsOneJob(stated) {
		if added.AreOutside {
			r.Doubt(notice.JobOutsideLog, "most of the added jobs are submitted after the log ends at %s, so gangplan cannot tell how long they would wait", to)
		}
		return added
	}

	entry := &stated.Jobs[0]
	added.ID, added.Submit = file.Numbered(entry.ID, 0, entry.Count), entry.Submit.Since(start)
	added.IsInUTC = w.Log.hasLocalOffsets
	isCutOut := w.Listed.Len() == 0 || w.Listed.Template(0).Carried
	added.AreOutside = added.AreOutside || isCutOut || isOnEarlierDay(entry.Submit, start, log.First)
	if added.AreOutside {
		r.Doubt(notice.JobOutsideLog, "the added job %s is submitted at %s, but the log has other jobs only from %s to %s, so gangplan cannot tell how long it would wait",
			decode.Quote(added.ID), entry.Submit, from, to)
	} else {
		added.Submit, _ = w.Listed.Times(0) // it may have been put off until the log begins
	}
	return added
}

// addsJobsOnDates reports whether a workload has a date without an offset among its submissions.
func addsJobsOnDates(w *file.Workload) bool {
	return slices.ContainsFunc(w.Jobs, func(j file.Job) bool { return j.Submit.IsWallClock() }) || w.Synthetic != nil && w.Synthetic.Submit.IsWallClock()
}
