package scenario

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// checkSmallNodes reports nodes that are too small for the pods into which totals of GPUs were divided.
// Such nodes seem to add little to a cluster, although the real jobs might use them.
func (r *resolver) checkSmallNodes(jobs *joblist.List) {
	if r.shapedPodGPUs == 0 {
		return
	}
	size := r.shapedPodGPUs * topology.Milli
	small := 0
	for i := range r.cluster.Nodes {
		if gpus := r.cluster.Nodes[i].Allocatable[topology.GPU]; gpus > 0 && gpus < size {
			small++
		}
	}
	for i := 0; small > 0 && i < jobs.Len(); i++ {
		if sets := jobs.Template(i).PodSets; len(sets) > 0 && sets[0].Request[topology.GPU] == size {
			r.out.Warnings.Add(notice.KindGuessed.Note("pods-exceed-nodes", "jobs that give only a total of GPUs have pods of %d, which do not fit %d of the %s: "+
				"give the jobs their pods, or set workload.gang.gpusPerPod for a trace",
				r.shapedPodGPUs, small, text.Count(len(r.cluster.Nodes), "node")))
			return
		}
	}
}

// A log may exceed its cluster by this factor, or for this share of its time, through rounded times.
const (
	toleratedExcess = 1.05
	toleratedTime   = 0.02
)

// RecordedRun returns the ns for which a job with a recorded start held its GPUs from then on. That is
// not its duration if it was preempted or requeued. Its later attempts are left out, so a sum of
// these runs never exceeds the real use.
func (s *Scenario) RecordedRun(j *workloads.Job) int64 {
	if first, interrupted := s.firstRuns[j.Row]; interrupted {
		return first
	}
	return j.Duration
}

// checkRecordedUse reports a log whose recorded starts need more GPUs than the cluster has.
func (r *resolver) checkRecordedUse(jobs *joblist.List) {
	type change struct{ time, gpus int64 }
	var changes []change
	for _, j := range jobs.All() {
		if j.RecordedWait != 0 && demand.Arrives(j) {
			if changes == nil {
				changes = make([]change, 0, 2*jobs.Len())
			}
			start := j.Submit + j.RecordedWait.Or(0)
			changes = append(changes, change{start, j.TotalGPUs()}, change{start + r.out.RecordedRun(j), -j.TotalGPUs()})
		}
	}
	if changes == nil {
		return
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.time, b.time) })
	capacity := r.jobNodes.Capacity()[topology.GPU]
	var used, peak, above int64
	for i, c := range changes[:len(changes)-1] {
		used += c.gpus
		lasts := changes[i+1].time - c.time
		if lasts > 0 && float64(used) > float64(capacity)*toleratedExcess {
			peak, above = max(peak, used), above+lasts
		}
	}
	share := float64(above) / float64(max(1, changes[len(changes)-1].time-changes[0].time))
	if share > toleratedTime {
		r.warn("log-exceeds-cluster", "the log's recorded starts need more than the cluster's %d GPUs for %.0f %% of the time, and up to %d: "+
			"its recorded waits come from a larger cluster, or are wrong", capacity/topology.Milli, 100*share, peak/topology.Milli)
	}
}
