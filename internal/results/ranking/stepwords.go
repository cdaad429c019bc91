package ranking

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Headline names the largest lever. If that is a change, it adds what the change saves.
func (s *Steps) Headline() []string {
	switch {
	case s.concern() != noConcern:
		return []string{s.sentence(s.concernClause())}
	case s.pointsToOtherScheduler(): // a price would seem to be that of the move
		return []string{s.Verdict(), s.FasterScheduler()}
	case s.unclearWaiting() != nil && s.BeginsAtToday() && s.Proposed() != s.All[0] && s.price() == "":
		return []string{s.verdictWithRealLever()}
	}
	return slices.DeleteFunc([]string{s.Verdict(), s.price()}, isEmpty)
}

func (s *Steps) verdictWithRealLever() string {
	lever, leads := LeverBeside(s.All[0], s.Reached(), s.unclearWaiting())
	if leads {
		return lever + " " + s.sentence("as for the scheduler, "+s.VerdictClause())
	}
	return strings.TrimSpace(s.Verdict() + " " + lever)
}

// Verdict is the first sentence of the Headline among the rows alone, whatever else matters more.
func (s *Steps) Verdict() string { return s.sentence(s.VerdictClause()) }

// HeadlineIf is the first sentence of the Headline as a clause, for a site of which a condition is true.
func (s *Steps) HeadlineIf(condition string) string {
	if s.concern() == unclearWaits && precedesNodes(s.unclearWaiting()) { // it shares its lines with another headline
		return s.withConditions(s.keepClause()+", and "+s.unclearWaiting().BriefRemedy()+" before you buy", condition)
	}
	short := *s
	short.sharesHeadline = true
	if s.concern() != noConcern {
		return s.withConditions(short.concernClause(), condition)
	}
	return s.withConditions(short.VerdictClause(), condition)
}

// BareHeadline is the first sentence of the Headline, without the figures of a change that it proposes.
func (s *Steps) BareHeadline() string {
	if s.concern() == noConcern && s.verdict() == costlyChange {
		return s.sentence("it is a trade-off to " + s.action(s.Proposed()))
	}
	if s.concern() != noConcern || s.verdict() != clearChange || s.RestsOnGuess() || HasDrawback(s.All[0], s.Proposed()) {
		return s.Headline()[0]
	}
	return s.sentence(s.action(s.Proposed()))
}

func (s *Steps) sentence(clause string) string { return text.Sentence(s.withConditions(clause)) }

