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

// Noun returns what a row adds. Without gangs, Kueue's topology mode can only place single pods.
func (s *Steps) Noun(row *Candidate) string {
	switch {
	case row == s.Borrowing:
		return "borrowing"
	case !slices.Contains(s.All[1:], row):
		return row.Name
	case row.Step() == metrics.TopologyStep && !s.facts().HasGangs:
		return "Kueue's choice of nodes"
	}
	return s.addition(row)
}

// Headline names the change with the largest gain, and what it saves.
func (s *Steps) Headline() []string {
	first, proposed := s.All[0], s.Proposed()
	if proposed == first {
		return []string{s.noGain()}
	}

	if cost := s.costOfProposed(); cost != "" {
		return []string{s.sentence("it is a trade-off: " + s.tradeOff(cost))}
	}

	if s.littleIsAtStake() {
		return []string{s.sentence("there is little to gain: " + s.Lateness() + " if you " + s.action(proposed))}
	}

	clause := s.action(proposed) + ": " + Gain(first, proposed)
	if s.RestsOnGuess() {
		clause += GuessClause
	}
	if s.IsConditional() { // no money is saved on a scheduler that the site may not run
		return []string{s.sentence(clause)}
	}
	return slices.DeleteFunc([]string{s.sentence(clause), saving(first, proposed)}, isEmpty)
}

