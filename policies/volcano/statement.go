package volcano

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// change is a decision about a pod, with the state to restore if it is rolled back.
type change struct {
	pod       int32
	from, to  placement
	mark      sim.Mark
	nominated int32 // only in releaseHeld
}

// decide gives a pod a new status, in the cache and in the engine's transaction.
func (s *scheduler) decide(pod int32, to status, node int32) {
	t := s.tasks.At(pod)
	s.journal = append(s.journal, change{pod, t.placement, placement{to, node}, s.tx.Savepoint(), -1})
	switch {
	case to == held:
		s.tx.Assume(pod, node)
	case to.evicted():
		s.tx.EvictPodFor(pod, t.preemptor)
		if !t.unscored { // Volcano's nodeorder does not restore the pod after a rollback
			t.unscored, s.unscored = true, append(s.unscored, pod)
			s.adjustScored(node, pod, -1)
		}
	default:
		s.tx.Pipeline(pod, node)
	}
	s.setStatus(pod, to, node)
}

// discard rolls back the decisions from a position in the journal on.
func (s *scheduler) discard(start int) {
	if start < len(s.journal) {
		s.tx.Rollback(s.journal[start].mark)
	}
	for _, c := range slices.Backward(s.journal[start:]) {
		s.setStatus(c.pod, c.from.status, c.from.node)
	}
	s.journal = s.journal[:start]
}

// dispatch marks a job's held pods for binding, from a position in the journal on.
func (s *scheduler) dispatch(j *job, start int) {
	for _, c := range s.journal[start:] {
		if t := s.tasks.At(c.pod); t.status == held && s.jobOf(c.pod) == j {
			s.setStatus(c.pod, binding, t.node)
		}
	}
}

var outcomes = [numStatuses]string{held: "held", pipelined: "pipelined", preempted: "preempt",
	reclaimed: "reclaim"}

// closeSession commits bindings, evictions and nominations, and reports whether there were any.
func (s *scheduler) closeSession() (changed bool) {
	anyHeld := false
	for _, c := range s.journal {
		t := s.tasks.At(c.pod)
		s.markStale(t.job.id)
		s.leavePeers(t.job)
		changed = changed || t.status == binding || t.status.evicted()
		anyHeld = anyHeld || t.status == held
		if t.status.evicted() {
			s.lastEviction = s.v.Now()
		} else if j := s.jobOf(c.pod); t.status == pipelined && s.isPipelined(j) {
			j.reason = sim.ReasonPreemption
		}
		if s.probe != nil && outcomes[t.status] != "" {
			s.probe.Decided(c.pod, t.node, outcomes[t.status])
		}
	}
	if anyHeld {
		s.releaseHeld()
	}
	s.tx.Commit()
	for _, pod := range s.unscored {
		s.tasks.At(pod).unscored = false
		s.adjustScored(s.tasks.At(pod).node, pod, 1)
	}
	s.journal, s.unscored = s.journal[:0], s.unscored[:0]
	s.syncJobs()
	return changed
}

// releaseHeld rebuilds the transaction without the held pods, which Commit would bind.
func (s *scheduler) releaseHeld() {
	for i, c := range s.journal {
		s.journal[i].nominated = s.v.NominatedNode(c.pod)
	}
	s.tx.Rollback(0)
	for _, c := range s.journal {
		switch t := s.tasks.At(c.pod); {
		case t.status == binding && c.to.status == held:
			s.tx.AssumeGPUs(c.pod, t.node, s.v.GPUsOf(c.pod))
		case t.status.evicted():
			s.tx.EvictPodFor(c.pod, t.preemptor)
		case t.status == pipelined:
			s.tx.NominatePod(c.pod, c.nominated)
		}
	}
}
