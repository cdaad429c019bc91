package record

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
)

// leastLoad is the share of its GPUs below which a log is hardly the whole log of a cluster.
const leastLoad = 0.05

// Doubts returns the reasons why the load of a scenario cannot be that of the site, each as a clause. Jobs
// that a user has listed or drawn are meant as they are, and raise one only by a note that stops an answer.
func Doubts(s *scenario.Scenario) (doubts []string) {
	doubts = LoadDoubts(s)
	for _, n := range slices.Concat(s.Assumptions, s.Warnings) {
		isReplaced := n.Code == notice.SyntheticWorkload && s.TraceFormat != "" // by a log that was given later
		isShrunk := s.Record.Match != nil && s.Record.Match.Nodes > s.Nodes()   // after a backtest on the real nodes
		isOtherCluster := n.Code == notice.LogExceedsCluster && !isShrunk
		if n.Weight == notice.StopsAnswer && !isReplaced || isOtherCluster {
			doubts = append(doubts, n.Subject())
		}
	}
	return doubts
}

// LoadDoubts returns those Doubts that no note of the scenario states.
func LoadDoubts(s *scenario.Scenario) (doubts []string) {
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
	load, hasLoad := offered.Load(float64(scenario.InService(c).Total()[topology.GPU]), 0)
	switch {
	case offered.Work.IsZero():
		doubts = append(doubts, "no job of the log uses a GPU")
	case hasLoad && load < leastLoad:
		doubts = append(doubts, fmt.Sprintf("the jobs use only %.1f%% of the GPUs, as they would if the log lacked most jobs or the nodes were another cluster's", 100*load))
	}
	if len(users) == 1 && !users[""] && offered.Jobs > 1 {
		doubts = append(doubts, fmt.Sprintf("all %s are one user's, as they are if the export could not see the others", text.Count(offered.Jobs, "job")))
	}
	return doubts
}

// DoubtSentences is the headline of a command that gives no answer because of some Doubts. withheld names
// the answer, as in "No size is recommended".
func DoubtSentences(withheld string, doubts []string) []string {
	sentences := []string{withheld + ", because this load can hardly be the cluster's: " + doubts[0] + "."}
	for _, doubt := range doubts[1:] {
		sentences = append(sentences, "Also, "+doubt+".")
	}
	return append(sentences, "Check the log and the nodes. If they are right, --accept-load gives the answer.")
}

// Limits is what a scenario knows of the limits of its queues.
type Limits string

// The values of Limits. It is empty if they are given, or if the log has no queues.
const (
	LimitsUnknown Limits = "unknown" // the log names several queues, which the scenario pools
	LimitsGuessed Limits = "guessed" // a backtest has guessed them
)

// LimitsOf returns what a scenario knows of its limits and, unless they are known, a sentence for the headline.
func LimitsOf(s *scenario.Scenario) (Limits, string) {
	if s.Assumptions.Has(notice.GuessedQuotas) {
		return LimitsGuessed, "This answer rests on quotas that were guessed from the log. Does the site have them? " +
			"State its limits with --quotas NAME=GPUS,NAME=GPUS, or say --quotas none."
	}
	g, names := groupsOf(s)
	if s.StatesLimits() || len(s.Record.Changes) > 0 || len(names) == 0 {
		return "", ""
	}
	return LimitsUnknown, fmt.Sprintf("The log names %s (%s), and nobody has given their limits, so they share one pool here. Limits can change this "+
		"answer entirely: state them with --quotas NAME=GPUS,NAME=GPUS, or say --quotas none.", text.Count(len(names), g.kind), text.Few(names, 3))
}

// Short returns the sentence of LimitsOf for a brief, or none if the limits are known.
func (l Limits) Short() []string {
	switch l {
	case LimitsGuessed:
		return []string{"This rests on quotas that were guessed from the log. State the real ones with --quotas NAME=GPUS, or say --quotas none."}
	case LimitsUnknown:
		return []string{"The limits of the log's queues are unknown, and can change this entirely. State them with --quotas NAME=GPUS, or say --quotas none."}
	}
	return nil
}

// Covers selects the notes that a brief with the match and the Limits need not repeat. judgedStart says
// that a record, or the command itself, has judged an empty start.
func Covers(judgedStart bool) func(notice.Note) bool {
	codes := []notice.Code{notice.GuessedQuotas, notice.QueuesPooled, notice.UncorrectedWaits}
	if judgedStart {
		codes = append(codes, notice.LateWork)
	}
	return func(n notice.Note) bool { return slices.Contains(codes, n.Code) }
}

// CoversDoubts selects the notes that DoubtSentences state.
func CoversDoubts(n notice.Note) bool {
	return n.Weight == notice.StopsAnswer || n.Code == notice.LogExceedsCluster
}
