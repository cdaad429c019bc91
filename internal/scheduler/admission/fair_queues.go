package admission

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// childQueues orders a cohort's queues by descending share: opened ones in heap, others in ranked.
type childQueues struct {
	ranked []int32
	at     int // in ranked
	heap   indexHeap
	used   bool
}

// target returns the next queue to take from, or quota.None when there is none left.
func (f *fairSearch) target() int32 {
	if f.tree.Parent(f.queue) == quota.None {
		if f.second || f.peek(f.queue) == order.None {
			return quota.None
		}
		return f.queue
	}
	return f.descend(f.root())
}

// descend follows the largest share down to a queue, or prunes the cohort and returns quota.None.
func (f *fairSearch) descend(node int32) int32 {
	for f.pruned[node] != f.round {
		best := f.largestQueue(node)
		cohort, share := f.largestCohort(node)
		if cohort == quota.None {
			if best == quota.None {
				f.prune(node)
			}
			return best
		}
		lead := 1 // of the cohort over the queue
		if best != quota.None {
			lead = share.Compare(&f.lists[best].share)
		}
		switch {
		case lead < 0:
			return best
		case !f.k.Rules.CohortTie:
			best = f.descend(cohort)
		case lead > 0:
			best = f.breakTie(node, &share, quota.None)
		default:
			best = f.breakTie(node, &share, best)
		}
		if best != quota.None {
			return best
		}
	}
	return quota.None
}

// breakTie descends into every child cohort that has a share. Of the queues that it reaches, and best, it returns the one whose
// next candidate comes first.
func (f *fairSearch) breakTie(node int32, share *quota.Share, best int32) int32 {
	for _, c := range f.tree.Cohorts(node) {
		if f.pruned[c] == f.round {
			continue
		}
		if theirs := f.tree.Share(c); theirs.Compare(share) != 0 {
			continue
		}
		q := f.descend(c)
		if q != quota.None && (best == quota.None || f.lists[q].candidateBefore(&f.lists[best].rankKey)) {
			best = q
		}
	}
	return best
}

// mayPruneEarly reports whether a cohort whose candidates would all be refused can be pruned at once. Under CohortTie, those
// candidates still stand for the cohort's parent in a tie, until each has been refused.
func (f *fairSearch) mayPruneEarly(cohort int32) bool {
	return !f.k.Rules.CohortTie || cohort == f.root() || f.tree.Parent(cohort) == f.root()
}

// prune excludes a cohort from this round: it has no candidates, or the strategies refuse them all.
// They do once the preemptor's side has the largest share and no candidates to lower it.
func (f *fairSearch) prune(node int32) { f.pruned[node] = f.round }

// largestQueue returns the child queue with the largest share that has candidates and
// borrows, or is the preemptor's own. Ties go to the first candidate in order.
func (f *fairSearch) largestQueue(node int32) int32 {
	fd := f.childrenOf(node)
	for f.skip(node, fd); fd.at < len(fd.ranked); f.skip(node, fd) {
		q := fd.ranked[fd.at]
		if !fd.heap.isEmpty() && !f.k.ranks.of[shareRank][q].before(&f.lists[fd.heap.first()].rankKey) {
			break
		}
		fd.at++
		if f.lists[q].search != f.count && f.tree.Exceeds(q, f.contested) && f.open(q).item != order.None {
			f.enter(q)
		}
	}
	if fd.heap.isEmpty() {
		return quota.None
	}
	return fd.heap.first()
}

// skip passes over queues whose candidates the first strategy would all refuse: their share exceeds
// that of the preemptor's side, but would fall below it after any preemption.
func (f *fairSearch) skip(node int32, fd *childQueues) {
	mayTie := f.k.Rules.CohortTie && node != f.root() // then even a refused candidate can decide which cohort comes first
	if f.second || mayTie || !f.above[node] || fd.at == len(fd.ranked) || f.k.Rules.strategies()[0] != FinalShare {
		return
	}
	mine := f.queue
	for f.tree.Parent(mine) != node {
		mine = f.tree.Parent(mine)
	}
	if f.reclaims(mine) {
		return
	}
	orEqual := f.spent(mine) && (f.peek(f.queue) == order.None || f.lists[f.queue].live)
	share := f.tree.Share(mine)
	to := f.unfairTo(skipQuery{node, f.k.ranks.version[f.root()], fd.at, share, orEqual})
	if !orEqual && mine == f.queue {
		for to < len(fd.ranked) && f.refusedAtEqualShare(fd.ranked[to], &share) {
			to++
		}
	}
	if to > fd.at {
		fd.at = to
		f.refusals++
	}
}

