package volcano

import (
	"slices"

	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Under drf's vote, the first pods of a large gang find victims and the last ones do not, so preempt
// rolls the gang back in every session. Such an attempt cannot be left out alone, because it changes
// the node scores of later ones. The scores last only for the session, though, so all attempts can be
// left out together if each is sure to fail, whichever nodes it tries. Such a session is futile.

// sharesLeft lists, by queue and in descending order, the largest share that each running gang can
// have left after losing one pod, two pods and so on. It leaves out jobs of one pod, which have none.
type sharesLeft struct {
	shares  [][]float64
	totals  int64 // the value of scheduler.totals for which it holds, or 0
	listing int64 // counts the computations
}

// isFutile reports whether preempt is sure to roll back every attempt against other jobs, and nothing
// else in the session depends on the scores that they leave. If so, anyRoom says whether some starving
// job has room for a part of its pods, which preempt pipelines without victims.
func (s *scheduler) isFutile() (futile, anyRoom bool) {
	var withRoom *job
	mayMatter := func(j *job) bool {
		switch {
		case slices.ContainsFunc(j.roles, func(r role) bool { return r.bestEffort }):
			return true // backfill scores nodes for it
		case !s.isPreemptor(j):
			return false
		case len(j.roles) > 1:
			return s.mayPreempt(j)
		}
		p := s.preemptorOf(j, &j.roles[0], sameQueue)
		if s.mayEndPipelined(j, p) || s.mayHaveVictims(j, p, sameJob) {
			return true
		}
		if !s.hasRoomAndQuota(j, 0) {
			return false
		}
		if withRoom == nil {
			withRoom = j
		}
		return !s.shareRoomAlike(j, withRoom)
	}
	if s.followsPreempt("allocate") || s.anyWaiting(mayMatter) {
		return false, false
	}
	anyRoom = withRoom != nil
	reclaims := len(s.queues) > 1 && s.followsPreempt("reclaim") // it sees where pods are pipelined
	return !anyRoom || !reclaims, anyRoom
}

func (s *scheduler) followsPreempt(action string) bool {
	return slices.Index(s.actions, action) > slices.Index(s.actions, "preempt")
}

// shareRoomAlike reports whether each pod of two jobs of one role leaves room for one pod less of
// either, whichever node it takes.
func (s *scheduler) shareRoomAlike(a, b *job) bool {
	x, y := a.firstSet, b.firstSet
	return s.v.Shape(x) == s.v.Shape(y) && s.v.PinnedNode(x) == s.v.PinnedNode(y) && s.terms.Filter(x) == nil
}

// mayEndPipelined is false if a job of one role is sure to be rolled back.
func (s *scheduler) mayEndPipelined(j *job, p preemptorBounds) bool {
	if s.isPipelined(j) {
		return true
	}
	needed, bounds := int64(j.MinMember-j.roles[0].pipelined()), s.clusterBounds()
	missing := needed - s.roomAtMost(j.firstSet, s.root)
	if !bounds.allow(s.preemptable, p) {
		all := j.roles[0].request.Times(needed)
		return missing <= 0 && s.isAllocatable(j.queue, &all)
	}
	if missing <= 0 {
		return true
	}
	for i := range s.preemptable {
		if !s.preemptable[i].endsWithDRF && bounds.allow(s.preemptable[i:i+1], p) {
			return true
		}
	}
	// Each round evicts on one node, and so makes room for no more pods than the largest node holds.
	perNode := max(1, int64(slices.Max(batch.Room(s.v, sim.Empty, j.firstSet))))
	rounds := (missing + perNode - 1) / perNode
	return rounds == 1 || s.drfMayAllow(j, rounds)
}

// drfMayAllow is false if drf is sure to allow a job fewer rounds of evictions. Each round adds a
// pod to the job, so the rounds from any on need as many victims that keep the job's share by then.
func (s *scheduler) drfMayAllow(j *job, rounds int64) bool {
	shares := s.listSharesLeft()[j.queue.index]
	for done := range rounds {
		left := 0.0
		if last := rounds - done - 1; last < int64(len(shares)) {
			left = shares[last]
		}
		share := s.dominantShare(j.allocated.Plus(j.roles[0].request.Times(done + 1)))
		if share-left > shareDelta {
			return false
		}
	}
	return true
}

func (s *scheduler) listSharesLeft() [][]float64 {
	l := &s.buffers.left
	if l.totals == s.totals {
		return l.shares
	}
	if l.shares == nil {
		l.shares = make([][]float64, len(s.queues))
	}
	for q := range l.shares {
		l.shares[q] = l.shares[q][:0]
	}
	l.totals = s.totals
	l.listing++
	for n := range int32(len(s.nodes)) {
		if s.boundsOf(n).mostLeft == 0 {
			continue
		}
		for _, pod := range s.nodes[n].pods {
			if owner := s.jobOf(pod); owner.listedIn != l.listing {
				owner.listedIn = l.listing
				l.shares[owner.queue.index] = s.appendSharesLeft(l.shares[owner.queue.index], owner)
			}
		}
	}
	for _, shares := range l.shares {
		slices.Sort(shares)
		slices.Reverse(shares)
	}
	return l.shares
}

// appendSharesLeft assumes that a job loses its smallest pods.
func (s *scheduler) appendSharesLeft(shares []float64, j *job) []float64 {
	left, smallest := j.placed(), j.roles[0].request
	for i := range j.roles {
		for r, n := range j.roles[i].request {
			smallest[r] = min(smallest[r], n)
		}
	}
	for range min(int64(j.count.bound()), left[topology.Pods]-1) {
		left = left.Minus(smallest)
		shares = append(shares, s.dominantShare(left))
	}
	return shares
}

// forgetSharesLeft must be called before and after a job's pods are read, and when it gains one.
func (s *scheduler) forgetSharesLeft(j *job) {
	if j.count.bound() > 0 && j.placed()[topology.Pods] > 1 {
		s.buffers.left.totals = 0
	}
}

// unsettleAsAttemptsWould keeps the one effect of a futile session that outlasts it: any decision,
// even if rolled back, leaves a node unsettled, and Why asks whether there is one while the next
// session is due.
func (s *scheduler) unsettleAsAttemptsWould() {
	for _, j := range s.waiting {
		if len(s.unsettled) > 0 {
			return
		}
		if !s.isValid(j) || !s.mayPreempt(j) {
			continue
		}
		s.listPending(j, anyRole)
		start := len(s.journal)
		for _, pod := range j.todo {
			s.eachPromising(pod, sameQueue, func(node int32) bool {
				s.evictOn(pod, node, sameQueue)
				return len(s.unsettled) == 0
			})
			if len(s.unsettled) > 0 || s.v.NominatedNode(pod) < 0 {
				break // equal pods fail too
			}
		}
		s.discard(start)
	}
}