// withConditions completes a clause that holds for the scheduler and the queues of the first step.
func (s *Steps) withConditions(clause string, conditions ...string) string {
	switch {
	case s.IsConditional() && s.RecordedPeaks() != nil: // kube-scheduler has no quotas
		conditions = append(conditions, "you run Kueue or the like")
	case s.IsConditional() && s.MissesRecordedWaits() && s.facts().RecordedWaiting.HasPlainCause():
		conditions = append(conditions, "you run "+s.All[0].Name+", or any other scheduler")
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

// VerdictClause is the Verdict as a clause, without any supposed scheduler.
func (s *Steps) VerdictClause() string {
	first := s.All[0]
	switch s.verdict() {
	case clearChange:
		return s.Proposal() + s.startClause()
	case costlyChange:
		return "it is a trade-off: " + s.tradeOff()
	case littleGain:
		if s.Proposed() == s.combined { // nobody makes several changes for that
			return "there is little to gain: " + lateness([]*Candidate{first})
		}
		return "there is little to gain: " + s.Lateness() + " if you " + s.action(s.Proposed())
	case luckyGain:
		return "the gain of topology is chance: " + s.Lateness() + ", but no sooner with one node fewer or more"
	case harmsWithOtherStart:
		return "get a longer log before you " + s.action(s.Proposed()) + ", which helps or harms depending on what ran before this one: today, " + s.todaysLateness()
	case onlyTradeOff:
		return s.rivalTradeOff()
	case startDecides:
		return s.Lateness() + ", and a change clearly helps only if " + StartPremise(s.OtherStart().IsWarm)
	case unclearGain:
		than := " than " + first.Name
		if s.IsConditional() { // the condition has named it
			than = ""
		}
		return "no step is clearly better" + than + ". " + s.rival()
	case gangsStayBlocked:
		if s.rival() != "" {
			return "no step is clearly better, although " + first.Blocking()
		}
		return "no step helps, although " + first.Blocking()
	}
	return s.noGain()
}

// noGain is the clause if no row helps. It keeps the scheduler unless a setting that no row changes, or a move, may help.
func (s *Steps) noGain() string {
	first, late, recorded := s.All[0], s.Lateness(), s.facts().RecordedWaiting
	noStepHelps := late + ", and no step helps"
	hasUntriedQuotas := (s.facts().HasQuotas || s.hidesPerPod()) && s.Borrowing == nil && first.WaitsForQuota()
	switch {
	case hasUntriedQuotas:
		return "with these quotas, " + noStepHelps + "; advise tries other limits"
	case first.amount("preemptions") > 0:
		return "with these priorities, " + noStepHelps
	case s.verdict() == nothingHelps && s.shortensRealWait():
		return s.keepClause() + "; " + s.realLeverClause()
	case s.verdict() == nothingHelps && recorded.IsMostlyForNodes():
		return s.keepClause() + ": " + late + ", and " + realShareOfNodes(recorded) + " for lack of nodes"
	case s.verdict() == nothingHelps && s.exactTimes != nil && s.exactTimes.HasFarLowerMean(first) && s.OtherStart() == nil:
		return s.keepClause() + ": " + lateBetween(first, s.exactTimes.amount(metrics.WorkDelay)) + onTimeLimits
	case s.verdict() == nothingHelps && s.moreNodesHelp(s.lateMetric()):
		return s.keepClause() + ": " + late + s.moreNodesClause(s.lateMetric())
	case s.verdict() == nothingHelps && s.moreNodesHelpWithBothStarts():
		return s.keepClause() + ": " + late + ", or at most " + tableprint.Rounded(s.delayOnMoreNodes(s.lateMetric())) + " with " + s.moreNodes()
	case s.IsConditional(), s.BeginsAtToday() && s.verdict() == nothingHelps && s.OtherStart() != nil:
		return s.keepClause() + ": " + noStepHelps
	case !s.BeginsAtToday():
		return "the scheduler is not the problem: " + noStepHelps
	case s.verdict() == fasterScheduler && s.rival() != "":
		return late + ", and no step is clearly better"
	case s.verdict() == fasterScheduler && s.LacksTimeLimits():
		return late + ", and without time limits no setting gains much"
	case s.verdict() == fasterScheduler:
		return late + ", and no setting of " + first.Name + " gains much" // they have been tried then
	case len(s.stepsWithoutGain()) == 0, s.LittleIsAtStake():
		return "keep the scheduler: " + late
	case len(s.stepsWithoutGain()) > 1:
		return "keep the scheduler: " + noStepHelps
	}
	return "keep the scheduler: " + late + ", and " + s.NoGainOf(s.stepsWithoutGain())
}

func (s *Steps) keepClause() string {
	if s.IsConditional() { // the condition has named it
		return "keep it"
	}
	return "keep the scheduler"
}

// price returns "" for a scheduler that the site may not run, and for jobs, waits or training models that it may not have.
func (s *Steps) price() string {
	isUncertain := s.IsConditional() || s.OtherStart() != nil || s.facts().MissedWaitSeconds > 0 || s.RestsOnGuess()
	switch {
	case s.verdict() != clearChange || isUncertain:
		return ""
	case s.Reached() != s.Proposed():
		return saving("Together that", s.All[0], s.Reached())
	}
	return saving("That", s.All[0], s.Proposed())
}

// Proposal is an imperative clause with the change, its gain and any cost. The steps must propose a change.
func (s *Steps) Proposal() string {
	metric := s.delayOfBothStarts()
	if metric == "" {
		return s.ownProposal()
	}

	other, reached := s.OtherStart(), s.Reached()
	before, after := other.WorkDelaySeconds, other.Changed.WorkDelaySeconds
	if metric == metrics.JobDelay {
		before, after = other.JobDelaySeconds, other.Changed.JobDelaySeconds
	}
	own := changeOf(metric, s.All[0], reached) + " after " + startNoun(!other.IsWarm) + " start"
	others := tableprint.Rounded(after) + " instead of " + tableprint.Rounded(before) + " after " + startNoun(other.IsWarm) + " one"
	return s.action(reached) + ": " + own + ", or " + others + s.guessClauseIf(s.RestsOnGuess())
}

// ownProposal is the Proposal with the start of the table alone.
func (s *Steps) ownProposal() string {
	return s.proposalWith(s.Gain(s.All[0], s.Proposed())) + s.combinedClause()
}

// Gain is the function of that name, but prefers the job delay if the headline of the steps does.
func (s *Steps) Gain(before, after *Candidate) string {
	if s.citesJobDelay() && compared(after, before).JobDelay == A {
		return changeOf(metrics.JobDelay, before, after) + drawbackOf(before, after)
	}
	return Gain(before, after)
}

// citesJobDelay reports whether borrowing, a setting or a combination is proposed for its job delay, and takes less off the work
// delay. By that figure a step could seem the better choice.
func (s *Steps) citesJobDelay() bool {
	first, proposed := s.All[0], s.Proposed()
	standsBesideSteps := proposed == s.combined || s.combined == nil && (proposed == s.Borrowing || proposed == s.setting)
	stepDoesAsWell := s.chosen().amount(metrics.WorkDelay) < proposed.amount(metrics.WorkDelay)
	gainsInJobDelay := farLowerDelay(proposed, first) == metrics.JobDelay || stepDoesAsWell && compared(proposed, first).JobDelay == A
	return standsBesideSteps && gainsInJobDelay && !compared(proposed, first).Outright
}

func (s *Steps) proposalWith(gain string) string {
	first, proposed := s.All[0], s.Proposed()
	if s.lengthenedDelay() != "" {
		gain += UnnamedCost(first, proposed)
	}
	if s.Reached() == proposed { // a later change of the headline may cure that
		gain += LongerTail(first, proposed)
	}
	return s.action(proposed) + ": " + gain + s.guessClauseIf(s.RestsOnGuess())
}

// tradeOff sets the cost of the proposed row against the delay that it shortens, or else the blockings that it ends.
func (s *Steps) tradeOff() string {
	first, proposed := s.All[0], s.Proposed()
	cost := changeOf(s.lengthenedDelay(), first, proposed)
	change := "if you " + s.action(proposed) + ", "
	switch c := compared(proposed, first); {
	case c.WorkDelay == A:
		return change + changeOf(metrics.WorkDelay, first, proposed) + ", but " + cost
	case c.JobDelay == A:
		return change + changeOf(metrics.JobDelay, first, proposed) + ", but " + cost
	}
	return first.Blocking() + "; " + change + "they never do, but " + cost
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

// Lateness is a clause on one delay of the proposed row, beside that of the first if they are different rows.
// The delay of the first alone is a range if the start of the log decides it.
func (s *Steps) Lateness() string {
	first, metric := s.All[0], s.lateMetric()
	if proposed := s.Proposed(); proposed != first {
		if c := compared(proposed, first); c.JobDelay == A && c.WorkDelay != A {
			metric = metrics.JobDelay
		}
		return changeOf(metric, first, proposed)
	}
	return s.todaysLateness()
}

func (s *Steps) todaysLateness() string {
	first, metric, other := s.All[0], s.lateMetric(), s.OtherStart()
	if other == nil {
		return lateBy(metric, first)
	}
	delays := []float64{first.amount(metric), other.WorkDelaySeconds}
	if metric == metrics.JobDelay {
		delays[1] = other.JobDelaySeconds
	}
	return lateSubjects[metric] + " finishes " + text.Span(delays, tableprint.Rounded) + " late"
}

// lateMetric is the delay by which the headline describes the first step. That is the work delay, unless it would hide the other.
func (s *Steps) lateMetric() string {
	const dwarfs = 2
	first := s.All[0]
	if !first.hasWorkDelay() || first.amount(metrics.JobDelay) > max(fewMinutes, dwarfs*first.amount(metrics.WorkDelay)) {
		return metrics.JobDelay
	}
	return metrics.WorkDelay
}

// Noun returns what a row adds. Without gangs, Kueue's topology mode can only place single pods.
func (s *Steps) Noun(row *Candidate) string {
	switch {
	case row == s.Borrowing:
		return "borrowing"
	case row == s.setting, row == s.combined:
		return "to " + s.action(row)
	case !slices.Contains(s.All[1:], row):
		return row.Name
	case row.Step() == metrics.TopologyStep && row.isKueue() && !s.facts().HasGangs:
		return "Kueue's choice of nodes"
	case row.Step() == metrics.GangStep && s.lendsQuotas():
		return "Kueue with borrowing"
	}
	return s.addition(row)
}

// NoGainOf is a clause on steps that the headline does not need.
func (s *Steps) NoGainOf(steps []*Candidate) string {
	if len(steps) > 1 && !s.facts().HasGangs && steps[0].Step() == metrics.GangStep { // both are Kueue's
		return "Kueue adds no clear gain"
	}
	return text.List(lists.Map(steps, s.Noun)) + text.Plural(len(steps), " adds", " add") + " no clear gain"
}

// action is an imperative clause with all that a row adds to the first step.
func (s *Steps) action(row *Candidate) string {
	admit, useTAS := "admit whole gangs", "use Kueue with topology"
	if !s.facts().HasGangs {
		admit, useTAS = "queue jobs in Kueue", "let Kueue choose the nodes"
	}
	turnsOnTAS := row.Step() == metrics.TopologyStep && (!s.BeginsAtToday() || row.isKueue() && row.Label() != s.All[0].Label())
	switch {
	case row == s.Borrowing:
		return "let the queues borrow"
	case row == s.combined:
		return s.combinedAction()
	case row == s.setting:
		return row.step().Action
	case row == s.kueueAlone:
		return admit
	case s.lendsQuotas() && row.Step() == metrics.GangStep:
		return "pack pods, " + admit + " and let the queues borrow"
	case row.Step() == metrics.PackingStep:
		return "pack pods onto few nodes"
	case turnsOnTAS:
		return useTAS
	case row.Step() == metrics.TopologyStep && s.onlyLastStepGains():
		return "place jobs by topology, with " + text.List(lists.Map(s.All[1:len(s.All)-1], s.Noun))
	}
	actions := map[metrics.StepName]string{metrics.PackingStep: "pack pods", metrics.GangStep: admit, metrics.TopologyStep: "place jobs by topology"}
	return text.List(lists.Map(s.stepsOfRow(row), func(step metrics.StepName) string { return actions[step] }))
}

func (s *Steps) onlyLastStepGains() bool {
	before := s.All[len(s.All)-2]
	return before != s.All[0] && !before.hasLessMeanDelay(s.All[0]) && !s.All[0].yieldsTo(before)
}
