package workload

import (
	"cmp"
	"errors"
	"iter"
	"math"
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// jobList holds unvalidated jobs, with a callback that positions the errors of the job at an index.
type jobList struct {
	jobs    *joblist.List
	report  func(job int, field, msg string)
	podGPUs int64 // the size of the pods into which totals of GPUs were divided, or 0

	areObjects bool // of Kubernetes, which name their queues exactly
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

// syntheticJobs draws the jobs.
func syntheticJobs(w *file.Workload, seed uint64, cluster *clusters.Cluster, r *stage.Report) jobList {
	given := w.Synthetic
	p := decode.At("workload", "synthetic")
	if mixes := workloads.Mixes(); !slices.Contains(mixes, given.Mix) {
		r.Fail(p.To("mix"), "%s: expected one of %s", decode.Quote(given.Mix), text.ListAndHint(given.Mix, mixes))
		return jobList{}
	}
	if len(cluster.Declared.Models) == 0 {
		r.Fail(p, "the cluster has no GPUs: expected some, for which a load can be drawn")
		return jobList{}
	}
	if !withinLimit(p.To("jobs"), limits.Jobs, int64(given.Jobs), r) {
		return jobList{}
	}
	stream := drawMix(p, given, periodOf(w), seed, cluster, r)
	if stream == nil {
		return jobList{}
	}
	jobs := &joblist.List{}
	isAddition := w.Trace != nil || w.Jobs != nil
	for drawn := range stream {
		j := *drawn
		j.Submit += int64(given.Submit)
		if j.CheckpointInterval > 0 && given.CheckpointCost != nil {
			j.CheckpointCost = int64(*given.CheckpointCost)
		}
		if isAddition {
			j.ID = "synthetic-" + j.ID
		}
		jobs.Append(&j)
	}
	if len(given.Shares) > 0 {
		spreadLoad(p.To("shares"), jobs, given.Shares, cluster, r)
	} else {
		r.Assume(notice.ShapesFromTotals, "job shapes from GPU totals: pods of %d", cluster.NodeGPUs)
		assumeRequests(cluster.PodPerGPU, cluster, r)
		for _, resource := range hostResources {
			lowerRequests(jobs, resource, cluster.PodPerGPU, false)
		}
		markGuessedPods(jobs, cluster, func(_ int, j *workloads.Job) bool { return hasUsualPods(j, cluster) })
	}
	return jobList{jobs: jobs, report: func(i int, field, msg string) {
		r.Fail(p, "job %s: %s: %s", decode.Quote(jobs.Job(i).ID), podField(field, msg), msg)
	}}
}

// drawMix returns nil after an error.
func drawMix(p decode.Path, given *file.SyntheticJobs, period int64, seed uint64, cluster *clusters.Cluster, r *stage.Report) iter.Seq[*workloads.Job] {
	amount, ok := r.OneOf(p, []string{"demandGPUs", "load"}, given.DemandGPUs != 0, given.Load != 0)
	if !ok {
		return nil
	}
	mix := workloads.Synthetic{
		Mix: given.Mix, Jobs: given.Jobs, Load: given.Load, StartHour: given.StartHour,
		ClusterGPUs: loadGPUs(given.Shares, cluster), NodeGPUs: cluster.NodeGPUs, Seed: seed,
	}

	if most := workloads.LargestJobOf(given.Mix); given.LargestJobGPUs > most {
		r.Fail(p.To("largestJobGPUs"), "%d: expected at most %d, the largest job of the mix %s; workload.jobs takes any size", given.LargestJobGPUs, most, given.Mix)
		return nil
	}

	// A mix shrinks its jobs to half of ClusterGPUs. So the stated largest job decides those GPUs, and the nodes do not.
	if largest := given.LargestJob(); largest > 0 {
		if bits.OnesCount32(uint32(largest)) != 1 {
			below := int64(1) << (bits.Len32(uint32(largest)) - 1)
			r.Fail(p.To("largestJobGPUs"), "%d: expected a power of two, such as %d or %d; workload.jobs takes any size", largest, below, 2*below)
			return nil
		}
		mix.ClusterGPUs = 2 * int64(min(largest, workloads.MaxGPUs))
		mix.Load = demandGPUs(given, cluster) / float64(mix.ClusterGPUs)
	}
	if mix.Jobs == 0 {
		mix.Jobs = jobsOfPeriod(mix, period)
	}

	stream, err := mix.Stream()
	e, isOfField := errors.AsType[*workloads.FieldError](err)
	switch {
	case err == nil:
	case !isOfField:
		r.Fail(p, "%v", err)
	case e.Field == "start_hour":
		r.Fail(p.To("startHour"), "%s", e.Problem)
	case e.Field == "load" && mix.Load != given.Load:
		r.Fail(p.To(amount), "the jobs would arrive over more than 100 years: expected more demand or fewer jobs")
	default:
		r.Fail(p.To(e.Field), "%s", e.Problem)
	}
	return stream
}

// jobsOfPeriod returns how many jobs of a mix arrive in a period, in ns. No seed changes that number.
func jobsOfPeriod(mix workloads.Synthetic, period int64) int {
	const sample, most = 4096, 20_000
	mix.Jobs, mix.Seed = sample, 1
	stream, err := mix.Stream()
	if err != nil { // the caller meets the same error
		return sample
	}

	var last int64
	for j := range stream {
		last = j.Submit
	}
	usual := min(most, math.Ceil(sample*float64(madeUpPeriod)/float64(max(1, last))))
	return int(usual * (float64(period) / float64(madeUpPeriod)))
}

// demandGPUs returns the GPUs that a mix asks for on average.
func demandGPUs(given *file.SyntheticJobs, cluster *clusters.Cluster) float64 {
	return cmp.Or(given.DemandGPUs, given.Load*float64(loadGPUs(given.Shares, cluster)))
}

// loadGPUs returns the GPUs to which a synthetic load refers. They are those before scale.cluster.
func loadGPUs(shares []file.LoadShare, cluster *clusters.Cluster) int64 {
	var sum int64
	for i := range shares {
		sum += int64(shares[i].GPUs)
	}
	all := cluster.JobGPUs / topology.Milli
	return min(all, cmp.Or(sum, all))
}

// spreadLoad gives each job to the share that has the least GPU-time for its weight with the job.
func spreadLoad(p decode.Path, jobs *joblist.List, shares []file.LoadShare, cluster *clusters.Cluster, r *stage.Report) {
	given, before := make([]float64, len(shares)), r.Errors.Len()
	for _, j := range jobs.Edit() {
		if r.Errors.Len() > before {
			return
		}
		best := 0
		work := float64(float64(j.GPUs) * float64(j.Duration))
		for k := range shares {
			if (given[k]+work)/float64(shares[k].GPUs) < (given[best]+work)/float64(shares[best].GPUs) {
				best = k
			}
		}
		given[best] += work
		fitShare(p.To(best), j, &shares[best], cluster, r)
	}
}

func fitShare(p decode.Path, j *workloads.Job, s *file.LoadShare, cluster *clusters.Cluster, r *stage.Report) {
	if j.GPUs > s.GPUs {
		gpus := int32(1) << (bits.Len32(uint32(s.GPUs)) - 1)
		j.GPUs, j.Duration = gpus, j.Duration/int64(gpus)*int64(j.GPUs)
		if j.Model != nil && 2*j.Model.Parts() > int64(gpus) {
			j.Model = nil
		}
	}
	perGPU := topology.Resources{topology.CPU: int64(file.Or(s.CPUPerGPU, file.Milli(cluster.PodPerGPU[topology.CPU]))),
		topology.Memory: int64(file.Or(s.MemoryPerGPU, file.Bytes(cluster.PodPerGPU[topology.Memory])))}
	if perGPU[topology.CPU] > maxPerGPU || perGPU[topology.Memory] > maxPerGPU {
		r.Fail(p, "cpuPerGPU or memoryPerGPU is too large")
	}
	j.Queue, j.PodSets = s.Queue, workloads.Shape(j.GPUs, cmp.Or(int64(s.GPUsPerPod), cluster.NodeGPUs), perGPU)
	for k := range j.PodSets {
		set := &j.PodSets[k]
		set.NodeSelector, set.Tolerations = podsets.Equalities(s.NodeSelector), clusters.TolerationsOf(p.To("tolerations"), s.Tolerations, r)
		set.Topology = topologyRequest(p.To("topology"), s.Topology, r)
		if s.Resource != "" {
			set.Extended = map[string]int64{s.Resource: set.Request[topology.GPU] / topology.Milli}
			set.Request[topology.GPU] = 0
		}
	}
}
