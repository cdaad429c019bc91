package admission

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// fairSearch implements fair-sharing preemption. It takes victims from the queue with the largest
// share while the strategies allow it. The preemptor's usage counts throughout.
type fairSearch struct {
	k *Scheduler
	*search
	tree *quota.Tree

	above     []bool  // per node: an ancestor of the preemptor
	pruned    []int64 // per node: the last round in which it yielded no more candidates
	round     int64
	count     int64 // of searches
	second    bool  // the second strategy is running
	isRewound bool  // the lists have gone back to the candidates that the first strategy refused
	refusals  int   // by the first strategy, not counting pruned cohorts
	children  []childQueues
	lastQuery skipQuery // the last query from the start of a ranking
	answer    int
	inUse     []int32 // cohorts whose childQueues are in use
	lists     []candidateList
	touched   []int32 // queues with lists in use, each once
	within    bool    // the preemptor's queue was within its nominal quota before any victim
}

// candidateList yields a queue's candidates in order, evicted ones first.
type candidateList struct {
	rankKey // of the next one
	cursor
	refused cursor // at the first that the first strategy refused, or at order.None
	search  int64  // the last search that opened it
}

func (f *fairSearch) reset(k *Scheduler) {
	t := k.Tree
	*f = fairSearch{k: k, search: &k.search, tree: t, above: make([]bool, t.Nodes()), pruned: make([]int64, t.Nodes()),
		children: make([]childQueues, t.Nodes()), lists: make([]candidateList, t.Len())}
	for node := range f.children {
		f.children[node].heap.before = f.ahead
	}
}

// run searches for victims and reports whether the preemptor fits.
func (f *fairSearch) run() bool {
	f.begin()
	defer f.forget()
	found, isFair := f.attempt(f.takeByShares)
	if found && !isFair && f.k.Rules.OwnQueueFallback {
		found, isFair = f.attempt(f.takeOwn)
	}
	return found && isFair
}

// attempt lets a function take victims until the preemptor fits, and restores those that are not needed. It leaves the targets
// only if they suffice and are fair.
func (f *fairSearch) attempt(takeUntilFits func() bool) (found, isFair bool) {
	mark := f.tree.Mark()
	f.tree.UseAll(f.queue, f.usage)
	if found = takeUntilFits(); found {
		f.tree.FreeAll(f.queue, f.usage)
		f.fillBack(true)
		f.tree.UseAll(f.queue, f.usage)
		isFair = !f.k.Rules.VerifyTargets || !slices.ContainsFunc(f.targets, f.isUnfairInTheEnd)
	}
	f.tree.Undo(mark)
	f.returnAll()
	if !isFair {
		f.targets = f.targets[:0]
	}
	return found, isFair
}

// takeByShares applies the strategies to the whole cohort tree.
func (f *fairSearch) takeByShares() bool {
	f.within = f.staysWithin(f.queue)
	strategies := f.k.Rules.strategies()
	f.open(f.queue)
	if f.first(strategies[0]) {
		return true
	}
	if f.refusals == 0 {
		return false
	}

	// A victim in the preemptor's queue has lowered its share, so a refused candidate may now be fair.
	isOwn := func(t Target) bool { return t.Cause == InClusterQueue }
	if f.k.Rules.SecondLook && slices.ContainsFunc(f.targets, isOwn) {
		if f.rewind(); f.first(strategies[0]) {
			return true
		}
	}
	if len(strategies) == 1 {
		return false
	}
	f.second = true
	f.rewind()
	return f.trySecond()
}

// takeOwn takes victims in the preemptor's queue alone.
func (f *fairSearch) takeOwn() bool {
	for f.open(f.queue); f.peek(f.queue) != order.None; {
		if f.take(f.pop(f.queue), InClusterQueue) {
			return true
		}
	}
	return false
}

