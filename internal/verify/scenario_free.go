package verify

import (
	"maps"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// boundPods has the node of each pod that is bound. It assumes immediate termination and no node failures.
type boundPods map[podOfJob]int32

type podOfJob struct{ job, rank int32 }

func (bound boundPods) apply(t sim.Transition) {
	switch t.Kind {
	case sim.Bind:
		bound[podOfJob{t.Job, t.Rank}] = t.Place
	case sim.Finish, sim.Fail, sim.Evict, sim.Deactivate:
		maps.DeleteFunc(bound, func(p podOfJob, _ int32) bool { return p.job == t.Job && (t.Rank < 0 || p.rank == t.Rank) })
	}
}

// boundAfter returns the pods that are bound after an instant.
func (r *caseRun) boundAfter(ns int64) boundPods {
	bound := boundPods{}
	for _, t := range r.transitions {
		if t.Time <= ns {
			bound.apply(t)
		}
	}
	return bound
}

// freeByNode returns each node's free milli-GPU after an instant.
func (r *caseRun) freeByNode(ns int64) []int64 {
	free := lists.Map(r.scenario.Config.Cluster.Nodes, func(n topology.Node) int64 { return n.Allocatable[topology.GPU] })
	for pod, node := range r.boundAfter(ns) {
		free[node] -= r.podSetOf(pod).Request[topology.GPU]
	}
	return free
}

func (r *caseRun) podSetOf(pod podOfJob) *workloads.PodSet {
	sets, rank := r.scenario.Config.Template(int(pod.job)).PodSets, pod.rank
	for rank >= sets[0].Count {
		sets, rank = sets[1:], rank-sets[0].Count
	}
	return &sets[0]
}

// freeGPUsAt answers free_gpus_at_SECONDS.
func (r *caseRun) freeGPUsAt(at string) (any, error) {
	s, err := strconv.ParseFloat(at, 64)
	if err != nil {
		return nil, cannot("the time %q", at)
	}
	return r.freeAt(int64(s * 1e9)), nil
}

// largestFreeBlock returns the most free GPUs on any node when the last job was submitted.
func largestFreeBlock(r *caseRun, _ any) (any, error) {
	return float64(slices.Max(r.freeByNode(r.lastSubmission()))) / topology.Milli, nil
}
