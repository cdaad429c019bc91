package volcano

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// scope says whose pods are candidates for eviction.
type scope uint8

const (
	sameQueue scope = iota
	sameJob
	otherQueues
)

// evictionBuffers are reused between searches.
type evictionBuffers struct {
	starving                  []*job
	nodes                     priorityQueue[candidate]
	candidates, vote, victims []int32
	failed                    map[attempt]bool // in the current action
	left                      sharesLeft

	visits, polls int64 // of starving jobs and of nodes; tests bound their growth
}

// attempt holds all that decides the search of a job with one role and no placed pod.
type attempt struct {
	queue                                *queue
	shape                                capacity.Shape
	pinned, priority, minMember, pending int32
	decisions                            int // in the journal
}

// attemptOf returns the key under which equal jobs share a failure, if the job has one.
func (s *scheduler) attemptOf(j *job) (attempt, bool) {
	nominated := func(pod int32) bool { return s.v.NominatedNode(pod) >= 0 }
	if len(j.roles) > 1 || j.allocated[topology.Pods] > 0 || slices.ContainsFunc(j.todo, nominated) ||
		s.v.Template(j.id).NoPreempt || s.terms.Filter(j.firstSet) != nil {
		return attempt{}, false
	}
	return attempt{j.queue, s.v.Shape(j.firstSet), s.v.PinnedNode(j.firstSet), j.priority, j.MinMember,
		j.count[pending], len(s.journal)}, true
}

func anyRole(*role) bool { return true }

// preempt lets starving jobs evict other jobs of their queue, and then their own pods.
func (s *scheduler) preempt() {
	s.forgetGainers(0)
	if !s.anyWaiting(s.mayPreempt) {
		return
	}
	futile, anyRoom := s.isFutile()
	if !futile || anyRoom {
		s.preemptByQueue(futile)
	}
	if futile && !s.decidesAtOnce() {
		s.unsettleAsAttemptsWould()
	}
}

// preemptByQueue leaves out the attempts against other jobs if they are futile.
func (s *scheduler) preemptByQueue(futile bool) {
	clear(s.buffers.failed)
	s.fillHeaps(s.waiting, s.isPreemptor)
	for s.queueHeap.Len() > 0 {
		q := s.queueHeap.pop()
		s.buffers.starving = append(s.buffers.starving[:0], q.jobHeap.items...)
		if futile {
			q.jobHeap.reset(nil)
		}
		for _, j := range q.jobHeap.items {
			s.listPending(j, anyRole)
		}
		for q.jobHeap.Len() > 0 {
			if j := q.jobHeap.pop(); s.evictForJob(j, sameQueue) {
				q.jobHeap.push(j)
			}
		}
		for _, j := range s.buffers.starving {
			s.listPending(j, anyRole)
			for _, pod := range j.todo {
				if !s.evictForPod(pod, sameJob) {
					break
				}
			}
		}
	}
}

func (s *scheduler) isPreemptor(j *job) bool { return j.highestTier < 0 && s.isStarving(j) }

// mayPreempt is false if preempt is sure to find neither room nor a victim for any pod of a job.
func (s *scheduler) mayPreempt(j *job) bool {
	if !s.isPreemptor(j) {
		return false
	}
	for i := range j.roles {
		if j.roles[i].count[pending] == 0 {
			continue
		}
		p := s.preemptorOf(j, &j.roles[i], sameQueue)
		anyVictims := s.mayHaveVictims(j, p, sameQueue) || s.mayHaveVictims(j, p, sameJob)
		if anyVictims || s.hasRoomAndQuota(j, i) {
			return true
		}
	}
	return false
}

// hasRoomAndQuota is false if preempt is sure to pipeline no pod of a role without victims.
func (s *scheduler) hasRoomAndQuota(j *job, role int) bool {
	return s.roomAtMost(j.firstSet+int32(role), s.root) > 0 && s.isAllocatable(j.queue, &j.roles[role].request)
}