// isUnfairInTheEnd reports whether no strategy allows a target, with the shares that the preemption leaves. The preemptor's
// share may have seemed low only because of a victim in its own queue, which has been restored since.
func (f *fairSearch) isUnfairInTheEnd(t Target) bool {
	if t.Cause == InClusterQueue {
		return false
	}
	victim := &f.k.Work[t.Workload]
	mine, other := f.almostLCAs(victim.Queue)
	if t.Cause == InCohortReclamation && f.staysWithin(mine) {
		return false
	}

	share, mark := f.tree.Share(mine), f.tree.Mark()
	defer f.tree.Undo(mark)
	f.tree.UseAll(victim.Queue, victim.holds)
	old := f.tree.Share(other)
	allows := func(strategy Strategy) bool { return f.fair(strategy, &share, &old, t.Workload, other) }
	return !slices.ContainsFunc(f.k.Rules.strategies(), allows)
}

func (f *fairSearch) begin() {
	f.k.ranks.refresh(f.root())
	for node := f.tree.Parent(f.queue); node != quota.None; node = f.tree.Parent(node) {
		f.above[node] = true
	}
	f.round++
	f.count++
	f.second, f.isRewound, f.refusals = false, false, 0
}

// staysWithin reports whether the preemptor is within nominal quota, so that it reclaims whatever the shares are. mine is its
// side below the ancestor that it has in common with a victim.
func (f *fairSearch) staysWithin(mine int32) bool {
	switch rules := &f.k.Rules; {
	case !rules.PreemptWithinNominal:
		return false
	case rules.NominalAtAncestor:
		return !f.tree.BorrowsAny(mine, f.usage)
	case rules.AllRequested:
		return !f.tree.BorrowsAny(f.queue, f.usage)
	}
	return !f.tree.Exceeds(f.queue, f.contested)
}

// reclaims is staysWithin during the first strategy. Without NominalAtAncestor, Kueue asks only before the first victim.
func (f *fairSearch) reclaims(mine int32) bool {
	if f.k.Rules.NominalAtAncestor {
		return f.staysWithin(mine)
	}
	return f.within
}

// open starts on the candidates of a queue.
func (f *fairSearch) open(q int32) *candidateList {
	l := &f.lists[q]
	l.search, l.refused.item, l.own = f.count, order.None, q == f.queue
	f.touched = append(f.touched, q)
	l.cursor = f.k.start(&f.preemptor, q, &f.k.evicted[q])
	f.settle(q)
	return l
}

// settle moves a list on to a candidate that can still be taken, from the evicted workloads to the others.
func (f *fairSearch) settle(q int32) {
	for l := &f.lists[q]; ; {
		switch {
		case l.item == order.None && l.list == &f.k.evicted[q]:
			l.cursor = f.k.start(&f.preemptor, q, &f.k.live[q])
		case l.item == order.None || l.own || f.holdsBorrowed(l.item) && !f.isTaken(l.item):
			return
		default:
			f.k.step(&f.preemptor, &l.cursor)
		}
	}
}

// holdsBorrowed reports whether a candidate of another queue passes the rule ContestedOnly. Usage only falls during a search,
// so one that fails never passes later.
func (f *fairSearch) holdsBorrowed(item int32) bool {
	if !f.k.Rules.ContestedOnly {
		return true
	}
	candidate := &f.k.Work[item]
	for _, it := range candidate.holds {
		if !slices.Contains(f.contested, it.FR) {
			continue
		}
		node := candidate.Queue
		for !f.above[node] && f.tree.BorrowsWith(node, it.FR, 0) {
			node = f.tree.Parent(node)
		}
		if f.above[node] {
			return true
		}
	}
	return false
}

func (f *fairSearch) isTaken(item int32) bool {
	return f.isRewound && slices.ContainsFunc(f.targets, func(t Target) bool { return t.Workload == item })
}

// peek returns the next candidate of an opened queue, or order.None.
func (f *fairSearch) peek(q int32) int32 { return f.lists[q].item }

func (f *fairSearch) pop(q int32) int32 {
	l := &f.lists[q]
	item := l.item
	f.k.step(&f.preemptor, &l.cursor)
	f.settle(q)
	return item
}

// refuse passes over the next candidate of a queue, and keeps it for a later round.
func (f *fairSearch) refuse(q int32) {
	f.refusals++
	f.k.candidates++
	if l := &f.lists[q]; l.refused.item == order.None {
		l.refused = l.cursor
	}
	f.pop(q)
}

