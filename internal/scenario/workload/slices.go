package workload

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A GPUCounter gives the jobs of a log their parts of physical GPUs, as a scenario does. It takes the jobs one by one from a reader,
// for a command that simulates nothing and may not know the nodes.
type GPUCounter struct {
	shards   allocator
	requests *requestResolver
	slices   map[string]int64 // the milli-GPUs of each name of a type or resource; 0 if it names no MIG profile

	uncountedJobs int
	uncounted     map[string]bool // the resources of those jobs
}

// NewGPUCounter takes nil if the nodes are unknown.
func NewGPUCounter(nodes *topology.Cluster) *GPUCounter {
	if nodes == nil {
		nodes = &topology.Cluster{}
	}
	g := &GPUCounter{requests: newRequestResolver(nodes), slices: map[string]int64{}, uncounted: map[string]bool{}}
	g.requests.gpuResource = topology.GPU.String()
	g.shards.shardsPerGPU, _ = commonShards(nodes)
	return g
}

// InGPUs returns a copy of a job whose pods request their parts of physical GPUs. It returns the job itself if that has whole GPUs or none.
func (g *GPUCounter) InGPUs(logged *workloads.Job) *workloads.Job {
	sliceOfType := g.sliceNamed(logged.Slurm.GPUType)
	namesResources := slices.ContainsFunc(logged.PodSets, func(s workloads.PodSet) bool { return s.Extended != nil })
	if sliceOfType == 0 && logged.Slurm.Shards == 0 && !namesResources && len(g.requests.shares) == 0 {
		return logged
	}
	j := *logged
	j.PodSets = slices.Clone(j.PodSets)
	if j.PodSets == nil { // the log has only a total
		j.PodSets = []workloads.PodSet{{Count: 1, Request: topology.Resources{topology.GPU: int64(j.GPUs) * topology.Milli}}}
	}
	asLogged := j.TotalGPUs()

	var uncounted []string
	if j.Slurm.Shards > 0 && asLogged == 0 {
		g.shards.takeShards(&j)
		if j.TotalGPUs() == 0 {
			uncounted = append(uncounted, "gres/shard")
		}
	} else {
		for i := range j.PodSets {
			uncounted = append(uncounted, g.resolveSet(&j, &j.PodSets[i], sliceOfType)...)
		}
	}

	if uncounted != nil {
		g.uncountedJobs++
	}
	for _, name := range uncounted {
		g.uncounted[name] = true
	}
	if j.TotalGPUs() == asLogged {
		return logged
	}
	return &j
}

// resolveSet returns the resources of accelerators whose part of a GPU is unknown.
func (g *GPUCounter) resolveSet(j *workloads.Job, s *workloads.PodSet, sliceOfType int64) (uncounted []string) {
	if sliceOfType > 0 { // Slurm counts each slice as a GPU
		s.Request[topology.GPU] = s.Request[topology.GPU] / topology.Milli * sliceOfType
		return nil
	}

	requested := s.Extended
	g.requests.resolveSet(j, s)
	for name, count := range requested {
		if g.requests.shares[name] != nil || count <= 0 { // the nodes have given the part
			continue
		}
		isMIG := strings.HasPrefix(name, clusters.MigPrefix) && !strings.HasSuffix(name, ".shared")
		if slice := g.sliceNamed(name); isMIG && slice > 0 {
			s.Request[topology.GPU] += min(count, workloads.MaxGPUs) * slice
		} else if labels.IsAccelerator(name) && !clusters.IsWholeGPU(name) {
			uncounted = append(uncounted, name)
		}
	}
	if s.Request[topology.GPU] > 0 {
		return nil
	}
	return uncounted
}

func (g *GPUCounter) sliceNamed(name string) (milli int64) {
	milli, isKnown := g.slices[name]
	if !isKnown {
		if mig, isSlice := slurm.ParseMIG(name); isSlice {
			milli = mig.Milli()
		}
		g.slices[name] = milli
	}
	return milli
}

// Warnings says how many of the jobs so far are missing from the GPUs. It is nil if none is.
func (g *GPUCounter) Warnings() []string {
	if g.uncountedJobs == 0 {
		return nil
	}
	names := text.OneLine(text.Few(slices.Sorted(maps.Keys(g.uncounted)), stage.MaxListed))
	return []string{fmt.Sprintf("the GPU-hours leave out %s with %s, because only the nodes show which part of a GPU that is: give --nodes a slurm.conf or a dump",
		text.Count(g.uncountedJobs, "job"), names)}
}
