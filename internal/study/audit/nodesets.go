package audit

import "slices"

// This file serves a site that states to which nodes its partitions, flavors and selectors keep each job. Those can be full beside
// the free GPUs of others.

// A NodeSet is the nodes to which some jobs are kept, if they lack a part of the cluster's GPUs.
type NodeSet struct {
	GPUs int64
	Size Size

	// These are positions in Log.NodeSets, and include its own.
	Within      []int // of those that have all its nodes
	Overlapping []int // of those that have any
}

// A Size is the stated CPUs and memory of some nodes with GPUs, in the units of a Job. Each is 0 if it is unknown.
type Size struct{ CPUs, Memory float64 }

// A nodeSet counts the running jobs that can use no node outside it. Others may run there too, so it may be fuller than it seems.
type nodeSet struct {
	capacity
	within, overlapping []*nodeSet
}

func nodeSetsOf(stated []NodeSet) []nodeSet {
	sets := make([]nodeSet, len(stated))
	for i := range stated {
		sets[i].full = fullAt(stated[i].GPUs)
		for _, position := range stated[i].Within {
			sets[i].within = append(sets[i].within, &sets[position])
		}
		for _, position := range stated[i].Overlapping {
			sets[i].overlapping = append(sets[i].overlapping, &sets[position])
		}
	}
	return sets
}

// overlaps reports whether two sets share a node. nil stands for all nodes.
func (set *nodeSet) overlaps(other *nodeSet) bool {
	return set == nil || other == nil || slices.Contains(set.overlapping, other)
}

// use accepts nil.
func (set *nodeSet) use(e event) {
	if set == nil {
		return
	}
	for _, outer := range set.within {
		outer.used += e.running * e.job.GPUs
	}
}

// lacksRoomFor reports whether a set is full, or a larger one that contains it. It accepts nil.
func (set *nodeSet) lacksRoomFor(j *job) bool {
	return set != nil && slices.ContainsFunc(set.within, func(outer *nodeSet) bool { return outer.capacity.lacksRoomFor(j) })
}

// groupsThatFillTheirNodes returns those whose peak is no sign of a limit, since the nodes of their jobs hold no more.
func (s *sweep) groupsThatFillTheirNodes() map[*group]bool {
	if !s.hasNodeSets {
		return nil
	}

	// 1. Find the sets that contain the nodes of all a group's jobs.
	common := map[*group][]*nodeSet{}
	for i := range s.jobs {
		j := &s.jobs[i]
		if j.GPUs == 0 {
			continue
		}
		isOutside := func(set *nodeSet) bool { return j.nodes == nil || !slices.Contains(j.nodes.within, set) }
		for _, g := range j.groups {
			sets, isKnown := common[g]
			if !isKnown && j.nodes != nil {
				sets = slices.Clone(j.nodes.within)
			}
			common[g] = slices.DeleteFunc(sets, isOutside)
		}
	}

	// 2. See if the group alone has filled one of those.
	fills := map[*group]bool{}
	for _, g := range s.groups {
		fills[g] = slices.ContainsFunc(common[g], func(set *nodeSet) bool { return g.peak.gpus >= set.full })
	}
	return fills
}

// mayHaveWaitedForOwnNodes reports whether jobs may have lacked their own nodes while at most some milli-GPU were in use, so that free
// GPUs say little about their waiting. A partition does not count if its jobs hardly waited, or if it is nearly the whole cluster.
func (a *Audit) mayHaveWaitedForOwnNodes(used int64) bool {
	if len(a.log.ByModel) > 1 {
		return true
	}
	mayHaveBeenFull := func(set *NodeSet) bool { return fullAt(set.GPUs) <= used && set.GPUs < fullAt(a.log.GPUs) }

	var all, inSets float64
	for i := range a.log.Jobs {
		j := &a.log.Jobs[i]
		if j.Unmeasured {
			continue
		}
		all += waitOf(j)
		if j.NodeSet > 0 && mayHaveBeenFull(&a.log.NodeSets[j.NodeSet-1]) {
			inSets += waitOf(j)
		}
	}
	return inSets > leastShare*all
}

// leastSize returns that of the cluster or, for each resource, of the NodeSet that has the least of it.
func (l *Log) leastSize() Size {
	least := l.Size
	for _, set := range l.NodeSets {
		least.CPUs = min(least.CPUs, set.Size.CPUs)
		least.Memory = min(least.Memory, set.Size.Memory)
	}
	return least
}
