package podgroup

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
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
		if b.queue.Contains(j) {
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
	level, sets := int32(-1), v.Template(j).PodSets
	for i := range sets {
		if t := &sets[i].Topology; b.Topology && t.Mode == workloads.TopologyRequired {
			l := v.Cluster().Level(t.Level)
			if isDivided(l) && (level < 0 || l < level) {
				level = l
			}
		}
	}
	return level
}
