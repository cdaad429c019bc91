package podgroup

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// From Kubernetes 1.37, a preempting group is placed only once. Its victims are the pods that do not fit beside that placement.

// victimsOfOnePlacement returns those victims and the placement of a number of a group's pods, and changes nothing.
func (b *binder) victimsOfOnePlacement(tx *sim.Tx, j int32, pods int) (victims []victim, plan []placement) {
	b.placer.DryRun(func() {
		if b.Victims == Ranked {
			plan = b.rankedPlacement(tx, j)
		}
		if len(plan) < pods { // the ranking is greedy, and can leave no room for a later PodSet
			plan = b.placeOnCopy(tx.View, j, nil)
		}
	})

	candidates := b.inTheWayOf(tx.View, j, plan)
	fits := func() bool {
		defer b.rollback(tx)
		return b.assumeAll(tx, plan)
	}
	b.simulateVictims(tx, candidates, true)
	if !fits() {
		b.simulateVictims(tx, candidates, false)
		return nil, nil
	}
	victims = b.spare(tx, candidates, fits)
	b.simulateVictims(tx, victims, false)
	return victims, plan
}

// inTheWayOf lists, in reprieve order, the possible victims on the nodes of a placement, and those that the group's terms count.
// The scheduler first tries to spare the victims whose eviction would exceed a disruption budget.
func (b *binder) inTheWayOf(v sim.View, j int32, plan []placement) []victim {
	pods := b.countedByTerms(v, j)
	for _, p := range plan {
		for _, pod := range v.PodsOn(p.node) {
			if priority(v, v.JobOf(pod)) < priority(v, j) {
				pods = append(pods, pod)
			}
		}
	}
	slices.Sort(pods)
	candidates := b.asVictims(v, slices.Compact(pods))
	slices.SortStableFunc(candidates, moreImportant)

	var violating, others []victim
	disrupted := make([]int32, len(v.Budgets()))
	for _, c := range candidates {
		violates := false
		for _, budget := range v.BudgetsOf(c.job) {
			disrupted[budget] += int32(len(c.pods))
			violates = violates || disrupted[budget] > v.DisruptionsAllowed(budget)
		}
		if violates {
			violating = append(violating, c)
		} else {
			others = append(others, c)
		}
	}
	return append(violating, others...)
}

// asVictims returns a victim for each of some bound pods, but only one for all pods of a group that is evicted whole.
func (b *binder) asVictims(v sim.View, pods []int32) (list []victim) {
	for i, pod := range pods {
		j := v.JobOf(pod)
		switch {
		case !b.disruptsWhole(v, j):
			list = append(list, b.victim(v, j, priority(v, j), false, pods[i:i+1]))
		case !slices.ContainsFunc(list, func(c victim) bool { return c.job == j }):
			list = append(list, b.victim(v, j, priority(v, j), true, appendBound(nil, v, j)))
		}
	}
	return list
}

// rankedPlacement is the placement of Kubernetes 1.38, or nil. A group that requires a level takes the domain whose victims have
// the lowest priority, and then the one with the fewest.
func (b *binder) rankedPlacement(tx *sim.Tx, j int32) (best []placement) {
	level := b.requiredLevel(tx.View, j)
	first, end := int32(-1), int32(0) // the whole cluster
	if level >= 0 {
		first, end = tx.Cluster().DomainsAt(level)
		if own := boundDomain(tx.View, j, level); own >= 0 {
			first, end = own, own+1
		}
	}

	var lowest int32
	var fewest int
	for domain := first; domain < end; domain++ {
		plan, victims := b.rankedIn(tx, j, domain)
		highest, pods := int32(math.MinInt32), 0
		for _, c := range victims {
			highest, pods = max(highest, c.priority), pods+len(c.pods)
		}
		if cmp.Or(cmp.Compare(len(best), len(plan)), cmp.Compare(highest, lowest), cmp.Compare(pods, fewest)) < 0 {
			best, lowest, fewest = plan, highest, pods
		}
	}
	return best
}

// rankedIn gives each pod of a group a node of a domain that needs no further victims, or else the node with the cheapest ones.
// It returns nil if the group then lacks its minimum.
func (b *binder) rankedIn(tx *sim.Tx, j, domain int32) (plan []placement, victims []victim) {
	var size func(job int32) int
	if b.wholeGroups {
		size = func(job int32) int {
			if !b.disruptsWhole(tx.View, job) {
				return 0
			}
			return len(appendBound(nil, tx.View, job))
		}
	}
	short := b.placeWith(tx, j, func(pod int32) int32 {
		if node := b.placer.Pick(tx.View, pod, domain); node >= 0 {
			return node
		}
		node, pods := b.placer.CheapestVictims(tx.View, pod, domain, size)
		further := b.asVictims(tx.View, pods)
		b.simulateVictims(tx, further, true)
		victims = append(victims, further...)
		return node
	})
	plan = slices.Clone(b.placed)
	b.rollback(tx)
	b.simulateVictims(tx, victims, false)
	if short > 0 {
		return nil, nil
	}
	return plan, victims
}