// mayGainByReclaim is false if reclaim is sure to find neither room nor a victim for any pod of a job.
func (s *scheduler) mayGainByReclaim(j *job) bool {
	for i := range j.roles {
		r := &j.roles[i]
		if r.count[pending] == 0 || !s.mayReclaim(j.queue, &r.request) {
			continue
		}
		anyVictims := s.mayHaveVictims(j, s.preemptorOf(j, r, otherQueues), otherQueues)
		if anyVictims || s.roomAtMost(j.firstSet+int32(i), s.root) > 0 {
			return s.isStarving(j)
		}
	}
	return false
}

// reclaim lets starving jobs evict pods of other queues.
func (s *scheduler) reclaim() {
	if len(s.queues) == 1 || !s.anyWaiting(s.mayGainByReclaim) {
		return
	}
	clear(s.buffers.failed)
	if s.fillHeaps(s.waiting, s.isStarving); s.queueHeap.Len() == 0 {
		return
	}
	// Queues without starving jobs, and repeated entries, change the order of a stale heap.
	for _, q := range s.queues {
		if q.enqueued > 0 && q.jobHeap.Len() == 0 {
			s.queueHeap.push(q)
		}
	}
	for s.queueHeap.Len() > 0 {
		q := s.queueHeap.pop()
		if s.isOverused(q) {
			q.jobHeap.reset(nil)
		}
		for q.jobHeap.Len() > 0 {
			j := q.jobHeap.pop()
			s.listPending(j, anyRole)
			if s.evictForJob(j, otherQueues); q.jobHeap.Len() > 0 {
				s.queueHeap.push(q)
			}
		}
	}
}

// evictForJob pipelines pods while a job starves, and rolls back unless the job ends pipelined. It
// reports whether the last pod that it tried keeps a node.
func (s *scheduler) evictForJob(j *job, from scope) (placed bool) {
	s.buffers.visits++
	key, shared := s.attemptOf(j)
	if shared && s.buffers.failed[key] {
		return false
	}
	start, unscored := len(s.journal), len(s.unscored)
	for j.clearFailures(); j.next < len(j.todo) && s.isStarving(j); j.next++ {
		pod := j.todo[j.next]
		r := s.roleOf(pod)
		if placed = !r.failed && s.evictForPod(pod, from); placed {
			j.clearFailures()
		} else if s.v.NominatedNode(pod) < 0 {
			r.failed = true // equal pods fail too, until something changes
		}
	}
	if !s.isPipelined(j) {
		s.discard(start)
		if len(s.unscored) > unscored { // node scores have changed
			clear(s.buffers.failed)
		} else if shared {
			s.buffers.failed[key] = true
		}
		return false
	}
	s.forgetGainers(start)
	return placed
}

// evictForPod pipelines a pod on the first node where victims make room.
func (s *scheduler) evictForPod(pod int32, from scope) bool {
	nodes := s.buffers.nodes.items[:0]
	s.eachPromising(pod, from, func(node int32) bool {
		nodes = append(nodes, candidate{node: node})
		return true
	})
	if len(nodes) == 0 || from == otherQueues { // reclaim does not score nodes
		s.buffers.nodes.items = nodes
		return slices.ContainsFunc(nodes, func(c candidate) bool { return s.evictOn(pod, c.node, from) })
	}
	s.scoreNodes(pod, -1, nodes)
	// The score of a node does not depend on its victims, so the plugins vote only on those tried.
	s.buffers.nodes.adopt(nodes)
	for s.buffers.nodes.Len() > 0 {
		if s.evictOn(pod, s.buffers.nodes.pop().node, from) {
			return true
		}
	}
	return false
}

