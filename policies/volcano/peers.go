package volcano

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/internal/scheduler/classkey"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// peers holds waiting jobs that differ only in age. If the turn of one changes nothing, the next
// ones fail for the same reason until another turn changes something, so allocate skips them.
type peers struct {
	id     int32
	jobs   []*job     // by age
	next   int        // position of the job whose turn comes next
	reason sim.Reason // of the last allocate
	mixed  bool       // the reasons differed, so each job has its own
}

// waitingJobs holds the enqueued jobs that have pending pods.
type waitingJobs struct {
	waiting  []*job // in order of arrival, which shapes the heaps of preempt and reclaim
	arrivals int64
	single   []*job   // those without peers, unordered
	backlog  []*peers // that have jobs
	allPeers []*peers // by id
	peersOf  map[string]*peers
	key      classkey.Key

	allocations int64    // counts the runs of allocate
	skipping    []*peers // that failed since the last turn that changed something
	beforeTurn  job      // a copy that keeps a job's place in the order
}

func compareArrival(a, b *job) int { return int(a.arrival - b.arrival) }

func (s *scheduler) addWaiting(j *job) {
	s.arrivals++
	j.arrival, s.waiting = s.arrivals, append(s.waiting, j)
	s.addSingle(j)
}

func (s *scheduler) removeWaiting(j *job) {
	s.leavePeers(j)
	s.removeSingle(j)
	s.waiting = batch.SetMember(s.waiting, j, false, compareArrival)
}

func (s *scheduler) addSingle(j *job) { j.singleAt, s.single = len(s.single), append(s.single, j) }

func (s *scheduler) removeSingle(j *job) {
	last := s.single[len(s.single)-1]
	s.single[j.singleAt], last.singleAt = last, j.singleAt
	s.single = s.single[:len(s.single)-1]
}

// anyWaiting reports whether a test holds for a waiting job. Peers to which the session has given
// no node are still equal, so one stands for all.
func (s *scheduler) anyWaiting(test func(*job) bool) bool {
	if slices.ContainsFunc(s.single, test) {
		return true
	}
	for _, c := range s.journal {
		if j := s.jobOf(c.pod); j.peers != nil && test(j) {
			return true
		}
	}
	for _, p := range s.backlog {
		unchanged := slices.IndexFunc(p.jobs, func(j *job) bool { return j.allocated[topology.Pods] == 0 })
		if unchanged >= 0 && test(p.jobs[unchanged]) {
			return true
		}
	}
	return false
}

// groupWaiting gives peers to the jobs that have failed before and that the session has not changed.
func (s *scheduler) groupWaiting() {
	for _, c := range s.journal {
		s.leavePeers(s.jobOf(c.pod))
	}
	for _, j := range slices.Backward(s.single) {
		if j.reason == sim.ReasonNone || !s.isInterchangeable(j) {
			continue
		}
		s.removeSingle(j)
		s.tx.Reclassify(j.id)
		p := s.findPeers(j)
		if j.peers, p.jobs = p, batch.SetMember(p.jobs, j, true, compareAge); len(p.jobs) == 1 {
			s.backlog = append(s.backlog, p)
		}
	}
}

// isInterchangeable reports whether the key of findPeers holds all that decides a job's turn.
func (s *scheduler) isInterchangeable(j *job) bool {
	if j.allocated[topology.Pods] > 0 || j.count[pending] != j.pods || j.domain >= 0 ||
		!s.isValid(j) || j.pods > 1 && s.isReady(j) {
		return false
	}
	for i := range j.roles {
		set, n := j.firstSet+int32(i), j.roles[i].count[pending]
		if j.roles[i].bestEffort || n != 0 && n != s.v.Count(set) || s.terms.Filter(set) != nil {
			return false
		}
	}
	for pod, last := s.v.PodsOf(j.id); pod < last; pod++ {
		if s.v.NominatedNode(pod) >= 0 || j.highestTier >= 0 && s.tasks.At(pod).status == absent {
			return false
		}
	}
	return true
}

func (s *scheduler) findPeers(j *job) *peers {
	s.key = s.key[:0]
	s.key.Add32(j.queue.index, j.priority, j.highestTier, j.MinMember)
	s.key.Add(j.MinResources[:]...)
	for i := range j.roles {
		set, name := j.firstSet+int32(i), s.v.Template(j.id).PodSets[i].Name
		s.key.Add32(int32(s.v.Shape(set)), s.v.PinnedNode(set), j.MinTaskMember[i], j.roles[i].count[pending])
		s.key.AddNames(name)
	}
	p := s.peersOf[string(s.key)]
	if p == nil {
		p = &peers{id: int32(len(s.allPeers))}
		s.peersOf[string(s.key)], s.allPeers = p, append(s.allPeers, p)
	}
	return p
}

func (s *scheduler) leavePeers(j *job) {
	p := j.peers
	if p == nil {
		return
	}
	j.reason = s.reasonOf(j)
	if j.peers, p.jobs = nil, batch.SetMember(p.jobs, j, false, compareAge); len(p.jobs) == 0 {
		s.backlog = batch.Remove(s.backlog, p)
	}
	s.addSingle(j)
}

func (s *scheduler) reasonOf(j *job) sim.Reason {
	if p := j.peers; p != nil && !p.mixed && j.turnIn != s.allocations {
		return p.reason
	}
	return j.reason
}

// fail records the reason of a turn that placed nothing.
func (p *peers) fail(why sim.Reason) {
	p.mixed = p.mixed || p.reason != sim.ReasonNone && p.reason != why
	p.reason = why
}

// resumePeers ends the skipping after a turn that changed something. The jobs before it have failed.
func (s *scheduler) resumePeers() {
	for _, p := range s.skipping {
		rest := p.jobs[p.next:]
		p.next += sort.Search(len(rest), func(i int) bool { return s.compareJobs(rest[i], &s.beforeTurn) > 0 })
		s.pushNext(p)
	}
	s.skipping = s.skipping[:0]
}

func (s *scheduler) pushNext(p *peers) {
	if p.next < len(p.jobs) {
		j := p.jobs[p.next]
		j.reason = sim.ReasonShape
		s.listPending(j, anyRole)
		j.queue.jobHeap.push(j)
	}
}

// spreadReasons gives each skipped job of mixed peers the reason of the turn that stood for it.
func (s *scheduler) spreadReasons() {
	for _, p := range s.backlog {
		for i := 1; p.mixed && i < len(p.jobs); i++ {
			if p.jobs[i].turnIn != s.allocations {
				p.jobs[i].reason = p.jobs[i-1].reason
			}
		}
	}
}
