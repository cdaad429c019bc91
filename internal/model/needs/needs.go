package needs

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Several names the group of the jobs that take several models, or any.
const Several = "several"

// A Site has the parts of a sim.Config that decide where a job may run.
type Site struct {
	Cluster *topology.Cluster
	Flavors []topology.Flavor
	Queues  []quota.Queue
	Locals  []quota.LocalQueue
	Slurm   *slurmsite.Site // may be nil

	Retired []string // as hardware.Spec.RetiredModels
}

// HasSeveralModels counts the retired ones too, so that all sizes of a cluster have the same groups.
func (site *Site) HasSeveralModels() bool {
	return site.Cluster != nil && len(site.Cluster.Models)+len(site.Retired) > 1
}

// Groups divides the jobs with GPUs by the model that they need. It is not safe for concurrent use.
type Groups struct {
	// Names has the models of the cluster in their order, then those without nodes, and last Several.
	Names []string

	site       Site
	ofTemplate map[*workloads.Job]int
	ofTerms    map[string]int
}

// NewGroups returns nil unless the cluster has several models. The jobs are the templates of all that will be asked about.
func NewGroups(site Site, jobs iter.Seq[*workloads.Job]) *Groups {
	if !site.HasSeveralModels() {
		return nil
	}

	// The jobs of a retired model keep their group, so that they show as its undone work.
	names := slices.Concat(site.Cluster.Models, site.Retired)
	for j := range jobs {
		if model := podsets.OnlyModel(j); model != "" && !slices.Contains(names, model) {
			names = append(names, model)
		}
	}
	return &Groups{Names: append(names, Several), site: site, ofTemplate: map[*workloads.Job]int{}, ofTerms: map[string]int{}}
}

// NameOf returns the name of a job's group, or "" if it has none. The job must be a template. g may be nil.
func (g *Groups) NameOf(j *workloads.Job) string {
	if g == nil || j.TotalGPUs() == 0 {
		return ""
	}
	return g.Names[g.Of(j)]
}

// Of returns the position in Names of a job with GPUs. The job must be a template, since Of remembers its address.
func (g *Groups) Of(j *workloads.Job) int {
	if named := slices.Index(g.Names, podsets.OnlyModel(j)); named >= 0 {
		return named
	}
	if group, isKnown := g.ofTemplate[j]; isKnown {
		return group
	}

	// Many templates differ only in their requests, and a search of the nodes for each would be slow.
	terms := fmt.Sprintln(j.Queue, j.Partition)
	for i := range j.PodSets {
		s := &j.PodSets[i]
		terms += fmt.Sprintln(s.Request[topology.GPU] > 0, s.Node, s.Models, s.NodeSelector, s.NodeAffinity.Required)
	}
	group, isKnown := g.ofTerms[terms]
	if !isKnown {
		group = g.search(j)
		g.ofTerms[terms] = group
	}
	g.ofTemplate[j] = group
	return group
}

// search looks at every GPU node.
func (g *Groups) search(j *workloads.Job) int {
	several := len(g.Names) - 1
	flavors, partitions := g.site.flavorsOf(j), g.site.partitionsOf(j)

	only := several
	for i := range g.site.Cluster.Nodes {
		n := &g.site.Cluster.Nodes[i]
		if n.Model < 0 || int(n.Model) == only {
			continue
		}

		isInFlavor := flavors == nil || slices.ContainsFunc(flavors, func(f *topology.Flavor) bool { return f.Has(n) })
		isInPartition := partitions == nil || slices.ContainsFunc(partitions, func(p *slurmsite.Partition) bool {
			_, has := slices.BinarySearch(p.Nodes, int32(i))
			return has
		})
		isAccepted := slices.ContainsFunc(j.PodSets, func(s workloads.PodSet) bool { return g.site.accepts(&s, n) })
		if !isInFlavor || !isInPartition || !isAccepted {
			continue
		}

		if only != several {
			return several
		}
		only = int(n.Model)
	}
	return only
}

// accepts reports whether pods with GPUs may run on a GPU node, by their own terms.
func (site *Site) accepts(s *workloads.PodSet, n *topology.Node) bool {
	hasModel := len(s.Models) == 0 || slices.Contains(s.Models, site.Cluster.Models[n.Model])
	isSelected := cmp.Or(s.Node, n.Name) == n.Name && topology.MatchAll(s.NodeSelector, n.Labels) && s.NodeAffinity.Allows(n.Labels)
	return s.Request[topology.GPU] > 0 && hasModel && isSelected
}

// flavorsOf returns the flavors in which a job's queue has GPUs, or nil if the queue names none.
func (site *Site) flavorsOf(j *workloads.Job) (flavors []*topology.Flavor) {
	if len(site.Flavors) == 0 || len(site.Queues) == 0 {
		return nil
	}

	name := j.Queue
	for _, local := range site.Locals {
		if local.Name == j.Queue {
			name = local.ClusterQueue
		}
	}
	queue := max(0, slices.IndexFunc(site.Queues, func(q quota.Queue) bool { return q.Name == name })) // the first is the default

	for _, group := range site.Queues[queue].Groups {
		for _, f := range group.Flavors {
			if group.Covers[topology.GPU] {
				flavors = append(flavors, &site.Flavors[f.Flavor])
			}
		}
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
