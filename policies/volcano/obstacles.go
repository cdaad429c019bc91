package volcano

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Obstacles names the limit that holds a job, the HyperNode that it lacks, and the first rule that spares a holder with
// a lower priority or beyond its queue's share. It reads the state that the last session has left.
func (s *scheduler) Obstacles(v sim.View, id int32) (found []obstacle.Obstacle) {
	j := s.job(id)
	if j == nil || s.nextSession != sim.Never || len(s.stale) > 0 || s.awaitsVictims(j) {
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
	found = append(found, s.lackedHyperNode(j)...)
	if holder, rule := s.sparedHolder(j, pod); holder != nil {
		found = append(found, holders.Spared(v, holder.id, id, rule))
	}
	return found
}

// awaitsVictims reports whether a job is pipelined, and may start once pods have terminated. The action reclaim ignores
// the topology, and so pipelines a job in every session on free nodes that allocate never gives it.
func (s *scheduler) awaitsVictims(j *job) bool {
	anyTerminates := false
	s.v.EachTerminating(func(*sim.TerminatingPod) { anyTerminates = true })
	return s.reasonOf(j) == sim.ReasonPreemption && (anyTerminates || !hasTopology(j))
}

// gangOf returns the pods that a job lacks for its minimum.
func (s *scheduler) gangOf(j *job) holders.Gang {
	gang := holders.Gang{Job: j.id, Level: -1, Pods: func(set int32) int32 {
		i := set - j.firstSet
		return max(0, j.MinTaskMember[i]-j.roles[i].ready())
	}}
	if hasTopology(j) {
		gang.Level = s.v.Cluster().HostLevel() - j.highestTier
	}
	return gang
}

// lackedHyperNode follows allocateSubgroup, in which the first HyperNode of a job needs the sum of the requests of all
// its pods, and nodes for its minimum.
func (s *scheduler) lackedHyperNode(j *job) []obstacle.Obstacle {
	spelling := holders.Spelling{
		Field:   "networkTopology.highestTierAllowed",
		Value:   func(level int32) string { return strconv.Itoa(int(s.v.Cluster().HostLevel() - level)) },
		Relaxed: obstacle.Change{Field: "networkTopology.mode", Value: "soft"},
	}
	minimum := s.gangOf(j)
	if j.highestTier <= 0 || j.domain >= 0 {
		return minimum.LacksDomain(s.v, spelling)
	}

	var sum topology.Resources
	for _, r := range j.roles {
		sum = sum.Plus(r.request.Times(int64(r.count[pending])))
	}
	first, last := s.below(s.root, j.highestTier)
	hasSumNow := slices.ContainsFunc(s.hyperNodes[first:last], func(h hyperNode) bool { return sum.FitsIn(&h.idleAtOpen) })
	hasSumEver := slices.ContainsFunc(s.hyperNodes[first:last], func(h hyperNode) bool { return sum.FitsIn(&h.capacity) })

	if !hasSumNow {
		all := minimum
		all.Pods = func(set int32) int32 { return j.roles[set-j.firstSet].count[pending] }
		found := all.LacksDomain(s.v, spelling)
		if saysNeverWrongly := found != nil && found[0].Domain.IsTooSmall && hasSumEver; !saysNeverWrongly {
			return found
		}
	}
	return minimum.LacksDomain(s.v, spelling)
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
		return s.atCeiling(full, j.MinResources, committed)
	}
	if j.class != nil {
		return s.overcommitted(j)
	}

	need := s.missing(j)
	if s.isAllocatable(q, &need) {
		return s.overused(q, need)
	}
	if full := q.fullyAllocated(&need); full != nil {
		return s.atCeiling(full, need, allocated)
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

	ofOthers := lists.Filter(inTheWay, func(h *job) bool { return h.queue != j.queue && mayGainFromOthers })
	for _, candidates := range [][]*job{
		lists.Filter(inTheWay, func(h *job) bool { return h.queue == j.queue && h.priority < j.priority }),
		lists.Filter(ofOthers, func(h *job) bool { return s.sharing != "" && s.mayDonate(h.queue) }),
		lists.Filter(ofOthers, func(h *job) bool { return h.priority < j.priority }),
	} {
		for _, holder := range candidates {
			if rule := s.spares(holder, pod, scopeOf(j, holder)); rule.Rule != obstacle.Unexplained {
				return holder, rule
			}
		}
		if len(candidates) > 0 {
			return candidates[0], obstacle.Obstacle{Rule: s.shortfall(j, pod)}
		}
	}
	return nil, obstacle.Obstacle{}
}

func scopeOf(j, holder *job) scope {
	if holder.queue == j.queue {
		return sameQueue
	}
	return otherQueues
}

// shortfall tests whether the jobs that no rule spares free enough of the queue's limit, and of the nodes.
func (s *scheduler) shortfall(j *job, pod int32) obstacle.Rule {
	isVictim := map[int32]bool{}
	need := s.missing(j)
	for _, id := range s.v.Active() {
		holder := s.job(id)
		isVictim[id] = holder != j && s.spares(holder, pod, scopeOf(j, holder)).Rule == obstacle.Unexplained
		if isVictim[id] {
			for r := range need {
				need[r] = max(0, need[r]-holder.allocated[r])
			}
		}
	}

	if !s.isAllocatable(j.queue, &need) {
		return obstacle.TooFewVictims
	}
	return s.gangOf(j).Shortfall(s.v, func(id int32) bool { return isVictim[id] })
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
	case from == sameQueue && hasTopology(j):
		const field = "networkTopology"
		change := s.gangOf(j).Resubmit(s.v, obstacle.Change{Field: field}, workloads.TopologyUnconstrained, "")
		return obstacle.Obstacle{Rule: obstacle.SkipsTopology, Object: obstacle.OwnSpec, Field: field, Change: change}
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
	return obstacle.Obstacle{Rule: obstacle.Unexplained}
}
