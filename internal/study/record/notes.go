package record

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
)

// leastLoad is the share of its GPUs below which a log is hardly the whole log of a cluster.
const leastLoad = 0.05

// RootDoubts have a remedy of their own, and the other Doubts may follow from them.
var RootDoubts = []notice.Code{notice.OtherScheduler, notice.AssumedUnit, notice.HopelessTimeout, notice.NamespaceQueues, notice.UnplacedQuotas}

// Doubts returns the reasons why the load of a scenario cannot be that of the site, each as a clause. Jobs
// that a user has listed or drawn are meant as they are, and raise one only by a note that stops an answer.
func Doubts(s *scenario.Scenario) notice.List {
	doubts := LoadNotes(s)
	for _, n := range slices.Concat(s.Assumptions, s.Warnings) {
		isReplaced := n.Code == notice.SyntheticWorkload && s.TraceFormat != "" // by a log that was given later
		isShrunk := s.Record.Match != nil && s.Record.Match.Nodes > s.Nodes()   // after a backtest on the real nodes
		isOtherCluster := n.Code == notice.LogExceedsCluster && !isShrunk
		isOnLoad := n.Weight == notice.StopsAnswer && n.Code != notice.UnroutedJobs // which leads the answer instead
		if isOnLoad && !isReplaced || isOtherCluster {
			doubts.Add(n.Weighing(notice.StopsAnswer))
		}
	}
	return doubts
}

// OpenDoubts returns the Doubts that keep a command from answering. A user can accept the load, but no hopeless timeout and
// no scheduler that is not simulated.
func OpenDoubts(s *scenario.Scenario, acceptsLoad bool) notice.List {
	if acceptsLoad {
		return s.Assumptions.Only(notice.OtherScheduler, notice.HopelessTimeout)
	}
	return Doubts(s)
}

// LoadNotes returns those Doubts that no note of the scenario states.
func LoadNotes(s *scenario.Scenario) (notes notice.List) {
	if s.TraceFormat == "" {
		return nil
	}
	c := s.Config
	var offered demand.Offered
	users := map[string]bool{}
	for j := range c.NumJobs() {
		job := c.Job(j)
		if isAfterLog := s.LogEnd > 0 && job.Submit > s.LogEnd; !job.Carried && !isAfterLog {
			offered.Add(demand.JobOf(&job))
			users[job.User] = true
		}
	}
	add := func(format string, args ...any) {
		notes.Add(notice.Doubt(notice.DoubtfulLoad, format, args...).Weighing(notice.StopsAnswer))
	}
	load, hasLoad := offered.Load(float64(scenario.InService(c).Total()[topology.GPU]), 0)
	switch {
	case offered.Work.IsZero():
		add("no job of the log uses a GPU")
	case hasLoad && load < leastLoad:
		add("the jobs use only %.1f%% of the GPUs, as they would if the log lacked most jobs or the nodes were another cluster's", 100*load)
	}
	if len(users) == 1 && !users[""] && offered.Jobs > 1 {
		add("all %s are one user's, as they are if the export could not see the others", text.Count(offered.Jobs, "job"))
	}
	return notes
}

// Limits is what a scenario knows of the limits of its queues.
type Limits string

// The values of Limits. It is empty if they are given, or if the log has no queues.
const (
	LimitsUnknown Limits = "unknown" // the log names several queues, which the scenario pools
	LimitsGuessed Limits = "guessed" // a backtest has guessed them
)

// LimitsOf returns what a scenario knows of its limits and, unless they are known, a note.
func LimitsOf(s *scenario.Scenario) (Limits, notice.List) {
	const flag, shortFlag = "with --quotas NAME=GPUS,NAME=GPUS, or say --quotas none", "with --quotas NAME=GPUS, or say --quotas none."
	if s.Assumptions.Has(notice.GuessedQuotas) {
		n := notice.Doubt(notice.GuessedQuotas, "This answer rests on quotas that were guessed from the log.").
			WithRemedy(". ", "Does the site have them? State its limits "+flag).
			WithShort("This answer rests on quotas that gangplan guessed from the log. State the real quotas " + shortFlag)
		return LimitsGuessed, notice.List{n}
	}
	g, names := groupsOf(s)
	statesUserLimits := s.Parsed().UserLimits != nil && !s.Parsed().Facts.Has(notice.FactUserLimits) // whoever states those would state any quotas too
	if s.StatesLimits() || statesUserLimits || len(s.Record.Changes) > 0 || len(names) == 0 {
		return "", nil
	}
	n := notice.Doubt(notice.QueuesPooled, "The log names %s (%s), and you have not given their limits, so they share one pool here. "+
		"Limits can change this answer entirely.", text.Count(len(names), g.kind), text.Few(names, 3)).
		WithRemedy(": ", "state them "+flag).
		WithShort("The limits of the log's queues are unknown, and can change this answer entirely. State those limits " + shortFlag)
	return LimitsUnknown, notice.List{n}
}

// Findings is notice.Collect for a command that has compared its scenario with the record and has asked LimitsOf.
// That settles some notes of the scenario.
func Findings(own, assumptions, warnings notice.List) notice.Findings {
	settled := []notice.Code{notice.GuessedQuotas, notice.QueuesPooled, notice.UncorrectedWaits}
	minor := []notice.Code{notice.Untried, notice.HasFairShare, Fair.Code(), notice.Chance}
	return notice.Collect(own.Without(minor...), own.Only(minor...), assumptions.Without(settled...), warnings.Without(settled...))
}