// littleIsAtStake reports whether the first step finishes all jobs unaided, and within minutes of their ideal. No
// site changes its scheduler for that, however large a share of the delay would go.
func (s *Steps) littleIsAtStake() bool {
	const mostSeconds, mostShare = 300, 0.05
	first := s.All[0]
	delay := max(first.amount(metrics.WorkDelay), first.amount(metrics.JobDelay))
	isSmall := delay < mostSeconds && delay < mostShare*first.amount(completion)
	return isSmall && first.Interventions() == 0 && first.mostUndoneJobs() == 0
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

// costOfProposed words the delay that the proposed row lengthens, if it only ends the blockings of the first. Otherwise it is "".
func (s *Steps) costOfProposed() string {
	first, proposed := s.All[0], s.Proposed()
	switch c := compared(proposed, first); {
	case c.Winner == A || first.Interventions() == 0:
		return ""
	case c.WorkDelay == B:
		return changeOf(metrics.WorkDelay, first, proposed)
	case c.JobDelay == B:
		return changeOf(metrics.JobDelay, first, proposed)
	}
	return ""
}

// sentence completes a clause that holds for the scheduler of the first step.
func (s *Steps) sentence(clause string) string {
	if s.IsConditional() {
		clause = "if you run " + s.All[0].Name + ", " + clause
	}
	return text.Sentence(clause)
}

// RestsOnGuess reports whether the headline proposes a step that beats an earlier one with the help of guessed models.
func (s *Steps) RestsOnGuess() bool {
	if s.Proposed() == s.Borrowing {
		return false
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
func (s *Steps) Lateness() string {
	first := s.All[0]
	metric := metrics.JobDelay
	if first.hasWorkDelay() {
		metric = metrics.WorkDelay
	}
	if proposed := s.Proposed(); proposed != first {
		return changeOf(metric, first, proposed)
	}
	return lateBy(metric, first)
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
	case row == s.kueueAlone:
		return admit
	case s.lendsQuotas() && row.Step() == metrics.GangStep:
		return "pack pods, " + admit + " and let the queues borrow"
	case row.Step() == metrics.PackingStep:
		return "pack pods onto few nodes"
	case turnsOnTAS:
		return useTAS
	}
	actions := map[metrics.StepName]string{metrics.PackingStep: "pack pods", metrics.GangStep: admit, metrics.TopologyStep: "place jobs by topology"}
	return text.List(lists.Map(s.All[1:s.Enough+1], func(step *Candidate) string { return actions[step.Step()] }))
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
	default:
		return lateness([]*Candidate{after})
	}
	switch {
	case c.Undone == B: // the delays leave those jobs out, and so look better than they are
		gain += "; but with it, " + jobs(after.mostUndoneJobs()) + " can never finish"
	case c.WorkDelay == B:
		gain += "; but with it, " + changeOf(metrics.WorkDelay, before, after)
	case c.JobDelay == B:
		gain += "; but with it, " + changeOf(metrics.JobDelay, before, after)
	}
	return gain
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

// saving prices the badput that a step avoids. It returns "" without prices or without a saving.
func saving(before, after *Candidate) string {
	const cost = "cost.badput"
	saved := before.amount(cost) - after.amount(cost)
	if saved < 1 || before.stopsEarly() || after.stopsEarly() || before.RestsOnHold() {
		return ""
	}
	currency := Currency(after.Runs[0])
	worth := tableprint.Money(math.Round(saved), currency)
	if currency == "" {
		worth += " at your price"
	}
	return fmt.Sprintf("That avoids %s idle or stalled GPU-hours, worth %s.", hours(before.amount(badputMetric)-after.amount(badputMetric)), worth)
}

// noGain is the headline if the first step is enough.
func (s *Steps) noGain() string {
	first := s.All[0]
	if s.lacksRecordedWaits() {
		return "The real waits have a cause that this replay lacks, such as limits or reservations: here, " + s.Lateness() + "."
	}
	if rival := s.rival(); rival != "" {
		if s.IsConditional() {
			return s.sentence("no step is clearly better") + " " + rival
		}
		return "No step is clearly better than " + first.Name + ". " + rival
	}

	finding := s.Lateness() + ", and no step helps"
	hasQuotas := s.facts().HasQuotas || s.hidesPerPod()
	switch {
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
	case slices.ContainsFunc(s.others, func(c *Candidate) bool { return isFarAhead(c, first) }):
		return text.Sentence(finding)
	case len(s.stepsWithoutGain()) == 0:
		return "Keep the scheduler: " + s.Lateness() + "."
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
func isFarAhead(c, other *Candidate) bool {
	return beats(c, other) && c.amount(metrics.WorkDelay) < clearShare*other.amount(metrics.WorkDelay)
}

// NoGainOf is a clause on steps that the headline does not need.
func (s *Steps) NoGainOf(steps []*Candidate) string {
	return text.List(lists.Map(steps, s.Noun)) + text.Plural(len(steps), " adds", " add") + " no clear gain"
}

// rival describes the first later step that is better in some respect but does not win, or returns "".
func (s *Steps) rival() string {
	enough, rivals := s.All[s.Enough], s.All[s.Enough+1:]
	if s.Enough == 0 && s.Borrowing != nil && !s.BorrowingHelps() {
		rivals = append([]*Candidate{s.Borrowing}, rivals...)
	}
	for _, later := range rivals {
		guess := ""
		if later.LeadsByGuess(enough) {
			guess = GuessClause
		}
		c := compared(later, enough)
		if c.WorkDelay == A || c.JobDelay == A {
			return text.Sentence(s.Noun(later) + " is a trade-off: " + Gain(enough, later) + guess)
		}
		for _, metric := range []string{metrics.WorkDelay, metrics.JobDelay} {
			_, overlaps := lowerDelay(metric, later, enough)
			if overlaps && later.amount(metric) < clearShare*enough.amount(metric) {
				return fmt.Sprintf("With %s, %s%s, but the replays overlap.", s.Noun(later), changeOf(metric, enough, later), guess)
			}
		}
	}
	return ""
}

// clearShare is the share of a delay below which a gain is worth naming although it may be chance.
const clearShare = 0.75

// Reasons say what the other rows would do, and why jobs still wait.
func (s *Steps) Reasons() []string {
	return slices.DeleteFunc([]string{s.smallerLever(), s.topologyNeedsCohort(), s.earlierSteps(), s.whenTopologyPays(), s.laterSteps(), s.remainingWait(), s.fasterScheduler()}, isEmpty)
}

// smallerLever gives the gain of borrowing or of the steps, whichever the headline does not propose.
func (s *Steps) smallerLever() string {
	first, chosen := s.All[0], s.chosen()
	switch {
	case !s.BorrowingHelps() || chosen == first:
		return ""
	case s.Proposed() != s.Borrowing:
		return text.Sentence("with borrowing alone, " + Gain(first, s.Borrowing))
	}

	changes := text.List(lists.Map(s.All[1:s.Enough+1], s.Noun))
	if chosen == s.kueueAlone {
		changes = "Kueue"
	}
	if compared(chosen, first).WorkDelay == A && compared(s.Borrowing, first).WorkDelay == A {
		return text.Sentence(changes + text.Plural(s.Enough, " alone gives ", " alone give ") + rounded(chosen, metrics.WorkDelay))
	}
	return text.Sentence("with " + changes + " alone, " + Gain(first, chosen))
}

// topologyNeedsCohort keeps a reader from ruling out Kueue's topology for the jobs that it leaves waiting. Kueue retries
// a job only after a release in its own cohort, so queues that share nodes need one.
func (s *Steps) topologyNeedsCohort() string {
	first, last := s.All[0], s.All[len(s.All)-1]
	isKueuesTopology := last.Step() == metrics.TopologyStep && last.isKueue()
	if !isKueuesTopology || !s.facts().HasQuotas || s.lendsQuotas() || last.mostUndoneJobs() <= first.mostUndoneJobs() {
		return ""
	}
	return "With topology, some jobs never start; advise also tries it with borrowing."
}

// fasterScheduler names a what-if that is far ahead of the proposed row. One replay of it supports no advice.
func (s *Steps) fasterScheduler() string {
	ahead := lists.Filter(s.others, func(c *Candidate) bool { return isFarAhead(c, s.Proposed()) })
	if !s.BeginsAtToday() || len(ahead) == 0 {
		return ""
	}
	best := slices.MinFunc(ahead, byAmount(metrics.WorkDelay))
	guess := ""
	if best.LeadsByGuess(s.Proposed()) {
		guess = GuessClause
	}
	return "Under " + best.Name + ", " + lateBy(metrics.WorkDelay, best) + guess + "; advise tries further settings of yours."
}

func (s *Steps) earlierSteps() string {
	if s.Enough < 2 || s.All[1].Step() != metrics.PackingStep || s.Proposed() == s.Borrowing {
		return ""
	}
	first, packed, chosen := s.All[0], s.All[1], s.chosen()
	c := compared(chosen, first)
	metric := metrics.WorkDelay
	if c.WorkDelay != A {
		metric = metrics.JobDelay
	}
	shareOf := func(step *Candidate) float64 {
		return (first.amount(metric) - step.amount(metric)) / (first.amount(metric) - chosen.amount(metric))
	}
	share, blocks := shareOf(packed), packed.Interventions() > 0
	previous := s.All[s.Enough-1]
	kueueComesClose := previous.Step() == metrics.GangStep && previous.Interventions() == 0 && shareOf(previous) > 1-leastShare
	claimsDelay := !c.Outright && (c.WorkDelay == A || c.JobDelay == A)
	switch {
	case claimsDelay && kueueComesClose && (blocks || share <= 0.5):
		return "Packing and " + s.Noun(previous) + " give nearly all of that: " + lateBy(metric, previous) + "."
	case claimsDelay && share > 0.5 && blocks:
		return "Packing gives most of the gain, but then " + packed.Blocking() + "."
	case claimsDelay && share > 0.5:
		return "Packing alone gives most of the gain."
	case blocks:
		return "With packing alone, " + packed.Blocking() + "."
	case claimsDelay:
		return "With packing alone, " + lateBy(metric, packed) + "."
	}
	return ""
}

func (s *Steps) laterSteps() string {
	later, rival := s.stepsWithoutGain(), s.rival()
	switch {
	case s.Proposed() == s.All[0], len(s.All) == 1:
		return ""
	case rival != "":
		return rival
	case len(later) > 0 && !s.facts().HasGangs:
		return "Every job is one pod, and the later steps add no clear gain."
	case len(later) > 0:
		return text.Sentence(s.NoGainOf(later))
	case s.All[s.Enough].Step() != metrics.TopologyStep:
		return ""
	}
	if s.TopologyOnlyFits() {
		return "The last step helps by fitting jobs to nodes, not by a faster network."
	}
	return ""
}

// remainingWait names the main cause of waiting if the steps leave most of the delay.
func (s *Steps) remainingWait() string {
	proposed := s.Proposed()
	if proposed.amount(metrics.WorkDelay) < s.All[0].amount(metrics.WorkDelay)/2 {
		return ""
	}
	subject := "Jobs"
	if proposed != s.All[0] { // today's cause may be another one
		subject = "With the change, jobs"
	}
	cause, _ := proposed.causeOfWaits(subject)
	return cause
}