// eachPromising visits the nodes that may have room or victims for a pod, while visit returns true.
func (s *scheduler) eachPromising(pod int32, from scope, visit func(node int32) bool) {
	j, set, nominated := s.jobOf(pod), s.v.SetOf(pod), s.v.NominatedNode(pod)
	if s.v.Template(j.id).NoPreempt || from == otherQueues && !s.mayReclaim(j.queue, s.request(pod)) ||
		from != otherQueues && nominated >= 0 && !s.v.Unschedulable(nominated) {
		return
	}
	p, voters := s.preemptorOf(j, s.roleOf(pod), from), s.voters(from)
	anyVictims := s.mayHaveVictims(j, p, from)
	roomSuffices := from == otherQueues || s.isAllocatable(j.queue, s.request(pod))
	if !anyVictims && (!roomSuffices || s.roomAtMost(set, s.root) == 0) {
		return
	}
	suits, room, terms := batch.Room(s.v, sim.Empty, set), batch.Room(s.v, sim.Physical, set), s.terms.Filter(set)
	for n, last := batch.Span(s.v, set, 0, int32(len(s.nodes))); n < last; n++ {
		promising := roomSuffices && (room[n] > 0 || s.isUnsettled[n]) ||
			anyVictims && (from == sameJob || s.nodes[n].bounds.allow(voters, p))
		if promising && suits[n] > 0 && !s.v.Unschedulable(n) && terms.Allows(n) && !visit(n) {
			return
		}
	}
}

// mayHaveVictims is false if the plugins are sure to allow no victim for a pod of a job.
func (s *scheduler) mayHaveVictims(j *job, p preemptorBounds, from scope) bool {
	if from != sameJob {
		return s.clusterBounds().allow(s.voters(from), p)
	}
	own := voteBounds{anyElastic: j.pods > j.MinMember, lowestPriority: j.priority, mostLeft: s.shareOf(j),
		queues: p.owners}
	return own.allow(s.voters(from), p)
}

// compareCandidates puts the highest score first, and then the first node.
func compareCandidates(a, b candidate) int {
	if a.score != b.score {
		return cmp.Compare(b.score, a.score)
	}
	return cmp.Compare(a.node, b.node)
}

// evictOn evicts victims until the pod fits and pipelines it, or changes nothing.
func (s *scheduler) evictOn(pod, node int32, from scope) bool {
	start, as := len(s.journal), preempted
	if from == otherQueues {
		as = reclaimed
	}
	victims, enough := s.victimsOn(pod, node, from)
	if !enough {
		return false
	}
	s.orderVictims(victims, pod)
	for !s.v.FitsFutureIdle(s.v.SetOf(pod), node) ||
		as == preempted && !s.isAllocatable(s.jobOf(pod).queue, s.request(pod)) {
		if s.victimHeap.Len() == 0 {
			s.discard(start)
			return false
		}
		victim := s.victimHeap.pop()
		s.tasks.At(victim).preemptor = s.v.JobOf(pod)
		s.decide(victim, as, node)
	}
	if len(s.journal) > start {
		s.tx.NominatePod(pod, node)
	}
	s.decide(pod, pipelined, node)
	return true
}

// victimsOn returns the pods on a node that the plugins allow to evict for a pod, and whether the
// node is worth trying.
func (s *scheduler) victimsOn(pod, node int32, from scope) (victims []int32, enough bool) {
	s.buffers.polls++
	j, candidates := s.jobOf(pod), s.buffers.candidates[:0]
	onlyBestEffort := from != otherQueues && s.roleOf(pod).bestEffort
	for _, p := range s.nodes[node].pods {
		if owner := s.jobOf(p); from.includes(j, owner) && s.tasks.At(p).status == running &&
			!s.roleOf(p).protected && (!onlyBestEffort || s.roleOf(p).bestEffort) {
			candidates = append(candidates, p)
		}
	}
	switch s.buffers.candidates = candidates; {
	case len(candidates) == 0 && from == otherQueues:
		return nil, false
	case len(candidates) > 0:
		victims = s.poll(s.voters(from), pod, candidates)
	}
	idle := s.v.FutureIdle(node)
	for _, p := range victims {
		idle = idle.Plus(*s.request(p))
	}
	return victims, s.request(pod).FitsIn(&idle)
}

func (s *scheduler) voters(from scope) []voterTier {
	if from == otherQueues {
		return s.reclaimable
	}
	return s.preemptable
}

func (sc scope) includes(preemptor, owner *job) bool {
	switch sc {
	case sameJob:
		return owner == preemptor
	case sameQueue:
		return owner != preemptor && owner.queue == preemptor.queue
	}
	return owner.queue != preemptor.queue && owner.queue.spec.reclaimable
}
