package podgroup

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// levels knows the levels on which the scheduler has seen more than one domain. Any other level excludes
// no node, so a group that requires it shares its attempts with the groups that require none.
type levels struct {
	firstNode int32  // that the scheduler has seen, or -1
	divided   []bool // by level
}

func newLevels(v sim.View) levels {
	l := levels{firstNode: -1, divided: make([]bool, len(v.Cluster().Levels))}
	for node := range int32(len(v.Cluster().Nodes)) {
		if hardware.InService(v).HadAtStart(node) {
			l.see(v, node)
		}
	}
	return l
}

// see reports whether a node divides a further level.
func (l *levels) see(v sim.View, node int32) (changed bool) {
	if l.firstNode < 0 {
		l.firstNode = node
	}
	c := v.Cluster()
	for level := range int32(len(l.divided)) {
		if !l.divided[level] && c.DomainOf(node, level) != c.DomainOf(l.firstNode, level) {
			l.divided[level], changed = true, true
		}
	}
	return changed
}

// noteNode gives the queued groups their classes anew if a node that has come divides a level.
func (b *binder) noteNode(v sim.View, node int32) {
	if hardware.InService(v).IsMissing(node) || !b.levels.see(v, node) {
		return
	}
	for j := range int32(v.Jobs()) {
		if b.groups[j].isQueued {
			b.touch(j)
		}
	}
}

// requiredLevel returns the level within one of whose domains a group must be placed now, or -1.
func (b *binder) requiredLevel(v sim.View, j int32) int32 {
	return b.highestRequired(v, j, func(level int32) bool { return b.levels.divided[level] })
}

// GroupLevel tells the rented pools the level of a group's domain. Their nodes divide every level.
func (b *binder) GroupLevel(v sim.View, j int32) (level int32, ok bool) {
	level = b.highestRequired(v, j, func(int32) bool { return true })
	return level, level >= 0
}

// highestRequired returns the highest divided level that a PodSet requires, or -1: a PodGroup has one key.
func (b *binder) highestRequired(v sim.View, j int32, isDivided func(level int32) bool) int32 {
	if level := b.defaultLevel(v, j); level >= 0 && isDivided(level) {
		return level
	}

	level, sets := int32(-1), v.Template(j).PodSets
	for i := range sets {
		if t := &sets[i].Topology; t.Mode == workloads.TopologyRequired && b.KeepsTopology(v.Template(j)) {
			l := v.Cluster().Level(t.Level)
			if isDivided(l) && (level < 0 || l < level) {
				level = l
			}
		}
	}
	return level
}

// defaultLevel returns Options.DefaultLevel if that applies to a job, or -1. A PodGroup cannot merely prefer a level, so a
// gang that is larger than every domain must go without the constraint, or it would never start.
func (b *binder) defaultLevel(v sim.View, j int32) int32 {
	if b.DefaultLevel == "" {
		return -1
	}
	job := v.Template(j)
	requiresLevel := func(s workloads.PodSet) bool { return s.Topology.Mode == workloads.TopologyRequired }
	if job.Pods() == 1 || slices.ContainsFunc(job.PodSets, requiresLevel) {
		return -1
	}

	level := v.Cluster().Level(b.DefaultLevel)
	if level < 0 {
		return -1
	}
	for domain, end := v.Cluster().DomainsAt(level); domain < end; domain++ {
		if fitsEmptyDomain(v, j, domain) {
			return level
		}
	}
	return -1
}

// fitsEmptyDomain reports whether a domain without other jobs has room for all pods of a job. PodSets with GPUs compete for
// the nodes, so each of their shapes needs room for all their pods. The same holds among those without GPUs.
func fitsEmptyDomain(v sim.View, j, domain int32) bool {
	first, end := v.SetsOf(j)
	hasGPUs := func(set int32) bool { return v.PodRequest(set)[topology.GPU] > 0 }
	for set := first; set < end; set++ {
		var competing int32
		for other := first; other < end; other++ {
			if hasGPUs(other) == hasGPUs(set) {
				competing += v.Count(other)
			}
		}
		if v.Counts(sim.Empty, v.Shape(set))[domain] < competing {
			return false
		}
	}
	return true
}
