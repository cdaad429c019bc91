package workload

import (
	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// withinLimit reports whether an amount of the workload is within a limit, and fails at p otherwise.
func withinLimit(p decode.Path, limit *limits.Limit, n int64, r *stage.Report) bool {
	err := limit.Check(n)
	if err != nil {
		r.Fail(p, "the workload would have %v", err)
	}
	return err == nil
}

// limitListed applies the limits to a list of entries before any is expanded into jobs.
func limitListed(p decode.Path, entries []file.Job, r *stage.Report) bool {
	var jobs int64
	for i := range entries {
		jobs += min(int64(max(1, entries[i].Count)), limits.Off-jobs)
		count := p.To(i, "count")
		if !withinLimit(count, limits.Jobs, jobs, r) || !withinLimit(count, limits.Pods, jobs, r) {
			return false
		}
	}
	return true
}

// limitPods applies the limit on the pods of all jobs.
func limitPods(jobs *joblist.List, r *stage.Report) bool {
	var pods int64
	for i := range jobs.Len() {
		// checkJobs has a more precise error for a job that is too large by itself.
		if n := jobs.Template(i).Pods(); n > 0 && n <= workloads.MaxPods {
			pods += int64(n)
		}
	}
	return withinLimit(decode.At("workload"), limits.Pods, pods, r)
}

// limitSamples refuses a run without `until` that takes too many samples even if no job waits.
// A run that queueing makes too long is stopped when it reaches the limit.
func limitSamples(jobs *joblist.List, spec Spec, cluster *clusters.Cluster, r *stage.Report) {
	if spec.Until > 0 || spec.Sample < shortestSample {
		return
	}
	var end int64
	capacity := cluster.Capacity()[topology.GPU]
	for _, j := range jobs.All() {
		end = max(end, j.Submit)
		if j.TimeLimit == 0 && j.AdmittedLimit == 0 && j.TotalGPUs() <= capacity && len(spec.Events) == 0 {
			end = max(end, j.Submit+j.Duration)
		}
	}
	CheckSample(spec.Sample, file.Duration(end), r)
}

const shortestSample = file.Duration(1e9)

// CheckSample checks the interval between samples, which is 0 for none, in a run that lasts until a time.
func CheckSample(sample, until file.Duration, r *stage.Report) {
	if sample == 0 {
		return
	}
	if sample < shortestSample {
		r.Fail(decode.At("sample"), "%s: expected at least %s", sample, shortestSample)
	} else if err := limits.Samples.Check(int64(until / sample)); err != nil {
		r.Fail(decode.At("sample"), "every %s until %s is %v, or sample less often", sample, until, err)
	}
}
