package scenario

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
)

// jobList holds unvalidated jobs, with a callback that positions the errors of the job at an index.
type jobList struct {
	jobs   *joblist.List
	report func(job int, field, msg string)
}

// checkEnd requires until if the trace has jobs that never end, such as services.
func (r *resolver) checkEnd(jobs *joblist.List) {
	if r.Until > 0 {
		return
	}
	for i := range jobs.Len() {
		if _, duration := jobs.Times(i); duration >= workloads.MaxTime {
			r.fail(decode.At("until"), "missing: expected a time, since job %s never ends: add one, as with --set until=1d", decode.Quote(jobs.Job(i).ID))
			return
		}
	}
}

func (r *resolver) scaleLoad(jobs *joblist.List) bool {
	p, x := decode.At("scale", "load"), r.Scale.Load
	if inner := r.File.Workload.Scale.Load; inner != 0 {
		if x != 0 {
			r.fail(p, "workload.scale.load is given too: expected only one of them")
			return false
		}
		p, x = decode.At("workload", "scale", "load"), inner
	}
	if x == 0 || x == 1 {
		return true
	}
	r.out.Start = time.Time{} // the submissions leave their dates
	return jobs.Transform(func(part []workloads.Job) bool {
		err := workloads.ScaleLoad(part, x)
		if err != nil {
			r.fail(p, "%v", err)
		}
		return err == nil
	})
}

func (r *resolver) traceJobs(given *file.Trace) jobList {
	p := decode.At("workload", "trace")
	jobs := &joblist.List{}
	list := jobList{report: func(i int, field, msg string) {
		if field = podField(field, msg); field != "" {
			msg = field + ": " + msg
		}
		r.fail(p, "job %s (row %d): %s", decode.Quote(jobs.Job(i).ID), jobs.Job(i).Row, msg)
	}}
	options, err := given.Options()
	if err != nil {
		r.fail(p.To("timezone"), "%v", err)
	}
	formats := append([]string{"auto"}, traces.Formats()...)
	format := enum(r, p.To("format"), given.Format, formats, formats...)
	if t := r.trace(p, given, format, options); t != nil {
		r.out.TraceFormat, r.out.firstRuns = t.Format, t.FirstRuns
		r.alignClocks(t, given.Window, options.Location)
		r.out.Assumptions = append(r.out.Assumptions, t.assumptions...)
		jobs = r.window(p.To("window"), given.Window, t.jobs)
		r.out.Warnings.Add(t.warnings...)
		r.out.Config.Budgets = append(r.out.Config.Budgets, t.Budgets...)
		if t.Format == "kubernetes" && r.gpuResource() != topology.GPU.String() {
			jobs.Transform(func(part []workloads.Job) bool {
				NameNVIDIA(part)
				return true
			})
		}
	}
	r.shape(jobs)
	r.resolveAllocations(jobs)
	r.fillPods(jobs)
	if !r.File.Cluster.Imported { // an import has checked its history already
		r.checkRecordedUse(jobs)
	}
	list.jobs = jobs
	return list
}

// traceError records a trace error, keeping its own position if it has one.
func (r *resolver) traceError(p decode.Path, err error) {
	if e, ok := err.(*traces.Error); ok {
		r.errs.Add((*decode.Error)(e))
		return
	}
	r.fail(p, "%v", err)
}

func (r *resolver) window(p decode.Path, w *file.Window, jobs *joblist.List) *joblist.List {
	if w == nil {
		return jobs
	}
	from, to := int64(w.From), cmp.Or(int64(w.To), math.MaxInt64)
	carry := enum(r, p.To("carry"), w.Carry, []string{"none", "running"}, workloads.CarryNone, workloads.CarryRunning)
	if from >= to {
		r.fail(p.To("to"), "%s: expected more than from, %s", w.To, w.From)
		return &joblist.List{}
	}
	kept := &joblist.List{}
	for _, j := range jobs.All() {
		for _, inside := range workloads.Window([]workloads.Job{*j}, from, to, carry) {
			kept.Append(&inside)
		}
	}
	if kept.Sort(); kept.Len() == 0 {
		r.fail(p, "no job of the trace is in the window: its jobs are submitted from %s to %s",
			file.Duration(jobs.Job(0).Submit), file.Duration(jobs.Job(jobs.Len()-1).Submit))
	}
	if carry == workloads.CarryRunning {
		r.assume("carried-jobs", "carried jobs started without waiting")
	} else if r.warm {
		r.carryEarlierPart(jobs, from, kept)
		kept.Sort()
	}
	return kept
}

// syntheticJobs draws the jobs. Their load is that of the cluster before scale.cluster.
func (r *resolver) syntheticJobs(given *file.SyntheticJobs) jobList {
	p := decode.At("workload", "synthetic")
	if mixes := workloads.Mixes(); !slices.Contains(mixes, given.Mix) {
		r.fail(p.To("mix"), "%s: expected one of %s%s", decode.Quote(given.Mix), strings.Join(mixes, ", "), text.Hint(given.Mix, mixes))
		return jobList{}
	}
	if len(r.jobNodes.Models) == 0 {
		r.fail(p, "the cluster has no GPUs: expected some, for which a load can be drawn")
		return jobList{}
	}
	if !r.within(p.To("jobs"), limits.Jobs, int64(given.Jobs)) {
		return jobList{}
	}
	stream, err := workloads.Synthetic{
		Mix: given.Mix, Jobs: given.Jobs, Load: given.Load, StartHour: given.StartHour, SharePodSets: true,
		ClusterGPUs: r.loadGPUs(given.Shares), NodeGPUs: r.nodeGPUs(), Seed: r.out.Config.Seed,
	}.Stream()
	if e, ok := err.(*workloads.FieldError); ok {
		field := e.Field
		if field == "start_hour" {
			field = "startHour"
		}
		r.fail(p.To(field), "%s", e.Problem)
	} else if err != nil {
		r.fail(p, "%v", err)
	}
	if err != nil {
		return jobList{}
	}
	jobs := &joblist.List{}
	isAddition := r.File.Workload.Trace != nil || r.File.Workload.Jobs != nil
	for drawn := range stream {
		j := *drawn
		j.Submit += int64(given.Submit)
		if isAddition {
			j.ID = "synthetic-" + j.ID
		}
		jobs.Append(&j)
	}
	if len(given.Shares) > 0 {
		r.spreadLoad(p.To("shares"), jobs, given.Shares)
	} else {
		r.assume("shapes-from-totals", "job shapes from GPU totals: pods of %d", r.nodeGPUs())
		r.assumePods()
	}
	return jobList{jobs, func(i int, field, msg string) {
		r.fail(p, "job %s: %s: %s", decode.Quote(jobs.Job(i).ID), podField(field, msg), msg)
	}}
}
