package ranking

import (
	"slices"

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
	}
	return slices.DeleteFunc([]string{s.Verdict(), s.price()}, isEmpty)
}

// Verdict is the first sentence of the Headline among the rows alone, whatever else matters more.
func (s *Steps) Verdict() string { return s.sentence(s.verdictClause()) }

// sentence completes a clause that holds for the scheduler of the first step.
func (s *Steps) sentence(clause string) string {
	if s.IsConditional() {
		clause = "if you run " + s.All[0].Name + ", " + clause
	}
	return text.Sentence(clause)
}

func (s *Steps) concernClause() string {
	first, facts := s.All[0], s.facts()
	switch c := s.concern(); {
	case c == missedWaits && facts.MissedCause != "":
		return facts.MissedCause.Remedy() + ": most of the real waiting was " + facts.MissedCause.Words()
	case c == missedWaits:
		return "the real waits have a cause that this replay lacks, such as limits or fewer nodes: here, " + lateBy(metrics.WorkDelay, first)
	case c == unknownTimeLimits && s.OtherStart() != nil:
		delays := []float64{first.amount(metrics.WorkDelay), s.exactTimes.amount(metrics.WorkDelay), s.OtherStart().WorkDelaySeconds}
		return "work finishes " + text.Span(delays, tableprint.Rounded) + " late, depending on what ran before the log, and on the time limits, which it lacks"
	case c == unknownTimeLimits:
		return lateBetween(first, s.exactTimes.amount(metrics.WorkDelay)) + ", depending on the time limits, which the log lacks"
	case c == changeNeedsTimeLimits:
		return "the log lacks time limits. With exact ones, " + facts.WithExactLimits
	case facts.PoolsQueues:
		return "more GPUs are the largest lever, if the queues share one pool: " + lateBy(metrics.WorkDelay, first)
	}
	return "more GPUs are the largest lever: " + lateBy(metrics.WorkDelay, first) + ", mostly for lack of them"
}

func (s *Steps) verdictClause() string {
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
	case harmsWithOtherStart:
		return "it depends on what ran before the log whether to " + s.singleProposal()
	case onlyTradeOff:
		return s.rivalTradeOff()
	case startDecides:
		return s.Lateness() + ", and a change clearly helps only if the cluster started " + startWord(s.OtherStart().IsWarm)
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
	first, late := s.All[0], s.Lateness()
	noStepHelps := late + ", and no step helps"
	hasUntriedQuotas := (s.facts().HasQuotas || s.hidesPerPod()) && s.Borrowing == nil && first.WaitsForQuota()
	switch {
	case hasUntriedQuotas:
		return "with these quotas, " + noStepHelps + "; advise tries other limits"
	case first.amount("preemptions") > 0:
		return "with these priorities, " + noStepHelps
	case s.IsConditional():
		return "keep it: " + noStepHelps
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
func (s *Steps) Proposal() string { return s.singleProposal() + s.combinedClause() }

func (s *Steps) singleProposal() string {
	first, proposed, other := s.All[0], s.Proposed(), s.OtherStart()
	if s.hasRanges() {
		return s.proposalWith(lateBetween(proposed, *other.ChangedWorkDelaySeconds) + " instead of " + spanWith(first, other.WorkDelaySeconds))
	}
	if s.citesJobDelay() {
		return s.proposalWith(changeOf(metrics.JobDelay, first, proposed) + drawbackOf(first, proposed))
	}
	return s.proposalWith(Gain(first, proposed))
}

// citesJobDelay reports whether borrowing or a combination is proposed for a halved job delay, and takes little off the work
// delay. By that figure a step could seem the better choice.
func (s *Steps) citesJobDelay() bool {
	first, proposed := s.All[0], s.Proposed()
	standsBesideSteps := proposed == s.combined || proposed == s.Borrowing && s.combined == nil
	return standsBesideSteps && farLowerDelay(proposed, first) == metrics.JobDelay && !compared(proposed, first).Outright
}

func (s *Steps) proposalWith(gain string) string {
	first, proposed := s.All[0], s.Proposed()
	if cost := s.lengthenedDelay(); cost != "" && drawbackOf(first, proposed) == "" {
		gain += "; but with it, " + changeOf(cost, first, proposed)
	}
	return s.action(proposed) + ": " + gain + s.guessClauseIf(s.RestsOnGuess())
}

// hasRanges reports whether the Proposal gives its delays for both starts of the log, which agree on the change.
func (s *Steps) hasRanges() bool {
	first, proposed, other := s.All[0], s.Proposed(), s.OtherStart()
	agrees := other != nil && other.ChangedWorkDelaySeconds != nil && !other.AdvisesOtherwise && !other.IsHarmed
	return agrees && s.combinedClause() == "" && Gain(first, proposed) == changeOf(metrics.WorkDelay, first, proposed)
}

// startClause makes the Proposal conditional if the other start of the log calls for something else.
func (s *Steps) startClause() string {
	other := s.OtherStart()
	if other == nil || !other.AdvisesOtherwise {
		return ""
	}
	return ", if the cluster started " + startWord(!other.IsWarm)
}

func startWord(isWarm bool) string {
	if isWarm {
		return "busy"
	}
	return "empty"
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

// Lateness is a clause on the work delay of the proposed row, beside that of the first if they are different rows.
// The delay of the first alone is a range if the start of the log decides it.
func (s *Steps) Lateness() string {
	const dwarfs = 5
	first := s.All[0]
	metric := metrics.WorkDelay
	if jobDelay := first.amount(metrics.JobDelay); !first.hasWorkDelay() || jobDelay > max(fewMinutes, dwarfs*first.amount(metric)) {
		metric = metrics.JobDelay
	}
	if proposed := s.Proposed(); proposed != first {
		if c := compared(proposed, first); c.JobDelay == A && c.WorkDelay != A {
			metric = metrics.JobDelay
		}
		return changeOf(metric, first, proposed)
	}
	if other := s.OtherStart(); other != nil && first.hasWorkDelay() {
		return lateBetween(first, other.WorkDelaySeconds)
	}
	return lateBy(metric, first)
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