// forget clears the state of the search.
func (f *fairSearch) forget() {
	for _, node := range f.inUse {
		f.children[node].used = false
	}
	f.touched, f.inUse = f.touched[:0], f.inUse[:0]
	for node := f.tree.Parent(f.queue); node != quota.None; node = f.tree.Parent(node) {
		f.above[node] = false
	}
}

// first runs the first strategy. Candidates it refuses are kept for the second.
func (f *fairSearch) first(strategy Strategy) bool {
	for q := f.target(); q != quota.None; q = f.target() {
		if f.takeFair(q, strategy) {
			return true
		}
		f.reposition(q)
	}
	return false
}

// takeFair takes a queue's first allowed candidate and reports whether the preemptor then fits.
func (f *fairSearch) takeFair(q int32, strategy Strategy) bool {
	if q == f.queue {
		return f.take(f.pop(q), InClusterQueue)
	}
	mine, other := f.almostLCAs(q)
	if f.reclaims(mine) {
		return f.take(f.pop(q), InCohortReclamation)
	}
	share, old := f.tree.Share(mine), f.tree.Share(other)
	if common := f.tree.Parent(other); share.Compare(&old) > 0 && f.mayPruneEarly(common) {
		f.prune(common)
		return false
	}
	for f.peek(q) != order.None {
		if f.fair(strategy, &share, &old, f.peek(q), other) {
			return f.take(f.pop(q), InCohortFairSharing)
		}
		f.refuse(q)
	}
	return false
}

// fair applies a strategy to a candidate.
func (f *fairSearch) fair(strategy Strategy, mine, old *quota.Share, item, other int32) bool {
	if strategy == InitialShare {
		return mine.Compare(old) < 0
	}
	queue, holds := f.k.Work[item].Queue, f.k.Work[item].holds
	if other == queue {
		left := f.tree.ShareWithout(queue, holds)
		return mine.Compare(&left) <= 0
	}
	mark := f.tree.Mark()
	f.tree.FreeAll(queue, holds)
	left := f.tree.Share(other)
	f.tree.Undo(mark)
	return mine.Compare(&left) <= 0
}

// rewind starts a round over the candidates that the first strategy has refused.
func (f *fairSearch) rewind() {
	f.round++
	f.isRewound = true
	for _, node := range f.inUse {
		f.children[node].heap.reset()
		f.children[node].at = 0
	}
	for _, q := range f.touched {
		l := &f.lists[q]
		if l.refused.item != order.None {
			l.cursor, l.refused.item = l.refused, order.None
		}
		if l.item != order.None && q != f.queue {
			f.enter(q)
		}
	}
}

// trySecond applies the second strategy to one candidate per queue.
func (f *fairSearch) trySecond() bool {
	for q := f.target(); q != quota.None; q = f.target() {
		mine, other := f.almostLCAs(q)
		share, theirs := f.tree.Share(mine), f.tree.Share(other)
		if share.Compare(&theirs) < 0 {
			if f.take(f.peek(q), InCohortFairSharing) {
				return true
			}
		} else if common := f.tree.Parent(other); f.spent(mine) && f.mayPruneEarly(common) {
			f.prune(common)
		}
		f.children[f.tree.Parent(q)].heap.drop()
		f.resettle(q)
	}
	return false
}

// spent reports whether a side of the preemptor has no more candidates in this round.
func (f *fairSearch) spent(mine int32) bool { return mine == f.queue || f.pruned[mine] == f.round }

// almostLCAs returns the children of the lowest common ancestor that lead to the preemptor and q.
func (f *fairSearch) almostLCAs(q int32) (mine, other int32) {
	other = q
	for !f.above[f.tree.Parent(other)] {
		other = f.tree.Parent(other)
	}
	common := f.tree.Parent(other)
	mine = f.queue
	for f.tree.Parent(mine) != common {
		mine = f.tree.Parent(mine)
	}
	return mine, other
}

// take removes a victim and reports whether the preemptor fits then.
func (f *fairSearch) take(item int32, cause Cause) bool {
	f.remove(item, cause)
	f.tree.FreeAll(f.queue, f.usage)
	fits := f.fits(true)
	f.tree.UseAll(f.queue, f.usage)
	return fits
}
