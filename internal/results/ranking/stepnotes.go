package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Notes returns what qualifies the setup of the headline.
func (s *Steps) Notes() notice.List {
	first, proposed := s.All[0], s.Recommended
	notes := append(s.loopNotes(), MinorVerdicts([]*Candidate{proposed}).Without(FailedByPreemption)...)
	notes.Add(PreemptionFailureNotes(s.ownRows())...)
	if s.hidesOverload() && !notes.Has(notice.Overloaded) {
		notes.Add(notice.Doubt(notice.Overloaded, "The cluster is overloaded: many jobs were still pending when the log ended. They are left out, so real delays are longer."))
	}
	notes.Add(HoldNotes(lists.Distinct([]*Candidate{first, proposed}), first)...)

	notes.Add(s.LossNotes()...)
	notes.Add(s.siteNotes()...)
	notes.Add(BlockingNotes(first, proposed)...)
	notes.Add(notice.Each(needsCohort, notice.MayChange, s.topologyNeedsCohort(s.Rows()))...)
	notes.Add(DeclinedNotes(s.Recommendation)...)
	if len(proposed.Runs) == 1 && proposed.Runs[0].RanOnce() {
		notes.Add(notice.Warning(notice.Chance, OneReplay))
	}
	return notes
}

// LossNotes names the groups that lose by the recommended row. Only the site can weigh that, so no screen leaves it out.
func (s *Steps) LossNotes() notice.List {
	losses := LossesWithUsers(s.Recommended, s.All[0])
	if s.Recommended == s.All[0] || len(losses) == 0 {
		return nil
	}
	return notice.List{notice.Doubt(notice.GroupsLose, "With the changes, %s.", shortLosses(losses))}
}

// MinorVerdicts is RunNotes that keeps the verdicts out of the headline if every job ends, since the delays then show their cost.
func MinorVerdicts(all []*Candidate) notice.List {
	notes := RunNotes(all)
	allEnd := !slices.ContainsFunc(all, func(c *Candidate) bool { return c.mostUndoneJobs() > 0 || c.verdict(deadlock) != nil })
	for i, n := range notes {
		if allEnd && n.Code == notice.EngineVerdict {
			notes[i] = n.Weighing(notice.MayChange)
		}
	}
	return notes
}

const needsCohort notice.Code = "needs-cohort"

// topologyNeedsCohort keeps a reader from ruling out Kueue's topology for the jobs that it leaves waiting. Kueue retries
// a job only after a release in its own cohort, so queues that share nodes need one.
func (s *Steps) topologyNeedsCohort(rows []*Candidate) string {
	leavesMore := func(row *Candidate) bool {
		isKueuesTopology := row.Step() == metrics.TopologyStep && row.isKueue() || s.isOtherScheduler(row) && row.Label() == "gang-topology"
		return isKueuesTopology && row.mostUndoneJobs() > s.All[0].mostUndoneJobs()
	}
	if !s.Facts().HasQuotas || s.lendsQuotas() || !slices.ContainsFunc(rows, leavesMore) {
		return ""
	}
	return "With Kueue's topology-aware placement, some jobs never start unless the teams can also borrow each other's quota."
}

// BlockedGangs is the code of BlockingNotes.
const BlockedGangs notice.Code = "blocked-gangs"

// BlockingNotes names the gangs that an operator has to separate, since the delays assume that one does. recommended may be today.
func BlockingNotes(today, recommended *Candidate) notice.List {
	switch {
	case recommended.Interventions() > 0:
		return notice.List{notice.Doubt(BlockedGangs, "In the recommended setup, %s, and an admin has to step in.", recommended.Blocking())}
	case today.Interventions() > 0:
		return notice.List{notice.Warning(BlockedGangs, "Without the changes, %s.", today.Blocking())}
	}
	return nil
}

// siteNotes says where the site may be unlike the first step.
func (s *Steps) siteNotes() (notes notice.List) {
	facts := s.Facts()
	if facts.IsShortLog && s.NeedsChange() {
		notes.Add(ShortLogNote())
	}
	if facts.HardlyWaited {
		notes.Add(notice.Doubt(notice.MayPack, "The logged jobs hardly waited, so your scheduler may already pack pods onto the fullest nodes."))
	}
	if facts.PoolsQueues {
		notes.Add(notice.QueuesWithoutQuotas())
	}
	if facts.HasFairShare {
		notes.Add(notice.Warning(notice.HasFairShare, notice.FairShareSeemsOn))
	}
	return notes
}

// Blocking is a clause on a candidate with Interventions.
func (c *Candidate) Blocking() string {
	counts := observations(metrics.Interventions, c.Runs...)
	affected := len(lists.Filter(counts, func(n float64) bool { return n > 0 }))
	if affected < len(counts) {
		return fmt.Sprintf("partly started jobs block each other in %d of %d replays", affected, len(counts))
	}
	if c.Interventions() == 1 {
		return "partly started jobs block each other once"
	}
	return "partly started jobs block each other " + text.Count(c.Interventions(), "time")
}
