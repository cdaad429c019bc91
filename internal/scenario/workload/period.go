package workload

import (
	"math"
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// A Cut is the part of a log that workload.period has kept. Its times are in ns from time 0.
type Cut struct {
	From, To int64           // 0 where the log is not cut
	Whole    demand.Arrivals // of the log before the cut

	statedEnd int64 // if it follows the last job by less than a day, as the end of a month does; otherwise 0
}

// Bounds returns the times between which the kept jobs are submitted. The second is after the last of them.
func (c *Cut) Bounds() (from, to int64) {
	from, to = max(c.From, c.Whole.First), c.To
	if to == 0 {
		to = max(c.statedEnd, c.Whole.Last+int64(time.Second))
	}
	return from, to
}

// IsShort reports whether the part lacks the cycle of a week. Its busiest days then say nothing about a lasting load. c may be nil.
func (c *Cut) IsShort() bool {
	if c == nil {
		return false
	}
	from, to := c.Bounds()
	return to-from < 6*demand.Day
}

// keepToPeriod returns the jobs that an export of workload.period would have, and sets the Cut unless those are all.
func (l *Log) keepToPeriod(spec Spec, jobs *joblist.List, r *stage.Report) *joblist.List {
	period := spec.Workload.Period
	if !period.IsStated() || jobs.Len() == 0 {
		return jobs
	}

	// 1. Find the times of the dates.
	start := l.timeZero(spec)
	whole := demand.ArrivalsOf(jobs)
	fail := func(field, cause string) *joblist.List {
		r.Fail(decode.At("workload", "period", field), "%s: the log covers %s to %s", cause, file.MomentAt(whole.First, start), file.MomentAt(whole.Last, start))
		return jobs
	}
	const undated = ": expected a time such as 7d, since the jobs have no dates"
	begin := file.Or(period.From, 0)
	if start.IsZero() && begin.IsDate() {
		return fail("from", begin.String()+undated)
	}
	if start.IsZero() && file.Or(period.To, 0).IsDate() {
		return fail("to", period.To.String()+undated)
	}
	from, to := begin.Since(start), int64(math.MaxInt64)
	if period.To != nil {
		to = period.To.Since(start)
	}

	// 2. Refuse a period without jobs.
	switch {
	case period.From != nil && to <= from:
		return fail("to", period.To.String()+": expected a time after "+begin.String())
	case to <= whole.First:
		return fail("to", "no job is submitted before "+period.To.String())
	case !hasArrival(jobs, from, to):
		return fail("from", "no job is submitted in the period from "+begin.String())
	}

	// 3. A bound beyond the log cuts nothing, so it changes neither the jobs nor the hashes.
	cut := Cut{Whole: whole}
	if from > whole.First {
		cut.From = from
	}
	if to <= whole.Last {
		cut.To = to
		l.Recorded.Pending = l.Recorded.Within(jobs, 0, to).Pending
	} else if to-whole.Last < demand.Day {
		cut.statedEnd = to
	}
	if cut.From == 0 && cut.To == 0 {
		return jobs
	}
	l.Cut = &cut
	for _, template := range jobs.DistinctTemplates() {
		l.uncutTemplates = append(l.uncutTemplates, template)
	}

	kept, earlier := between(jobs, cut.From, cut.To, &l.Recorded)
	if cut.From > 0 {
		l.Recorded.Earlier, l.ofWindow = earlier, nil
		l.BeginsLate = true
		l.earlierPart += cut.From - whole.First
	}
	return kept
}

func hasArrival(jobs *joblist.List, from, to int64) bool {
	for _, j := range jobs.All() {
		if demand.Arrives(j) && from <= j.Submit && j.Submit < to {
			return true
		}
	}
	return false
}

// cutAddition keeps a sorted source of added jobs to the same part as the log.
func (l *Log) cutAddition(added *joblist.List) {
	if l.Cut != nil {
		kept, _ := between(added, l.Cut.From, l.Cut.To, &recorded.Log{})
		*added = *kept
	}
}

// between returns those of some sorted jobs that are submitted in [from, to), behind what is left of the earlier ones that were
// running or waiting. A to of 0 is the end. The map has the recorded times of those earlier jobs, by row.
func between(jobs *joblist.List, from, to int64, log *recorded.Log) (*joblist.List, map[int64]recorded.Earlier) {
	kept, earlier := &joblist.List{}, map[int64]recorded.Earlier{}
	for _, j := range jobs.All() {
		if to > 0 && j.Submit >= to {
			break
		}
		if j.Submit >= from {
			kept.Append(j)
			continue
		}

		current, _ := log.FromAttemptAt(asSubmitted(j, log), from)
		left, ok := carriedAt(&current, from)
		if ok {
			left.Submit += from
			kept.Append(&left)
		}
		if ok && current.RecordedWait != 0 {
			earlier[j.Row] = recorded.EarlierAt(&current, from)
		}
	}
	kept.Sort()
	return kept, earlier
}

// asSubmitted gives a job that an earlier cut has carried its recorded times back. A backlog would otherwise seem to have started then.
func asSubmitted(j *workloads.Job, log *recorded.Log) *workloads.Job {
	earlier, isEarlier := log.EarlierOf(j)
	if !isEarlier {
		return j
	}
	whole := *j
	whole.Carried = false
	whole.Submit -= earlier.Age
	whole.RecordedWait = workloads.DelayOf(earlier.WaitedBefore + earlier.Wait)
	whole.Duration = min(j.Duration+earlier.Age-earlier.WaitedBefore, workloads.MaxTime)
	return &whole
}
