package workload

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// checkSmallNodes reports nodes that are too small for the pods into which totals of GPUs were divided.
// Such nodes seem to add little to a cluster, although the real jobs might use them.
func checkSmallNodes(jobs *joblist.List, podGPUs int64, cluster *clusters.Cluster, r *stage.Report) {
	if podGPUs == 0 {
		return
	}
	size := podGPUs * topology.Milli
	small := 0
	for i := range cluster.Nodes {
		if gpus := cluster.Nodes[i].Allocatable[topology.GPU]; gpus > 0 && gpus < size {
			small++
		}
	}
	for i := 0; small > 0 && i < jobs.Len(); i++ {
		if sets := jobs.Template(i).PodSets; len(sets) > 0 && sets[0].Request[topology.GPU] == size {
			r.Warnings.Add(notice.KindGuessed.Note("pods-exceed-nodes", "jobs that give only a total of GPUs have pods of %d, which do not fit %d of the %s: "+
				"give the jobs their pods, or set workload.gang.gpusPerPod for a trace",
				podGPUs, small, text.Count(len(cluster.Nodes), "node")))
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
func (l *Log) RecordedRun(j *workloads.Job) int64 {
	if first, interrupted := l.firstRuns[j.Row]; interrupted {
		return first
	}
	return j.Duration
}

// checkRecordedUse reports a log whose recorded starts need more GPUs than the cluster has.
func checkRecordedUse(jobs *joblist.List, log *Log, cluster *clusters.Cluster, r *stage.Report) {
	type change struct{ time, gpus int64 }
	var changes []change
	for _, j := range jobs.All() {
		if j.RecordedWait != 0 && demand.Arrives(j) {
			if changes == nil {
				changes = make([]change, 0, 2*jobs.Len())
			}
			start := j.Submit + j.RecordedWait.Or(0)
			changes = append(changes, change{start, j.TotalGPUs()}, change{start + log.RecordedRun(j), -j.TotalGPUs()})
		}
	}
	if changes == nil {
		return
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.time, b.time) })
	capacity := cluster.Declared.Capacity()[topology.GPU]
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
		r.Warn("log-exceeds-cluster", "the log's recorded starts need more than the cluster's %d GPUs for %.0f %% of the time, and up to %d: "+
			"its recorded waits come from a larger cluster, or are wrong", capacity/topology.Milli, 100*share, peak/topology.Milli)
	}
}
