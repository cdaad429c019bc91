package podgroup

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/sim"
)

// A room is the number of pods of a shape that would fit if all pods below a priority were gone. Until
// capacity is freed, it bounds the room of every lower priority too.
type room struct {
	shape    capacity.Shape
	priority int32
	pods     int64
}

// isKnownTooLarge reports whether an earlier attempt shows that no preemption makes room for a group.
func (b *binder) isKnownTooLarge(v sim.View, j int32) bool {
	for set, end := v.SetsOf(j); set < end; set++ {
		_, missing := b.members(v, set)
		shape, own := v.Shape(set), priority(v, j)
		if slices.ContainsFunc(b.rooms, func(r room) bool { return r.shape == shape && r.priority >= own && r.pods < int64(missing) }) {
			return true
		}
	}
	return false
}

// placedAlone counts the pods that a group would bind if all pods of lower priority were gone.
func (b *binder) placedAlone(tx *sim.Tx, j int32, held []int32) int {
	if sets, pending := b.unconstrainedSets(tx.View, j); len(sets) > 0 {
		b.simulateRemoval(tx, held, true)
		pods, known := b.countAlone(tx, j, sets, pending)
		b.simulateRemoval(tx, held, false)
		if known {
			return pods
		}
	}
	return len(b.placeOnCopy(tx.View, j, held))
}

// unconstrainedSets returns a group's PodSets that have pending pods, and the number of those pods.
// It returns none if terms, a required level or a pinned node limit where they may go together.
func (b *binder) unconstrainedSets(v sim.View, j int32) (sets []int32, pods int) {
	if b.requiredLevel(v, j) >= 0 {
		return nil, 0
	}
	for set, end := v.SetsOf(j); set < end; set++ {
		if b.placer.HasTerms(v, v.FirstPod(set)) || v.PinnedNode(set) >= 0 || isAssigned(v, set) {
			return nil, 0
		}
		if pending, _ := b.members(v, set); pending > 0 {
			sets = append(sets, set)
			pods += int(pending)
		}
	}
	return sets, pods
}

// countAlone is placedAlone for the result of unconstrainedSets. It touches only the few nodes on which a
// PodSet could preempt. It does not know the answer if several PodSets may compete for those nodes.
func (b *binder) countAlone(tx *sim.Tx, j int32, sets []int32, pending int) (pods int, known bool) {
	launchers, sets := b.splitLaunchers(tx.View, sets, pending)
	known = true
	for _, set := range sets {
		possible, enough := b.placer.PossibleVictims(tx.View, tx.FirstPod(set), pending, false)
		if enough {
			continue
		}
		var removed []int32
		for victim := range possible {
			removed = append(removed, victim.Pod)
		}
		b.simulateRemoval(tx, removed, true)
		_, missing := b.members(tx.View, set)
		lacksRoom := b.noteRoom(tx.View, j, set) < int64(missing)
		known = !lacksRoom && len(sets) == 1 && b.fitBesideOnFreeNodes(tx.View, launchers, set)
		if known {
			pending = b.tryMinimum(tx, j)
		}
		b.simulateRemoval(tx, removed, false)
		if lacksRoom {
			return 0, true
		}
	}
	return pending, known
}

// placeOnCopy returns the placement that placedAlone counts, for any group. Each priority needs its own copy of the nodes, which
// makes it slow if there are many.
func (b *binder) placeOnCopy(v sim.View, j int32, held []int32) (plan []placement) {
	counted := slices.Concat(b.countedByTerms(v, j), held)
	b.count(v, -1, counted)
	b.placer.WithoutLowerPriority(v, priority(v, j), held, func(tx *sim.Tx) {
		for set, end := tx.SetsOf(j); set < end; set++ {
			b.noteRoom(tx.View, j, set)
		}
		b.placeMinimum(tx, j)
		plan = slices.Clone(b.placed)
		b.rollback(tx)
	})
	b.count(v, 1, counted)
	return plan
}

// noteRoom stores and returns the room of a PodSet's shape, while the pods of lower priority are removed.
func (b *binder) noteRoom(v sim.View, j, set int32) (pods int64) {
	pods = v.Total(sim.Physical, v.Shape(set))
	b.rooms = append(b.rooms, room{v.Shape(set), priority(v, j), pods})
	return pods
}

// tryMinimum returns the number of pods that placeMinimum would assume.
func (b *binder) tryMinimum(tx *sim.Tx, j int32) int {
	defer b.rollback(tx)
	b.placeMinimum(tx, j)
	return len(b.placed)
}
