package volcano

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// allocate gives turns to the first job of the first queue. A job that a turn leaves unready gets
// no other.
func (s *scheduler) allocate() {
	s.groupWaiting()
	s.allocations++
	s.fillHeaps(s.single, s.needsTurn)
	for _, p := range s.backlog {
		p.next, p.reason, p.mixed = 0, sim.ReasonNone, false
		if j := p.jobs[0]; s.needsTurn(j) {
			s.pushJob(j)
		} else {
			p.fail(j.reason)
		}
	}
	for s.queueHeap.Len() > 0 {
		q := s.queueHeap.pop()
		if s.serve(q.jobHeap.pop()); q.jobHeap.Len() > 0 {
			s.queueHeap.push(q)
		} else { // a queue stays first while its turns fail, so all of these are its own
			s.skipping = s.skipping[:0]
		}
	}
	s.spreadReasons()
}

// needsTurn prepares a job for allocate. Room only shrinks during the action, so a job that lacks
// it now needs no place in the order.
func (s *scheduler) needsTurn(j *job) bool {
	if j.reason = sim.ReasonShape; !s.mayFit(j, s.root) {
		if missing := j.MinResources.Minus(j.allocated); !s.isAllocatable(j.queue, &missing) {
			j.reason = sim.ReasonQuota
		}
		return false
	}
	s.listPending(j, func(r *role) bool { return !r.bestEffort })
	return len(j.todo) > 0
}

// serve gives a job its turn, and puts the peers whose outcome is then unknown into the order.
func (s *scheduler) serve(j *job) {
	start, cursor, first := len(s.journal), s.cursor, j.turnIn != s.allocations
	if j.turnIn = s.allocations; len(s.skipping) > 0 {
		roles := append(s.beforeTurn.roles[:0], j.roles...)
		s.beforeTurn = *j
		s.beforeTurn.roles = roles
	}
	s.allocateJob(j)
	changed := len(s.journal) > start || s.cursor != cursor
	if changed {
		s.resumePeers()
	}
	p := j.peers
	if p == nil || !first {
		return
	}
	if p.next++; len(s.journal) == start {
		p.fail(j.reason)
	}
	if changed {
		s.pushNext(p)
	} else {
		s.skipping = append(s.skipping, p)
	}
}

func (s *scheduler) allocateJob(j *job) {
	start, kept := len(s.journal), false
	switch {
	case s.isOverused(j.queue):
		j.reason = sim.ReasonQuota
	case j.highestTier >= 0:
		kept = s.allocateInTopology(j)
	default:
		kept = s.takeTurn(j, s.root)
	}
	if kept && s.isReady(j) {
		if s.dispatch(j, start); j.next < len(j.todo) {
			j.queue.jobHeap.push(j)
		}
	}
}

// mayFit is false if a turn in a HyperNode is sure to place nothing or to be rolled back.
func (s *scheduler) mayFit(j *job, h int32) (some bool) {
	for i := range j.roles {
		r := &j.roles[i]
		if r.count[pending] == 0 {
			continue
		}
		room := s.roomAtMost(j.firstSet+int32(i), h)
		if s.gangReady && s.gangPipelined && j.roleMinima &&
			room < int64(j.MinTaskMember[i]-r.pipelined()) {
			return false
		}
		some = some || room > 0
	}
	return some
}

// takeTurn places pods in a HyperNode until the job is ready. It keeps them, and returns true, if
// the job ends ready or pipelined.
func (s *scheduler) takeTurn(j *job, h int32) bool {
	start, domain := len(s.journal), j.domain
	for j.next < len(j.todo) {
		pod := j.todo[j.next]
		j.next++
		r := s.roleOf(pod)
		if !s.isAllocatable(j.queue, s.request(pod)) {
			j.reason = sim.ReasonQuota
			continue
		}
		if r.failed {
			continue
		}
		node, as := s.selectNode(pod, h, domain)
		if node < 0 {
			if r.failed = true; j.survivesFailures() {
				continue
			}
			break
		}
		if s.decide(pod, as, node); s.isReady(j) {
			break
		}
		if j.highestTier >= 0 {
			domain = s.commonAncestor(domain, s.leaf(node))
		}
	}
	if s.isReady(j) || s.isPipelined(j) {
		return true
	}
	s.discard(start)
	return false
}

// survivesFailures reports whether a job can become ready without more pods of its failed roles.
func (j *job) survivesFailures() bool {
	possible := j.count.ready()
	for i := range j.roles {
		if r := &j.roles[i]; !r.failed {
			possible += r.count[pending]
		} else if j.roleMinima && r.ready() < j.MinTaskMember[i] {
			return false
		}
	}
	return j.MinMember < j.pods && (j.roleMinima || possible >= j.MinMember)
}

// backfill places best-effort pods, without quota.
func (s *scheduler) backfill() {
	for _, c := range s.journal {
		if s.tasks.At(c.pod).status == pipelined && s.roleOf(c.pod).bestEffort && s.isValid(s.jobOf(c.pod)) {
			s.decide(c.pod, pending, -1)
		}
	}
	s.fillHeaps(s.single, func(j *job) bool {
		return slices.ContainsFunc(j.roles,
			func(r role) bool { return r.bestEffort && r.count[pending] > 0 })
	})
	for s.queueHeap.Len() > 0 {
		for q := s.queueHeap.pop(); q.jobHeap.Len() > 0; {
			j := q.jobHeap.pop()
			s.listPending(j, func(r *role) bool { return r.bestEffort })
			start := len(s.journal)
			for _, pod := range j.todo {
				if node, as := s.selectNode(pod, s.root, -1); as == held {
					s.decide(pod, held, node)
				}
			}
			if len(s.journal) > start && s.isReady(j) {
				s.dispatch(j, 0)
			}
		}
	}
}
