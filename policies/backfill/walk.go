package backfill

import (
	"slices"
	"sort"
)

// walk holds the jobs that a pass visits next, in reverse order. Equal jobs tend to be submitted
// together, so most are added at the end and taken from there at once.
type walk []cursor

// begin starts a walk with some jobs, which are in order.
func (w *walk) begin(jobs []cursor) {
	*w = append((*w)[:0], jobs...)
	slices.Reverse(*w)
}

func (w *walk) pop() cursor {
	last := len(*w) - 1
	next := (*w)[last]
	*w = (*w)[:last]
	return next
}

// push adds a job, unless it is there.
func (w *walk) push(c cursor) {
	jobs := *w
	if len(jobs) == 0 || c.before(jobs[len(jobs)-1].rank) {
		*w = append(jobs, c)
		return
	}
	i := sort.Search(len(jobs), func(i int) bool { return !c.before(jobs[i].rank) })
	if jobs[i].rank != c.rank {
		*w = slices.Insert(jobs, i, c)
	}
}
