package admission

import "github.com/gangplan/gangplan/sim/quota"

// RefuseAll stands for a cycle if all its heads lack quota. What a blocked head reserves matters only to
// an entry that fits, so such a cycle needs no nominations and no order. Otherwise it returns false and does nothing.
// The cycle must have no peers.
func (k *Scheduler) RefuseAll(heads []int32) bool {
	for _, w := range heads {
		if !k.lacksQuota(w) {
			return false
		}
	}
	k.instant++
	k.cycle++
	return true
}

// lacksQuota reports whether a nomination is sure to find neither quota nor victims, and to leave no flavor untried.
func (k *Scheduler) lacksQuota(w int32) (lacks bool) {
	wl := &k.Work[w]
	mayCountAsFit := k.Tree.Queue(wl.Queue).Fungibility.LevelFirst && !k.Rules.WorstOfEach // see better
	if !wl.stable || mayCountAsFit || k.Pending(w) {
		return false
	}

	groups := k.Tree.Groups(wl.Queue)
	for s := range wl.Sets {
		set := &wl.Sets[s]
		if set.Min > 0 && set.Min < set.Count {
			return false
		}
		for g := range groups {
			group := &groups[g]
			mayStopEarly := len(group.Flavors) > 1 && firstRequested(set, group) >= 0
			switch {
			case k.lacksEveryFlavor(wl.Queue, set, group):
				lacks = true
			case mayStopEarly:
				return false
			}
		}
	}
	return lacks && !k.mayHaveOwnVictims(w)
}

// lacksEveryFlavor reports whether a PodSet asks for a group, and can neither get nor reclaim any of its flavors.
func (k *Scheduler) lacksEveryFlavor(q int32, set *PodSet, g *quota.Group) bool {
	for i := range g.Flavors {
		if k.mayGetFlavor(q, set, g, g.Flavors[i].Flavor) {
			return false
		}
	}
	return firstRequested(set, g) >= 0
}

func (k *Scheduler) mayGetFlavor(q int32, set *PodSet, g *quota.Group, flavor int32) bool {
	for r, covered := range g.Covers {
		amount := set.Request[r] * int64(set.Count)
		if covered && amount > 0 && k.isOutOfReach(q, quota.Of(flavor, r), amount) {
			return false
		}
	}
	return set.refuses(flavor) == nil
}

// isOutOfReach reports whether an amount is not available, and mayHaveVictims rules out the other queues for it.
func (k *Scheduler) isOutOfReach(q int32, fr quota.FR, amount int64) bool {
	if amount <= k.Tree.Available(q, fr) {
		return false
	}
	if k.Tree.Queue(q).Preemption.Reclaim == quota.Never {
		return true
	}
	_, below := k.Tree.BorrowLevel(q, fr, amount)
	return !below && !k.mayPreemptWhileBorrowing(q)
}
