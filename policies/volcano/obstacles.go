package volcano

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Obstacles names the limit that holds a job, and the first rule that spares a holder with a lower priority or beyond
// its queue's share. It reads the state that the last session has left.
func (s *scheduler) Obstacles(v sim.View, id int32) (found []obstacle.Obstacle) {
	j := s.job(id)
	if j == nil || s.nextSession != sim.Never || len(s.stale) > 0 || s.reasonOf(j) == sim.ReasonPreemption {
		return nil
	}
	if s.sharing != "" && !j.queue.takesJobs() {
		return []obstacle.Obstacle{closed(j.queue)}
	}
	pod := s.firstWithoutNode(j)
	if pod < 0 {
		return nil
	}

	if limit, binds := s.bindingLimit(j); binds {
		found = append(found, limit)
	}
	if holder, rule := s.sparedHolder(j, pod); holder != nil {
		found = append(found, holders.Spared(v, holder.id, id, rule))
	}
	return found
}

// firstWithoutNode returns a pod that a job lacks, one with GPUs if there is any, or -1.
func (s *scheduler) firstWithoutNode(j *job) int32 {
	first := int32(-1)
	for pod, last := s.v.PodsOf(j.id); pod < last; pod++ {
		lacks := s.tasks.At(pod).status == pending || j.class != nil
		if lacks && (first < 0 || s.request(pod)[topology.GPU] > s.request(first)[topology.GPU]) {
			first = pod
		}
	}
	return first
}

// bindingLimit applies the tests of enqueue to a job in the phase Pending, and those of allocate to any other.
func (s *scheduler) bindingLimit(j *job) (limit obstacle.Obstacle, binds bool) {
	q := j.queue
	if j.class != nil && j.class.overQuota {
		full := q.fullyCommitted(&j.MinResources)
		return s.atCeiling(full, j.MinResources, func(q *queue) topology.Resources { return q.committed })
	}
	if j.class != nil {
		return s.overcommitted(j)
	}

	need := s.missing(j)
	if s.isAllocatable(q, &need) {
		return s.overused(q, need)
	}
	if full := q.fullyAllocated(&need); full != nil {
		return s.atCeiling(full, need, func(q *queue) topology.Resources { return q.allocated })
	}
	r, _ := holders.Lacking(need, func(alone *topology.Resources) bool { return s.hasQuota(q, alone) })
	return s.atShare(q, r, need[r]), true
}

// missing returns the requests of the pods that a job lacks for its minimum.
func (s *scheduler) missing(j *job) (need topology.Resources) {
	for i := range j.roles {
		r := &j.roles[i]
		need = need.Plus(r.request.Times(int64(max(0, j.MinTaskMember[i]-r.ready()))))
	}
	return need
}

func (s *scheduler) overused(q *queue, need topology.Resources) (obstacle.Obstacle, bool) {
	if !s.isOverused(q) || need[topology.GPU] == 0 {
		return obstacle.Obstacle{}, false
	}
	return s.atShare(q, topology.GPU, need[topology.GPU]), true
}

// sparedHolder prefers a holder in the job's own queue, which preempt could evict, to one that reclaim could.
func (s *scheduler) sparedHolder(j *job, pod int32) (*job, obstacle.Obstacle) {
	inTheWay := lists.Map(holders.Of(s.v, s.v.SetOf(pod)), s.job)
	need := s.missing(j)
	mayGainFromOthers := j.queue.fullyAllocated(&need) != j.queue && s.roomAtMost(s.v.SetOf(pod), s.root) < int64(j.MinMember)

	for _, holder := range inTheWay {
		if holder.queue == j.queue && holder.priority < j.priority {
			return holder, s.spares(holder, pod, sameQueue)
		}
	}
	for _, holder := range inTheWay {
		if holder.queue != j.queue && mayGainFromOthers && s.sharing != "" && s.mayDonate(holder.queue) {
			return holder, s.spares(holder, pod, otherQueues)
		}
	}
	for _, holder := range inTheWay {
		if holder.queue != j.queue && mayGainFromOthers && holder.priority < j.priority {
			return holder, s.spares(holder, pod, otherQueues)
		}
	}
	return nil, obstacle.Obstacle{}
}

// spares applies the tests of preempt or reclaim to one holder, in their order.
func (s *scheduler) spares(holder *job, pod int32, from scope) obstacle.Obstacle {
	j, action := s.jobOf(pod), "preempt"
	if from == otherQueues {
		action = "reclaim"
	}
	var candidates []int32
	for p, last := s.v.PodsOf(holder.id); p < last; p++ {
		if s.tasks.At(p).status == running && !s.roleOf(p).protected {
			candidates = append(candidates, p)
		}
	}
	need := s.missing(j)

	switch {
	case s.v.Template(j.id).NoPreempt:
		return holders.NeverPreempts()
	case from == otherQueues && s.sharing != "" && !s.mayDonate(holder.queue): // no other change could help
		return s.holderWithin(holder.queue)
	case !slices.Contains(s.actions, action):
		return s.noAction(action)
	case j.class != nil:
		return s.notEnqueued(j)
	case from == otherQueues && !s.mayReclaim(j.queue, &need):
		return s.beyondShare(j.queue, need)
	case !from.includes(j, holder):
		return notReclaimable(holder.queue)
	case candidates == nil:
		return obstacle.Obstacle{Rule: obstacle.Forbidden, Object: "its pods", Field: "volcano.sh/preemptable", Value: "false"}
	}

	// A later tier may allow some of the pods. The job waits all the same, so the first refusal is what counts.
	for _, allowed := range []int{1, len(candidates)} {
		for _, tier := range s.voters(from) {
			for _, plugin := range tier.plugins {
				if len(s.vote(plugin, pod, candidates)) < allowed {
					return s.veto(plugin, holder, from)
				}
			}
		}
	}
	return obstacle.Obstacle{Rule: obstacle.TooFewVictims}
}
