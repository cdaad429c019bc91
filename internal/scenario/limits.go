package scenario

import (
	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// within reports whether an amount of the workload is within a limit, and fails at p otherwise.
func (r *resolver) within(p decode.Path, limit *limits.Limit, n int64) bool {
	err := limit.Check(n)
	if err != nil {
		r.fail(p, "the workload would have %v", err)
	}
	return err == nil
}

// limitListed applies the limits to a list of entries before any is expanded into jobs.
func (r *resolver) limitListed(p decode.Path, entries []file.Job) bool {
	var jobs int64
	for i := range entries {
		jobs += min(int64(max(1, entries[i].Count)), limits.Off-jobs)
		count := p.To(i, "count")
		if !r.within(count, limits.Jobs, jobs) || !r.within(count, limits.Pods, jobs) {
			return false
		}
	}
	return true
}

// limitPods applies the limit on the pods of all jobs.
func (r *resolver) limitPods(jobs *joblist.List) bool {
	var pods int64
	for i := range jobs.Len() {
		// checkJobs has a more precise error for a job that is too large by itself.
		if n := jobs.Template(i).Pods(); n > 0 && n <= workloads.MaxPods {
			pods += int64(n)
		}
	}
	return r.within(decode.At("workload"), limits.Pods, pods)
}

// limitSamples refuses a run without `until` that takes too many samples even if no job waits.
// A run that queueing makes too long is stopped when it reaches the limit.
func (r *resolver) limitSamples(jobs *joblist.List) {
	if r.Until > 0 || r.Sample < shortestSample {
		return
	}
	var end int64
	capacity := r.cluster.Capacity()[topology.GPU]
	for _, j := range jobs.All() {
		end = max(end, j.Submit)
		if j.TimeLimit == 0 && j.AdmittedLimit == 0 && j.TotalGPUs() <= capacity && len(r.Events) == 0 {
			end = max(end, j.Submit+j.Duration)
		}
	}
	r.limitSamplesUntil(file.Duration(end))
}

func (r *resolver) limitSamplesUntil(end file.Duration) {
	if err := limits.Samples.Check(int64(end / r.Sample)); err != nil {
		r.fail(decode.At("sample"), "every %s until %s is %v, or sample less often", r.Sample, end, err)
	}
}
