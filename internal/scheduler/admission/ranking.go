package admission

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// rankings caches the order of borrowing queues across preemption searches: by share under fair
// sharing, then by first candidate. The next search in a cohort tree re-ranks its stale queues.
type rankings struct {
	k       *Scheduler
	ranked  [ranks][][]int32    // per node: queues in order
	lefts   [][]quota.Share     // per cohort, of blocks of its queues
	fresh   [ranks][][]int32    // per node: queues to re-rank
	of      [ranks][]rankKey    // per queue
	counts  [][]*candidateCount // per root
	staleOf [][]int32           // per root
	stale   []bool
	version []int64 // per root: counts refreshes
	spare   []int32
	nodes   []int32 // nodes with queues to re-rank
}

// rank selects a ranking: by evicted or live workloads per cohort tree, or by share per cohort.
type rank uint8

const (
	evictedRank rank = iota
	liveRank
	shareRank
	ranks
)

// rankKey is the sort key of a queue.
type rankKey struct {
	listed bool
	own    bool // the preemptor's, which comes after others of the same share
	live   bool // no evicted workload, which would come first
	share  quota.Share
	left   quota.Share // upper bound of the share after one preemption
	key    order.Key   // of its first candidate
}

// block is the number of queues per summary. leftOf scans at most maxScanned workloads.
const block, maxScanned = 32, 64

// before reports whether a queue comes before another one.
func (s *rankKey) before(o *rankKey) bool {
	if c := s.share.Compare(&o.share); c != 0 {
		return c > 0
	}
	return s.candidateBefore(o)
}

// candidateBefore reports whether the first candidate of a queue comes before that of another one.
func (s *rankKey) candidateBefore(o *rankKey) bool {
	if s.live != o.live {
		return o.live
	}
	if s.own != o.own {
		return o.own
	}
	return s.key.Less(o.key)
}

func (r *rankings) reset(k *Scheduler) {
	t := k.Tree
	*r = rankings{k: k, staleOf: make([][]int32, t.Nodes()), version: make([]int64, t.Nodes()), lefts: make([][]quota.Share, t.Nodes()), stale: make([]bool, t.Len())}
	r.counts = make([][]*candidateCount, t.Nodes())
	for kind := range r.ranked {
		r.ranked[kind], r.fresh[kind], r.of[kind] = make([][]int32, t.Nodes()), make([][]int32, t.Nodes()), make([]rankKey, t.Len())
	}
	for q := range int32(t.Len()) {
		r.touch(q)
	}
}

// touch marks a queue as stale.
func (r *rankings) touch(q int32) {
	if !r.stale[q] && r.k.Tree.Parent(q) != quota.None {
		r.stale[q] = true
		root := r.k.Tree.Root(q)
		r.staleOf[root] = append(r.staleOf[root], q)
	}
}

// queues returns a node's ranking, valid until the next refresh.
func (r *rankings) queues(kind rank, node int32) []int32 { return r.ranked[kind][node] }

// refresh re-ranks the stale queues of a cohort tree.
func (r *rankings) refresh(root int32) {
	r.k.Tree.EachTouched(r.touch)
	if len(r.staleOf[root]) == 0 {
		return
	}
	r.version[root]++
	if r.k.Rules.FairSharing {
		r.place(shareRank, root)
	} else {
		r.place(evictedRank, root)
		r.place(liveRank, root)
		r.outdateCounts(root)
	}
	for _, q := range r.staleOf[root] {
		r.stale[q] = false
	}
	r.staleOf[root] = r.staleOf[root][:0]
}

// place sorts the stale queues of a tree into their rankings.
func (r *rankings) place(kind rank, root int32) {
	r.nodes = r.nodes[:0]
	for _, q := range r.staleOf[root] {
		node := root
		if kind == shareRank {
			node = r.k.Tree.Parent(q)
		}
		if len(r.fresh[kind][node]) == 0 {
			r.nodes = append(r.nodes, node)
		}
		r.fresh[kind][node] = append(r.fresh[kind][node], q)
	}
	for _, node := range r.nodes {
		r.merge(kind, node)
	}
}

