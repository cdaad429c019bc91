package admission

import (
	"cmp"
	"slices"
)

// OrderVictims orders the candidates of one priority by the cost of each workload, which may change between cycles.
func (k *Scheduler) OrderVictims(cost func(w int32) int64) { k.costs.of = cost }

// victimCosts orders the candidates of one priority by a user's function. Equal costs keep Kueue's order.
type victimCosts struct {
	of       func(w int32) int64 // nil for Kueue's order
	sortedIn int64               // see Scheduler.instant
	sorted   []costedVictim      // scratch
}

type costedVictim struct {
	w    int32
	cost int64
}

// sortVictims lists the admitted workloads by their present costs. It acts on the first search of a cycle, when no
// removal is simulated yet. The key of each workload is its position.
func (k *Scheduler) sortVictims() {
	c := &k.costs
	if c.sortedIn == k.instant {
		return
	}
	c.sortedIn = k.instant

	c.sorted = c.sorted[:0]
	for w := range int32(len(k.Work)) {
		if k.Work[w].reserved {
			c.sorted = append(c.sorted, costedVictim{w, c.of(w)})
			k.unlist(w)
		}
	}
	slices.SortStableFunc(c.sorted, func(a, b costedVictim) int {
		x, y := &k.Work[a.w], &k.Work[b.w]
		return cmp.Or(cmp.Compare(a.cost, b.cost), cmp.Compare(y.reservedAt, x.reservedAt), cmp.Compare(x.Rank, y.Rank))
	})

	for i, victim := range c.sorted {
		k.Work[victim.w].position = int32(i)
		k.list(victim.w)
		k.ranks.touch(k.Work[victim.w].Queue)
	}
}