// refusedAtEqualShare reports whether the first strategy refuses all candidates of a queue before the
// preemptor's evicted workloads lower its share. At equal shares, only an evicted candidate comes first.
func (f *fairSearch) refusedAtEqualShare(q int32, mine *quota.Share) bool {
	key := &f.k.ranks.of[shareRank][q]
	if key.live || key.share.Compare(mine) != 0 || key.left.Compare(mine) >= 0 {
		return false
	}
	first := f.k.evicted[q].First()
	return f.k.allowed(&f.preemptor, f.k.policyFor(&f.preemptor, q), first) && f.k.uses(first, f.contested) && f.holdsBorrowed(first)
}

// skipQuery is the argument of unfairTo. Many heads repeat it, so the result is cached.
type skipQuery struct {
	cohort  int32
	version int64
	from    int
	share   quota.Share
	orEqual bool
}

// unfairTo returns the ranking index of the first queue that may yield a victim.
func (f *fairSearch) unfairTo(ask skipQuery) int {
	if f.lastQuery == ask {
		return f.answer
	}
	queues, to := len(f.k.ranks.queues(shareRank, ask.cohort)), ask.from
	for to < queues {
		n := f.k.ranks.unfair(ask.cohort, to, &ask.share, ask.orEqual)
		if n == 0 {
			break
		}
		to += n
	}
	if ask.from == 0 {
		f.lastQuery, f.answer = ask, to
	}
	return to
}

func (f *fairSearch) root() int32 { return f.tree.Root(f.queue) }

// childrenOf returns a cohort's queues, including the preemptor's.
func (f *fairSearch) childrenOf(node int32) *childQueues {
	fd := &f.children[node]
	if fd.used {
		return fd
	}
	f.inUse = append(f.inUse, node)
	fd.used, fd.ranked, fd.at = true, nil, 0
	fd.heap.reset()
	if f.tree.Queue(f.queue).Preemption.Reclaim != quota.Never {
		fd.ranked = f.k.ranks.queues(shareRank, node)
	}
	if node == f.tree.Parent(f.queue) && !f.second && f.peek(f.queue) != order.None {
		f.enter(f.queue)
	}
	return fd
}

// largestCohort returns the first child with the largest share that borrows or has the preemptor.
func (f *fairSearch) largestCohort(node int32) (best int32, share quota.Share) {
	best = quota.None
	for _, c := range f.tree.Cohorts(node) {
		if f.pruned[c] == f.round {
			continue
		}
		s := f.tree.Share(c)
		if !s.Borrowing && !f.above[c] {
			f.prune(c)
			continue
		}
		if best == quota.None || s.Compare(&share) > 0 {
			best, share = c, s
		}
	}
	return best, share
}

// enter pushes an eligible queue on its cohort's heap.
func (f *fairSearch) enter(q int32) {
	if f.updateKey(q) {
		f.children[f.tree.Parent(q)].heap.push(q)
	}
}

// updateKey refreshes a queue's key and reports whether the queue is still eligible.
func (f *fairSearch) updateKey(q int32) bool {
	l := &f.lists[q]
	if f.settle(q); l.item == order.None {
		return false
	}
	l.live = !f.k.Work[l.item].Evicted
	l.share, l.key = f.tree.Share(q), f.k.arena.Key(l.item)
	return l.share.Borrowing || l.own
}

// reposition restores the heap after a candidate of its top queue was taken or refused.
func (f *fairSearch) reposition(q int32) {
	if parent := f.tree.Parent(q); parent == quota.None {
		return
	} else if fd := &f.children[parent]; f.updateKey(q) {
		fd.heap.sink()
	} else {
		fd.heap.drop()
	}
	f.resettle(q)
}

// resettle follows a victim in a queue whose cohorts may have stopped borrowing a contested resource. The next candidates of
// the other queues below them may then no longer pass the rule ContestedOnly.
func (f *fairSearch) resettle(victims int32) {
	if !f.k.Rules.ContestedOnly || f.above[f.tree.Parent(victims)] {
		return
	}
	for _, node := range f.inUse {
		if f.above[node] {
			continue
		}
		heap := &f.children[node].heap
		isOutdated := func(q int32) bool { return !f.holdsBorrowed(f.peek(q)) }
		if slices.ContainsFunc(heap.items, isOutdated) {
			queues := slices.Clone(heap.items)
			heap.reset()
			for _, q := range queues {
				f.enter(q)
			}
		}
	}
}

func (f *fairSearch) ahead(a, b int32) bool {
	return f.lists[a].rankKey.before(&f.lists[b].rankKey)
}
