package needs

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A NodeSet is all nodes that some jobs can use. A Finder returns one pointer for equal sets.
type NodeSet struct {
	Nodes []int32 // sorted positions in the cluster
}

// Contains reports whether a set has all nodes of another.
func (set *NodeSet) Contains(other *NodeSet) bool {
	if len(other.Nodes) > len(set.Nodes) {
		return false
	}
	return !slices.ContainsFunc(other.Nodes, func(node int32) bool { return !set.has(node) })
}

// Overlaps reports whether two sets share a node.
func (set *NodeSet) Overlaps(other *NodeSet) bool { return slices.ContainsFunc(other.Nodes, set.has) }

func (set *NodeSet) has(node int32) bool {
	_, has := slices.BinarySearch(set.Nodes, node)
	return has
}

// nodeSets keeps the sets that a Finder has returned.
type nodeSets struct {
	byNodes map[string]*NodeSet
	ofPods  map[podTerms]*NodeSet
	unions  map[[2]*NodeSet]*NodeSet
}

// podTerms has all that decides the nodes of some pods.
type podTerms struct {
	terms
	isUsable string // has a byte for each of their kindsOf
}

// NodesOf returns the nodes that a job's pods with GPUs can use. For a job without GPUs, those of all its pods count.
func (f *Finder) NodesOf(j *workloads.Job) *NodeSet {
	if f.sets == nil {
		f.sets = &nodeSets{map[string]*NodeSet{}, map[podTerms]*NodeSet{}, map[[2]*NodeSet]*NodeSet{}}
	}
	hasGPUs := slices.ContainsFunc(j.PodSets, func(s workloads.PodSet) bool { return f.usesGPUs(&s) })

	all := f.sets.of(nil)
	for i := range j.PodSets {
		if s := &j.PodSets[i]; f.usesGPUs(s) == hasGPUs {
			all = f.sets.union(all, f.nodesOfPods(j, s))
		}
	}
	return all
}

func (f *Finder) nodesOfPods(j *workloads.Job, s *workloads.PodSet) *NodeSet {
	usable := slices.Collect(f.usableKinds(j, s))
	isUsable := func(supply Supply, size topology.Resources) bool {
		return slices.ContainsFunc(usable, func(k nodeKind) bool { return k.supply == supply && k.size == size })
	}

	var marks []byte
	for _, k := range f.kindsOf(j, s) {
		mark := byte('-')
		if isUsable(k.supply, k.size) {
			mark = '+'
		}
		marks = append(marks, mark)
	}
	key := podTerms{f.termsOf(j, s), string(marks)}
	if set := f.sets.ofPods[key]; set != nil {
		return set
	}

	var nodes []int32
	for position, n := range f.site.allowedNodes(j, s, f.question) {
		if f.hasResources(n, s) && isUsable(supplyFor(s, n), n.Allocatable) {
			nodes = append(nodes, position)
		}
	}
	f.sets.ofPods[key] = f.sets.of(nodes)
	return f.sets.ofPods[key]
}

// of takes sorted positions.
func (sets *nodeSets) of(nodes []int32) *NodeSet {
	key := fmt.Sprint(nodes)
	if sets.byNodes[key] == nil {
		sets.byNodes[key] = &NodeSet{nodes}
	}
	return sets.byNodes[key]
}

func (sets *nodeSets) union(a, b *NodeSet) *NodeSet {
	key := [2]*NodeSet{a, b}
	if sets.unions[key] == nil {
		nodes := slices.Concat(a.Nodes, b.Nodes)
		slices.Sort(nodes)
		sets.unions[key] = sets.of(slices.Compact(nodes))
	}
	return sets.unions[key]
}
