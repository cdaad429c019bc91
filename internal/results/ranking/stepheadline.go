package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Headline gives the recommendation, unless a concern comes first. For a log whose scheduler is unknown, it gives a second one.
func (s *Steps) Headline() []string {
	if s.concern() != noConcern {
		return []string{s.sentence(s.concernClause())}
	}
	return append([]string{s.sentence(Recommend(s.Recommendation))}, s.UnderBatch()...)
}

// UnderBatch is a sentence with the recommendation for BatchScheduler, if the answer DependsOnScheduler.
func (s *Steps) UnderBatch() []string {
	if !s.DependsOnScheduler() || s.facts().OfAssumed == nil {
		return nil
	}
	return []string{"If you run " + BatchScheduler + ", " + Recommend(s.facts().OfAssumed) + "."}
}

func (s *Steps) sentence(clause string) string { return text.Sentence(s.withConditions(clause)) }

// withConditions completes a clause that holds for the scheduler and the queues of the first step.
func (s *Steps) withConditions(clause string) string {
	var conditions []string
	switch {
	case s.MissedWaiting().LeadingOrRest() != nil && !s.MissedWaiting().InOrder: // the log shows that under any scheduler
		return clause
	case s.IsConditional():
		conditions = append(conditions, "you run "+s.All[0].Name)
	}
	if s.needsOnePool() {
		conditions = append(conditions, "the queues share one pool")
	}
	if conditions == nil {
		return clause
	}
	return "if " + text.List(conditions) + ", " + clause
}

// needsOnePool reports whether the headline would be wrong if the queues of the log have quotas.
func (s *Steps) needsOnePool() bool {
	return s.facts().PoolsQueues && s.concern() != missedWaits && (s.concern() != noConcern || !s.NeedsChange())
}

// Reasons follow the Headline. They say what else would help, and why jobs still wait.
func (s *Steps) Reasons() []string {
	var reasons []string
	if s.concern() != noConcern {
		reasons = append(reasons, InReplay(s.Recommendation))
	}
	reasons = append(reasons, s.price(), s.blocking(), s.onMoreNodes(), s.FasterScheduler(), s.topologyNeedsCohort(), s.whenTopologyPays(), s.remainingWait())
	return slices.DeleteFunc(reasons, isEmpty)
}

// price returns "" for a scheduler that the site may not run, and for jobs, waits or training models that it may not have.
func (s *Steps) price() string {
	isUncertain := s.IsConditional() || s.OtherStart() != nil || s.facts().MissedWaitSeconds > 0 || s.Recommendation.NeedsGuessedNetwork
	if isUncertain {
		return ""
	}
	return saving("That", s.All[0], s.Recommended)
}

// blocking names the gangs that an operator has to separate, since the delays assume that one does.
func (s *Steps) blocking() string {
	switch first := s.All[0]; {
	case s.NeedsChange() && s.Recommended.Interventions() > 0:
		return "Even with the changes, " + s.Recommended.Blocking() + "."
	case first.Interventions() > 0:
		return "Under " + first.Name + ", " + first.Blocking() + "."
	}
	return ""
}

// topologyNeedsCohort keeps a reader from ruling out Kueue's topology for the jobs that it leaves waiting. Kueue retries
// a job only after a release in its own cohort, so queues that share nodes need one.
func (s *Steps) topologyNeedsCohort() string {
	leavesMore := func(row *Candidate) bool {
		isKueuesTopology := row.Step() == metrics.TopologyStep && row.isKueue() || s.IsOtherScheduler(row) && row.Label() == "gang-topology"
		return isKueuesTopology && row.mostUndoneJobs() > s.All[0].mostUndoneJobs()
	}
	if !s.facts().HasQuotas || s.lendsQuotas() || !slices.ContainsFunc(s.Rows(), leavesMore) {
		return ""
	}
	return "With Kueue's topology alone, some jobs never start; the queues must also borrow."
}

// remainingWait names the main cause of waiting if the recommendation leaves most of the delay.
func (s *Steps) remainingWait() string {
	if s.halvesWorkDelay() || s.concern() != noConcern {
		return ""
	}

	subject := "Jobs"
	if s.NeedsChange() { // today's cause may be another one
		subject = "With the changes, jobs"
	} else if s.missesRealWaits() { // so may the real one
		subject = "In the replay, jobs"
	}
	cause, _ := s.Recommended.causeOfWaits(subject)
	return cause
}

// GuessClause ends a sentence that claims a gain from guessed training models.
const GuessClause = ", if the guessed training models are right"

// guessClauseIf also names the guessed uplinks, unless a probe has shown that the gain needs none.
func (s *Steps) guessClauseIf(restsOnGuess bool) string {
	uplinks := s.facts().GuessedUplinks
	switch {
	case !restsOnGuess:
		return ""
	case uplinks == nil, uplinks.Oversubscription <= 1, len(s.Probes()) > 0 && s.turningPoint() == 1:
		return GuessClause
	}
	return ", if the guessed models and " + ratioText(uplinks.Oversubscription) + " uplinks are right"
}

// Noun returns what a row adds. Without gangs, Kueue's topology mode can only place single pods.
func (s *Steps) Noun(row *Candidate) string {
	switch {
	case row == s.Borrowing:
		return "borrowing"
	case !slices.Contains(s.All[1:], row):
		return row.Name
	case row.Step() == metrics.TopologyStep && row.isKueue() && !s.facts().HasGangs:
		return "Kueue's choice of nodes"
	case row.Step() == metrics.GangStep && s.lendsQuotas():
		return "Kueue with borrowing"
	}
	return s.addition(row)
}
