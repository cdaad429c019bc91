package needs

import (
	"cmp"
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A Site has the parts of a sim.Config that decide where a job may run.
type Site struct {
	Cluster *topology.Cluster // only its Nodes and Models are read
	Flavors []topology.Flavor
	Queues  []quota.Queue
	Locals  []quota.LocalQueue
	Slurm   *slurmsite.Site // may be nil

	Retired []string // as hardware.Spec.RetiredModels

	GroupsByGuessedPods bool // as in hardware.Spec

	// QueueOf gives the queue of a job that has not been routed yet. If it is nil, that is the job's Queue.
	QueueOf func(*workloads.Job) string
}

// HasSeveralModels counts the retired ones too, so that all sizes of a cluster have the same groups.
func (site *Site) HasSeveralModels() bool {
	return site.Cluster != nil && len(site.Cluster.Models)+len(site.Retired) > 1
}

// NamedModel returns the GPU model of a job whose pods with GPUs all name just that one, or else "". That is what the job asks
// for. Finder.OnlyModel says what it needs.
func NamedModel(j *workloads.Job) (only string) {
	for i := range j.PodSets {
		s := &j.PodSets[i]
		if s.Request[topology.GPU] == 0 {
			continue
		}
		if len(s.Models) != 1 || only != "" && only != s.Models[0] {
			return ""
		}
		only = s.Models[0]
	}
	return only
}

// AcceptsModel reports whether pods name a GPU model, or none.
func AcceptsModel(s *workloads.PodSet, model string) bool {
	return len(s.Models) == 0 || slices.Contains(s.Models, model)
}

// Selects reports whether a node has the GPU model, the name and the labels that pods ask for.
func Selects(s *workloads.PodSet, n *topology.Node) bool {
	if !AcceptsModel(s, n.GPUModel) || cmp.Or(s.Node, n.Name) != n.Name {
		return false
	}
	return topology.MatchAll(s.NodeSelector, n.Labels) && s.NodeAffinity.Allows(n.Labels)
}

// EntersThrough reports whether pods that are admitted with a flavor can be on a node, by its labels and taints.
func EntersThrough(f *topology.Flavor, s *workloads.PodSet, n *topology.Node) bool {
	if !f.Has(n) {
		return false
	}
	if len(n.Taints)+len(f.Taints) == 0 {
		return true
	}
	tolerations := slices.Concat(s.Tolerated(), f.Tolerations)
	return f.Tolerated(tolerations) && topology.Untolerated(n.Taints, tolerations) == nil
}

// allowedNodes yields the nodes to which the terms, the partitions and the flavors of some pods let them go, with their positions.
func (site *Site) allowedNodes(j *workloads.Job, s *workloads.PodSet, question Question) iter.Seq2[int32, *topology.Node] {
	flavors, partitions := site.flavorsOf(j, s), site.partitionsOf(j)
	isAllowed := func(position int, n *topology.Node) bool {
		if question == ByNames {
			return AcceptsModel(s, n.GPUModel)
		}
		isInPartition := partitions == nil || slices.ContainsFunc(partitions, func(p *slurmsite.Partition) bool {
			_, has := slices.BinarySearch(p.Nodes, int32(position))
			return has
		})
		leadsThere := func(f *topology.Flavor) bool { return EntersThrough(f, s, n) }
		return isInPartition && Selects(s, n) && slices.ContainsFunc(flavors, leadsThere)
	}

	return func(yield func(int32, *topology.Node) bool) {
		for i := range site.Cluster.Nodes {
			n := &site.Cluster.Nodes[i]
			if isAllowed(i, n) && !yield(int32(i), n) {
				return
			}
		}
	}
}

// queueOf returns "" if the queue of a job makes no difference.
func (site *Site) queueOf(j *workloads.Job) string {
	switch {
	case len(site.Flavors) == 0:
		return ""
	case site.QueueOf != nil:
		return site.QueueOf(j)
	}
	return j.Queue
}

// flavorsOf returns the flavors in which a job's queue has the GPUs or slices of some pods, or else one with all nodes.
func (site *Site) flavorsOf(j *workloads.Job, s *workloads.PodSet) (flavors []*topology.Flavor) {
	anywhere := []*topology.Flavor{{}}
	if len(site.Flavors) == 0 || len(site.Queues) == 0 {
		return anywhere
	}

	name := site.queueOf(j)
	if local := slices.IndexFunc(site.Locals, func(l quota.LocalQueue) bool { return l.Name == name }); local >= 0 {
		name = site.Locals[local].ClusterQueue
	}
	queue := max(0, slices.IndexFunc(site.Queues, func(q quota.Queue) bool { return q.Name == name })) // the first is the default

	charge := s.Charged()
	isCharged := func(e quota.ExtendedQuota) bool { return charge.Extended[e.Name] > 0 && labels.IsAccelerator(e.Name) }
	for _, group := range site.Queues[queue].Groups {
		hasItsGPUs := group.Covers[topology.GPU] && charge.Request[topology.GPU] > 0
		if !hasItsGPUs && !slices.ContainsFunc(group.Extended, isCharged) {
			continue
		}
		for _, f := range group.Flavors {
			flavors = append(flavors, &site.Flavors[f.Flavor])
		}
	}

	if flavors == nil {
		return anywhere
	}
	return flavors
}

// partitionsOf returns the partitions to which a job is submitted, or nil without Slurm's rules.
func (site *Site) partitionsOf(j *workloads.Job) (partitions []*slurmsite.Partition) {
	if site.Slurm == nil {
		return nil
	}
	for i := range site.Slurm.Partitions {
		p := &site.Slurm.Partitions[i]
		if j.InPartition(p.Name) || j.Partition == "" && p.Default {
			partitions = append(partitions, p)
		}
	}
	return partitions
}
