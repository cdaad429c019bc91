package volcano

import (
	"slices"

	"github.com/gangplan/gangplan/internal/verify/probe"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// status is a pod's state. Only the first three outlast a session.
type status uint8

const (
	absent status = iota // not created yet, or terminating
	pending
	running
	held    // has idle resources, while its gang is not ready
	binding // has idle resources, and is bound when the session closes
	pipelined
	preempted
	reclaimed
	numStatuses
)

func (s status) allocated() bool { return running <= s && s <= pipelined }
func (s status) evicted() bool   { return s >= preempted }
func (s status) bound() bool     { return s == running || s.evicted() }

type placement struct {
	status status
	node   int32
}

type task struct {
	placement
	job       *job
	role      *role
	preemptor int32 // the job for which it was last chosen as a victim
	unscored  bool  // evicted in this session, even if that was rolled back
}

// counts holds the pods in each status but absent.
type counts [numStatuses]int32

func (c *counts) ready() int32 { return c[running] + c[held] + c[binding] }
func (c *counts) bound() int32 { return c[running] + c[preempted] + c[reclaimed] }

// role is a PodSet: a task of a Volcano Job.
type role struct {
	request    topology.Resources
	count      counts
	bestEffort bool
	protected  bool // its pods are not preemptable
	failed     bool // one of its pods fitted on no node

	share   float64 // see shareWithPod
	shareIn int64   // like job.shareIn
}

type job struct {
	probe.PodGroup
	id, firstSet    int32
	priority        int32
	created, serial int64
	queue           *queue
	class           *class // non-nil in the phase Pending
	roles           []role
	roleMinima      bool // MinTaskMember applies, because its sum is within MinMember
	critical        bool // conformance protects its pods
	justEnqueued    bool // in this session, which therefore sees none of its pods
	pods            int32
	laterMembers    int32 // of MinMember: pods that depend on others, which a real minMember leaves out
	count           counts
	allocated       topology.Resources
	share           float64 // see shareOf
	shareIn         int64   // the value of scheduler.totals for which share holds, or 0
	listedIn        int64   // the last value of sharesLeft.listing that counted it

	highestTier int32 // -1 without a network topology
	domain      int32 // the HyperNode that has its pods, or -1

	todo   []int32    // pods for the current action, in order
	next   int        // position in todo
	reason sim.Reason // see reasonOf
	turnIn int64      // the last allocate in which it had a turn

	// Its place in waitingJobs.
	arrival  int64
	peers    *peers
	singleAt int

	registration
}

func (s *scheduler) jobOf(pod int32) *job { return s.tasks.At(pod).job }

func (s *scheduler) request(pod int32) *topology.Resources { return &s.roleOf(pod).request }

func (s *scheduler) roleOf(pod int32) *role { return s.tasks.At(pod).role }

// job returns nil before and after a job's life.
func (s *scheduler) job(id int32) *job {
	if !s.jobs.Has(id) {
		return nil
	}
	return s.jobs.At(id)
}

func (s *scheduler) markStale(id int32) {
	if !s.isStale[id] {
		s.isStale[id], s.stale = true, append(s.stale, id)
	}
}

func (s *scheduler) syncJobs() {
	for _, id := range s.stale {
		s.isStale[id] = false
		s.syncJob(id)
	}
	s.stale = s.stale[:0]
}

// syncJob reads a job and its pods from the engine.
func (s *scheduler) syncJob(id int32) {
	j, state := s.job(id), s.v.State(id)
	live := state == sim.Queued || state == sim.Admitted
	wasPending := j != nil && j.class != nil
	switch {
	case j != nil:
		s.withdraw(j)
		s.forgetSharesLeft(j)
	case live:
		j = s.newJob(id)
	default:
		return
	}
	if !live {
		for pod, last := s.v.PodsOf(id); pod < last; pod++ {
			s.setStatus(pod, absent, -1)
			s.tasks.Release(pod)
		}
		s.jobs.Release(id)
		return
	}
	j.created = s.v.QueueTime(id) // a job that restarts gets a new PodGroup
	enqueued := state == sim.Admitted && !wasPending && (s.probe != nil || !s.hasLostAllPods(j))
	s.syncPods(j, enqueued)
	s.forgetSharesLeft(j)
	s.derivePodGroup(j, enqueued)
	s.syncDomain(j)
	if j.count[pending] == 0 || !enqueued {
		j.reason = sim.ReasonNone
	}
	s.register(j, enqueued)
}

func (s *scheduler) newJob(id int32) *job {
	j := s.jobs.Take(id)
	first, last := s.v.SetsOf(id)
	*j = job{id: id, firstSet: first, priority: s.v.Template(id).PriorityOfPods(),
		critical: isCritical(s.v.Template(id)), serial: s.v.Serial(id),
		queue: s.queues[s.v.Queue(id)], highestTier: s.highestTier(id), domain: -1,
		roles: j.roles[:0], todo: j.todo, PodGroup: probe.PodGroup{MinTaskMember: j.MinTaskMember}}
	for set := first; set < last; set++ {
		empty := *s.v.PodRequest(set) == topology.Resources{topology.Pods: 1}
		j.roles = append(j.roles, role{request: *s.v.PodRequest(set),
			bestEffort: empty && s.v.Extended(set) == nil,
			protected:  s.v.Template(id).PodSets[set-first].NotPreemptable})
	}
	for pod, end := s.v.PodsOf(id); pod < end; pod++ {
		*s.tasks.Take(pod) = task{job: j, role: &j.roles[s.v.SetOf(pod)-first]}
	}
	return j
}

// setStatus is the only place that changes a pod's status and the totals that follow from it.
func (s *scheduler) setStatus(pod int32, to status, node int32) {
	t := s.tasks.At(pod)
	if t.status == to && t.node == node {
		return
	}
	if t.status.bound() != to.bound() || t.node != node {
		if t.status.bound() {
			s.nodes[t.node].pods = batch.Remove(s.nodes[t.node].pods, pod)
			s.forgetBounds(t.node)
		}
		if to.bound() {
			s.nodes[node].pods = append(s.nodes[node].pods, pod)
		}
	}
	s.countPod(pod, -1)
	t.status, t.node = to, node
	s.countPod(pod, 1)
}

func (s *scheduler) countPod(pod, sign int32) {
	t := s.tasks.At(pod)
	if t.status == absent {
		return
	}
	j, r := s.jobOf(pod), s.request(pod).Times(int64(sign))
	j.count[t.status] += sign
	s.roleOf(pod).count[t.status] += sign
	j.queue.request = j.queue.request.Plus(r)
	if t.status.allocated() {
		s.terms.Count(s.v.SetOf(pod), t.node, sign)
		j.forgetShares()
		j.allocated = j.allocated.Plus(r)
		for q := j.queue; q != nil; q = q.parent {
			q.allocated = q.allocated.Plus(r)
		}
	}
	if t.status == pipelined {
		s.adjustScored(t.node, pod, int64(sign))
		s.addUsed(t.node, r)
	} else if t.status.evicted() {
		s.addUsed(t.node, r.Times(-1))
	}
}

func (j *job) forgetShares() {
	j.shareIn = 0
	for i := range j.roles {
		j.roles[i].shareIn = 0
	}
}

// ready counts pending best-effort pods too, because backfill places them later.
func (r *role) ready() int32 {
	if r.bestEffort {
		return r.count.ready() + r.count[pending]
	}
	return r.count.ready()
}

func (r *role) pipelined() int32 { return r.ready() + r.count[pipelined] }
func (r *role) valid() int32     { return r.count.ready() + r.count[pipelined] + r.count[pending] }

// reaches reports whether a count of pods reaches MinMember and, if asked, each role's minimum.
func (j *job) reaches(count func(*role) int32, byRole bool) bool {
	var sum int32
	for i := range j.roles {
		n := count(&j.roles[i])
		if sum += n; byRole && n < j.MinTaskMember[i] {
			return false
		}
	}
	return sum >= j.MinMember
}

func (s *scheduler) isValid(j *job) bool { return !s.gang || j.reaches((*role).valid, j.roleMinima) }

func (s *scheduler) isReady(j *job) bool {
	return !s.gangReady || j.reaches((*role).ready, j.roleMinima)
}

func (s *scheduler) isPipelined(j *job) bool {
	return !s.gangPipelined || j.reaches((*role).pipelined, j.roleMinima)
}

func (s *scheduler) isStarving(j *job) bool {
	has := j.count.ready() + j.count[pipelined]
	if slices.Contains(s.starvingVoters, "gang") {
		return has < j.MinMember
	}
	return s.starvingVoters != nil && has < j.pods
}

// listPending fills a job's todo with its pending pods of the roles that keep accepts.
func (s *scheduler) listPending(j *job, keep func(*role) bool) {
	j.todo, j.next = j.todo[:0], 0
	for pod, last := s.v.PodsOf(j.id); pod < last; pod++ {
		if s.tasks.At(pod).status == pending && keep(s.roleOf(pod)) {
			j.todo = append(j.todo, pod)
		}
	}
	if len(j.roles) > 1 {
		slices.SortStableFunc(j.todo, s.comparePods)
	}
	j.clearFailures()
}

func (j *job) clearFailures() {
	for i := range j.roles {
		j.roles[i].failed = false
	}
}
