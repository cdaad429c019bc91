package kubernetes

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// Inspection summarises a cluster's capacity, quota and inconsistencies.
type Inspection struct {
	Levels   []Level
	Models   []Model
	Flavors  []Flavor
	Problems []string    // each is one sentence
	Notices  notice.List // of the import, which its caller adds

	gpu       string // the name of topology.GPU
	hasQueues bool   // otherwise the scenario has only its default queue
}

// Level is a level of the cluster's tree.
type Level struct {
	Name    string
	Domains int
	Least   int64 // milli-GPUs of the smallest and the largest domain
	Most    int64
}

// Model is a GPU model: its nodes and GPUs.
type Model struct {
	Name  string
	Nodes int
	Milli int64
}

// Flavor is the capacity and total nominal quota of a ResourceFlavor.
type Flavor struct {
	Name     string
	Nodes    int
	Capacity topology.Resources
	Quota    topology.Resources
	Covered  [quota.Resources]bool // resources with quota in any queue or cohort

	Offered, ExtendedQuota map[string]int64 // extended resources, in whole units
}

// Inspect summarises the cluster and queues of a scenario.
func Inspect(s *scenario.Scenario) *Inspection {
	c := s.Config.Cluster
	in := &Inspection{Levels: levelsOf(c), Models: modelsOf(c), gpu: s.GPUResource}
	in.hasQueues = len(s.Parsed().Queues) > 0 || len(s.Config.Queues) > 1 || s.Parsed().Slurm != nil
	flavors := s.Config.Flavors
	if len(flavors) == 0 {
		flavors = []topology.Flavor{{Name: "(all nodes)"}}
	}
	for i := range flavors {
		in.Flavors = append(in.Flavors, Flavor{Name: flavors[i].Name})
		f := &in.Flavors[i]
		for n := range c.Nodes {
			if belongs(&c.Nodes[n], &flavors[i]) {
				f.Nodes++
				f.addNode(&c.Nodes[n], s.GPUResource)
			}
		}
	}
	for i := range s.Config.Queues {
		if s.Config.Queues[i].Name != file.UnlimitedQueue(s.Parsed().Queues) {
			in.addQuota(s.Config.Queues[i].Resolved())
		}
	}
	for i := range s.Config.Cohorts {
		in.addQuota(s.Config.Cohorts[i].Groups)
	}
	in.findProblems(s, flavors)
	return in
}

// addNode counts GPUs in the units of their quota, which are not physical if they are shared.
func (f *Flavor) addNode(n *topology.Node, gpu string) {
	offers := n.Allocatable
	for name, amount := range n.Extended {
		if name == gpu {
			offers[topology.GPU] = amount
		} else {
			put(&f.Offered, name, f.Offered[name]+amount)
		}
	}
	f.Capacity = f.Capacity.Plus(offers)
}

// reaches reports whether the flavor has quota for some GPUs of a node.
func (f *Flavor) reaches(n *topology.Node, gpu string) bool {
	for name := range n.GPUShares {
		if f.ExtendedQuota[name] > 0 {
			return true
		}
	}
	return f.Quota[topology.GPU] > 0 && (len(n.GPUShares) == 0 || n.Extended[gpu] > 0)
}

func (in *Inspection) nameOf(r topology.Resource) string {
	if r == topology.GPU {
		return in.gpu
	}
	return r.String()
}

// extendedAmount formats whole units, or bytes if there are that many.
func extendedAmount(n int64) string {
	if n >= topology.GiB {
		return Amount(topology.Memory, n)
	}
	return fmt.Sprint(n)
}

func (in *Inspection) addQuota(groups []quota.Group) {
	for _, g := range groups {
		for i, fq := range g.Flavors {
			f := &in.Flavors[fq.Flavor]
			for _, e := range g.Extended {
				put(&f.ExtendedQuota, e.Name, f.ExtendedQuota[e.Name]+e.Quota[i].Nominal)
			}
			for r, covered := range g.Covers {
				if covered {
					f.Quota[r] += fq.Quota[r].Nominal
					f.Covered[r] = true
				}
			}
		}
	}
}

func levelsOf(c *topology.Cluster) []Level {
	var out []Level
	for l, name := range c.Levels {
		first, last := c.DomainsAt(int32(l))
		level := Level{Name: name, Domains: int(last - first)}
		for d := first; d < last; d++ {
			var sum int64
			for n := c.Domains[d].First; n < c.Domains[d].Last; n++ {
				sum += c.Nodes[n].Allocatable[topology.GPU]
			}
			if d == first || sum < level.Least {
				level.Least = sum
			}
			level.Most = max(level.Most, sum)
		}
		out = append(out, level)
	}
	return out
}

