package slurm

import (
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/topology"
)

// followService derives again what depends on the nodes in service, as Slurm does when an administrator
// adds nodes to slurm.conf or removes them: the sizes of blocks, the GPU models of partitions, and the size
// factors of priorities.
func (a *admitter) followService() {
	version := hardware.InService(a.view).Version()
	if version == a.serviceVersion {
		return
	}
	a.serviceVersion = version

	if a.site.Topology.Plugin == slurmsite.Block {
		a.resizeBlocks()
	}
	w := &a.site.Priority
	weighsSize := w.JobSize > 0 || w.TRES.CPU != 0 || w.TRES.Memory != 0 || w.TRES.GPU != 0 || w.TRES.Node != 0 || len(w.GPUTypes) > 0
	if !weighsSize && hardware.PaceOf(a.view) == nil {
		return
	}
	for _, p := range a.partitions {
		p.measure(a.view.Cluster(), hardware.InService(a.view))
	}
	if !weighsSize {
		return
	}
	for _, c := range a.classes.byID {
		for _, o := range c.options {
			o.factors = a.fixedFactors(o)
		}
	}
	a.reprioritise()
}

func (a *admitter) resizeBlocks() {
	sizes := a.findBlockSizes()
	if slices.Equal(sizes, a.placer.blockSizes) {
		return
	}
	a.placer.blockSizes = sizes
	for _, c := range a.classes.byID {
		for _, o := range c.options {
			a.setTopologyRules(o.demand)
		}
	}
	a.reconsider()
}

func (a *admitter) findBlockSizes() []int {
	c, service := a.view.Cluster(), hardware.InService(a.view)
	sizes := slices.Repeat([]int{1}, len(c.Levels))
	for _, d := range c.Domains {
		sizes[d.Level] = max(sizes[d.Level], service.CountIn(d.First, d.Last))
	}
	for i, size := range a.site.Topology.BlockSizes {
		if level := int(a.leafLevel()) - i; level >= 0 {
			sizes[level] = size
		}
	}
	return sizes
}

// measure sums the partition's nodes in service.
func (p *partition) measure(c *topology.Cluster, service *hardware.Service) {
	p.inService, p.capacity, p.gpus = 0, topology.Resources{}, make([]int64, len(c.Models))
	for _, node := range p.Nodes {
		if !service.Has(node) {
			continue
		}
		n := &c.Nodes[node]
		p.inService++
		p.capacity = p.capacity.Plus(n.Allocatable)
		if n.Model >= 0 {
			p.gpus[n.Model] += n.Allocatable[topology.GPU]
		}
	}
}

// consecutive yields the ranges [first, end) of a set that no node in service interrupts.
func (a *admitter) consecutive(nodes nodeSet) iter.Seq2[int32, int32] {
	return func(yield func(first, end int32) bool) {
		service := hardware.InService(a.view)
		if service.Count() == len(a.view.Cluster().Nodes) {
			nodes.runs()(yield)
			return
		}
		var first, end int32
		for from, to := range nodes.runs() {
			switch {
			case first == end:
				first = from
			case service.CountIn(end, from) == 0:
			case !yield(first, end):
				return
			default:
				first = from
			}
			end = to
		}
		if first < end {
			yield(first, end)
		}
	}
}
