package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim/quota"
)

// adaptNoteOnPriorities fits the note that a log's priorities evict nothing to the queues and the policies. That is a rule of
// the pods, whereas Kueue and Slurm preempt by settings of their own.
func (s *Scenario) adaptNoteOnPriorities() {
	at := slices.IndexFunc(s.Assumptions, func(n notice.Note) bool { return n.Code == workload.PrioritiesOrder })
	if at < 0 {
		return
	}

	kueuePreempts := slices.ContainsFunc(s.Config.Queues, func(q quota.Queue) bool { return q.Preemption != quota.Preemption{} })
	slurmPreempts := s.Config.Slurm != nil && s.Config.Slurm.Preemption.Type != slurmsite.PreemptNone
	if kueuePreempts || slurmPreempts {
		s.Assumptions = s.Assumptions.Without(workload.PrioritiesOrder)
		return
	}

	remedy := "preemption.withinClusterQueue: LowerPriority in the scenario's queues lets them"
	lacksKueue := func(c PolicyChoice) bool { return c.Root() != "gang" && c.Root() != "gang-topology" }
	if slices.ContainsFunc(s.Policies, lacksKueue) {
		remedy = "--set workload.trace.priorities=preempt lets them"
	}
	s.Assumptions = slices.Clone(s.Assumptions) // copies of the scenario share them
	s.Assumptions[at] = s.Assumptions[at].WithRemedy("; ", "%s", remedy)
}
