package workload

import (
	"cmp"
	"math/bits"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// loadGPUs returns the GPUs to which a synthetic load refers.
func loadGPUs(shares []file.LoadShare, cluster *clusters.Cluster) int64 {
	var sum int64
	for i := range shares {
		sum += int64(shares[i].GPUs)
	}
	all := cluster.Declared.Capacity()[topology.GPU] / topology.Milli
	return min(all, cmp.Or(sum, all))
}

// spreadLoad gives each job to the share that has the least GPU-time for its weight with the job.
func spreadLoad(p decode.Path, jobs *joblist.List, shares []file.LoadShare, cluster *clusters.Cluster, r *stage.Report) {
	given, nodeGPUs, before := make([]float64, len(shares)), cluster.NodeGPUs, r.Errors.Len()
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
		fitShare(p.To(best), j, &shares[best], nodeGPUs, r)
	}
}

func fitShare(p decode.Path, j *workloads.Job, s *file.LoadShare, nodeGPUs int64, r *stage.Report) {
	if j.GPUs > s.GPUs {
		gpus := int32(1) << (bits.Len32(uint32(s.GPUs)) - 1)
		j.GPUs, j.Duration = gpus, j.Duration/int64(gpus)*int64(j.GPUs)
		if j.Model != nil && 2*j.Model.Parts() > int64(gpus) {
			j.Model = nil
		}
	}
	perGPU := topology.Resources{topology.CPU: int64(file.Or(s.CPUPerGPU, workloads.PodCPUPerGPU)),
		topology.Memory: int64(file.Or(s.MemoryPerGPU, workloads.PodMemoryPerGPU))}
	if perGPU[topology.CPU] > maxPerGPU || perGPU[topology.Memory] > maxPerGPU {
		r.Fail(p, "cpuPerGPU or memoryPerGPU is too large")
	}
	j.Queue, j.PodSets = s.Queue, workloads.Shape(j.GPUs, cmp.Or(int64(s.GPUsPerPod), nodeGPUs), perGPU)
	for k := range j.PodSets {
		set := &j.PodSets[k]
		set.NodeSelector, set.Tolerations = selector(s.NodeSelector), clusters.TolerationsOf(p.To("tolerations"), s.Tolerations, r)
		set.Topology = topologyRequest(p.To("topology"), s.Topology, r)
		if s.Resource != "" {
			set.Extended = map[string]int64{s.Resource: set.Request[topology.GPU] / topology.Milli}
			set.Request[topology.GPU] = 0
		}
	}
}
