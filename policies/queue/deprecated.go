package queue

import (
	"cmp"
	"slices"
)

// Rouse also sorts the pods by when they were last queued. Those not in the queue come first.
//
// Deprecated: use [Queue.Activate].
func (q *Queue) Rouse(pods []int32, now int64) {
	seq := func(pod int32) int64 {
		if !q.Contains(pod) {
			return 0
		}
		return q.stampAt(q.where[pod]).seq
	}
	slices.SortStableFunc(pods, func(a, b int32) int { return cmp.Compare(seq(a), seq(b)) })
	q.Activate(pods, now)
}

// Deprecated: use [Queue.ActivateIf].
func (q *Queue) RouseIf(helps func(class int32) bool, now int64) { q.ActivateIf(helps, now) }
