package workload

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// jobList holds unvalidated jobs, with a callback that positions the errors of the job at an index.
type jobList struct {
	jobs    *joblist.List
	report  func(job int, field, msg string)
	podGPUs int64 // the size of the pods into which totals of GPUs were divided, or 0
}

// checkEnd refuses jobs that never end, such as services, in a run without until.
func checkEnd(jobs *joblist.List, r *stage.Report) {

	for i := range jobs.Len() {
		if _, duration := jobs.Times(i); duration >= workloads.MaxTime {
			r.Fail(decode.At("until"), "missing: expected a time, since job %s never ends: add one, as with --set until=1d", decode.Quote(jobs.Job(i).ID))
			return
		}
	}
}

func scaleLoad(jobs *joblist.List, spec Spec, r *stage.Report) bool {
	p, x := decode.At("scale", "load"), spec.Scale.Load
	if inner := spec.Workload.Scale.Load; inner != 0 {
		if x != 0 {
			r.Fail(p, "workload.scale.load is given too: expected only one of them")
			return false
		}
		p, x = decode.At("workload", "scale", "load"), inner
	}
	if x == 0 || x == 1 {
		return true
	}

	return jobs.Transform(func(part []workloads.Job) bool {
		err := workloads.ScaleLoad(part, x)
		if err != nil {
			r.Fail(p, "%v", err)
		}
		return err == nil
	})
}

// syntheticJobs draws the jobs. Their load is that of the cluster before scale.cluster.
func syntheticJobs(w *file.Workload, seed uint64, cluster *clusters.Cluster, r *stage.Report) jobList {
	given := w.Synthetic
	p := decode.At("workload", "synthetic")
	if mixes := workloads.Mixes(); !slices.Contains(mixes, given.Mix) {
		r.Fail(p.To("mix"), "%s: expected one of %s%s", decode.Quote(given.Mix), strings.Join(mixes, ", "), text.Hint(given.Mix, mixes))
		return jobList{}
	}
	if len(cluster.Declared.Models) == 0 {
		r.Fail(p, "the cluster has no GPUs: expected some, for which a load can be drawn")
		return jobList{}
	}
	if !withinLimit(p.To("jobs"), limits.Jobs, int64(given.Jobs), r) {
		return jobList{}
	}
	stream, err := workloads.Synthetic{
		Mix: given.Mix, Jobs: given.Jobs, Load: given.Load, StartHour: given.StartHour, SharePodSets: true,
		ClusterGPUs: loadGPUs(given.Shares, cluster), NodeGPUs: cluster.NodeGPUs, Seed: seed,
	}.Stream()
	if e, ok := err.(*workloads.FieldError); ok {
		field := e.Field
		if field == "start_hour" {
			field = "startHour"
		}
		r.Fail(p.To(field), "%s", e.Problem)
	} else if err != nil {
		r.Fail(p, "%v", err)
	}
	if err != nil {
		return jobList{}
	}
	jobs := &joblist.List{}
	isAddition := w.Trace != nil || w.Jobs != nil
	for drawn := range stream {
		j := *drawn
		j.Submit += int64(given.Submit)
		if isAddition {
			j.ID = "synthetic-" + j.ID
		}
		jobs.Append(&j)
	}
	if len(given.Shares) > 0 {
		spreadLoad(p.To("shares"), jobs, given.Shares, cluster, r)
	} else {
		r.Assume("shapes-from-totals", "job shapes from GPU totals: pods of %d", cluster.NodeGPUs)
		assumePods(cluster, r)
	}
	return jobList{jobs: jobs, report: func(i int, field, msg string) {
		r.Fail(p, "job %s: %s: %s", decode.Quote(jobs.Job(i).ID), podField(field, msg), msg)
	}}
}
