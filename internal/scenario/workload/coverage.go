package workload

import (
	"cmp"
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// noteHoles gives each hole that the scenario states its notice.
func noteHoles(holes []file.Hole, r *stage.Report) {
	var names []string
	for _, kind := range coverage.Kinds {
		names = append(names, string(kind))
	}
	for i, h := range holes {
		kind := stage.Enum(r, decode.At("workload", "holes", i, "lacks"), h.Lacks, names, coverage.Kinds...)
		r.Assumptions.Add(coverage.Hole{Lacks: kind, Detail: h.Detail}.Note())
	}
}

// A Run has the ns for which a job of a log waited, and then held its GPUs.
type Run struct{ Wait, Length int64 }

// EarlierRun returns what was left of that of a job which was running or waiting when its log became complete. A simulation has such
// a job as a carried one, without its recorded wait. ok is false for any other job.
func (l *Log) EarlierRun(j *workloads.Job) (run Run, ok bool) {
	run, ok = l.earlierRuns[j.Row]
	return run, ok && j.Carried
}

// keepToCoverage makes a log begin when it becomes complete, and reports whether that changed it. The jobs
// submitted before then met others that the log lacks, so only what was left of them is kept, as in a warm
// start. Time 0 stays, because the other times of a scenario count from it. A time that the scenario states
// takes the place of the log's own.
func keepToCoverage(t *loadedTrace, stated file.Duration, r *stage.Report) (earlier map[int64]Run, changed bool) {
	stated = cmp.Or(stated, file.Duration(t.Coverage().CompleteFrom))
	from, when := int64(stated), stated.String()
	if date := t.Coverage().From; stated == 0 && !date.IsZero() {
		from, when = date.UnixNano()-t.Origin, date.UTC().Format(time.RFC3339)
	}
	first, last := t.jobs.Job(0).Submit, t.jobs.Job(t.jobs.Len()-1).Submit
	if from <= first {
		return nil, false
	}
	if from > last {
		r.Warnings.Add(coverage.Hole{Lacks: coverage.Load, Detail: "the jobs that ended before " + when +
			", when the log begins; none of its jobs was submitted after that: take a longer log"}.Note())
		return nil, false
	}

	kept, earlier := &joblist.List{}, map[int64]Run{}
	for _, j := range t.jobs.All() {
		if j.Submit >= from {
			kept.Append(j)
			continue
		}
		left, ok := carriedAt(j, from)
		if ok {
			left.Submit += from
			kept.Append(&left)
		}
		if start := j.Submit + j.RecordedWait.Or(0); ok && j.RecordedWait != 0 {
			earlier[j.Row] = Run{Wait: max(0, start-from), Length: start + j.Duration - max(from, start)}
		}
	}
	kept.Sort()
	t.jobs = kept
	r.Assume("log-complete-from", "the log is complete from %s, so measurement begins then, with the earlier jobs running or waiting as recorded", when)
	return earlier, true
}
