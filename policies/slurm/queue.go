package slurm

import (
	"cmp"
	"slices"
	"sort"

	"github.com/gangplan/gangplan/policies/internal/batch"
)

// pendingJob is one stay of a job in the queue.
type pendingJob struct {
	id    int32
	class *class
	array *array // nil unless it is a task of one

	submitted, eligible int64
	requested           int64 // 0 if it has no time of its own
	ownPriority, nice   int32

	left       bool        // it has started, or was withdrawn; its entries are dropped lazily
	preemption *preemption // under way for it, or nil

	refusal   string // of the main scheduler, in the pass refusedIn
	refusedIn int64
}

// entry is a job in one partition.
type entry struct {
	job        *pendingJob
	option     *option
	length     int64 // the time limit
	priority   int64
	inReserved bool   // it names a reservation
	limited    bool   // running jobs can bring it over a limit
	overLimit  string // the reason of the limit on nodes that its last choice of nodes exceeded, or ""
}

// compareEntries is Slurm's order. Its first rule need not be transitive, so the queue never
// searches for an entry.
func compareEntries(a, b *entry) int {
	x, y := a.option, b.option
	if x != y {
		order := cmp.Or(
			batch.TrueFirst(x.preemptor.preempts(y), y.preemptor.preempts(x)),
			batch.TrueFirst(a.inReserved, b.inReserved),
			cmp.Compare(y.partition.Tier, x.partition.Tier))
		if order != 0 {
			return order
		}
	}
	return cmp.Or(
		cmp.Compare(b.job.ownPriority, a.job.ownPriority),
		cmp.Compare(b.priority, a.priority),
		cmp.Compare(a.job.submitted, b.job.submitted),
		cmp.Compare(a.job.id, b.job.id))
}

// queue holds the entries of the pending jobs.
type queue struct {
	entries []*entry // in order
	added   []*entry // since the last walk
	jobs    int
}

// inOrder returns the entries, among which some jobs have left. Call tidy after walking them.
func (q *queue) inOrder() []*entry {
	slices.SortStableFunc(q.added, compareEntries)
	unmoved := len(q.entries)
	q.entries = append(q.entries, q.added...)
	for i, e := range slices.Backward(q.added) {
		at := unmoved
		if at > 0 && compareEntries(q.entries[at-1], e) > 0 {
			at = sort.Search(unmoved, func(k int) bool { return compareEntries(q.entries[k], e) > 0 })
		}
		copy(q.entries[at+i+1:], q.entries[at:unmoved])
		q.entries[at+i], unmoved = e, at
	}
	clear(q.added)
	q.added = q.added[:0]
	return q.entries
}

// tidy drops the jobs that have left from the first entries, at no cost for the others.
func (q *queue) tidy(walked int) {
	first := walked
	for i := walked - 1; i >= 0; i-- {
		if e := q.entries[i]; !e.job.left {
			first--
			if first != i {
				q.entries[first] = e
			}
		}
	}
	clear(q.entries[:first])
	q.entries = q.entries[first:]
}

// reorder gives the entries new priorities, and reports whether their order has changed.
func (q *queue) reorder(priority func(*entry) int64) bool {
	q.tidy(len(q.inOrder()))
	for _, e := range q.entries {
		e.priority = priority(e)
	}
	if slices.IsSortedFunc(q.entries, compareEntries) {
		return false
	}
	slices.SortStableFunc(q.entries, compareEntries)
	return true
}
