package yunikorn

import (
	"math"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/topology"
)

// This file decides which queues may take resources from which.

func (q *queue) hasGuarantee() bool { return q.guaranteed != clauses.Limits{} }

func (q *queue) contains(other *queue) bool {
	for other != nil && other != q {
		other = other.parent
	}
	return other == q
}

// canPreempt reports whether the configuration lets a leaf preempt at all.
func (q *queue) canPreempt() bool {
	if q.preemptionPolicy == "fence" {
		return false
	}
	for q != nil && !q.hasGuarantee() {
		q = q.parent
	}
	return q != nil
}

// isFence reports whether asks below a queue look for no victims outside it. A queue that is at its
// max in every resource that it uses is a fence too.
func (q *queue) isFence() bool {
	if q.parent == nil || q.preemptionPolicy == "fence" {
		return true
	}
	for r, l := range q.max {
		if l.N != q.usage[r] {
			return false
		}
	}
	return q.max != clauses.Limits{}
}

// remainder is the unused part of a guarantee. It is negative where a queue uses more, and unset
// where no guarantee applies.
type remainder clauses.Limits

func (m remainder) applies() bool { return m != remainder{} }

// covers reports whether a request is within the remainder wherever that is set.
func (m remainder) covers(request *topology.Resources) bool {
	return !batch.Exceeds(&topology.Resources{}, request, (*clauses.Limits)(&m))
}

// exceededIn reports whether the queue is over its guarantee in a resource of a request.
func (m remainder) exceededIn(request *topology.Resources) bool {
	for r, l := range m {
		if l.Set && request[r] > 0 && l.N < 0 {
			return true
		}
	}
	return false
}

// remaining returns a queue's remainder as an ask of the leaf asker sees it: the least along its
// path. If the asker has its own guarantee, those of its ancestors do not count. An ask that has
// preempted counts only once it has its node, so the asks of one queue can together take more than
// its guarantee.
func (q *queue) remaining(asker *queue) (m remainder) {
	if q == nil || q != asker && asker.hasGuarantee() && q.contains(asker) {
		return m
	}
	m = q.parent.remaining(asker)
	for r, l := range q.guaranteed {
		l.N -= q.usage[r] - q.awaited[r]
		if l.Set && (!m[r].Set || l.N < m[r].N) {
			m[r] = l
		}
	}
	return m
}

// canYield reports whether a leaf may lose a pod to an ask. It must be over its guarantee before
// the eviction, and may be below it afterwards.
func (q *queue) canYield(ask *group) bool {
	m := q.remaining(ask.app.queue)
	return !m.applies() || m.exceededIn(ask.request)
}

// markVictimQueues sets victimPriority in all leaves for an ask, and reports whether any leaf may
// have victims.
func (t *tree) markVictimQueues(ask *group) (found bool) {
	for _, leaf := range t.leaves {
		leaf.victimPriority = math.MinInt64
	}
	var descend func(q *queue, priority int64, fenced bool)
	descend = func(q *queue, priority int64, fenced bool) {
		if q.priorityFence && q.priorityOffset > priority {
			return
		}
		if q.priorityFence {
			fenced = true
		} else {
			priority -= q.priorityOffset
		}
		for _, child := range q.children {
			descend(child, priority, fenced)
		}
		inUse := q.children == nil && q.usage[topology.Pods] > 0
		if !inUse || q.preemptionPolicy == "disabled" || !q.canYield(ask) {
			return
		}
		found = true
		q.victimPriority = priority
		if fenced { // priorities behind a fence mean nothing outside it
			q.victimPriority = math.MaxInt64
		}
	}
	from := ask.app.queue
	priority := from.offset(ask.app.priority)
	for ; !from.isFence(); from = from.parent {
		priority = from.parent.offset(priority)
		for _, sibling := range from.parent.children {
			if sibling != from {
				descend(sibling, priority, false)
			}
		}
	}
	return found
}