func modelsOf(c *topology.Cluster) []Model {
	out := make([]Model, len(c.Models))
	for m := range out {
		out[m].Name = c.Models[m]
	}
	cpu := Model{Name: "(no GPUs)"}
	for n := range c.Nodes {
		m := &cpu
		if i := c.Nodes[n].Model; i >= 0 {
			m = &out[i]
		}
		m.Nodes++
		m.Milli += c.Nodes[n].Allocatable[topology.GPU]
	}
	if cpu.Nodes > 0 {
		out = append(out, cpu)
	}
	return out
}

// findProblems reports flavors without nodes, quota beyond capacity, resource groups that no pod can
// use together, GPUs that no queue can reach and ClusterQueues without a LocalQueue.
func (in *Inspection) findProblems(s *scenario.Scenario, flavors []topology.Flavor) {
	var empty, emptyTAS, closed []string
	for i := range in.Flavors {
		f := &in.Flavors[i]
		if f.Nodes == 0 && flavors[i].TopologyName != "" {
			emptyTAS = append(emptyTAS, f.Name)
			continue
		}
		if f.Nodes == 0 {
			empty = append(empty, f.Name)
			continue
		}
		for _, name := range sorted(f.ExtendedQuota) {
			if given, have := f.ExtendedQuota[name], f.Offered[name]; given > have {
				in.problem("flavor %s: %s of quota for %s, but its nodes have %s", f.Name, extendedAmount(given), name, extendedAmount(have))
			}
		}
		for r := range f.Quota {
			if name := topology.Resource(r); f.Covered[r] && f.Quota[r] > f.Capacity[r] {
				in.problem("flavor %s: %s of quota for %s, but its nodes have %s", f.Name, Amount(name, f.Quota[r]), in.nameOf(name), Amount(name, f.Capacity[r]))
			}
		}
	}
	in.several(empty, "flavor %s has no nodes: jobs admitted with it are never bound", "flavors have no nodes (%s): jobs admitted with them are never bound")
	in.several(emptyTAS, "flavor %s has no nodes with its labels and those of its Topology: no job is admitted with it",
		"flavors have no nodes with their labels and those of their Topology (%s): no job is admitted with them")
	for i := range s.Config.Queues {
		in.findTopologyConflict(s, &s.Config.Queues[i])
	}
	in.findUnreachable(s, flavors)
	open := map[string]bool{}
	for _, l := range s.Config.Locals {
		open[l.ClusterQueue] = true
	}
	for i := range s.Config.Queues {
		if name := s.Config.Queues[i].Name; len(open) > 0 && !open[name] && name != workload.OutsideKueue {
			closed = append(closed, name)
		}
	}
	in.several(closed, "queue %s has no LocalQueue: it cannot receive jobs", "queues have no LocalQueue (%s): they cannot receive jobs")
}

// several adds one problem for all names, in the singular or plural.
func (in *Inspection) several(names []string, one, many string) {
	switch len(names) {
	case 0:
	case 1:
		in.problem(one, names[0])
	default:
		in.problem("%d "+many, len(names), text.Few(names, maxListed))
	}
}

func (in *Inspection) findUnreachable(s *scenario.Scenario, flavors []topology.Flavor) {
	var milli int64
	var names []string
	for i := range s.Config.Cluster.Nodes {
		n := &s.Config.Cluster.Nodes[i]
		reached := n.Allocatable[topology.GPU] == 0
		for f := range flavors {
			reached = reached || in.Flavors[f].reaches(n, in.gpu) && belongs(n, &flavors[f])
		}
		if !reached {
			milli += n.Allocatable[topology.GPU]
			names = append(names, n.Name)
		}
	}
	if milli > 0 {
		in.problem("no queue can reach %s GPUs on %s", Amount(topology.GPU, milli), text.Few(names, maxListed))
	}
}

func (in *Inspection) problem(format string, args ...any) {
	in.Problems = append(in.Problems, fmt.Sprintf(format, args...))
}

// Amount formats a quantity in GiB, GPUs, cores or pods.
func Amount(r topology.Resource, n int64) string {
	switch {
	case r == topology.Memory && n%topology.GiB != 0:
		return fmt.Sprintf("%.1f GiB", float64(n)/float64(topology.GiB))
	case r == topology.Memory:
		return fmt.Sprintf("%d GiB", n/topology.GiB)
	case r == topology.Pods:
		return fmt.Sprint(n)
	case n%topology.Milli != 0:
		return fmt.Sprintf("%.3f", float64(n)/topology.Milli)
	}
	return fmt.Sprint(n / topology.Milli)
}
