package workload

import (
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

func slurmOptions(s *file.SlurmJob) workloads.SlurmOptions {
	if s == nil {
		return workloads.SlurmOptions{}
	}
	o := workloads.SlurmOptions{Reservation: s.Reservation, Nice: s.Nice, Switches: s.Switches,
		SwitchesWait: int64(s.SwitchesWait), Segment: s.Segment, Exclusive: s.Exclusive}
	switch {
	case s.Requeue == nil:
	case *s.Requeue:
		o.Requeue = workloads.RequeueYes
	default:
		o.Requeue = workloads.RequeueNo
	}
	return o
}

// listedConditions returns the Conditions of each entry. The copies of an entry form an array if they
// are throttled or awaited, since nothing else looks at one.
func listedConditions(p decode.Path, entries []file.Job, r *stage.Report) []*workloads.Conditions {
	all := make([]*workloads.Conditions, len(entries))
	kinds := workloads.DependencyKinds()
	for i := range entries {
		e := &entries[i]
		c := workloads.Conditions{AnyOf: e.AfterAnyJob, Begin: int64(e.BeginAfter), CancelAfter: int64(e.CancelAfter)}
		if e.ArrayLimit > 0 {
			c.Array, c.ArrayLimit = e.ID, e.ArrayLimit
		}
		if e.ArrayLimit > 0 && e.Count == 0 {
			r.Fail(p.To(i, "arrayLimit"), "expected count beside it")
		}
		if e.AfterAnyJob && len(e.AfterJobs) == 0 {
			r.Fail(p.To(i, "afterAnyJob"), "expected afterJobs beside it")
		}
		for k, d := range e.AfterJobs {
			kind := stage.Enum(r, p.To(i, "afterJobs", k, "kind"), d.Kind, kinds, kinds...)
			c.After = append(c.After, workloads.JobDependency{Kind: workloads.DependencyKind(kind), Job: d.Job, Delay: int64(d.Delay)})
			awaited := awaitedEntry(p.To(i, "afterJobs", k), entries[:i], d.Job, e.Submit, r)
			if awaited >= 0 && entries[awaited].ID == d.Job && entries[awaited].Count > 0 {
				if all[awaited] == nil {
					all[awaited] = &workloads.Conditions{}
				}
				all[awaited].Array = d.Job
			}
		}
		if !c.IsZero() {
			all[i] = new(c)
		}
	}
	return all
}

// awaitedEntry returns the index of the earlier entry that has a job, or -1. The engine would take a
// dependency on a job that is submitted later as met, so that is an error.
func awaitedEntry(p decode.Path, earlier []file.Job, id string, submit file.Moment, r *stage.Report) int {
	for i, e := range slices.Backward(earlier) {
		last := lastCopyNamed(&e, id)
		if last < 0 {
			continue
		}
		if e.Arrivals == file.RandomArrivals { // a copy may arrive until the period ends
			last = e.Count
		}
		if at := e.Submit + file.Moment(file.Duration(last)*e.SubmitEvery); at > submit {
			r.Fail(p, "%s is submitted at %s, after this job: expected a job that is submitted by %s", decode.Quote(id), at, submit)
		}
		return i
	}
	known := lists.Map(earlier, func(j file.Job) string { return j.ID })
	r.Fail(p, "%s is no job of an earlier entry%s", decode.Quote(id), text.Hint(id, known))
	return -1
}

// lastCopyNamed returns the number of the last copy that an id stands for, or -1.
func lastCopyNamed(j *file.Job, id string) int {
	if id == j.ID {
		return max(0, j.Count-1)
	}
	suffix, ok := strings.CutPrefix(id, j.ID+"-")
	k, err := strconv.Atoi(suffix)
	if !ok || err != nil || k < 0 || k >= j.Count || file.Numbered(j.ID, k, j.Count) != id {
		return -1
	}
	return k
}
