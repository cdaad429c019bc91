package ranking

import (
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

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

// Headline names the change with the largest gain, and what it saves.
func (s *Steps) Headline() []string {
	if larger := s.largerConcern(); larger != "" {
		return []string{s.sentence(larger)}
	}
	if s.leadsToOtherScheduler() {
		return append(s.StepsHeadline(), s.FasterScheduler())
	}
	return s.StepsHeadline()
}

// leadsToOtherScheduler reports whether a move is the only large lever. No doubt may then push it under the table.
func (s *Steps) leadsToOtherScheduler() bool {
	return s.Proposed() == s.All[0] && s.hasFasterScheduler() && s.largerConcern() == "" && !s.lacksRecordedWaits()
}

// largerConcern is a clause on what matters more than the choice among the rows, or "".
func (s *Steps) largerConcern() string {
	late := lateBy(metrics.WorkDelay, s.All[0])
	halvesDelay := 2*s.Proposed().amount(metrics.WorkDelay) < s.All[0].amount(metrics.WorkDelay)
	switch {
	case s.lacksRecordedWaits() && s.Proposed() != s.All[0] && !halvesDelay:
		return unknownCause + late
	case s.RestsOnTimeLimits():
		return lateBetween(s.All[0], s.exactTimes.amount(metrics.WorkDelay)) + ", depending on the time limits, which the log lacks"
	case s.lacksGPUs() && s.facts().PoolsQueues:
		return "more GPUs are the largest lever, if the queues share one pool: " + late
	case s.lacksGPUs():
		return "more GPUs are the largest lever: " + late + ", mostly for lack of them"
	}
	return ""
}

const unknownCause = "the real waits have a cause that this replay lacks, such as limits or fewer nodes: here, "

// StepsHeadline is Headline among the rows alone, whatever else matters more.
func (s *Steps) StepsHeadline() []string {
	if hedged := s.hedgedHeadline(); hedged != "" {
		return []string{hedged}
	}

	proposal := s.sentence(s.Proposal() + s.startClause())
	isUncertain := s.IsConditional() || s.OtherStart() != nil || s.facts().MissedWaitSeconds > 0
	if isUncertain { // no money is saved on a scheduler that the site may not run, or on jobs and waits that it may not have
		return []string{proposal}
	}
	subject := "That"
	if s.Reached() != s.Proposed() {
		subject = "Together that"
	}
	return slices.DeleteFunc([]string{proposal, saving(subject, s.All[0], s.Reached())}, isEmpty)
}

// hedgedHeadline is "" if the steps propose a change without reserve.
func (s *Steps) hedgedHeadline() string {
	proposed, other := s.Proposed(), s.OtherStart()
	switch {
	case proposed == s.All[0]:
		return s.noGain()
	case s.costOfProposed() != "":
		return s.sentence("it is a trade-off: " + s.tradeOff(s.costOfProposed()))
	case !s.NeedsChange():
		return s.sentence("there is little to gain: " + s.Lateness() + " if you " + s.action(proposed))
	case other != nil && other.IsHarmed:
		return s.sentence("it depends on what ran before the log whether to " + s.singleProposal())
	}
	return ""
}

// startClause makes the Proposal conditional if the other start of the log calls for something else.
func (s *Steps) startClause() string {
	other := s.OtherStart()
	switch {
	case other == nil || !other.AdvisesOtherwise:
		return ""
	case other.IsWarm:
		return ", if the cluster started empty"
	}
	return ", if the cluster started busy"
}

// Proposal is an imperative clause with the change, its gain and any cost. The steps must propose a change.
func (s *Steps) Proposal() string { return s.singleProposal() + s.combinedClause() }

func (s *Steps) singleProposal() string {
	first, proposed := s.All[0], s.Proposed()
	gain, cost := Gain(first, proposed), s.costOfProposed()
	if cost != "" && drawbackOf(first, proposed) == "" {
		gain += "; but with it, " + cost
	}
	return s.action(proposed) + ": " + gain + s.guessClauseIf(s.RestsOnGuess())
}

const fewMinutes = 300 // seconds

// LittleIsAtStake reports whether the first step finishes all jobs unaided, and within minutes of their ideal. No
// site changes its scheduler for that, however large a share of the delay would go.
func (s *Steps) LittleIsAtStake() bool { return s.hasLittleDelay() && !s.otherStartNeedsChange() }

func (s *Steps) hasLittleDelay() bool {
	const mostShare = 0.05
	first := s.All[0]
	delay := max(first.amount(metrics.WorkDelay), first.amount(metrics.JobDelay))
	isSmall := delay < fewMinutes && delay < mostShare*first.amount(completion)
	return isSmall && !first.hasOtherFaults()
}

// NeedsChange reports whether the headline proposes a change with more than a little to gain.
func (s *Steps) NeedsChange() bool {
	return s.Proposed() != s.All[0] && !s.LittleIsAtStake() && (s.combined != nil || !s.gainsLittle())
}

// gainsLittle reports whether the proposed row is not worth its trouble. Five replays can part by chance, so a gain of under a
// quarter must show in the work delay, and is too little for topology, which is hard to undo.
func (s *Steps) gainsLittle() bool {
	first, proposed := s.All[0], s.Proposed()
	isLogsTopology := proposed.Step() == metrics.TopologyStep && (s.BeginsAtToday() || s.IsConditional())
	if isLogsTopology && proposed.GainsOnlyMinutes(first) {
		return true
	}
	if clearlyLowerDelay(proposed, first) != "" || first.hasOtherFaults() {
		return false
	}
	needsClearGain := proposed.Step() == metrics.TopologyStep || compared(proposed, first).WorkDelay != A
	return proposed.GainsOnlyMinutes(first) || s.BeginsAtToday() && needsClearGain
}

// hasOtherFaults reports whether a change could cure more than the delays.
func (c *Candidate) hasOtherFaults() bool { return c.Interventions() > 0 || c.mostUndoneJobs() > 0 }

// GainsOnlyMinutes reports whether a candidate takes under five minutes off each delay of another, and has nothing else to cure.
func (c *Candidate) GainsOnlyMinutes(other *Candidate) bool {
	gain := func(metric string) float64 { return other.amount(metric) - c.amount(metric) }
	return max(gain(metrics.WorkDelay), gain(metrics.JobDelay)) < fewMinutes && !other.hasOtherFaults()
}

func (s *Steps) otherStartNeedsChange() bool {
	return s.OtherStart() != nil && s.OtherStart().NeedsChange
}

// tradeOff sets the cost of the proposed row against the delay that it shortens, or else the blockings that it ends.
func (s *Steps) tradeOff(cost string) string {
	first, proposed := s.All[0], s.Proposed()
	change := "if you " + s.action(proposed) + ", "
	switch c := compared(proposed, first); {
	case c.WorkDelay == A:
		return change + changeOf(metrics.WorkDelay, first, proposed) + ", but " + cost
	case c.JobDelay == A:
		return change + changeOf(metrics.JobDelay, first, proposed) + ", but " + cost
	}
	return first.Blocking() + ", but " + change + cost
}

// costOfProposed words the delay that the proposed row lengthens, if it only ends the blockings of the first, or
// pays for its gain with the other delay. Otherwise it is "".
func (s *Steps) costOfProposed() string {
	first, proposed := s.All[0], s.Proposed()
	switch c := compared(proposed, first); {
	case c.Winner == A && !c.Outright && proposed.trades(metrics.JobDelay, first):
		return changeOf(metrics.JobDelay, first, proposed)
	case c.Winner == A && !c.Outright && proposed.trades(metrics.WorkDelay, first):
		return changeOf(metrics.WorkDelay, first, proposed)
	case c.Winner == A || first.Interventions() == 0:
		return ""
	case c.WorkDelay == B:
		return changeOf(metrics.WorkDelay, first, proposed)
	case c.JobDelay == B:
		return changeOf(metrics.JobDelay, first, proposed)
	}
	return ""
}

// trades reports whether the mean of one delay rises by a twentieth, and by over a tenth of what the other falls. Replays
// that overlap do not show such a rise to be chance.
func (c *Candidate) trades(metric string, before *Candidate) bool {
	other := metrics.WorkDelay
	if metric == metrics.WorkDelay {
		other = metrics.JobDelay
	}
	own, earlier := c.amount(metric), before.amount(metric)
	gain := before.amount(other) - c.amount(other)
	rise := own - earlier
	return rise > leastSeconds && rise > leastShare/2*own && rise > leastShare*gain
}

// sentence completes a clause that holds for the scheduler of the first step.
func (s *Steps) sentence(clause string) string {
	if s.IsConditional() && !s.hasSaidCondition {
		clause = "if you run " + s.All[0].Name + ", " + clause
	}
	return text.Sentence(clause)
}

// RestsOnGuess reports whether the headline proposes a step that beats an earlier one with the help of guessed models.
func (s *Steps) RestsOnGuess() bool {
	switch s.Proposed() {
	case s.Borrowing, s.setting:
		return false
	case s.combined:
		return s.combinedRestsOnGuess()
	}
	enough := s.All[s.Enough]
	return slices.ContainsFunc(s.All[:s.Enough], func(c *Candidate) bool { return beats(enough, c) && enough.LeadsByGuess(c) })
}

// LeadsByGuess is GainsByGuessedModels, unless the stalls are a small part of all the badput that c avoids.
func (c *Candidate) LeadsByGuess(other *Candidate) bool {
	avoided := other.amount(badputMetric) - c.amount(badputMetric)
	return c.GainsByGuessedModels(other) && other.stalledHours()-c.stalledHours() > leastShare*avoided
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

// lateBetween gives the range of a candidate's work delay and another.
func lateBetween(c *Candidate, otherSeconds float64) string {
	return "work finishes " + text.Span([]float64{c.amount(metrics.WorkDelay), otherSeconds}, tableprint.Rounded) + " late"
}

func lateBy(metric string, c *Candidate) string {
	return fmt.Sprintf("%s finishes %s late", lateSubjects[metric], rounded(c, metric))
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

// changeOf words one delay before and after a step.
func changeOf(metric string, before, after *Candidate) string {
	return lateBy(metric, after) + " instead of " + rounded(before, metric)
}

// Gain is a clause on the measure in which a change gains most clearly, and on any in which it loses.
func Gain(before, after *Candidate) (gain string) {
	c := compared(after, before)
	switch {
	case c.Outright && c.Undone == A:
		return fmt.Sprintf("%s GPU-hours stay undone instead of %s", hours(after.amount(metrics.UndoneWork)), hours(before.amount(metrics.UndoneWork)))
	case c.WorkDelay == A:
		gain = changeOf(metrics.WorkDelay, before, after)
	case c.JobDelay == A:
		gain = changeOf(metrics.JobDelay, before, after)
	case before.Interventions() > after.Interventions():
		gain = "without that, " + before.Blocking()
	case after.hasLessMeanDelay(before):
		gain = changeOf(metrics.WorkDelay, before, after)
	default:
		return lateness([]*Candidate{after})
	}
	return gain + drawbackOf(before, after)
}

// drawbackOf continues a clause on a gain with the measure in which the change loses. It returns "" if there is none.
func drawbackOf(before, after *Candidate) string {
	const but = "; but with it, "
	switch c := compared(after, before); {
	case c.Undone == B: // the delays leave those jobs out, and so look better than they are
		return but + jobs(after.mostUndoneJobs()) + " can never finish"
	case c.WorkDelay == B, c.JobDelay == A && before.hasLessMeanDelay(after) && after.trades(metrics.WorkDelay, before):
		return but + changeOf(metrics.WorkDelay, before, after)
	case c.JobDelay == B, after.hasFarLongerJobDelay(before):
		return but + changeOf(metrics.JobDelay, before, after)
	}
	return ""
}

// hasFarLongerJobDelay reports whether the mean rises by a third and by minutes. Replays that overlap do not show that to be safe.
func (c *Candidate) hasFarLongerJobDelay(before *Candidate) bool {
	own, earlier := c.amount(metrics.JobDelay), before.amount(metrics.JobDelay)
	return own-earlier > fewMinutes && clearShare*own > earlier
}

// Blocking is a clause on a candidate with Interventions.
func (c *Candidate) Blocking() string {
	counts := observations(metrics.Interventions, c.Runs...)
	affected := len(lists.Filter(counts, func(n float64) bool { return n > 0 }))
	if affected < len(counts) {
		return fmt.Sprintf("gangs block each other in %d of %d replays", affected, len(counts))
	}
	if c.Interventions() == 1 {
		return "gangs block each other once"
	}
	return "gangs block each other " + text.Count(c.Interventions(), "time")
}

// saving prices the badput that a step avoids. It returns "" without prices or without a saving. Only the first replay
// measures badput, so beside a small gain in work delay the difference is mostly chance, and gets no price either.
func saving(subject string, before, after *Candidate) string {
	const cost = "cost.badput"
	saved := before.amount(cost) - after.amount(cost)
	isClearGain := clearlyLowerDelay(after, before) == metrics.WorkDelay || compared(after, before).Outright
	if saved < 1 || !isClearGain || before.stopsEarly() || after.stopsEarly() || before.RestsOnHold() {
		return ""
	}
	currency := Currency(after.Runs[0])
	worth := tableprint.Money(math.Round(saved), currency)
	if currency == "" {
		worth += " at your price"
	}
	return fmt.Sprintf("%s avoids %s idle or stalled GPU-hours, worth %s.", subject, hours(before.amount(badputMetric)-after.amount(badputMetric)), worth)
}

// noGain is the headline if the first step is enough.
func (s *Steps) noGain() string {
	first := s.All[0]
	if s.lacksRecordedWaits() {
		return text.Sentence(unknownCause + s.Lateness())
	}
	if s.leadsWithTradeOff() {
		return s.sentence(s.rivalTradeOff())
	}
	if s.otherStartNeedsChange() {
		return s.sentence(s.Lateness() + ", depending on what ran before the log")
	}
	if rival := s.rival(); rival != "" && !s.hasFasterScheduler() && !s.LittleIsAtStake() {
		if s.IsConditional() {
			return s.sentence("no step is clearly better") + " " + rival
		}
		return "No step is clearly better than " + first.Name + ". " + rival
	}

	finding := s.Lateness() + ", and no step helps"
	hasQuotas := s.facts().HasQuotas || s.hidesPerPod()
	switch {
	case first.Interventions() > 0 && s.rival() != "":
		return s.sentence("no step is clearly better, although " + first.Blocking())
	case first.Interventions() > 0:
		return s.sentence("no step helps, although " + first.Blocking())
	case hasQuotas && s.Borrowing == nil && first.WaitsForQuota(): // they are a setting too, which no row changes
		return s.sentence("with these quotas, " + finding + "; advise tries other limits")
	case first.amount("preemptions") > 0: // so is preemption
		return s.sentence("with these priorities, " + finding)
	case s.IsConditional():
		return s.sentence("keep it: " + finding)
	case !s.BeginsAtToday():
		return "The scheduler is not the problem: " + finding + "."
	case s.hasFasterScheduler() && s.rival() != "":
		return text.Sentence(s.Lateness() + ", and no step is clearly better")
	case s.hasFasterScheduler():
		return text.Sentence(s.Lateness() + ", and no setting of " + first.Name + " gains much") // they have been tried then
	case len(s.stepsWithoutGain()) == 0, s.LittleIsAtStake():
		return "Keep the scheduler: " + s.Lateness() + "."
	case len(s.stepsWithoutGain()) > 1:
		return "Keep the scheduler: " + finding + "."
	}
	return "Keep the scheduler: " + s.Lateness() + ", and " + s.NoGainOf(s.stepsWithoutGain()) + "."
}

// lacksRecordedWaits reports whether the first step has under a fifth of the real mean wait. That no step helps then
// says little about the real scheduler.
func (s *Steps) lacksRecordedWaits() bool {
	const share = 0.2
	return s.All[0].amount("wait.mean_seconds") < share*s.facts().MissedWaitSeconds
}

// stepsWithoutGain returns the steps after the one that is enough, but for topology if the probes say more about that.
func (s *Steps) stepsWithoutGain() []*Candidate {
	return lists.Filter(s.All[s.Enough+1:], func(c *Candidate) bool { return c.Step() != metrics.TopologyStep || len(s.Probes()) == 0 })
}

// isFarAhead reports whether a row is so far ahead of another that one replay shows it.
func isFarAhead(c, other *Candidate) bool { return beats(c, other) && farLowerDelay(c, other) != "" }

// farLowerDelay returns the metric of a delay that is far lower than another row's, or "". The job delay must halve,
// because a few starved jobs can move it.
func farLowerDelay(c, other *Candidate) string {
	const jobShare = 0.5
	switch sides := compared(c, other); {
	case sides.WorkDelay == A && c.amount(metrics.WorkDelay) < clearShare*other.amount(metrics.WorkDelay):
		return metrics.WorkDelay
	case sides.JobDelay == A && c.amount(metrics.JobDelay) < jobShare*other.amount(metrics.JobDelay):
		return metrics.JobDelay
	}
	return ""
}

// clearlyLowerDelay returns the metric of a delay that is a quarter lower than another row's, or "".
func clearlyLowerDelay(c, other *Candidate) string {
	sides := compared(c, other)
	switch {
	case sides.WorkDelay == A && c.amount(metrics.WorkDelay) < clearShare*other.amount(metrics.WorkDelay):
		return metrics.WorkDelay
	case sides.JobDelay == A && c.amount(metrics.JobDelay) < clearShare*other.amount(metrics.JobDelay):
		return metrics.JobDelay
	}
	return ""
}

// NoGainOf is a clause on steps that the headline does not need.
func (s *Steps) NoGainOf(steps []*Candidate) string {
	return text.List(lists.Map(steps, s.Noun)) + text.Plural(len(steps), " adds", " add") + " no clear gain"
}

// rivals returns the rows that might be proposed in place of the step that is enough.
func (s *Steps) rivals() []*Candidate {
	rivals := s.All[s.Enough+1:]
	if s.Enough == 0 && s.Borrowing != nil && !s.BorrowingHelps() {
		rivals = append([]*Candidate{s.Borrowing}, rivals...)
	}
	if s.Proposed() == s.All[0] && s.setting != nil {
		rivals = append(slices.Clone(rivals), s.setting)
	}
	return rivals
}

// rivalTradeOff is a clause on the first rival that shortens one delay although it does not win, or "".
func (s *Steps) rivalTradeOff() string {
	enough := s.All[s.Enough]
	for _, row := range s.rivals() {
		if c := compared(row, enough); c.WorkDelay == A || c.JobDelay == A {
			return s.tradeOffOf(row)
		}
	}
	return ""
}

func (s *Steps) tradeOffOf(rival *Candidate) string {
	enough := s.All[s.Enough]
	subject := s.Noun(rival) + " is a trade-off"
	if rival == s.setting {
		subject = "it is a trade-off " + s.Noun(rival)
	}
	return subject + ": " + Gain(enough, rival) + s.guessClauseIf(rival.LeadsByGuess(enough))
}

// leadsWithTradeOff reports whether a trade-off is all that the steps offer, and nothing else gains more.
func (s *Steps) leadsWithTradeOff() bool {
	return s.Proposed() == s.All[0] && s.rivalTradeOff() != "" && !s.hasFasterScheduler() && !s.hasLittleDelay()
}

// rival describes the first of the rivals that is better in some respect but does not win, or returns "".
func (s *Steps) rival() string {
	enough := s.All[s.Enough]
	for _, later := range s.rivals() {
		guess := s.guessClauseIf(later.LeadsByGuess(enough))
		c := compared(later, enough)
		if c.Winner == A && s.Enough > 0 {
			return text.Sentence("with " + s.Noun(later) + " too, " + Gain(enough, later) + guess)
		}
		if c.WorkDelay == A || c.JobDelay == A {
			return text.Sentence(s.tradeOffOf(later))
		}
		for _, metric := range []string{metrics.WorkDelay, metrics.JobDelay} {
			_, overlaps := lowerDelay(metric, later, enough)
			isWorthNaming := later.amount(metric) < clearShare*enough.amount(metric) || metric == metrics.WorkDelay && later.hasLessMeanDelay(enough)
			if overlaps && isWorthNaming {
				return fmt.Sprintf("With %s, %s%s, but the replays overlap%s.", s.Noun(later), changeOf(metric, enough, later), guess, moreReplays(later, enough))
			}
		}
	}
	return ""
}

// moreReplays continues a sentence on overlapping replays, if they are few and the gain in the mean is too large to pass over.
func moreReplays(row, rival *Candidate) string {
	const many = 20
	if !row.HasFarLowerMean(rival) || len(row.Runs[0].Replays) >= many {
		return ""
	}
	return fmt.Sprintf("; try --replays %d", many)
}

// clearShare is the share of a delay below which a gain is worth naming although it may be chance.
const clearShare = 0.75
