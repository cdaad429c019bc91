package volcano

import (
	"github.com/gangplan/gangplan/internal/verify/probe"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// The engine creates pods when a job is admitted, which here means enqueued. This file corrects what
// a session sees: the pods of a batch Job exist before, and those of a Volcano Job only afterwards.

// podsAtOnce reports whether a job's controller creates pods without waiting for enqueue.
func (c *config) podsAtOnce(j *workloads.Job) bool {
	return c.allPodsAtOnce || j.PodsAtOnce || j.PlainPods
}

// syncPods reads the pods of a job. Pending pods enter their queue's request, enqueued or not.
func (s *scheduler) syncPods(j *job, enqueued bool) {
	atOnce := s.podsAtOnce(s.v.Template(j.id))
	created := atOnce || enqueued && !j.justEnqueued
	beforeAdmission := atOnce && s.v.State(j.id) == sim.Queued
	for pod, last := s.v.PodsOf(j.id); pod < last; pod++ {
		switch state := s.v.PodState(pod); {
		case state == sim.PodPending && created, beforeAdmission && s.isInitial(pod):
			s.setStatus(pod, pending, -1)
		case state == sim.PodPending, state == sim.PodAbsent:
			s.setStatus(pod, absent, -1)
		default:
			s.setStatus(pod, running, s.v.NodeOf(pod))
			s.forgetBounds(s.v.NodeOf(pod))
		}
	}
}

// isInitial reports whether a pod is among those that its job creates first.
func (s *scheduler) isInitial(pod int32) bool {
	set := s.v.SetOf(pod)
	return !s.v.Gated(set) && s.index(pod) < s.v.Count(set)-s.v.Completed(set)
}

// deferPods hides the pods of a newly enqueued job from this session, unless they existed before.
func (s *scheduler) deferPods(j *job) {
	if !s.podsAtOnce(s.v.Template(j.id)) {
		j.justEnqueued = true
		s.deferred = append(s.deferred, j.id)
	}
}

// revealPods requests the session that first sees the pods of the jobs that this one has enqueued.
func (s *scheduler) revealPods() {
	for _, id := range s.deferred {
		if j := s.job(id); j != nil {
			j.justEnqueued = false
			s.markStale(id)
			s.requestSession(s.v.Now())
		}
	}
	s.deferred = s.deferred[:0]
	s.syncJobs()
}

// hasLostAllPods reports whether a PodGroup that ran is Pending again. Completed pods still count.
func (s *scheduler) hasLostAllPods(j *job) bool {
	if !j.Running || s.v.Template(j.id).Completions > 0 {
		return false
	}
	for set, last := s.v.SetsOf(j.id); set < last; set++ {
		if s.v.Completed(set) > 0 {
			return false
		}
	}
	for pod, last := s.v.PodsOf(j.id); pod < last; pod++ {
		if s.v.NodeOf(pod) >= 0 {
			return false
		}
	}
	return true
}

// derivePodGroup does what the Job controller does. The minimum follows a job's smaller last wave.
func (s *scheduler) derivePodGroup(j *job, enqueued bool) {
	g := probe.PodGroup{MinTaskMember: j.MinTaskMember[:0]}
	template := s.v.Template(j.id)
	j.pods, j.laterMembers = 0, 0
	for set, last := s.v.SetsOf(j.id); set < last; set++ {
		n := s.v.MinMember(set)
		g.MinTaskMember, g.MinMember = append(g.MinTaskMember, n), g.MinMember+n
		if r := template.PodSets[set-j.firstSet].Role; r != nil && len(r.After) > 0 {
			j.laterMembers += n
			n = s.v.BarrierPods(set) // the Spark operator, too, includes pods that come later
		}
		if !template.NoMinResources {
			g.MinResources = g.MinResources.Plus(s.v.PodRequest(set).Times(int64(n)))
		}
		if !s.v.Gated(set) {
			j.pods += s.v.Count(set) - s.v.Completed(set)
		}
	}
	g.Running = enqueued && (j.Running || j.count.ready() >= max(1, g.MinMember))
	if s.probe != nil {
		g = s.probe.PodGroup(j.id, g)
	}
	var sum int32
	for _, n := range g.MinTaskMember {
		sum += n
	}
	j.PodGroup, j.roleMinima = g, sum <= g.MinMember
}