// merge merges a node's re-ranked queues into its ranking.
func (r *rankings) merge(kind rank, node int32) {
	of, fresh := r.of[kind], r.fresh[kind][node]
	kept := slices.DeleteFunc(r.ranked[kind][node], func(q int32) bool { return r.stale[q] })
	n := 0
	for _, q := range fresh {
		if of[q] = r.keyOf(kind, q); of[q].listed {
			fresh[n] = q
			n++
		}
	}
	slices.SortStableFunc(fresh[:n], func(a, b int32) int {
		if of[a].before(&of[b]) {
			return -1
		}
		return 1
	})
	out := r.spare[:0]
	for _, q := range fresh[:n] {
		at := sort.Search(len(kept), func(i int) bool { return !of[kept[i]].before(&of[q]) })
		out = append(append(out, kept[:at]...), q)
		kept = kept[at:]
	}
	out = append(out, kept...)
	r.spare, r.ranked[kind][node] = r.ranked[kind][node], out
	r.fresh[kind][node] = fresh[:0]
	if kind == shareRank {
		r.summarize(node)
	}
}

// keyOf returns a queue's key. Only borrowing queues with candidates are listed.
func (r *rankings) keyOf(kind rank, q int32) rankKey {
	s := rankKey{share: r.k.Tree.Share(q)}
	if !s.share.Borrowing {
		return s
	}
	first := r.k.evicted[q].First()
	if kind == liveRank || kind == shareRank && first == order.None {
		first, s.live = r.k.live[q].First(), true
	}
	if first == order.None {
		return s
	}
	if s.listed, s.key = true, r.k.arena.Key(first); kind != shareRank {
		s.share = noShare
	} else {
		s.left = r.leftOf(q, &s.share)
	}
	return s
}

// leftOf returns an upper bound of a queue's share after one preemption.
func (r *rankings) leftOf(q int32, share *quota.Share) (most quota.Share) {
	gone, live := &r.k.evicted[q], &r.k.live[q]
	if gone.Len()+live.Len() > maxScanned {
		return *share
	}
	for _, list := range [...]*order.List{gone, live} {
		for w := list.First(); w != order.None; w = list.Next(w) {
			if left := r.k.Tree.ShareWithout(q, r.k.Work[w].holds); most.Lendable == 0 || left.Compare(&most) > 0 {
				most = left
			}
		}
	}
	return most
}

// unfair returns a lower bound on the run of queues, starting at from, whose share is above the
// given one but would fall below it after any preemption.
func (r *rankings) unfair(cohort int32, from int, share *quota.Share, orEqual bool) int {
	queues, of := r.ranked[shareRank][cohort], r.of[shareRank]
	above := func(q int32) bool {
		c := of[q].share.Compare(share)
		return c > 0 || c == 0 && orEqual
	}
	if to := min(from+block, len(queues)); from%block == 0 && above(queues[to-1]) && r.lefts[cohort][from/block].Compare(share) < 0 {
		return to - from
	}
	if q := queues[from]; above(q) && of[q].left.Compare(share) < 0 {
		return 1
	}
	return 0
}

// summarize notes the largest left share of every block of a cohort's queues.
func (r *rankings) summarize(cohort int32) {
	lefts, queues := r.lefts[cohort][:0], r.ranked[shareRank][cohort]
	for i, q := range queues {
		left := r.of[shareRank][q].left
		if i%block == 0 {
			lefts = append(lefts, left)
		} else if last := &lefts[len(lefts)-1]; left.Compare(last) > 0 {
			*last = left
		}
	}
	r.lefts[cohort] = lefts
}

// noShare ranks all alike.
var noShare = quota.Share{Lendable: 1, Weight: 1}

// listOf returns a queue's evicted or live workloads.
func (k *Scheduler) listOf(kind rank, q int32) *order.List {
	if kind == evictedRank {
		return &k.evicted[q]
	}
	return &k.live[q]
}
