package admission

import (
	"github.com/gangplan/gangplan/sim/quota"
)

// bracket is the fair-sharing tournament. Each cohort compares its children's best entries by the
// child's share with the entry admitted. Processing an entry reruns only its ancestors' matches.
type bracket struct {
	seeds  []seeding   // per cohort: the entries of its queues
	in     []bool      // per node: there are entries below it
	seeded []int32     // nodes with entries
	best   []contender // per cohort
	leads  []int32     // per root: where the first entry of its tree is ordered, from 1
}

// seeding holds the entries of a cohort's queues, best first. Their shares are independent.
type seeding struct {
	entries []contender
	next    int
}

// contender is the best entry below a node, or -1, and its key in the parent cohort.
type contender struct {
	entry int32
	round
}

// round is an entry's sort key in one cohort.
type round struct {
	share   quota.Share
	borrows bool // on a requested resource
}

func (b *bracket) reset(t *quota.Tree) {
	*b = bracket{seeds: make([]seeding, t.Nodes()), in: make([]bool, t.Nodes()), best: make([]contender, t.Nodes()), leads: make([]int32, t.Nodes())}
}

// tournament processes every entry, tree by tree, in the order of each tree's first entry.
func (k *Scheduler) tournament() {
	b := &k.bracket
	b.seeded, k.ordered = b.seeded[:0], k.ordered[:0]
	for i := range k.entries {
		k.enroll(int32(i))
		k.lead(int32(i))
	}
	for _, node := range b.seeded {
		k.seed(node)
	}
	sortPresorted(k.ordered, func(i, j int32) int { return k.classical(k.entries[i], k.entries[j]) })
	for _, i := range k.ordered {
		q := k.Work[k.entries[i].Workload].Queue
		root := k.Tree.Root(q)
		b.leads[root] = 0
		if root == q {
			k.process(k.entries[i])
			continue
		}
		if len(k.peers.lists) > 0 && k.Tree.Height(root) == 1 {
			k.processFlat(root)
		} else {
			k.processTree(root)
		}
		k.finish(root)
	}
}

// enroll adds an entry to the cohort of its queue.
func (k *Scheduler) enroll(i int32) {
	b, q := &k.bracket, k.Work[k.entries[i].Workload].Queue
	if cohort := k.Tree.Parent(q); cohort != quota.None {
		b.seeds[cohort].entries = append(b.seeds[cohort].entries, contender{i, k.entries[i].round})
	}
	for node := k.Tree.Parent(q); node != quota.None && !b.in[node]; node = k.Tree.Parent(node) {
		b.in[node] = true
		b.seeded = append(b.seeded, node)
	}
}

// lead keeps the first entry of every tree.
func (k *Scheduler) lead(i int32) {
	switch at := &k.bracket.leads[k.Tree.Root(k.Work[k.entries[i].Workload].Queue)]; {
	case *at == 0:
		k.ordered = append(k.ordered, i)
		*at = int32(len(k.ordered))
	case k.classical(k.entries[i], k.entries[k.ordered[*at-1]]) < 0:
		k.ordered[*at-1] = i
	}
}

// seed sorts the entries of a cohort's queues.
func (k *Scheduler) seed(cohort int32) {
	b := &k.bracket
	sortPresorted(b.seeds[cohort].entries, func(x, y contender) int { return k.compare(&x, &y) })
}

// processTree processes the entries of a tree, winner by winner.
func (k *Scheduler) processTree(root int32) {
	k.runSubtree(root)
	for winner := k.bracket.best[root].entry; winner >= 0; winner = k.bracket.best[root].entry {
		k.process(k.entries[winner])
		node := k.Tree.Parent(k.Work[k.entries[winner].Workload].Queue)
		k.bracket.seeds[node].next++
		for ; node != quota.None; node = k.Tree.Parent(node) {
			k.runMatch(node)
		}
	}
}

// processFlat processes the entries of a cohort without child cohorts, whose order is their seeding.
func (k *Scheduler) processFlat(root int32) {
	k.peers.order = k.peers.order[:0]
	for _, seed := range k.bracket.seeds[root].entries {
		k.peers.order = append(k.peers.order, k.entries[seed.entry])
	}
	k.processWithPeers()
}

// runSubtree runs the matches of a cohort and its descendants.
func (k *Scheduler) runSubtree(cohort int32) {
	for _, c := range k.Tree.Cohorts(cohort) {
		if k.bracket.in[c] {
			k.runSubtree(c)
		}
	}
	k.runMatch(cohort)
}

// runMatch finds a cohort's best entry and its key in the parent cohort.
func (k *Scheduler) runMatch(cohort int32) {
	b := &k.bracket
	best := contender{entry: -1}
	if s := &b.seeds[cohort]; s.next < len(s.entries) {
		best = s.entries[s.next]
	}
	for _, c := range k.Tree.Cohorts(cohort) {
		if other := &b.best[c]; b.in[c] && other.entry >= 0 && (best.entry < 0 || k.compare(other, &best) < 0) {
			best = *other
		}
	}
	if best.entry >= 0 {
		best.round = k.roundAbove(k.entries[best.entry], cohort)
	}
	b.best[cohort] = best
}

// firstRound returns an entry's key in its queue's cohort.
func (k *Scheduler) firstRound(e *Entry) (r round) {
	q := k.Work[e.Workload].Queue
	for _, it := range e.Usage {
		r.borrows = r.borrows || it.Amount > 0 && k.Tree.BorrowsWith(q, it.FR, it.Amount)
	}
	r.share = k.Tree.ShareWith(q, e.Usage)
	return r
}

// roundAbove returns an entry's key in the parent of node.
func (k *Scheduler) roundAbove(e *Entry, node int32) round {
	if k.Tree.Parent(node) == quota.None {
		return round{}
	}
	mark := k.Tree.Mark()
	k.Tree.UseAll(k.Work[e.Workload].Queue, e.Usage)
	r := round{k.Tree.Share(node), k.Tree.BorrowsAny(node, e.Usage)}
	k.Tree.Undo(mark)
	return r
}

// compare orders two entries in the matches of a cohort.
func (k *Scheduler) compare(a, b *contender) int {
	if c := k.compareRounds(&a.round, &b.round); c != 0 {
		return c
	}
	return k.byPriority(k.entries[a.entry].Workload, k.entries[b.entry].Workload)
}

func (k *Scheduler) compareRounds(a, b *round) int {
	if k.Rules.NonBorrowingFirst && a.borrows != b.borrows {
		if a.borrows {
			return 1
		}
		return -1
	}
	return a.share.Compare(&b.share)
}

// finish clears the bracket of a tree whose entries are all processed.
func (k *Scheduler) finish(node int32) {
	b := &k.bracket
	b.seeds[node].entries, b.seeds[node].next, b.in[node] = b.seeds[node].entries[:0], 0, false
	for _, c := range k.Tree.Cohorts(node) {
		if b.in[c] {
			k.finish(c)
		}
	}
}
