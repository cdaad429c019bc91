package admission

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// A request that cannot borrow and exceeds its queue's free quota needs victims in that queue. Kueue
// still removes all candidates of other queues first, and then restores them in reverse. Those that
// come after the cohort has enough room are a surplus: each is restored again, and only their number
// matters, because every restoration rotates the targets. In a flat cohort a search therefore leaves
// them in place, and takes their number from counts that are kept by queue.

// surplus stands for candidates that a search did not remove.
type surplus struct {
	at    int // the position in the targets that they would have
	count int
}

// candidateCount holds how many candidates a cohort's queues give up until each stops borrowing.
type candidateCount struct {
	contested []quota.FR
	ceiling   int64 // of priorities
	instant   int64 // see Scheduler.instant

	total   byState
	byQueue map[int32]byState
	stale   []int32 // queues to count again
}

// byState counts evicted and live workloads, by evictedRank and liveRank.
type byState [2]int

// mayHaveSurplus reports whether the attempt without borrowing can leave candidates in place.
func (s *search) mayHaveSurplus() bool {
	t := s.k.Tree
	flat := t.Height(s.root) == 1 && s.class[s.root] != unrelated
	dependsOnAge := t.Queue(s.queue).Preemption.Reclaim == quota.LowerOrNewerEqual
	if !flat || dependsOnAge || s.ownFits() {
		return false
	}
	return !s.withTopology || s.k.Room.Monotone(s.w)
}

// ownFits reports whether the request fits the preemptor's queue without borrowing.
func (s *search) ownFits() bool {
	for _, it := range s.usage {
		if s.k.Tree.BorrowsWith(s.queue, it.FR, it.Amount) {
			return false
		}
	}
	return true
}

// attemptWithSurplus first finds the victims that quota alone needs. A full search checks a monotone
// topology only with supersets of them removed, so it has the same result if they make room there too.
func (s *search) attemptWithSurplus() bool {
	others := s.countOthers()
	if !s.withTopology {
		return s.takeAndFillBack(false, &others)
	}
	s.withTopology = false
	found := s.takeAndFillBack(false, &others)
	s.withTopology = true
	if !found {
		return false
	}
	s.k.leaveAll(s.targets, s.k.Room.Leave)
	placed := s.k.Room.Fits(s.w, s.assignment) < 0
	s.returnAll()
	return placed || s.takeAndFillBack(false, &others)
}

// cohortHasRoom reports whether only the quota of its own queue can still keep the request out.
func (s *search) cohortHasRoom() bool {
	for _, it := range s.usage {
		if it.Amount > s.k.Tree.Available(s.root, it.FR) {
			return false
		}
	}
	return !s.withTopology || s.k.Room.Fits(s.w, s.assignment) < 0
}

// restoreSurplus rotates the targets from a position on, as the swap-removals of its surplus would.
func (s *search) restoreSurplus(at int) {
	for _, left := range s.surplus {
		if left.at != at {
			continue
		}
		later := s.targets[at:]
		n := left.count % len(later)
		slices.Reverse(later)
		slices.Reverse(later[:n])
		slices.Reverse(later[n:])
	}
}

// countOthers returns the number of candidates that Kueue removes from the other queues of the cohort.
func (s *search) countOthers() byState {
	c := s.currentCount()
	for _, q := range c.stale {
		before, now := c.byQueue[q], s.countIn(q)
		if now == before {
			continue
		}
		c.byQueue[q] = now
		for kind := range now {
			c.total[kind] += now[kind] - before[kind]
		}
	}
	c.stale = c.stale[:0]
	own := c.byQueue[s.queue]
	return byState{c.total[evictedRank] - own[evictedRank], c.total[liveRank] - own[liveRank]}
}

// currentCount returns the count for this search, whose stale queues are not counted yet.
func (s *search) currentCount() *candidateCount {
	k := s.k
	ceiling := k.ceilingOf(&s.preemptor, k.Tree.Queue(s.queue).Preemption.Reclaim)
	for _, c := range k.ranks.counts[s.root] {
		if c.ceiling != ceiling || !slices.Equal(c.contested, s.contested) {
			continue
		}
		if k.Locals != nil && c.instant != k.instant { // usage decays, which reorders the candidates
			c.instant, c.stale = k.instant, append(c.stale[:0], k.Tree.Leaves(s.root)...)
		}
		return c
	}
	c := &candidateCount{contested: slices.Clone(s.contested), ceiling: ceiling, instant: k.instant,
		byQueue: map[int32]byState{}, stale: slices.Clone(k.Tree.Leaves(s.root))}
	k.ranks.counts[s.root] = append(k.ranks.counts[s.root], c)
	return c
}

// countIn counts the candidates that a preemptor of another queue, with this one's policy, removes.
func (s *search) countIn(q int32) (n byState) {
	k := s.k
	policy := k.Tree.Queue(s.queue).Preemption.Reclaim
	mark := k.Tree.Mark()
	for _, kind := range [...]rank{evictedRank, liveRank} {
		if !k.Tree.Exceeds(q, s.contested) {
			break
		}
		c := k.startUnder(&s.preemptor, policy, q, k.listOf(kind, q))
		for ; c.item != order.None && k.Tree.Exceeds(q, s.contested); k.step(&s.preemptor, &c) {
			k.free(c.item)
			k.candidates++
			n[kind]++
		}
	}
	k.Tree.Undo(mark)
	return n
}

// outdateCounts passes the stale queues of a tree on to its counts. It drops the counts that no search
// has used for so long that starting over costs no more.
func (r *rankings) outdateCounts(root int32) {
	queues := len(r.k.Tree.Leaves(root))
	r.counts[root] = slices.DeleteFunc(r.counts[root], func(c *candidateCount) bool { return len(c.stale) > queues })
	for _, c := range r.counts[root] {
		c.stale = append(c.stale, r.staleOf[root]...)
	}
}
