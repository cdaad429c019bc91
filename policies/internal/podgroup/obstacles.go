package podgroup

import (
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/sim"
)

// Obstacles names the domain that a group lacks, and the test at which its preemption has ended.
func (b *binder) Obstacles(v sim.View, j int32) []obstacle.Obstacle {
	why := b.Why(v, j)
	if hasFailed := why == sim.ReasonShape || why == sim.ReasonTopology; !hasFailed {
		return nil
	}
	gang := holders.Gang{Job: j, Level: b.requiredLevel(v, j), Pods: func(set int32) int32 {
		_, missing := b.members(v, set)
		return missing
	}}

	const field = "schedulingConstraints.topology"
	key := func(level int32) string { return v.Cluster().Levels[level] }
	found := gang.LacksDomain(v, holders.Spelling{Field: field, Value: key, Relaxed: obstacle.Change{Field: field}})

	// Groups in Permit give their nodes back by themselves, and minResources is tested before any preemption.
	lacksRoom := found != nil || b.shortfall(v, j) > 0 && len(b.permits) == 0
	if b.preempts && lacksRoom && !v.NeverFits(j) && !b.lacksMinResources(v, j) {
		found = append(found, gang.SparedByPriority(v)...)
	}
	return found
}
